/**
 * Traces, pictures and `play` show lab 13's messages, its entries and who votes.
 *
 * Read next: ../../../../harness/protocols/members/notation.ts.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {drawGrid} from '../../../../harness/feedback/picture/grid';
import {logLegend} from '../../../../harness/feedback/picture/panels';
import {cursorAtTime} from '../../../../harness/feedback/picture/timeline';
import type {Timeline} from '../../../../harness/feedback/picture/timeline';
import {TimelineRecorder} from '../../../../harness/feedback/picture/timeline-recorder';
import {readStory} from '../../../../harness/protocols';
import {StepDescriber} from '../../../../harness/feedback/failure/describe-step';
import {scenarioOf} from '../../../../harness/scenario/played-story';
import {runSeed} from '../../../../harness/scenario/run';
import {findSubject} from '../../../../harness/scenario/subject';
import {writeStory} from '../../../../harness/scenario/stories/story';
import {Game} from '../../../../harness/tutor/play/game';
import {whatToPlay} from '../../../../harness/tutor/play/what-to-play';
import type {Trace} from '../../../../harness/world/trace';
import {insistOn} from '../../../13-members/b-expectations';
import {electS1, runActs, subjectWith} from './broken-runs';

function linesOf(trace: Trace): string {
  const describer = new StepDescriber(true, trace.notation);
  return trace.steps.map(step => describer.describe(step).text).join('\n');
}

describe('a run of lab 13', () => {
  let trace: Trace;
  before(async () => {
    ({trace} = await runActs(async cluster => {
      const leader = await cluster.checkOneLeader();
      await insistOn(cluster, leader, 'add S4');
      await insistOn(cluster, leader, 'promote S4');
      await insistOn(cluster, leader, 'remove S4');
      await cluster.askToTransfer(leader, leader === 'S1' ? 'S2' : 'S1');
      await cluster.runFor(100);
    }));
  });

  it('has the new messages and entries in its trace', () => {
    expect(linesOf(trace)).to.include('PreVote nextTerm=1 last=0/0')
      .and.include('PreVote results: granted, term=0, nextTerm=1')
      .and.include('TimeoutNow term=1')
      .and.include('log from index 2: 2/1 (voters S1 S2 S3, learners S4)')
      .and.include('applied index 3 voters S1 S2 S3 S4');
  });

  it('has them in its picture, which shows who votes', () => {
    const {boxes, entries, flights, tableTitle} = new TimelineRecorder(trace).record();
    const roles = boxes.find(({name}) => name === 'S4')!.states.map(({role}) => role);
    expect(roles.filter((role, n) => role !== roles[n - 1]).slice(-4))
      .to.deep.equal(['not a member', 'learner', 'follower', 'not a member']);
    expect(entries.map(({text}) => text)).to.include.members(['S123+4', 'S1234', 'S123']);
    expect(flights.map(({meaning}) => meaning)).to.include.members(['PreVote', 'TimeoutNow']);
    expect(tableTitle, 'the logs are drawn').to.equal(undefined);
  });
});

describe('the picture of servers that disagree about the voters', () => {
  let timeline: Timeline;
  before(async () => {
    const {trace} = await runActs(async cluster => {
      await electS1(cluster);
      await cluster.runFor(100);
      cluster.isolate('S1');
      await cluster.askToChange('S1', 'remove', 'S3');
    }, {servers: 3});
    timeline = new TimelineRecorder(trace).record();
  });

  function votersDrawnAt(atMs: number, width: number): readonly string[] {
    const grid = String(drawGrid(timeline, cursorAtTime(timeline, atMs), {width, height: 300}));
    const rows = grid.split('id="log-').slice(1);
    return rows.map(row => /<text[^>]*>(S\d[ S\d]+)</.exec(row)?.[1] ?? '');
  }

  it('has the voters of each server at each moment', () => {
    expect(votersDrawnAt(timeline.endMs, 800)).to.deep.equal(['S1 S2', 'S1 S2 S3', 'S1 S2 S3']);
    expect(votersDrawnAt(timeline.endMs - 50, 800)[0]).to.equal('S1 S2 S3');
  });

  it('shortens them in a narrow view', () => {
    expect(votersDrawnAt(timeline.endMs, 400)).to.deep.equal(['S12', 'S123', 'S123']);
  });

  it('explains a configuration in its legend, unlike a picture without voters', () => {
    expect(String(logLegend(timeline))).to.match(/S123\+4.*voters S1 S2 S3, learner S4/);
    expect(String(logLegend({...timeline, boxes: []}))).to.not.include('S123+4');
  });
});

describe('play members', () => {
  const host = new InProcessHost();
  const code = {subject: findSubject('reference'), host};
  after(() => host.close());

  it('needs no code of 13b if it is asked for 13a', async () => {
    const subject = subjectWith(['no-transfer', 'transfer', 'return this.target !== undefined;',
      'throw new Error(\'not written\');']);
    const game = await Game.open((await whatToPlay('13a', {}, code)).story, {subject, host});
    for (const line of ['S1\'s timer fires', 'wait 50 ms', 'S1: submit {"command":"tea"}']) {
      await game.playLine(line);
    }
    const saved = scenarioOf(game.told, 'saved');
    const {outcome, trace} = await runSeed(saved, {subject, host, seed: 1, wholeTrace: true});
    expect(outcome.verdict, outcome.failure?.parts.claim).to.equal('passed');
    expect(linesOf(trace)).to.include('PreVote nextTerm=1').and.include('log from index 2');
  });

  it('writes, changes members and hands over, and its story replays', async () => {
    const game = await Game.open((await whatToPlay('members', {}, code)).story, code);
    for (const line of [
      'S1\'s timer fires', 'wait 50 ms', 'S1: submit {"command":"tea"}', 'S1: change {"kind":"x"}',
      'S1: transfer {}', 'S1: change {"kind":"add","id":"S4"}', 'wait 300 ms',
      'S1: transfer {"target":"S2"}', 'wait 50 ms',
    ]) await game.playLine(line);
    expect(game.now.moment.servers.map(({row}) => row.role))
      .to.deep.equal(['follower', 'leader', 'follower', 'learner', 'not a member']);

    const saved = scenarioOf(readStory(writeStory(game.told)), 'saved');
    const {outcome, trace} = await runSeed(saved, {...code, seed: 1, wholeTrace: true});
    expect(outcome.verdict).to.equal('passed');
    expect(linesOf(trace)).to.include('applied index 2 "tea"').and.include('TimeoutNow term=1')
      .and.include('returned {"refusal":"invalid"}');
  });
});

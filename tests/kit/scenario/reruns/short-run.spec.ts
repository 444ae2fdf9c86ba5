/** A failing random world is told in a few steps, which fail for the same reason. */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {readStory} from '../../../../harness/protocols';
import {PLAIN} from '../../../../harness/feedback/report/look';
import {renderShort} from '../../../../harness/feedback/failure/short-story';
import {tracePicture} from '../../../../harness/feedback/failure/trace-picture';
import {findLab} from '../../../../harness/scenario/labs';
import {scenarioOf} from '../../../../harness/scenario/played-story';
import {registry} from '../../../../harness/scenario/registry';
import {resultOfRun} from '../../../../harness/scenario/results';
import {runSeed} from '../../../../harness/scenario/run';
import {shortRunOf} from '../../../../harness/scenario/reruns/short-run';
import {findSubject} from '../../../../harness/scenario/subject';
import {TakesTooLong, whatBroke} from '../../../../harness/scenario/reruns/what-broke';
import {writeAct, writeStory} from '../../../../harness/scenario/stories/story';
import type {Story} from '../../../../harness/scenario/stories/story';
import {allMutants, layOver} from '../../mutants/lay-over';

describe('a random world that fails', () => {
  const host = new InProcessHost();
  after(() => host.close());

  it('is told in a dozen steps, with the function that is wrong, and its harm', async () => {
    const subject = layOver(allMutants().find(({id}) => id === 'R9-commits-earlier-terms')!);
    const definition = registry.find(findLab('5'), 'random-five');
    const {outcome, trace} = await runSeed(
      definition, {subject, host, seed: 1, wholeTrace: true});
    expect(trace.length).to.be.above(500);

    const short = (await shortRunOf(definition, {outcome, steps: trace.steps}, {
      subject, host, suspect: 'advanceCommitIndex',
    }))!;

    expect(short.outcome.failure!.parts.claim).to.match(
      /^The commit rule is broken: S\d leads term 3 and committed 1\/1, an entry of term 1/);
    expect(short.story.acts).to.have.length.at.most(12);
    const {act, inside} = short.suspectStep!;
    expect(inside).to.equal('advanceCommitIndex');
    expect(writeAct(short.story.acts[act]!)).to.match(/AppendEntriesResults t\d success 1$/);
    expect(short.harm?.told.join('. ')).to.match(/A client has lost its write$/);

    const again = readStory(writeStory(short.story));
    const verdictOf = async (whose: typeof subject): Promise<string> =>
      (await runSeed(scenarioOf(again, 'again'), {subject: whose, host, seed: 1})).outcome.verdict;
    expect(await verdictOf(subject)).to.equal('failed');
    expect(await verdictOf(findSubject('reference'))).to.equal('passed');
  });

  it('marks a message that arrives again, and has the command that brings it back', async () => {
    const subject = layOver(allMutants().find(({id}) => id === 'E1-votes-twice')!);
    const story = readStory(['lab 5, 3 servers', 'S2 stands for election',
      'S2 → S1  RequestVote t1', 'S2 → S1  RequestVote t1', 'S3 stands for election',
      'S3 → S2  RequestVote t1'].join('\n')) as Story;
    const definition = scenarioOf(story, 'short');
    const {outcome} = await runSeed(definition, {subject, host, seed: 1});
    const replay = 'npx flotilla replay traces/a.story';
    expect(renderShort({story, outcome}, {...PLAIN, replay}).filter(line => /again/.test(line)))
      .to.have.length(1);
    expect(tracePicture(resultOfRun(definition, outcome), undefined, {replay}))
      .to.include(replay).and.not.include('5-short');
  });

  it('is not told in short if it takes long each time', () => {
    const flood = {seed: 1, virtualMs: 1, messages: 1, requests: 1, bytes: 1, events: 2_000_000};
    expect(() => whatBroke({...flood, verdict: 'failed'})).to.throw(TakesTooLong);
  });
});

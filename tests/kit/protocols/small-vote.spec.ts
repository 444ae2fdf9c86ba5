/**
 * A new protocol is searched, shortened, turned back and played without a line anywhere else.
 *
 * Read next: small-vote/index.ts, all of it.
 */
import {expect} from 'chai';
import {endInWords} from '../../../harness/feedback/report/explore-words';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {Game} from '../../../harness/tutor/play/game';
import {runBefore} from '../../../harness/tutor/play/run-before';
import {PLAIN} from '../../../harness/feedback/report/look';
import {renderCalmed} from '../../../harness/feedback/failure/short-story';
import {LabSearch} from '../../../harness/scenario/reruns/explored-lab';
import {findLab} from '../../../harness/scenario/labs';
import type {ScenarioResult} from '../../../harness/scenario/outcome';
import {resultOf} from '../../../harness/scenario/results';
import {calmedRunOf} from '../../../harness/scenario/reruns/short-run';
import {findSubject} from '../../../harness/scenario/subject';
import {withoutDigest} from '../../../harness/scenario/stories/message-names';
import {writeAct} from '../../../harness/scenario/stories/story';
import {randomVote, voteOf} from './small-vote';

describe('a protocol of a hundred lines', () => {
  const host = new InProcessHost();
  const subject = findSubject('reference');
  after(() => host.close());

  const everySchedule = (crashes: number): Promise<ScenarioResult> => resultOf(
    voteOf(scene => scene.everySchedule({states: 50_000, most: {crashes}}),
      {mustReach: ['a winner']}), {subject, host});

  it('is searched by its tests, and keeps its rule where nothing crashes', async () => {
    expect((await everySchedule(0)).verdict).to.equal('passed');
  });

  it('breaks it by a crash: the few acts that are enough happen in the test', async () => {
    const {verdict, shown} = await everySchedule(1);
    expect(verdict).to.equal('failed');
    expect(shown.failure?.parts.claim).to.match(/^One winner is broken: S\d and S\d won\.$/);
    const acts = shown.failure!.trace.steps.flatMap(step => step.kind === 'act' ? [step.text] : []);
    expect(acts.join()).to.match(
      /^hold messages,S(\d): stand,crash S(\d),restart S\2,S\d: stand$/);
  });

  it('is explored, and what is found is a story', async () => {
    const search = new LabSearch({
      lab: findLab('5'), scenario: voteOf(() => Promise.resolve()), subject, host,
      statesMost: 50_000,
    });
    const explored = await search.run();
    expect(endInWords(explored, search)[0]).to.match(/^One schedule breaks a rule\./);
    expect(explored.found!.story.acts.map(act => withoutDigest(writeAct(act)))).to.deep.equal([
      'S1: stand', 'S1 → S2  Ask', 'S2 → S1  Yes', 'crash and restart S2',
      'S2: stand', 'S2 → S3  Ask', 'S3 → S2  Yes',
    ]);
  });

  it('has its random worlds shortened, to the steps that led to the failure', async () => {
    const seeds = Array.from({length: 20}, (_, n) => n + 1);
    const definition = {...voteOf(randomVote, {faults: ['crashes']}), seeds};
    const {shown} = await resultOf(definition, {subject, host});
    expect(shown.failure?.parts.claim).to.match(/^One winner is broken/);
    expect(shown.failure?.needs).to.deep.equal(['crashes']);

    const run = {subject, host, seed: shown.seed};
    const calmed = (await calmedRunOf(definition, shown, run))!;
    const {outcome, spared} = calmed;
    expect(spared.acts.kept.length).to.be.below(spared.acts.upTo / 2);
    const text = renderCalmed(outcome.failure!, {...PLAIN, replay: ''}).join('\n');
    expect(text).to.match(/S\d +crashes\n/);
  });

  it('can be played, from any moment of a run', async () => {
    const definition = voteOf(({voters}) => voters.runFor(5));
    const before = await runBefore(definition, () => ({seed: 1}), {subject, host});
    const game = await Game.open(
      {lab: 5, servers: 0, scenario: 'votes', acts: []}, {subject, host}, before);
    for (const line of ['S1: stand', 'S1 → S2  Ask', 'S2 → S1  Yes', 'crash and restart S2',
      'S2: stand', 'S2 → S3  Ask']) await game.playLine(line);
    expect(game.now.moment.mail.filter(({fate}) => fate === 'under way')).to.have.length(3);
    await game.playLine('S3 → S2  Yes');
    expect(game.now.ended?.shown.failure?.parts.claim)
      .to.equal('One winner is broken: S1 and S2 won.');
  });
});

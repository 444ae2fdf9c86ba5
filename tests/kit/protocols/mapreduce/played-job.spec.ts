/** A person can play a job to its result, and what a search writes is what happens again. */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {Game} from '../../../../harness/tutor/play/game';
import {readStory} from '../../../../harness/protocols';
import {scenarioOf} from '../../../../harness/scenario/played-story';
import {runSeed} from '../../../../harness/scenario/run';
import {findSubject} from '../../../../harness/scenario/subject';

const BEGINNING = ['W1 → C  WorkerStarted life=0', 'C → W1  DoTask kind=map number=0'];

describe('a job that a person plays', () => {
  const host = new InProcessHost();
  after(() => host.close());
  const subject = findSubject('reference');
  const story = (lines: readonly string[]) =>
    readStory(['lab 10, every-schedule', ...lines].join('\n'));
  const has = ({now: {moment}}: Game) => moment.servers.map(({row}) => row.cells?.['has']);

  it('waits for each message, and comes to its result', async () => {
    const game = await Game.open(story([]), {subject, host});
    await game.playLine(BEGINNING[0]!);
    expect(has(game)).to.deep.equal([undefined, 'map 0', 'nothing']);
    await game.playLine(BEGINNING[1]!);
    const last = game.now.moment.mail.at(-1);
    expect(last?.text).to.equal('map 0 is done');
    expect(last?.name).to.match(/^TaskDone kind=map number=0 partitions=… #/);
    await game.playLine('100 ms pass');
    expect(has(game)).to.deep.equal(['the result: 26 lines', 'nothing', 'nothing']);
  });

  it('begins alike in a game and when its story is replayed', async () => {
    const {outcome, trace} = await runSeed(
      scenarioOf(story(BEGINNING), 'played'), {subject, host, seed: 1});
    expect(outcome.verdict).to.equal('passed');
    const heard = trace.steps.flatMap(step =>
      (step.kind === 'input' && step.input.kind === 'receive' ? [step.box] : []));
    expect(heard).to.deep.equal(['C', 'W1']);
  });
});

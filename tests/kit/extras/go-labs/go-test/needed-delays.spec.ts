/** The experiments with the delays of a failure of `go-test`, on made-up runs. */
import {expect} from 'chai';
import * as fc from 'fast-check';
import {describeDelays} from '../../../../../harness/extras/go-labs/go-test/delay-lines';
import {addUpDelays} from '../../../../../harness/extras/go-labs/go-test/lost-time';
import {findNeededDelays} from '../../../../../harness/extras/go-labs/go-test/needed-delays';
import {SlowRunFinder} from '../../../../../harness/extras/go-labs/go-test/slow-runs';
import type {
  Delay, Experiment, GoTestRun,
} from '../../../../../harness/extras/go-labs/go-test/test-program';

type Fails = (run: Experiment) => boolean;

const LATE: GoTestRun =
  {test: 'TestA', seed: 2, verdict: 'fail', missedDeadline: true, seconds: 3, folder: ''};

function makeDelays(count: number, gapNs = 1e9): Delay[] {
  return Array.from({length: count}, (_, number) =>
    ({place: 1, number, atNs: number * gapNs, durationNs: 2.5e6}));
}

/** A machine that loses more than 40 ms fails, in whichever way it loses them. */
function losesTime({delays}: Experiment): boolean {
  return delays.reduce((sum, delay) => sum + delay.durationNs, 0) > 40e6;
}

async function search(delays: readonly Delay[], fails: Fails, work = 1) {
  let runCount = 0;
  const needed = await findNeededDelays({
    delays, work,
    failsAgain(experiment) {
      runCount++;
      return Promise.resolve(fails(experiment));
    },
  }, {});
  return {needed, runCount, text: describeDelays(needed, {kind: 'test', seconds: 1}).join('\n')};
}

describe('the delays that a failure of go-test needs', () => {
  it('are found exactly if there are at most three', async () => {
    const delays = makeDelays(300);
    const someDelays = fc.subarray(delays, {minLength: 1, maxLength: 3});
    await fc.assert(fc.property(someDelays, async causes => {
      const {needed} = await search(delays, run => causes.every(one => run.delays.includes(one)));
      expect(needed).to.deep.equal({kind: 'deciding', delays: causes});
    }), {seed: 1, numRuns: 100});
  });

  it('end with the deciding one if every earlier delay steers the run', async () => {
    const delays = makeDelays(2000);
    const {text, runCount} = await search(delays, run => run.delays[700] === delays[700]);
    expect(text).to.include('t=700.000s  held for 2.5 ms in the tester')
      .and.include('700 earlier delays');
    expect(runCount).to.be.below(40);
  });

  it('are not named if other random choices end the failure', async () => {
    const {text} = await search(makeDelays(5), run => run.delays.length > 0 && !run.reseedAtNs);
    expect(text).to.include('No single delay decides').and.not.include('held for');
  });

  it('are not named if other random choices bring the failure without the last one', async () => {
    const {needed} = await search(makeDelays(5), ({delays, newSeed}) =>
      delays.length >= (newSeed === undefined ? 4 : 3));
    expect(needed.kind).to.equal('luck');
  });

  it('are added up, and not named, if only their time matters', async () => {
    const {text} = await search(makeDelays(30, 3e6), losesTime);
    expect(text).to.include('17 delays took 42.5 ms').and.include('never excuses a wrong result')
      .and.not.include('held for');
  });

  it('come with a doubt if the test gave up waiting, or ends much later', () => {
    const describe = (durationNs: number, seconds: number) => describeDelays(
      {kind: 'deciding', delays: [{...makeDelays(1)[0]!, durationNs}]}, {...LATE, seconds}).join();
    expect(describe(2e8, 2)).to.include('cannot tell whether a bug or a slow run');
    expect(describe(2e7, 30)).to.include('code that ran later');
    expect(describe(2e6, 2)).to.include('may be innocent if your protocol allows that order');
  });

  it('come with a doubt if a long one decides a check that may be a deadline', () => {
    const delays = [{...makeDelays(1)[0]!, durationNs: 2e8}];
    const describe = (kind: 'test' | 'panic') =>
      describeDelays({kind: 'deciding', delays}, {kind, seconds: 1}).join();
    expect(describe('test')).to.include('may be innocent');
    expect(describe('panic')).to.not.include('may be innocent');
  });

  it('come without a doubt if a short one decides a result', () => {
    const delays = [{...makeDelays(1)[0]!, durationNs: 2e7}];
    const lines = describeDelays({kind: 'deciding', delays}, {kind: 'test', seconds: 2});
    expect(lines.join()).to.match(/in the tester$/);
  });

  it('are none if the failure also comes from other random choices alone', async () => {
    const {text} = await search(makeDelays(5), run => run.delays.length > 0 || run.newSeed === 2);
    expect(text).to.include('It needs no delay');
  });

  it('are not sought in a run that costs too much', async () => {
    const {text, runCount} = await search(makeDelays(2000), run => run.delays.length > 9, 3e9);
    expect(text).to.include('too long');
    expect(runCount).to.equal(1);
  });
});

describe('a slow run of go-test', () => {
  const delays = makeDelays(30, 3e6);

  function makeFinder(fails: Fails, work = 1, isStuck = false): SlowRunFinder {
    const failsAgain = (run: Experiment) =>
      Promise.resolve(run.patienceNs === undefined ? fails(run) : isStuck);
    return new SlowRunFinder(() => Promise.resolve({delays, work, failsAgain}));
  }

  it('loses time only once while delays overlap', () => {
    expect(addUpDelays(makeDelays(3, 1e6)))
      .to.deep.equal({delayCount: 3, lostNs: 4.5e6, fromNs: 0, untilNs: 4.5e6});
  });

  it('is one that misses its deadline whenever it loses the time', async () => {
    const {lostTime} = await makeFinder(losesTime).examine(LATE);
    expect(lostTime).to.include({delayCount: 11, lostNs: 27.5e6});
  });

  it('is not one whose test waits in vain when it gets more time', async () => {
    expect(await makeFinder(losesTime, 1, true).examine(LATE))
      .to.deep.equal({...LATE, isStuck: true});
  });

  it('may need its earlier delays as they are, and only the last as a pause', async () => {
    const finder = makeFinder(run =>
      losesTime(run) && run.delays.filter(({stopsAll}) => stopsAll).length < 2);
    expect(await finder.examine(LATE)).to.have.property('lostTime');
  });

  const othersByName: Record<string, readonly [SlowRunFinder, GoTestRun]> = {
    'a wrong result': [makeFinder(losesTime), {...LATE, missedDeadline: false}],
    'a failure long after the loss': [makeFinder(losesTime), {...LATE, seconds: 10}],
    'a race': [makeFinder(run => run.delays.includes(delays[20]!)), LATE],
    'a bug that needs only luck':
      [makeFinder(run => losesTime(run) || run.newSeed === 11), LATE],
    'a run that is too long for the control runs': [makeFinder(losesTime, 4e8), LATE],
  };
  for (const [name, [finder, run]] of Object.entries(othersByName)) {
    it(`is not ${name}`, async () => {
      expect(await finder.examine(run)).to.equal(run);
    });
  }

  it('is no longer sought among failures that have often been real', async () => {
    let runCount = 0;
    const finder = makeFinder(() => ++runCount > 0);
    for (let seed = 1; seed <= 50; seed++) await finder.examine({...LATE, seed});
    expect(runCount).to.equal(5);
  });
});

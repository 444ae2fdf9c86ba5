/** The search for the delays that a failure of `go-test` needs, on made-up runs. */
import {expect} from 'chai';
import fc from 'fast-check';
import {describeDelays} from '../../../harness/go-labs/go-test/delay-lines';
import {findNeededDelays} from '../../../harness/go-labs/go-test/needed-delays';
import type {Delay, Experiment} from '../../../harness/go-labs/go-test/test-program';

function makeDelays(count: number): Delay[] {
  return Array.from({length: count}, (_, number) =>
    ({place: 1, number, atNs: number * 1e9, durationNs: 2.5e6}));
}

async function search(delays: readonly Delay[], fails: (run: Experiment) => boolean, work = 1) {
  let runCount = 0;
  const needed = await findNeededDelays({
    delays, work,
    failsAgain(experiment) {
      runCount++;
      return Promise.resolve(fails(experiment));
    },
  });
  return {needed, runCount, text: describeDelays(needed).join('\n')};
}

describe('the delays that a failure of go-test needs', () => {
  it('are found exactly if there are at most three', async () => {
    const delays = makeDelays(300);
    await fc.assert(fc.asyncProperty(fc.subarray(delays, {maxLength: 3}), async causes => {
      const {needed} = await search(delays, run => causes.every(one => run.delays.includes(one)));
      expect(needed).to.deep.equal({delays: causes, isSettled: true, needsLuck: false});
    }), {seed: 1, numRuns: 100});
  });

  it('end with the deciding one if every earlier delay steers the run', async () => {
    const delays = makeDelays(2000);
    const {text, runCount} = await search(delays, run => run.delays[700] === delays[700]);
    expect(text).to.include('t=700.000s  held for 2.5 ms in the tester')
      .and.include('700 earlier delays').and.not.include('random choices');
    expect(runCount).to.be.below(35);
  });

  it('are doubted if other random choices end the failure', async () => {
    const {text} = await search(makeDelays(5), run => run.delays.length > 0 && !run.reseedAtNs);
    expect(text).to.include('It also needs later random choices');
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

  it('come with a warning if no busy machine is so late', () => {
    const delay = {...makeDelays(1)[0]!, moment: 'start', frames: ['f (a.go:1)']} as const;
    const describe = (durationNs: number) =>
      describeDelays({delays: [{...delay, durationNs}], isSettled: true, needsLuck: false}).join();
    expect(describe(2e8)).to.include('started in f (a.go:1)').and.include('overloaded');
    expect(describe(2e7)).to.not.include('overloaded');
  });
});

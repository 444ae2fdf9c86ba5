/** A delay is called deciding only if it still decides under other random choices. */
import {expect} from 'chai';
import type {Host, Input} from '../../../../harness/host/box';
import type {DelayRequest} from '../../../../harness/host/reported-delays';
import {DelayWatchingHost} from '../../../../harness/runner/experiments/delay-watching-host';
import {stillDecides} from '../../../../harness/runner/experiments/still-decides';

/** A pair is the run with the delay and the run without it. F fails, and a dot passes. */
const CASES = [
  {pairs: 'F. F.', decides: true, because: 'the failure follows the delay'},
  {pairs: '.. .. F. .. .. .. F.', decides: true, because: 'a narrow race seldom comes back'},
  {pairs: '.. .. .. .. .. .. .. .. .. .. .. ..', decides: false, because: 'it was luck'},
  {pairs: 'FF FF F. F.', decides: false, because: 'the failure does not need the delay'},
  {pairs: 'F. .F F. F.', decides: false, because: 'the failure also comes without it'},
  {pairs: 'F.', decides: false, because: 'the budget ends after one pair'},
];

const HELD_AT_MS = 2;

/** Returns the counts of draws that a program is sent. It holds a goroutine in its second timer. */
async function play(makeHost: (program: Host) => DelayWatchingHost) {
  const sentDraws: (number | undefined)[] = [];
  const host = makeHost({
    name: 'process',
    newBox: () => 0,
    drop() {},
    close: () => Promise.resolve(),
    step: batch => Promise.resolve(batch.map(({input}) => {
      const {draws} = (input as Input & {delays: DelayRequest}).delays;
      sentDraws.push(draws);
      const hold = {type: 'hold', number: 1, afterEffects: 0, of: 'goroutine', stack: []} as const;
      const events = input.nowMs === HELD_AT_MS ? [hold] : [];
      return [{kind: 'delays', draws: draws ?? 10 * input.nowMs, events}];
    })),
  });
  for (const [nowMs, kind] of ['boot', 'timer', 'timer', 'timer'].entries()) {
    await host.step([{box: 0, input: {kind, nowMs} as Input}]);
  }
  return {host, sentDraws: sentDraws.slice(1)};
}

describe('a delay under other random choices', () => {
  for (const {pairs, decides, because} of CASES) {
    it(`${decides ? 'decides' : 'does not decide'} if ${because}`, async () => {
      const runs = pairs.split(' ').map(([withDelay, without]) =>
        ({failsWith: withDelay === 'F', failsWithout: without === 'F'}));
      const verdict = await stillDecides(variation => Promise.resolve(runs[variation - 1]));
      expect(verdict).to.equal(decides);
    });
  }

  it('gets new numbers only once it has begun, and the same ones when it is skipped', async () => {
    const delay = {life: 0, number: 1};
    const failing = await play(program => new DelayWatchingHost(program));
    const keeping = await play(program => new DelayWatchingHost(
      program, {control: failing.host, varied: {after: delay, variation: 1}}));
    const skipping = await play(program =>
      new DelayWatchingHost(program, {control: keeping.host, skipped: delay}));
    expect(keeping.sentDraws.slice(0, 2)).to.deep.equal([10, 20]);
    expect(keeping.sentDraws[2]).to.be.above(30);
    expect(skipping.sentDraws).to.deep.equal(keeping.sentDraws);
  });
});

/** The checks of a real cluster do not count the time in which the laptop sleeps. */
import {expect} from 'chai';
import sinon from 'sinon';
import {Answers} from '../../../../../harness/extras/real-cluster/check/answers';
import {awakeMs, within} from '../../../../../harness/extras/real-cluster/check/check-clock';
import {Load} from '../../../../../harness/extras/real-cluster/check/load';
import {expectWithin, soon} from '../../../../../harness/extras/real-cluster/shards/check/in-time';
import {eventually} from '../../../waiting';

const LIMIT_MS = 3_000;
const SLEEP_MS = 20 * 60_000;

describe('the check of a real cluster', () => {
  let clock: sinon.SinonFakeTimers;
  beforeEach(() => {
    clock = sinon.useFakeTimers({toFake: ['performance']});
  });
  afterEach(() => clock.restore());

  /** Each look at this condition takes so long, and it holds from the third on. */
  function holdingAfterLooks(ms: number): () => boolean {
    let lookCount = 0;
    return () => {
      clock.jump(ms);
      return ++lookCount >= 3;
    };
  }

  it('waits on for a condition after a sleep', async () => {
    expect(await within(LIMIT_MS, holdingAfterLooks(SLEEP_MS))).to.equal(true);
    await expectWithin(LIMIT_MS, 'a leader', holdingAfterLooks(SLEEP_MS));
  });

  it('gives up a condition once it has been awake for too long', async () => {
    expect(await within(1_000, holdingAfterLooks(600))).to.equal(false);
  });

  it('waits on for an answer after a sleep, until it has been awake for too long', async () => {
    clock.restore();
    clock = sinon.useFakeTimers({toFake: ['setTimeout', 'clearTimeout', 'performance']});
    let outcome = 'waiting';
    soon(new Promise(() => undefined), 'an answer', LIMIT_MS)
      .catch((error: Error) => { outcome = error.message; });
    clock.jump(SLEEP_MS);
    await clock.tickAsync(LIMIT_MS / 2);
    expect(outcome).to.equal('waiting');
    await clock.tickAsync(LIMIT_MS);
    expect(outcome).to.equal('an answer did not come within 3 s');
  });

  it('leaves no tick on fake timers', async () => {
    clock.restore();
    awakeMs();
    clock = sinon.useFakeTimers({toFake: ['setTimeout', 'clearTimeout', 'performance']});
    const now = sinon.spy(clock.performance, 'now');
    await eventually('the clock ticks', () => now.called).finally(() => now.restore());
    expect(clock.countTimers()).to.equal(0);
  });

  it('asks again for a leader after a sleep', async () => {
    const leader = sinon.spy(() => {
      clock.jump(leader.callCount === 1 ? SLEEP_MS : 900);
      return undefined;
    });
    const load = new Load({addresses: {}, seed: 1, leader} as never);
    expect(await load.askAll([{op: 'get', key: 'x'}], LIMIT_MS)).to.equal(false);
    expect(leader.callCount).to.equal(5);
  });

  it('does not take a sleep for time that the clients have had', () => {
    const answers = new Answers();
    clock.jump(500);
    expect(answers.nowMs()).to.equal(500);
    clock.jump(SLEEP_MS);
    expect(answers.nowMs()).to.be.below(1_000);
  });
});

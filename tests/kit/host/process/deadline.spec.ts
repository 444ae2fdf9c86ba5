/** How long another process may take, and how long it may wait for us meanwhile. */
import {expect} from 'chai';
import {useFakeTimers} from 'sinon';
import {Deadline} from '../../../../harness/host/process/deadline';

describe('a deadline of 100 ms', () => {
  let clock: ReturnType<typeof useFakeTimers>;
  before(() => { clock = useFakeTimers({toFake: ['setTimeout', 'performance'], now: 0}); });
  after(() => { clock.restore(); });

  const expiries: number[] = [];
  const deadline = new Deadline(100, () => expiries.push(clock.now));
  const begin = (): number => {
    deadline.stop();
    clock.tick(1_000);
    expiries.length = 0;
    deadline.start();
    return clock.now;
  };

  it('is over after 100 ms without an answer', () => {
    const startedAt = begin();
    clock.tick(99);
    expect(expiries).to.deep.equal([]);
    clock.tick(1_000);
    expect(expiries).to.deep.equal([startedAt + 100]);
  });

  it('is never over if each answer comes in time', () => {
    begin();
    for (let answer = 0; answer < 20; answer++) {
      clock.tick(70);
      deadline.stop();
      deadline.start();
    }
    expect(expiries).to.deep.equal([]);
  });

  it('stands still while the other side waits for us', () => {
    const startedAt = begin();
    clock.tick(60);
    deadline.pause();
    clock.tick(90);
    deadline.resume();
    clock.tick(39);
    expect(expiries).to.deep.equal([]);
    clock.tick(100);
    expect(expiries).to.deep.equal([startedAt + 60 + 90 + 40]);
  });

  it('is over after 300 ms, however long the other side has waited for us', () => {
    const startedAt = begin();
    deadline.pause();
    clock.tick(1_000);
    expect(expiries).to.deep.equal([startedAt + 300]);
  });
});

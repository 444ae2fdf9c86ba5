/** The timers of a box, beside the ones that Node has. */
import {expect} from 'chai';
import {TimerList} from '../../../harness/host/timer-list';
import type {Timer} from '../../../harness/host/timer-list';

describe('the timers of a box', () => {
  let timers = new TimerList();
  let fired: string[] = [];
  const set = (name: string, delayMs: number, more: {isRepeated?: boolean} = {}) =>
    timers.set(() => fired.push(`${name} at ${atMs}`), [], {nowMs: 0, delayMs, ...more});
  let atMs = 0;

  /** Fires all that are due up to an instant, each at its own. */
  const pass = (untilMs: number): readonly string[] => {
    fired = [];
    for (let next = timers.nextAtMs; next !== null && next <= untilMs; next = timers.nextAtMs) {
      atMs = next;
      timers.fire();
    }
    return fired;
  };

  beforeEach(() => { timers = new TimerList(); });

  it('fire by deadline, and at one ms in the order in which they were set', () => {
    for (const [name, delayMs] of [['a', 5], ['b', 2], ['c', 5], ['d', 0], ['e', 2]] as const) {
      set(name, delayMs);
    }

    expect(pass(10)).to.deep.equal(['d at 0', 'b at 2', 'e at 2', 'a at 5', 'c at 5']);
    expect(timers.nextAtMs).to.equal(null);
  });

  it('fire again and again if they are to, behind what was set meanwhile', () => {
    set('every 3', 3, {isRepeated: true});
    set('once', 6);

    expect(pass(9)).to.deep.equal(['every 3 at 3', 'once at 6', 'every 3 at 6', 'every 3 at 9']);
  });

  it('ring once after a pause of an hour, and then keep their interval', () => {
    set('every 3', 3, {isRepeated: true});

    timers.fire(3_600_000);

    expect(timers.nextAtMs).to.equal(3_600_003);
  });

  it('are gone when they are cleared, wherever they stand, and by themselves', () => {
    const all = Array.from({length: 40}, (_, n) => set(String(n), n % 7));
    all.filter((_, n) => n % 3 !== 0).forEach(timer => timers.clear(timer));
    timers.clear(all[1]!);
    expect(pass(7)).to.have.length(14);

    const own: {timer?: Timer} = {};
    own.timer = timers.set(
      () => timers.clear(own.timer!), [], {nowMs: 7, delayMs: 1, isRepeated: true});
    pass(20);
    expect(timers.nextAtMs).to.equal(null);
  });

  it('begin again when they are refreshed, fired or not', () => {
    const [early, late] = [set('early', 2), set('late', 5)];
    pass(3);
    timers.refresh(early, 3);
    timers.refresh(late, 3);

    expect(pass(9)).to.deep.equal(['early at 5', 'late at 8']);
  });

  it('wait whole ms, also where a program names them otherwise', () => {
    const delays = [0, 1.9, JSON.parse('"12"') as number];
    expect(delays.map(delayMs => set('', delayMs).delayMs)).to.deep.equal([0, 1, 12]);
  });

  it('refuse what is no function', () => {
    const callback = JSON.parse('"log"') as () => void;
    expect(() => timers.set(callback, [], {nowMs: 0, delayMs: 1}))
      .to.throw(TypeError, 'a timer needs a function to call, and not log. Write () => f()');
  });
});

/** The console's limit stops a loop however slow it is, and forgives a sleep of the machine. */
import {expect} from 'chai';
import sinon from 'sinon';
import {BusyLimit} from '../../../../../../harness/extras/site/engine/console/busy-limit';

const HOUR_MS = 3_600_000;

/** Returns the position of the gap after which the code is stopped, or -1. */
function findStop(gapsMs: readonly number[]): number {
  const clock = sinon.useFakeTimers({toFake: ['setInterval', 'performance']});
  let isStopped = false;
  const limit = new BusyLimit(() => { isStopped = true; });
  // No timer fires while code is busy.
  clock.reset();
  limit.checkLoop();
  return gapsMs.findIndex(gapMs => {
    clock.tick(gapMs);
    try {
      limit.checkLoop();
    } catch (error) {
      if (!isStopped) throw error;
    }
    return isStopped;
  });
}

describe('the console\'s limit on code that never pauses', () => {
  afterEach(() => sinon.restore());

  it('stops a loop after ten seconds', () => {
    expect(findStop([4_000, 4_000, 4_000, 4_000])).to.equal(2);
  });

  it('stops a loop whose checks are further apart than the whole limit', () => {
    expect(findStop([11_000, 11_000, 11_000])).to.equal(1);
  });

  it('does not count sleeps', () => {
    expect(findStop([1, HOUR_MS, 1, HOUR_MS, 1])).to.equal(-1);
  });
});

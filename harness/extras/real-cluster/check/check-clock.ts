/**
 * The time by which a real cluster's checks wait. It stands still while the laptop sleeps.
 *
 * Read next: host/limits/awake-clock.ts.
 */
import {setTimeout as wait} from 'node:timers/promises';
import {AwakeClock} from '../../../host/limits/awake-clock';

const LOOK_EVERY_MS = 10;

/** A tick on a test's fake timers would be the last one, so the ticks keep the real timers. */
const clock = new AwakeClock({
  timers: {setTimeout, clearTimeout, performance: {now: () => performance.now()}},
});

/** Only the difference of two readings has a meaning. */
export function awakeMs(): number {
  clock.tickWhile(() => true);
  return clock.nowMs();
}

/** Waits until a condition holds, and returns false if the time is over first. */
export async function within(ms: number, holds: () => boolean): Promise<boolean> {
  const untilMs = awakeMs() + ms;
  while (!holds()) {
    if (awakeMs() >= untilMs) return false;
    await wait(LOOK_EVERY_MS);
  }
  return true;
}

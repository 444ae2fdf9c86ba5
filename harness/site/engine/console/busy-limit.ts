/**
 * Stops a file that computes for too long without a pause, at the line that it has reached.
 *
 * The counters of host/instrumenter/counters.ts call it. Unlike a test's limit it reads the clock,
 * because `flotilla run` allows a loop of any length.
 * Read next: file-loader.ts.
 */
import {AwakeClock} from '../../../host/awake-clock';

const BUSY_SECONDS_MAX = 10;
const COUNTS_PER_CHECK = 1000;
const PAUSE_CHECK_MS = 100;
/** A student's test may replace the global clock. */
const timers = {setTimeout, clearTimeout, performance};

export class BusyLimit {
  count = 0;
  promises = 0;
  readonly countMax = COUNTS_PER_CHECK;
  readonly turnsMax = Infinity;
  /** Only the checks read the clock, and in a slow loop they are seconds apart. */
  private readonly clock = new AwakeClock({timers, gapMsMax: BUSY_SECONDS_MAX * 1000});
  private busySinceMs: number | undefined;

  /** @param onStop hears of the error even if the student's code catches it. */
  constructor(private readonly onStop?: (error: Error) => void) {
    setInterval(() => { this.busySinceMs = undefined; }, PAUSE_CHECK_MS);
  }

  checkCall(): void {
    this.count = 0;
    this.busySinceMs ??= this.clock.nowMs();
    if (this.clock.nowMs() - this.busySinceMs < BUSY_SECONDS_MAX * 1000) return;
    const error = new Error(`Your code ran for ${BUSY_SECONDS_MAX} seconds without a pause, ` +
      'so it was stopped here. Does a loop never end?');
    this.onStop?.(error);
    throw error;
  }

  checkLoop(): void {
    this.checkCall();
  }

  countError(): void {
    this.count++;
  }

  countCopy<Copy>(copy: Copy): Copy {
    return copy;
  }
}

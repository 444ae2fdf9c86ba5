/**
 * Stops a file that computes for too long without a pause, at the line that it has reached.
 *
 * The counters of host/instrumenter/counters.ts call it. Unlike a test's limit it reads the clock,
 * because `flotilla run` allows a loop of any length.
 * No timer can tick meanwhile. So one long gap between two checks is taken for a sleep of the
 * machine, and a second one in a row for a slow loop.
 * Read next: file-loader.ts.
 */

const BUSY_SECONDS_MAX = 10;
const COUNTS_PER_CHECK = 1000;
const PAUSE_CHECK_MS = 100;

export class BusyLimit {
  count = 0;
  promises = 0;
  readonly countMax = COUNTS_PER_CHECK;
  readonly turnsMax = Infinity;
  /** A student's test may replace the global clock. */
  private readonly readClockMs = performance.now.bind(performance);
  private busy: {ms: number; checkedAtMs: number; mayHaveSlept: boolean} | undefined;

  /** @param onStop hears of the error even if the student's code catches it. */
  constructor(private readonly onStop?: (error: Error) => void) {
    setInterval(() => { this.busy = undefined; }, PAUSE_CHECK_MS);
  }

  checkCall(): void {
    this.count = 0;
    if (this.countBusyMs() < BUSY_SECONDS_MAX * 1000) return;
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

  private countBusyMs(): number {
    const nowMs = this.readClockMs();
    const busy = this.busy ??= {ms: 0, checkedAtMs: nowMs, mayHaveSlept: false};
    const gapMs = nowMs - busy.checkedAtMs;
    busy.checkedAtMs = nowMs;
    busy.mayHaveSlept = gapMs > BUSY_SECONDS_MAX * 1000 && !busy.mayHaveSlept;
    if (!busy.mayHaveSlept) busy.ms += gapMs;
    return busy.ms;
  }
}

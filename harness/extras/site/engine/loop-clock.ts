/**
 * Stops a loop by the clock, because a worker has no watchdog.
 *
 * Every turn and call of a student's code reads `countMax`, so a getter there can read the clock.
 * Promises: the loop that has used the time is named, and not a short one inside it.
 * Does not: stop a recursion, or a single call of a built-in function.
 * Read next: host/limits/work-limit.ts; slow-tests.ts.
 */
import type {WorkLimit} from '../../../host/limits/work-limit';

const COUNTS_PER_LOOK_MAX = 64;
/** After a longer gap between two looks, the clock is read at each count. */
const SHORT_GAP_MS = 4;
/** A gap counts for no more than this, because the machine may have slept in it. */
const GAP_MS_MAX = 1_000;

export interface LoopClockOptions {
  readonly readClockMs: () => number;
  /** Returns the time that the limit's running step may take. */
  readonly findLimitMs: (limit: WorkLimit) => number;
  readonly onLook?: () => void;
}

export class LoopClock {
  /** A caller that wants the next look sooner may lower this. */
  countsUntilLook = 1;
  private countsPerLook = 1;
  private lookedAtMs: number | undefined;
  private busyMs = 0;
  private countAtHalfTime: number | undefined;

  constructor(private readonly options: LoopClockOptions) {}

  /** @param target is one limit, or the prototype of all. */
  watch(target: WorkLimit): void {
    const count = (limit: WorkLimit): void => {
      if (--this.countsUntilLook <= 0) this.look(limit);
    };
    const restart = (): void => this.restart();
    Object.defineProperty(target, 'countMax', {
      get(this: WorkLimit & {storedCountMax: number}): number {
        count(this);
        return this.storedCountMax;
      },
      set(this: {storedCountMax: number}, countMax: number): void {
        this.storedCountMax = countMax;
        restart();
      },
    });
  }

  /** Each step sets `countMax`, and so does a stop. */
  private restart(): void {
    this.lookedAtMs = undefined;
    this.busyMs = 0;
    this.countAtHalfTime = undefined;
  }

  private look(limit: WorkLimit): void {
    const {readClockMs, findLimitMs, onLook} = this.options;
    const nowMs = readClockMs();
    const gapMs = Math.min(nowMs - (this.lookedAtMs ?? nowMs), GAP_MS_MAX);
    this.lookedAtMs = nowMs;
    this.busyMs += gapMs;
    this.countsPerLook =
      gapMs > SHORT_GAP_MS ? 1 : Math.min(2 * this.countsPerLook, COUNTS_PER_LOOK_MAX);
    this.countsUntilLook = this.countsPerLook;
    onLook?.();
    const limitMs = findLimitMs(limit);
    if (this.busyMs < limitMs / 2) return;
    this.countAtHalfTime ??= limit.count;
    if (this.busyMs < limitMs) return;
    limit.stopLoopFrom(this.countAtHalfTime, `a loop was still running after ${limitMs / 1000} s`);
  }
}

/**
 * The timers of one box, in the order in which they fire: by deadline, then by when they were set.
 *
 * Promises: delays are whole ms, rounded down. A timer that has fired or was cleared begins again
 * when it is refreshed.
 * Read next: box-clock.ts, which says what time it is.
 */

export type Callback = (...values: unknown[]) => void;

export interface Timer {
  readonly callback: Callback;
  readonly values: unknown[];
  readonly delayMs: number;
  /** Whether it fires again and again, each time after `delayMs`. */
  readonly isRepeated: boolean;
  /** In the box's ms. */
  atMs: number;
  /** Tells apart those that are due at the same ms; the lower fires first. */
  order: number;
  /** Rings of chains before it was set; see timer-chains.ts. */
  linksBefore: number;
  /** Holds the stack at which it was set, if that was kept. */
  origin: Error | undefined;
  /** Numbers the call that it stems from, with the time that is left; see old-tickers.ts. */
  lease: Lease | undefined;
}

export interface Lease {
  readonly call: number;
  readonly leftMs: number;
  /** True once a timer of that call has rung, so a timer that is set with it is a ticker's. */
  readonly hasRung: boolean;
}

/** An interval that is later than this, after a long pause, rings once and not for each beat. */
const CAUGHT_UP_MS_MAX = 50_000;

export class TimerList {
  private readonly pending: Timer[] = [];
  private count = 0;

  /** The earliest deadline, or null. */
  get nextAtMs(): number | null {
    return this.pending[0]?.atMs ?? null;
  }

  get length(): number {
    return this.pending.length;
  }

  /** The timer that fires next. */
  get first(): Timer | undefined {
    return this.pending[0];
  }

  set(
    callback: Callback, values: unknown[],
    {nowMs, delayMs, isRepeated = false}: {
      readonly nowMs: number; readonly delayMs: number; readonly isRepeated?: boolean;
    },
  ): Timer {
    refuseNoFunction(callback);
    const timer: Timer = {
      callback, values, delayMs: wholeOf(delayMs), isRepeated, atMs: 0, order: 0, linksBefore: 0,
      origin: undefined, lease: undefined,
    };
    this.put(timer, nowMs + timer.delayMs);
    return timer;
  }

  /** Sets it again, with the delay that it had. */
  refresh(timer: Timer, nowMs: number): void {
    this.clear(timer);
    this.put(timer, nowMs + timer.delayMs);
  }

  clear(timer: Timer): void {
    const place = this.placeOf(timer);
    if (this.pending[place] === timer) this.pending.splice(place, 1);
  }

  /** Fires the first. */
  fire(nowMs = 0): void {
    const timer = this.pending.shift();
    if (timer === undefined) return;
    const fromMs = nowMs - timer.atMs > CAUGHT_UP_MS_MAX ? nowMs : timer.atMs;
    if (timer.isRepeated) this.put(timer, fromMs + timer.delayMs);
    timer.callback.apply(null, timer.values);
  }

  private put(timer: Timer, atMs: number): void {
    timer.atMs = atMs;
    timer.order = this.count++;
    this.pending.splice(this.placeOf(timer), 0, timer);
  }

  /** Where it is, or where it belongs. */
  private placeOf({atMs, order}: Timer): number {
    let [from, to] = [0, this.pending.length];
    while (from < to) {
      const middle = (from + to) >> 1;
      const {atMs: otherAtMs, order: otherOrder} = this.pending[middle]!;
      if (otherAtMs < atMs || otherAtMs === atMs && otherOrder < order) from = middle + 1;
      else to = middle;
    }
    return from;
  }
}

/** A program may say '20'. */
function wholeOf(delayMs: number): number {
  return Number.isInteger(delayMs) ? delayMs : Number.parseInt(String(delayMs), 10);
}

function refuseNoFunction(callback: unknown): void {
  if (typeof callback === 'function') return;
  throw new TypeError(`a timer needs a function to call, and not ${String(callback)}. ` +
    'Write () => f() in place of f()');
}

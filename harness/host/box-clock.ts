/**
 * The clock of one box: its timers, with one alarm for the world to keep.
 *
 * A clock of sinon's fake timers holds the timers and fires them. The world says what time it is.
 * Promises: nothing fires by itself. The world learns the earliest deadline (`nextAtMs`) and says
 * when it has come (`fireOne`); one call fires one timer, so microtasks are drained between two.
 * As in Node.js, a timeout takes 1 ms at least; only setImmediate is due at the instant it is set.
 * Timers fire by deadline, and then in the order in which they were set. Delays are rounded down.
 * Read next: globals/fake-timers.ts; globals/environment.ts, which hands the functions to the
 * program.
 */
import type {Clock, TimerId} from '@sinonjs/fake-timers';
import {createFakeClock, peekNextTimer} from './globals/fake-timers';
import {OldTickers} from './limits/old-tickers';
import type {Lease} from './limits/old-tickers';
import {TimerChains} from './limits/timer-chains';

/** A chain of timers without delay this long is a storm. */
const STORM_LENGTH = 1_000;
/** More timers than these, with several tickers among them, have piled up. */
const PILE_MIN = 8;
/** An interval that is later than this, after a long pause, rings once and not for each beat. */
const CAUGHT_UP_MS_MAX = 50_000;
export const DELAY_MOST_MS = 2 ** 31 - 1;

type Callback = (...values: unknown[]) => void;

export interface Timer {
  readonly callback: Callback;
  readonly values: unknown[];
  readonly delayMs: number;
  /** Whether it fires again and again, each time after `delayMs`. */
  readonly isRepeated: boolean;
  /** Sinon's ids count across all clocks, so a program must never see this one. */
  fakeId: TimerId | undefined;
  /** Rings of chains before it was set; see timer-chains.ts. */
  linksBefore: number;
  /** Holds the stack at which it was set, if that was kept. */
  origin: Error | undefined;
  /** Numbers the call that it stems from, with the time that is left; see old-tickers.ts. */
  lease: Lease | undefined;
}

export class TimerStorm extends Error {
  override readonly name = 'TimerStorm';
}

/** What setTimeout and its like return, as in Node. */
class BoxTimer {
  #refed = true;
  readonly #clock: BoxClock;
  readonly #timer: Timer;
  readonly #refresh: () => void;
  readonly #id: () => number;

  constructor(clock: BoxClock, timer: Timer, refresh: () => void, id: () => number) {
    this.#clock = clock;
    this.#timer = timer;
    this.#refresh = refresh;
    this.#id = id;
  }

  ref(): this {
    this.#refed = true;
    return this;
  }

  unref(): this {
    this.#refed = false;
    return this;
  }

  hasRef(): boolean {
    return this.#refed;
  }

  refresh(): this {
    this.#refresh();
    return this;
  }

  close(): this {
    this.#clock.clear(this);
    return this;
  }

  get _onTimeout(): Callback {
    return this.#timer.callback;
  }

  get _onImmediate(): Callback {
    return this.#timer.callback;
  }

  [Symbol.dispose](): void {
    this.close();
  }

  [Symbol.toPrimitive](): number {
    return this.#id();
  }
}

export class BoxClock {
  nowMs = 0;
  /** Gets the delay of each new timer, as the program passed it. */
  delayListener: ((delayMs: number) => void) | undefined;
  readonly chains = new TimerChains();
  readonly tickers = new OldTickers();
  /** The first timer creates it, because most boxes never set one. */
  private fake: Clock | undefined;
  private readonly timers = new WeakMap<object, Timer>();
  /** Timers whose number the program asked for. */
  private readonly numbered = new Map<number, BoxTimer>();
  private setSoFar = 0;
  /** Whether the input under way, microtasks included, is a timer's. */
  private isFiring = false;
  private isChained = false;
  private chain = 0;

  /** The earliest deadline in this box's ms, or null if no timer is pending. */
  get nextAtMs(): number | null {
    if (this.fake === undefined) return null;
    return peekNextTimer(this.fake)?.callAt ?? null;
  }

  /** Whether timers have piled up, and one ticker follows another at this instant. */
  get isPiledTickerDue(): boolean {
    if (this.fake === undefined || this.fake.countTimers() <= PILE_MIN) return false;
    const due = this.findDueTimer();
    return due !== undefined && this.tickers.followsAnother(due);
  }

  /** An input begins: `isTimer` says whether it may fire one. */
  begin(nowMs: number, isTimer: boolean): void {
    if (this.isFiring && !this.isChained) this.chain = 0;
    this.nowMs = nowMs;
    this.isFiring = isTimer;
    this.isChained = false;
  }

  /** Fires the first timer that is due, if one is. */
  fireOne(): void {
    const due = this.findDueTimer();
    if (due === undefined) return;
    this.chains.noteRing(due);
    this.tickers.noteRing(due, this.nowMs);
    this.fake!.next();
  }

  setTimeout(callback: Callback, delayMs: number, ...values: unknown[]): object {
    return this.set(callback, {delayMs, leastMs: 1}, values);
  }

  setImmediate(callback: Callback, ...values: unknown[]): object {
    return this.set(callback, {delayMs: 0, leastMs: 0}, values);
  }

  setInterval(callback: Callback, delayMs: number, ...values: unknown[]): object {
    this.delayListener?.(delayMs);
    const everyMs = isDelay(delayMs) ? delayMs : 1;
    const timer = createTimer(callback, values, {delayMs: everyMs, isRepeated: true});
    this.schedule(timer);
    return this.handle(timer, everyMs);
  }

  /** Clears a timer of any kind; undefined and unknown handles are ignored, as in Node. */
  clear(handle: unknown): void {
    const known = typeof handle === 'object' ? handle : this.numbered.get(Number(handle));
    const timer = known === null || known === undefined ? undefined : this.timers.get(known);
    if (timer !== undefined) this.fake!.clearTimeout(timer.fakeId);
  }

  private set(
    callback: Callback, {delayMs, leastMs}: {readonly delayMs: number; readonly leastMs: number},
    values: unknown[],
  ): object {
    this.noticeChain(delayMs);
    this.delayListener?.(delayMs);
    const afterMs = isDelay(delayMs) ? delayMs : leastMs;
    const timer = createTimer(callback, values, {delayMs: afterMs, isRepeated: false});
    this.schedule(timer);
    return this.handle(timer, delayMs);
  }

  private findDueTimer(): Timer | undefined {
    if (this.fake === undefined) return undefined;
    const next = peekNextTimer(this.fake);
    if (next === undefined || next.callAt! > this.nowMs) return undefined;
    return next.args![0] as Timer;
  }

  /** Starts the timer's delay now, whether it is new, pending, cleared or has fired. */
  private schedule(timer: Timer): void {
    const fake = this.fake ??= createFakeClock();
    fake.clearTimeout(timer.fakeId);
    // Sinon's `next` sets its time back to the deadline of a late timer.
    fake.now = this.nowMs;
    if (timer.isRepeated) {
      timer.fakeId = fake.setInterval(this.ring, timer.delayMs, timer);
    } else if (timer.delayMs > 0) {
      timer.fakeId = fake.setTimeout(this.ring, timer.delayMs, timer);
    } else {
      // Sinon's immediates overtake other timers, and it turns 0 ms into 1 ms while a timer fires.
      // So an immediate is a timeout of 1 ms that began 1 ms ago.
      fake.now -= 1;
      timer.fakeId = fake.setTimeout(this.ring, 1, timer);
    }
  }

  /** Sinon calls this with its time at the timer's deadline. */
  private readonly ring = (fired: unknown): void => {
    const timer = fired as Timer;
    const lateMs = this.nowMs - this.fake!.now;
    if (timer.isRepeated && lateMs > CAUGHT_UP_MS_MAX) this.schedule(timer);
    timer.callback.apply(null, timer.values);
  };

  private handle(timer: Timer, delayMs: number): object {
    const number = ++this.setSoFar;
    this.chains.noteSet(timer);
    this.tickers.noteSet(timer);
    const refresh = (): void => {
      this.noticeChain(delayMs);
      this.chains.noteSet(timer);
      this.tickers.noteSet(timer);
      this.schedule(timer);
    };
    const handle: BoxTimer = new BoxTimer(this, timer, refresh, () => {
      this.numbered.set(number, handle);
      return number;
    });
    this.timers.set(handle, timer);
    return handle;
  }

  /** A timer's input that sets a timer without delay is one link of a chain. */
  private noticeChain(delayMs: number): void {
    if (!this.isFiring || delayMs >= 1) return;
    this.isChained = true;
    this.chain++;
    if (this.chain < STORM_LENGTH) return;
    throw new TimerStorm(
      `set ${STORM_LENGTH} timers without delay, each from the one before`);
  }
}

function createTimer(
  callback: Callback, values: unknown[],
  {delayMs, isRepeated}: Pick<Timer, 'delayMs' | 'isRepeated'>,
): Timer {
  if (typeof callback !== 'function') {
    throw new TypeError(`a timer needs a function to call, and not ${String(callback)}. ` +
      'Write () => f() in place of f()');
  }
  return {
    callback, values, delayMs: wholeOf(delayMs), isRepeated, fakeId: undefined, linksBefore: 0,
    origin: undefined, lease: undefined,
  };
}

/** A program may say '20'. */
function wholeOf(delayMs: number): number {
  return Math.floor(Number(delayMs));
}

/** Node.js takes 1 ms for any other. */
function isDelay(delayMs: number): boolean {
  return delayMs >= 1 && delayMs <= DELAY_MOST_MS;
}

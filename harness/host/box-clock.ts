/**
 * The clock of one box: its timers, with one alarm for the world to keep.
 *
 * Promises: nothing fires by itself. The world learns the earliest deadline (`nextAtMs`) and says
 * when it has come (`fireOne`); one call fires one timer, so microtasks are drained between two.
 * As in Node.js, a timeout takes 1 ms at least; only setImmediate is due at the instant it is set.
 * Read next: timer-list.ts; environment.ts, which hands the functions to the program.
 */
import {OldTickers} from './old-tickers';
import {TimerChains} from './timer-chains';
import {TimerList} from './timer-list';
import type {Callback, Timer} from './timer-list';

/** A chain of timers without delay this long is a storm. */
const STORM_LENGTH = 1_000;
/** More timers than these, with several tickers among them, have piled up. */
const PILE_MIN = 8;
export const DELAY_MOST_MS = 2 ** 31 - 1;

export class TimerStorm extends Error {
  override readonly name = 'TimerStorm';
}

/** What setTimeout and its like return, as in Node. */
class BoxTimer {
  #refed = true;
  readonly #refresh: () => void;
  readonly #id: () => number;

  constructor(refresh: () => void, id: () => number) {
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
  private readonly pending = new TimerList();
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
    return this.pending.nextAtMs;
  }

  /** Whether timers have piled up, and one ticker follows another at this instant. */
  get isPiledTickerDue(): boolean {
    const {first, length} = this.pending;
    return length > PILE_MIN && first!.atMs <= this.nowMs && this.tickers.followsAnother(first!);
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
    const {first} = this.pending;
    if (first === undefined || first.atMs > this.nowMs) return;
    this.chains.noteRing(first);
    this.tickers.noteRing(first, this.nowMs);
    this.pending.fire(this.nowMs);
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
    const {nowMs} = this;
    const timer = this.pending.set(callback, values, {nowMs, delayMs: everyMs, isRepeated: true});
    return this.handle(timer, everyMs);
  }

  /** Clears a timer of any kind; undefined and unknown handles are ignored, as in Node. */
  clear(handle: unknown): void {
    const known = typeof handle === 'object' ? handle : this.numbered.get(Number(handle));
    const timer = known === null || known === undefined ? undefined : this.timers.get(known);
    if (timer !== undefined) this.pending.clear(timer);
  }

  private set(
    callback: Callback, {delayMs, leastMs}: {readonly delayMs: number; readonly leastMs: number},
    values: unknown[],
  ): object {
    this.noticeChain(delayMs);
    this.delayListener?.(delayMs);
    const afterMs = isDelay(delayMs) ? delayMs : leastMs;
    const timer = this.pending.set(callback, values, {nowMs: this.nowMs, delayMs: afterMs});
    return this.handle(timer, delayMs);
  }

  private handle(timer: Timer, delayMs: number): object {
    const number = ++this.setSoFar;
    this.chains.noteSet(timer);
    this.tickers.noteSet(timer);
    const refresh = (): void => {
      this.noticeChain(delayMs);
      this.chains.noteSet(timer);
      this.tickers.noteSet(timer);
      this.pending.refresh(timer, this.nowMs);
    };
    const handle: BoxTimer = new BoxTimer(refresh, () => {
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

/** Node.js takes 1 ms for any other. */
function isDelay(delayMs: number): boolean {
  return delayMs >= 1 && delayMs <= DELAY_MOST_MS;
}

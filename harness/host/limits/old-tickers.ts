/**
 * Finds tickers that pile up, as they do when each restart of a timer leaves the old one running.
 *
 * The kit tells the box for how long the timers of one call are needed. A timer passes the rest of
 * that time on to the timers that it sets. Only delays use it up, so a pause of the box does not.
 * Promises: all timers of one call count as one ticker, so a single ticker may run forever. An old
 * timer that rings once, or that stops in time, never counts. Nor does a slow timer that an
 * election leaves behind, because the lab does not forbid that and it costs little.
 * Read next: timer-chains.ts, which finds multiplying timers that send something.
 */
import type {Timer} from '../box-clock';

export const OLD_TICKERS_MAX = 32;
/** Old tickers count together if they ring within this time. */
const WINDOW_MS = 200;
/** A server may stand only 20 ms late, so a slower timer is no ticker for its deadline. */
const TICK_MS_MAX = 20;

export interface Lease {
  readonly call: number;
  readonly leftMs: number;
  /** True once a timer of that call has rung, so a timer that is set with it is a ticker's. */
  readonly hasRung: boolean;
}

export class OldTickers {
  /** This is the lease of the call under way, if its timers are needed for a known time. */
  private granted: Timer['lease'];
  private ringing: Timer | undefined;
  private calls = 0;
  /** A ring that leads to a call has started an election. */
  private callsBeforeRing = 0;
  private readonly slowTimersOfRing: Timer[] = [];
  private readonly overdueCalls = new Set<number>();
  private windowEndMs = 0;

  /** Runs a call whose timers are needed for at most this long. */
  runWithLease(leftMs: number, call: () => void): void {
    this.granted = {call: ++this.calls, leftMs, hasRung: false};
    try {
      call();
    } finally {
      this.granted = undefined;
    }
  }

  /** A timer is set, or set again. */
  noteSet(timer: Timer): void {
    timer.lease = this.granted ?? this.ringing?.lease;
    if (this.ringing !== undefined && timer.delayMs > TICK_MS_MAX) {
      this.slowTimersOfRing.push(timer);
    }
    // A stack costs more than the timer, so it is taken only when a fault is near.
    if (timer.lease !== undefined && this.overdueCalls.size > OLD_TICKERS_MAX / 2) {
      timer.origin ??= new Error();
    }
  }

  noteRing(timer: Timer, nowMs: number): void {
    this.ringing = timer;
    this.callsBeforeRing = this.calls;
    const {lease} = timer;
    if (lease === undefined) return;
    timer.lease = {call: lease.call, leftMs: lease.leftMs - timer.delayMs, hasRung: true};
    if (lease.leftMs > 0) return;
    if (nowMs >= this.windowEndMs) {
      this.overdueCalls.clear();
      this.windowEndMs = nowMs + WINDOW_MS;
    }
    this.overdueCalls.add(lease.call);
  }

  /** Whether this timer is a ticker, and the one that is ringing stems from another call. */
  followsAnother({lease}: Timer): boolean {
    return lease?.hasRung === true && (this.ringing?.lease ?? lease).call !== lease.call;
  }

  /** Ends an input. Returns the stack at which an old ticker was set, if there are too many. */
  endInput(): string | undefined {
    const {ringing} = this;
    this.ringing = undefined;
    if (this.calls > this.callsBeforeRing) {
      for (const timer of this.slowTimersOfRing) timer.lease = undefined;
    }
    if (this.slowTimersOfRing.length > 0) this.slowTimersOfRing.length = 0;
    if (ringing?.lease === undefined || this.overdueCalls.size <= OLD_TICKERS_MAX) return undefined;
    return this.overdueCalls.has(ringing.lease.call) ? ringing.origin?.stack : undefined;
  }
}

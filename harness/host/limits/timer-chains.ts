/**
 * Finds timers that multiply, as they do when a `clearTimeout` is missing.
 *
 * A chain is a timer that sends something when it rings, and then rings again or sets the next one.
 * A server needs a chain or two for each other server. The number of chains is the number of such
 * rings while one timer waits.
 * Promises: old timers that ring and do nothing are no chains, however many there are. Neither are
 * timers that answer a request once. One slow chain among fast ones is not taken for many.
 * Read next: box-clock.ts; box-runner.ts, which stops the box.
 */
import type {Timer} from '../box-clock';

/** Twice what nine servers need with a heartbeat timer and a retry timer for each follower. */
export const CHAINS_MOST = 32;
/** Rings that saw too many chains, less those that did not. */
const CROWDED_RINGS_MOST = 16;

export class TimerChains {
  /** Rings so far that sent something and went on. */
  private links = 0;
  private crowdedRings = 0;
  private ringing: Timer | undefined;
  private hasSetNext = false;

  /** A timer is set, or set again. */
  noteSet(timer: Timer): void {
    this.hasSetNext = true;
    if (timer === this.ringing) return;
    timer.linksBefore = this.links;
    // A stack costs more than the timer, so only those get one that may be asked for it.
    if (timer.isRepeated || this.crowdedRings > 0) timer.origin = new Error();
  }

  noteRing(timer: Timer): void {
    this.ringing = timer;
    this.hasSetNext = timer.isRepeated;
  }

  /**
   * An input is over.
   *
   * @returns the stack at which a multiplying timer was set, if this input shows that there is one.
   */
  endInput(hasSent: () => boolean): string | undefined {
    const {ringing} = this;
    if (ringing === undefined) return undefined;
    this.ringing = undefined;
    const chains = this.links - ringing.linksBefore;
    const isLink = this.hasSetNext && hasSent();
    if (isLink) this.links++;
    ringing.linksBefore = this.links;
    if (!isLink) return undefined;
    const isCrowded = chains > CHAINS_MOST;
    this.crowdedRings = Math.max(0, this.crowdedRings + (isCrowded ? 1 : -1));
    if (!isCrowded || this.crowdedRings <= CROWDED_RINGS_MOST) return undefined;
    // A timer that only refreshes itself was set before anybody asked where.
    return ringing.origin?.stack ?? (this.crowdedRings > 2 * chains ? '' : undefined);
  }
}

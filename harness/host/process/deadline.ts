/**
 * A limit on the real time that another process takes, which stands still while it waits for us.
 *
 * There are tens of thousands of answers, and none takes long. So nothing is set and cleared for
 * each: one timer looks at the clock at every tick, and when the limit may be over.
 * Promises: with all waiting, no more than three times the limit passes, so that a process cannot
 * buy time by asking slow questions. It keeps nobody's process alive.
 * Read next: limits/awake-clock.ts; process-host.ts.
 */
import {AwakeClock, TICK_MS} from '../limits/awake-clock';

/** Of the limit, waiting included. */
const WHOLE = 3;

export class Deadline {
  private readonly clock = new AwakeClock();
  private timer: NodeJS.Timeout | undefined;
  /** Undefined while nothing is waited for. */
  private startedAt: number | undefined;
  /** What the other side took of its limit, up to when it last began to wait for us. */
  private ownMs = 0;
  private resumedAt: number | undefined;

  constructor(private readonly limitMs: number, private readonly expire: () => void) {}

  start(): void {
    this.startedAt = this.resumedAt = this.clock.nowMs();
    this.ownMs = 0;
    this.timer ??= this.lookIn(this.limitMs);
  }

  /** The other side waits for us. */
  pause(): void {
    if (this.resumedAt === undefined) return;
    this.ownMs += this.clock.nowMs() - this.resumedAt;
    this.resumedAt = undefined;
  }

  resume(): void {
    this.pause();
    this.resumedAt = this.clock.nowMs();
  }

  stop(): void {
    this.startedAt = this.resumedAt = undefined;
  }

  private lookIn(ms: number): NodeJS.Timeout {
    return setTimeout(() => this.look(), Math.min(Math.ceil(ms), TICK_MS)).unref();
  }

  private look(): void {
    this.timer = undefined;
    if (this.startedAt === undefined) return;
    const leftMs = this.leftMs(this.startedAt);
    if (leftMs <= 0) this.expire();
    else this.timer = this.lookIn(leftMs);
  }

  private leftMs(startedAt: number): number {
    const now = this.clock.nowMs();
    const ownMs = this.ownMs + (this.resumedAt === undefined ? 0 : now - this.resumedAt);
    return Math.min(this.limitMs - ownMs, startedAt + WHOLE * this.limitMs - now);
  }
}

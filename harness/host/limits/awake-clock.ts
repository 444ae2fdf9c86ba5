/**
 * Real time without the spans in which this process stood still, for every limit on real time.
 *
 * On macOS and Windows the clock runs on while a laptop sleeps, and it runs on everywhere while a
 * process is halted. So the clock is read at short ticks, and a long gap counts as one tick.
 * Work that blocks this thread looks the same. Another process should not pay for that work,
 * because its answer cannot be heard meanwhile. A limit on this thread's code needs `readCpuMs`.
 * Read next: process/deadline.ts.
 */

export const TICK_MS = 100;
/** A busy machine delays a tick too, and that time counts. */
export const GAP_MS_MAX = 1_000;

export interface ClockOptions {
  /** A longer gap between two readings means that the process stood still. */
  readonly gapMsMax?: number;
  /** A caller gives the real ones if a student's test may have faked the globals. */
  readonly timers?: Pick<typeof globalThis, 'setTimeout' | 'clearTimeout'> & {
    readonly performance: {now(): number};
  };
  /** With this, the part of a long gap in which the process computed counts too. */
  readonly readCpuMs?: () => number;
}

export class AwakeClock {
  private awakeMs = 0;
  private readAtMs: number | undefined;
  private cpuMs = 0;
  private isTicking = false;

  constructor(private readonly options: ClockOptions = {}) {}

  /** The caller must read the clock at every tick of a span that it measures. */
  nowMs(): number {
    const {gapMsMax = GAP_MS_MAX, timers = globalThis, readCpuMs} = this.options;
    const realMs = timers.performance.now();
    const gapMs = realMs - (this.readAtMs ?? realMs);
    const cpuMs = readCpuMs?.() ?? 0;
    const busyMs = Math.min(cpuMs - this.cpuMs, gapMs);
    this.readAtMs = realMs;
    this.cpuMs = cpuMs;
    this.awakeMs += gapMs > gapMsMax ? Math.max(busyMs, TICK_MS) : gapMs;
    return this.awakeMs;
  }

  /** Does those readings. A call costs almost nothing, and keeps no process alive. */
  tickWhile(isMeasuring: () => boolean): void {
    if (this.isTicking) return;
    this.isTicking = true;
    const {timers = globalThis} = this.options;
    timers.setTimeout(() => {
      this.isTicking = false;
      this.nowMs();
      if (isMeasuring()) this.tickWhile(isMeasuring);
    }, TICK_MS).unref();
  }
}

interface LimitOptions extends ClockOptions {
  /** The default is true, as for `setTimeout`. */
  readonly keepsAlive?: boolean;
}

/** Calls `expire` once this process has been awake for so long. Returns a function that cancels. */
export function startLimit(
  limitMs: number, expire: () => void, options: LimitOptions = {},
): () => void {
  const {timers = globalThis, keepsAlive = true} = options;
  const clock = new AwakeClock(options);
  const endMs = clock.nowMs() + limitMs;
  let timer: NodeJS.Timeout;
  const wait = (leftMs: number): void => {
    timer = timers.setTimeout(look, Math.min(Math.ceil(leftMs), TICK_MS));
    if (!keepsAlive) timer.unref();
  };
  const look = (): void => {
    const leftMs = endMs - clock.nowMs();
    if (leftMs > 0) wait(leftMs);
    else expire();
  };
  wait(limitMs);
  return () => timers.clearTimeout(timer);
}

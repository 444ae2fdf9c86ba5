/**
 * Stands in for a watchdog where a process lives for a moment: it only measures.
 *
 * Promises: no input counts that took more CPU time than a watchdog lets it have, since the process
 * then ends. An input that never ends is left to the deadline of whoever waits for it. Both are run
 * again where a watchdog is, which tells the line.
 * Read next: watchdog.ts; scenario/served-tests.ts, which does this.
 */
import {INPUT_CPU_LIMIT_MS} from '../box';
import type {Guard} from './watchdog';

/** Asks a process for this, in its command line. */
export const UNGUARDED = 'unguarded';

/** Taken before any program runs, which may put something else in their place. */
const cpuUsage = process.cpuUsage.bind(process);
const exit = process.exit.bind(process);
const now = performance.now.bind(performance);

/** More threads than Node.js has. So many times as much CPU time as real time may pass. */
const THREADS = 16;
/** Real time after which CPU time is read again, in ms. Reading it takes as long as an input. */
const READ_AGAIN_MS = 5;

export class CpuMeter implements Guard {
  private startedAtMs = 0;
  private patience = 1;
  /** The last reading. It is older than the input, so the input never seems to take less. */
  private read = {atMs: -Infinity, cpuMs: 0};

  constructor(private readonly cpuLimitMs = INPUT_CPU_LIMIT_MS) {}

  enter(): void {
    this.patience = 1;
    this.startedAtMs = now();
    if (this.startedAtMs - this.read.atMs < READ_AGAIN_MS) return;
    this.read = {atMs: this.startedAtMs, cpuMs: cpuMs()};
  }

  progress(patience: number): void {
    this.leave();
    this.enter();
    this.patience = patience;
  }

  leave(): undefined {
    if ((now() - this.startedAtMs) * THREADS < this.cpuLimitMs) return;
    if (cpuMs() - this.read.cpuMs > this.cpuLimitMs * this.patience) exit(1);
  }
}

function cpuMs(): number {
  const {user, system} = cpuUsage();
  return (user + system) / 1000;
}

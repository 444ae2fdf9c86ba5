/**
 * Counts the CPU time of a process and of all that it starts, with Linux's `perf`.
 *
 * A process's own counters miss the children that it does not wait for, such as a killed sandbox.
 * Promises: where `perf` is missing or forbidden there is no figure, and nothing fails.
 * Read next: spec-processes.ts.
 */
import {spawn} from 'node:child_process';
import type {ChildProcess} from 'node:child_process';
import readline from 'node:readline';

/** A figure lags by up to this time. */
const READ_EVERY_MS = 100;
/** An interval in which nothing ran has no number. */
const READING = /^ *[\d.]+,(?:([\d.]+)|<not counted>),msec,task-clock/;

export class CpuMeter {
  /** Settles when counting has begun or has failed. Children from before that do not count. */
  readonly ready: Promise<void> = Promise.resolve();
  private readonly perf: ChildProcess | undefined;
  private countedMs: number | undefined;

  constructor(pid: number | undefined, program = 'perf') {
    if (process.platform !== 'linux' || pid === undefined) return;
    const words = ['stat', '-e', 'task-clock', '-x,', '-I', `${READ_EVERY_MS}`, '-p', `${pid}`];
    const perf = spawn(program, words, {
      env: {...process.env, LC_ALL: 'C'}, stdio: ['ignore', 'ignore', 'pipe'], windowsHide: true,
    });
    this.perf = perf;
    this.ready = new Promise(resolve => {
      const giveUp = (): void => {
        this.countedMs = undefined;
        resolve();
      };
      perf.on('error', giveUp);
      perf.on('close', giveUp);
      readline.createInterface(perf.stderr).on('line', line => {
        const reading = READING.exec(line);
        if (reading !== null) this.countedMs = (this.countedMs ?? 0) + Number(reading[1] ?? 0);
        resolve();
      });
    });
  }

  /** Gives the CPU seconds since the previous call. */
  takeSeconds(): number | undefined {
    if (this.countedMs === undefined) return undefined;
    const seconds = this.countedMs / 1000;
    this.countedMs = 0;
    return seconds;
  }

  stop(): void {
    if (this.perf?.pid !== undefined) this.perf.kill();
  }
}

/**
 * Runs a program to its end and takes what it prints, up to a limit.
 *
 * Promises: always settles; what a program says is bytes to its caller, never an order. A program
 * that could not even be started is the machine's fault, and rejects.
 * Read next: compile.ts, type-errors.ts, which run the compiler and the checker so.
 */
import type {ChildProcessByStdio} from 'node:child_process';
import type {Readable, Writable} from 'node:stream';
import {startLimit} from '../../host/limits/awake-clock';
import {killTree} from '../../system/processes/kill-tree';

export interface Captured {
  readonly output: string;
  /** As processes end: 0 if nothing was wrong. */
  readonly code: number | null;
  /** What ended it before its end, if anything did. */
  readonly stopped?: string;
}

/** After the end of a program, what it said may still be on its way. */
export const LEFTOVERS_MS = 5_000;

export interface CaptureLimits {
  readonly deadlineMs: number;
  readonly characters: number;
}

export function capture(
  child: ChildProcessByStdio<Writable, Readable, null>, input: string, limits: CaptureLimits,
): Promise<Captured> {
  const pieces: string[] = [];
  let length = 0;
  let stopped: string | undefined;
  const stop = (why: string): void => {
    stopped ??= why;
    killTree(child);
  };
  const cancelLimit =
    startLimit(limits.deadlineMs, () => stop(`took more than ${limits.deadlineMs / 1000} s`));
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    if (stopped !== undefined) return;
    length += text.length;
    if (length > limits.characters) stop('said too much');
    else pieces.push(text);
  });
  child.stdin.on('error', () => undefined).end(input);
  return new Promise((resolve, reject) => {
    const settle = (code: number | null, why?: string): void => {
      cancelLimit();
      stopped ??= why;
      resolve({output: pieces.join(''), code, ...stopped === undefined ? {} : {stopped}});
    };
    child.on('error', error => {
      cancelLimit();
      if (child.pid !== undefined) return;
      reject(new Error(`no process can be started: ${error.message}`, {cause: error}));
    });
    // Whatever else may hold the other end, it has nothing to say.
    child.on('exit', () =>
      startLimit(LEFTOVERS_MS, () => child.stdout.destroy(), {keepsAlive: false}));
    child.on('close', (code, signal) => settle(code,
      signal !== null || (code ?? 0) >= 128 ? 'took more time or memory than it may' : undefined));
  });
}

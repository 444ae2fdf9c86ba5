/**
 * The error for a process that has ended before it could run any submitted code.
 *
 * Such an end is the kit's problem or the machine's. So it is no verdict, and nothing falls back to
 * another kind of process.
 * Read next: stage.ts, which throws it; ../control.ts, which reports it.
 */
import type {ChildProcess} from 'node:child_process';
import {startLimit} from '../../host/limits/awake-clock';
import {LEFTOVERS_MS} from './captured';

const STDERR_BYTES_MAX = 2_000;
/** Node.js and Deno print such a line between the place of an error and its stack. */
const ERROR_LINE = /^\w*error\b/i;

export class FailedStart extends Error {
  override readonly name = 'FailedStart';

  /** @param stderr of the process. Its first error, or else its first line, joins the message. */
  constructor(ending: string, stderr = '') {
    const lines = stderr.split('\n').map(line => line.trim()).filter(line => line !== '');
    const cause = lines.find(line => ERROR_LINE.test(line)) ?? lines[0];
    super(cause === undefined ? ending : `${ending}: ${cause}`);
  }
}

/** Returns the beginning of a process's stderr, once the process is gone. The rest is dropped. */
export function readStderr(child: ChildProcess): Promise<string> {
  const {stderr} = child;
  if (!stderr) return Promise.resolve('');
  let kept = Buffer.alloc(0);
  stderr.on('data', (chunk: Buffer | string) => {
    if (kept.length < STDERR_BYTES_MAX) kept = Buffer.concat([kept, Buffer.from(chunk)]);
  });
  // A process that it has left behind may hold the pipe open.
  child.on('exit', () => startLimit(LEFTOVERS_MS, () => stderr.destroy(), {keepsAlive: false}));
  return new Promise(resolve => {
    stderr.on('close', () => resolve(kept.toString('utf8', 0, STDERR_BYTES_MAX)));
  });
}

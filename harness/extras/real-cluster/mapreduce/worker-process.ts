/**
 * A worker in a process of its own. Messages come over the channel that Node.js gives it.
 *
 * Promises: it reads its pieces of the files itself. It ends when the command that started it does,
 * even by kill -9.
 * Read next: job-run.ts, the other side.
 */
import {COORDINATOR} from '../../../guests/mapreduce/messages';
import type {DoTask, JobSettings} from '../../../guests/mapreduce/messages';
import {watchForOrphanhood} from '../orphan-watch';
import {jobBox} from './job-box';
import {readPiece} from './text-pieces';
import type {TextPiece} from './text-pieces';

export interface WorkerOptions {
  readonly self: string;
  readonly subject: string;
  readonly life: number;
  readonly settings: JobSettings;
}

/** A task, and the piece of a file that it is about. */
export interface TaskForProcess {
  readonly message: string;
  readonly piece?: TextPiece;
}

/** A person's order to the worker: to stand still, like one that is slow or cut off. */
export interface OrderForProcess {
  readonly pauseMs: number;
}

export type WorkerReport =
  | {readonly kind: 'message' | 'log' | 'failed'; readonly text: string};

function report(kind: WorkerReport['kind'], text: string, then = (): void => undefined): void {
  if (!process.connected) process.exit(1);
  process.send?.({kind, text} satisfies WorkerReport, then);
}

/** The last words have to arrive before the process may go. */
function fail(line: string): void {
  report('failed', line, () => process.exit(1));
}

function withText({message, piece}: TaskForProcess): string {
  if (piece === undefined) return message;
  const task = JSON.parse(message) as DoTask;
  return JSON.stringify({...task, split: {name: piece.name, text: readPiece(piece)}});
}

/** Nothing else runs meanwhile, as with `kill -STOP`. */
function standStill(ms: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
}

function main(): void {
  const options = JSON.parse(process.argv[2] ?? '{}') as WorkerOptions;
  const box = jobBox({
    ...options, program: 'mapreduce/worker-program.ts', servers: [COORDINATOR, options.self],
    send: (_to, text) => report('message', text), log: line => report('log', line), failed: fail,
  });
  // A Ctrl-C reaches the whole group of processes; the command decides what it means.
  for (const signal of ['SIGINT', 'SIGHUP', 'SIGBREAK'] as const) {
    process.on(signal, () => undefined);
  }
  process.on('disconnect', () => process.exit(1));
  watchForOrphanhood();
  process.on('message', (task: TaskForProcess | OrderForProcess) => {
    if ('pauseMs' in task) return standStill(task.pauseMs);
    try {
      void box.receive(COORDINATOR, withText(task));
    } catch (error) {
      fail((error as Error).message);
    }
  });
  void box.boot();
}

main();

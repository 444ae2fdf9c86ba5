/** Starts a worker thread on one of the kit's TypeScript files. */
import path from 'node:path';
import {Worker} from 'node:worker_threads';
import type {WorkerOptions} from 'node:worker_threads';

export function startKitThread(file: string, options: WorkerOptions = {}): Worker {
  const register = JSON.stringify(path.join(__dirname, '../host/register.js'));
  const body = JSON.stringify(file);
  return new Worker(`require(${register}); require(${body});`, {...options, eval: true});
}

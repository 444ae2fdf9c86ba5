/**
 * Lists the work that keeps this process of Node.js running.
 *
 * Node.js runs `readFile` and `writeFile` as jobs that `getActiveResourcesInfo` leaves out.
 * Promises: such a job is listed like any other file request, if it began after this file loaded.
 * Read next: unit-test-rejections.ts and mocha/declared-tests.ts, which wait for this work.
 */
import {createHook} from 'node:async_hooks';

/** These kinds of Node's resources are timers, and requests for files and addresses. */
export const SHORT_WORK = /^(Timeout|Immediate|FSReq\w+|(FileHandle)?CloseReq|Get\w+ReqWrap)$/;

const fileJobs = new Set<number>();
watchFileJobs();

/** Returns the kind of each timer, request and handle. */
export function listActiveWork(): readonly string[] {
  return [...process.getActiveResourcesInfo(), ...Array.from(fileJobs, () => 'FSReqJob')];
}

function watchFileJobs(): void {
  createHook({
    // Tracking would slow down every promise.
    trackPromises: false,
    init(id: number, type: string, _trigger: number, resource: object): void {
      if (type === 'FSREQCALLBACK' && resource.constructor.name.endsWith('Job')) fileJobs.add(id);
    },
    after(id: number): void {
      fileJobs.delete(id);
    },
  }).enable();
}

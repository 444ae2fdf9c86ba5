/**
 * A server's process stands still: it reads nothing, sends nothing, and its timers do not ring.
 *
 * A signal such as SIGSTOP would do the same, but Windows has none, and a stopped process could not
 * end when the cluster that started it is gone: here the thread of orphan-watch.ts still runs.
 * Read next: server-process.ts.
 */
import fs from 'node:fs';

const LOOK_EVERY_MS = 5;

/** Returns when the file is gone. */
export function standStillWhile(file: string): void {
  const nobodyWakes = new Int32Array(new SharedArrayBuffer(4));
  while (fs.existsSync(file)) Atomics.wait(nobodyWakes, 0, 0, LOOK_EVERY_MS);
}

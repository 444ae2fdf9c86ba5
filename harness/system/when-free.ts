/**
 * Waits for a file that another program holds, while this process goes on with its other work.
 *
 * Windows neither replaces nor opens such a file. A running server can't stand still until it is
 * free, because its followers would choose another leader.
 * Read next: held-files.js, for programs that can stand still;
 * ../extras/real-cluster/storage/record-file.ts.
 */
import fs from 'node:fs';
import {setTimeout as wait} from 'node:timers/promises';

export interface WaitingOptions {
  /** The system, as tests pretend it to be. */
  readonly isWindows?: boolean;
  readonly patienceMs?: number;
}

/** Error codes of Windows for a file that another program holds. */
const HELD: ReadonlySet<string | undefined> = new Set(['EPERM', 'EACCES', 'EBUSY']);
const AGAIN_AFTER_MS = 20;
const PATIENCE_MS = 30_000;

/** Renames a file. One with the new name is replaced; this process may not have it open. */
export function renameWhenFree(from: string, to: string): Promise<void> {
  return whenFree(() => fs.promises.rename(from, to));
}

/** Does the work, again and again while Windows says that somebody has the file. */
export async function whenFree<T>(
  work: () => T | Promise<T>,
  {isWindows = process.platform === 'win32', patienceMs = PATIENCE_MS}: WaitingOptions = {},
): Promise<T> {
  const untilMs = performance.now() + patienceMs;
  for (;;) {
    try {
      return await work();
    } catch (error) {
      const mayPass = isWindows && HELD.has((error as NodeJS.ErrnoException).code);
      if (!mayPass || performance.now() >= untilMs) throw error;
      await wait(AGAIN_AFTER_MS);
    }
  }
}

/**
 * Lets only one process write a course's reports, because `course open` may do so at any time.
 *
 * A save on a page takes this lock too. So no save comes between a command's last look at the
 * journal and the gradebook that it writes.
 * Read next: reports.ts; held-uploads.ts.
 */
import {FolderInUse, lockFolder} from '../../../system/folder-lock';

const PAUSE_MS = 100;
/** The reports of a thousand students can take minutes. */
const TRIES_MAX = 6_000;
const TRIES_UNTOLD = 20;
const JOURNAL_TRIES_MAX = 100;

/** Returns the function that ends the lock. @throws FolderInUse */
export function lockReports(outFolder: string): () => void {
  return lockFolder(outFolder, 'lock-reports');
}

/** Another command locks the journal only for a moment, unless it grades. @throws FolderInUse */
export function retryWhileInUse(work: () => void): void {
  for (let tries = 1; ; tries++) {
    try {
      return work();
    } catch (error) {
      if (!(error instanceof FolderInUse) || tries === JOURNAL_TRIES_MAX) throw error;
      pause();
    }
  }
}

/** @throws FolderInUse after ten minutes */
export function waitForReportsLock(outFolder: string, tell: (line: string) => void): () => void {
  for (let tries = 1; ; tries++) {
    try {
      return lockReports(outFolder);
    } catch (error) {
      // A disk that has no room for the lock refuses the reports too, which then name their file.
      if (!(error instanceof FolderInUse)) return () => undefined;
      if (tries === TRIES_MAX) throw error;
      if (tries === TRIES_UNTOLD) tell(`Waiting to write the reports: ${error.message}`);
      pause();
    }
  }
}

function pause(): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, PAUSE_MS);
}

/**
 * Removes the files in failures/ that no journal names any more.
 *
 * Promises: a damaged line keeps its file, and so does a draft or a conflicted copy of the journal.
 * Read next: failure-files.ts.
 */
import path from 'node:path';
import {readFolder} from '../../system/folder-entries';
import {listFailureChecksums, removeFailures} from './failure-files';
import {wholeLinesIn} from './journal-lines';

const NAMED_FILE = /"failures":\{"checksum":"([\da-f]+)"/;

/** The caller has locked the folder's journal. */
export function removeUnusedFailures(folder: string): void {
  const present = listFailureChecksums(folder);
  if (present.length === 0) return removeFailures(folder, []);
  const journals = readFolder(folder)
    .filter(entry => !entry.isDirectory() && entry.name.includes('.jsonl'))
    .map(entry => path.join(folder, entry.name));
  const named = readFailureChecksums(journals);
  removeFailures(folder, present.filter(checksum => !named.has(checksum)));
}

export function readFailureChecksums(journals: readonly string[]): ReadonlySet<string> {
  const named = new Set<string>();
  for (const file of journals) {
    for (const text of wholeLinesIn(file)) {
      const checksum = NAMED_FILE.exec(text.toString('latin1'))?.[1];
      if (checksum !== undefined) named.add(checksum);
    }
  }
  return named;
}

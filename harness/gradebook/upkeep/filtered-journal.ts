/**
 * Removes forgotten students from a journal into which a merge has brought them, or their record.
 *
 * Promises: all other lines keep their bytes, so their acts can still be undone.
 * Read next: people/forgotten-filter.ts.
 */
import path from 'node:path';
import {rename} from '../../system/held-files.js';
import {removeNow} from '../../system/remove-folder.js';
import {syncFolder} from '../../system/sync-folder';
import {removeFailures} from '../journal/failure-files';
import {lineHash, parseLine, testListsIn, wholeLinesIn} from '../journal/journal-lines';
import {keptFolderBeside, readNamedChecksums} from '../journal/kept-files';
import {withPackedMembers} from '../journal/packed-lines';
import {fenced} from '../journal/rules-fence';
import {isTestsLine} from '../journal/test-lists';
import type {TestLists} from '../journal/test-lists';
import {readFailureChecksums} from '../journal/unused-failures';
import type {ForgottenFilter} from '../people/forgotten-filter';

/** Yields the union of the journals' lines. A damaged line stays unless `forget` removed it. */
export function* filteredLines(
  journals: readonly string[], filter: ForgottenFilter,
): Generator<string> {
  const known = new Set<string>();
  for (const file of journals) {
    const lists = testListsIn(file);
    for (const text of wholeLinesIn(file)) {
      const kept = filterText(text, filter, lists);
      if (kept === undefined) continue;
      const hash = lineHash(kept);
      // The first journal keeps even its repeated lines.
      if (file === journals[0] || !known.has(hash)) yield `${kept}\n`;
      known.add(hash);
    }
  }
}

export function needsFiltering(journal: string, filter: ForgottenFilter): boolean {
  if (filter.isEmpty) return false;
  const lists = testListsIn(journal);
  for (const text of wholeLinesIn(journal)) {
    if (filterText(text, filter, lists) !== text) return true;
  }
  return false;
}

/**
 * Lets `write` make a draft, which then replaces the first journal. Kept files and failures go if
 * only removed lines named them. The caller has locked the journal.
 */
export function replaceJournal(journals: readonly string[], write: (draft: string) => void): void {
  const file = journals[0]!;
  const folder = path.dirname(file);
  const draft = `${file}.draft`;
  try {
    write(draft);
    const staying = readNamedChecksums([draft]);
    for (const checksum of readNamedChecksums(journals)) {
      if (!staying.has(checksum)) removeNow(path.join(keptFolderBeside(folder), checksum));
    }
    const used = readFailureChecksums([draft]);
    const unused = [...readFailureChecksums(journals)].filter(checksum => !used.has(checksum));
    removeFailures(folder, unused);
    rename(draft, file);
    syncFolder(folder);
  } finally {
    removeNow(draft);
  }
}

function filterText(text: Buffer, filter: ForgottenFilter, lists: TestLists): Buffer | undefined {
  const line = parseLine(String(text), lists);
  // A list of tests names nobody, and a colleague's grading may still need it.
  if (line === undefined) return !isTestsLine(text) && filter.isDropped(text) ? undefined : text;
  const kept = filter.filterLine(line, text);
  if (kept === undefined) return undefined;
  if (kept === line) return text;
  if (JSON.stringify(kept) === JSON.stringify(line)) return text;
  if (kept.kind !== 'found') {
    return Buffer.from(JSON.stringify(fenced(withPackedMembers(kept))));
  }
  // The filter changes only these fields of a grading, and they are never packed.
  const {submission, stated} = kept;
  return Buffer.from(JSON.stringify({...JSON.parse(String(text)) as object, submission, stated}));
}

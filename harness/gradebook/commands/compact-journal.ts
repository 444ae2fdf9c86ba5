/**
 * Compacts a journal, and removes the failures, files and verdicts that it no longer needs.
 *
 * Promises: afterwards a grading or a merge can no longer be undone. Lines of earlier schemas are
 * packed, so their long texts move to failures/.
 * Read next: journal/compact.ts, which chooses the lines.
 */
import fs from 'node:fs';
import path from 'node:path';
import {verdictRoomsDigest} from '../grading/kit-digest';
import {forgetOtherKits} from '../../grade/verdicts/store';
import {linesThatStand, runsThatStand, writeJournal} from '../journal/compact';
import {HandIns} from '../journal/hand-ins';
import {lockResults} from '../journal/journal';
import {tidyKeptWithin} from '../journal/kept-files';
import {isShardJournal} from '../journal/packed-lines';
import {removeUnusedFailures} from '../journal/unused-failures';
import {VERDICTS} from '../../grade/verdicts/verdicts-folder';

export interface Compacted {
  readonly bytesBefore: number;
  readonly bytesAfter: number;
  /** The numbers of the lines that could not be read. They are gone. */
  readonly damaged: readonly number[];
}

/** @throws CannotWrite, FolderInUse */
export function compactJournal(file: string): Compacted {
  const unlock = lockResults(file);
  try {
    const bytesBefore = fs.statSync(file).size;
    const handIns = new HandIns();
    const {damaged} = handIns.read(file);
    writeJournal(file, linesThatStand(runsThatStand(handIns), handIns));
    if (!isShardJournal(file)) {
      removeUnusedFailures(path.dirname(file));
      tidyKeptWithin(path.dirname(file));
    }
    forgetOtherKits(path.join(path.dirname(file), VERDICTS), verdictRoomsDigest());
    return {bytesBefore, bytesAfter: fs.statSync(file).size, damaged};
  } finally {
    unlock();
  }
}

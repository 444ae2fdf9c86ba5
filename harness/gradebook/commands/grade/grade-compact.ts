/**
 * `flotilla grade compact`: takes out of journals what is outdated.
 *
 * Promises: no grade changes by it; exit 2 if there is no journal, or somebody writes to it.
 * Read next: journal/compact.ts.
 */
import path from 'node:path';
import {FolderInUse} from '../../../system/folder-lock';
import {leave, print} from '../../../cli/leave';
import {WrongUse} from '../../../system/wrong-use';
import {CannotMerge, journalFilesOf} from '../../upkeep/merge';
import {compactJournal} from '../compact-journal';
import type {Compacted} from '../compact-journal';

export async function gradeCompactCommand(folders: readonly string[]): Promise<void> {
  try {
    for (const file of folders.flatMap(journalFilesOf)) {
      const compacted = compactJournal(file);
      print(`${path.relative(process.cwd(), file)}: ${sizesInWords(compacted)}`);
      const {damaged} = compacted;
      if (damaged.length > 0) print(`Removed the lines that cannot be read: ${damaged.join(', ')}`);
    }
  } catch (error) {
    if (error instanceof CannotMerge || error instanceof FolderInUse) {
      throw new WrongUse(error.message);
    }
    throw error;
  }
  await leave(0);
}

export function sizesInWords({bytesBefore, bytesAfter}: Compacted): string {
  return `${megabytes(bytesBefore)}, now ${megabytes(bytesAfter)}`;
}

function megabytes(bytes: number): string {
  return `${(bytes / 1e6).toFixed(1)} MB`;
}

/**
 * Keeps the commands that have no sandbox from running the hand-ins that the grader has stored.
 *
 * Promises: the store is known by the journal beside it or in results/, whatever its name is.
 * Does not: recognise a download, or a copy that somebody has taken away from the journal.
 * Read next: gradebook/journal/kept-files.ts, which stores them.
 */
import {fileSystem, path} from '../../host/surroundings';
import {WrongUse} from '../../system/wrong-use';

/** The store also has drafts and edited hand-ins, whose names have an ending. */
const CHECKSUM = /^[\da-f]{12}(?:$|[.-])/;
const RECEIPT = 'hand-in.json';
const JOURNAL = /^journal.*\.jsonl$/;

/** @param places whole paths of files or folders. @throws WrongUse if one lies in a hand-in. */
export function refuseStoredHandIns(places: readonly string[]): void {
  const existing = places.filter(place => fileSystem.exists(place));
  // A link may lead into the store, and the store itself may be a link to another disk.
  const routes = existing.flatMap(place => [place, fileSystem.realPath(place)]);
  const stored = [...new Set(routes.flatMap(withFoldersAbove))].find(isStoredHandIn);
  if (stored === undefined) return;
  throw new WrongUse(`${stored} is a student's hand-in, and this command has no sandbox: ` +
    'use npx flotilla course replay STUDENT LAB, or grade replay if you have no course');
}

function withFoldersAbove(place: string): readonly string[] {
  const parent = path.dirname(place);
  return parent === place ? [] : [place, ...withFoldersAbove(parent)];
}

function isStoredHandIn(folder: string): boolean {
  const isHandIn =
    CHECKSUM.test(path.basename(folder)) || fileSystem.isFile(path.join(folder, RECEIPT));
  if (!isHandIn) return false;
  const aroundStore = path.dirname(path.dirname(folder));
  return [aroundStore, path.join(aroundStore, 'results')].some(hasJournal);
}

function hasJournal(folder: string): boolean {
  try {
    return fileSystem.list(folder).some(name => JOURNAL.test(name));
  } catch {
    // The folder is missing, or it is somebody else's, such as /home on a shared machine.
    return false;
  }
}

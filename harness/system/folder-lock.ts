/**
 * One process per folder: a file that says which process uses it.
 *
 * Promises: the file of a process that is gone, however it went, is no hindrance.
 * Read next: process-mark.ts; ../runtime/storage/record-file.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {rename} from './held-files.js';
import {isRunning, markOfThisProcess} from './process-mark';
import {removeFolder} from './remove-folder.js';

const LOCK_FILE = 'lock';
/** A disk without hard links, such as a USB stick, is refused with one of these. */
const NO_LINKS: ReadonlySet<string | undefined> =
  new Set(['EISDIR', 'ENOSYS', 'ENOTSUP', 'EOPNOTSUPP', 'EPERM']);

/** The folder is in use. It may be free in a moment. */
export class FolderInUse extends Error {
  override readonly name = 'FolderInUse';
}

/**
 * Takes the folder for this process, and returns what gives it back.
 * @param name of the file that says so: a folder may have parts with users of their own.
 * @throws FolderInUse
 */
export function lockFolder(folder: string, name = LOCK_FILE): () => void {
  const file = path.join(folder, name);
  const mine = `${markOfThisProcess()}\n`;
  while (!tryToCreate(file, mine)) {
    const theirs = contentOf(file);
    if (theirs === undefined) continue;
    if (isRunning(theirs)) {
      throw new FolderInUse(`${folder} is in use by process ${Number.parseInt(theirs, 10)}`);
    }
    removeStale(file, theirs);
  }
  return () => {
    if (contentOf(file) === mine) removeFolder(file);
  };
}

/** All of it or nothing: a lock without its text would be nobody's. */
function tryToCreate(file: string, text: string): boolean {
  const beside = `${file}.${process.pid}`;
  fs.writeFileSync(beside, text);
  try {
    linkOrCreate(beside, file, text);
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') return false;
    throw error;
  } finally {
    removeFolder(beside);
  }
}

function linkOrCreate(beside: string, file: string, text: string): void {
  try {
    fs.linkSync(beside, file);
  } catch (error) {
    if (!NO_LINKS.has((error as NodeJS.ErrnoException).code)) throw error;
    fs.writeFileSync(file, text, {flag: 'wx'});
  }
}

/** Undefined if there is no such file. */
function contentOf(file: string): string | undefined {
  try {
    return fs.readFileSync(file, 'utf8');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}

/** Two may find the same stale lock: whoever moves away a fresh one by mistake puts it back. */
function removeStale(file: string, stale: string): void {
  const aside = `${file}.stale.${process.pid}`;
  try {
    rename(file, aside);
  } catch {
    return;
  }
  if (contentOf(aside) !== stale) rename(aside, file);
  removeFolder(aside);
}

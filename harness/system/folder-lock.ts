/**
 * One process per folder: a file that says which process uses it.
 *
 * Promises: the file of a process that is gone, however it went, is no hindrance.
 * Read next: processes/process-mark.ts; kernel-lock.ts, for a holder in another container;
 * ../extras/real-cluster/storage/record-file.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {rename, uniqueName} from './held-files.js';
import {holdKernelLock, testKernelLock} from './kernel-lock';
import {ownPidNamespace, readProcFile} from './processes/proc-files';
import {isRunning, markOfThisProcess} from './processes/process-mark';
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
  const mine = `${markOfThisProcess()} ${pidScope()}`.trim() + '\n';
  let release = tryToCreate(file, mine);
  while (release === undefined) {
    const theirs = contentOf(file);
    if (theirs !== undefined) {
      const holder = describeLiveHolder(file, theirs);
      if (holder !== undefined) throw new FolderInUse(`${folder} is in use by ${holder}`);
      removeStale(file, theirs);
    }
    release = tryToCreate(file, mine);
  }
  return () => {
    if (release === undefined) return;
    if (contentOf(file) === mine) removeFolder(file);
    release();
    release = undefined;
  };
}

/** Names the running kernel and the container. A process id means nothing outside them. */
function pidScope(): string {
  return readProcFile('sys/kernel/random/boot_id').trim() + ownPidNamespace();
}

/** Returns undefined if the holder is gone. Older kits and other systems write no scope. */
function describeLiveHolder(file: string, text: string): string | undefined {
  const holder = `process ${Number.parseInt(text, 10)}`;
  const [, , scope] = text.trim().split(' ');
  if (scope !== undefined && scope !== pidScope()) {
    const outcome = testKernelLock(file);
    if (outcome === 'held') return `${holder} of another container or machine`;
    if (outcome === 'free') return undefined;
  }
  return isRunning(text) ? holder : undefined;
}

/** Returns a function that ends the kernel's lock, or undefined if the file exists. */
function tryToCreate(file: string, text: string): (() => void) | undefined {
  if (contentOf(file) !== undefined) return undefined;
  const beside = uniqueName(file);
  try {
    fs.writeFileSync(beside, text);
    return linkOrCreate(beside, file, text);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') return undefined;
    throw error;
  } finally {
    removeFolder(beside);
  }
}

/** A link makes the file appear with its text and the kernel's lock, so it never looks stale. */
function linkOrCreate(beside: string, file: string, text: string): () => void {
  const release = holdKernelLock(beside);
  try {
    fs.linkSync(beside, file);
    return release;
  } catch (error) {
    release();
    if (!NO_LINKS.has((error as NodeJS.ErrnoException).code)) throw error;
    fs.writeFileSync(file, text, {flag: 'wx'});
    return holdKernelLock(file);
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
  if (contentOf(file) !== stale) return;
  const aside = uniqueName(`${file}.stale`);
  try {
    rename(file, aside);
  } catch {
    return;
  }
  if (contentOf(aside) !== stale) rename(aside, file);
  removeFolder(aside);
}

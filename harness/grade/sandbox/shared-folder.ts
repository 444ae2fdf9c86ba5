/**
 * Makes a folder once for all graders of a machine.
 *
 * Promises: nobody finds half of one. A damaged one is made again under a longer name, because
 * another grader may be reading it. place.ts sweeps those that are no longer asked for.
 */
import fs from 'node:fs';
import path from 'node:path';
import {isFolderIntact, sealFolder} from '../../system/cache-folder';
import {rename} from '../../system/held-files.js';
import {removeFolder} from '../../system/remove-folder.js';
import {makeReadable} from './place';

/** A process reads each folder only once. */
const intactFolders = new Set<string>();

/** The first name that is free, or has an intact folder. */
export function undamagedName(folder: string): string {
  if (!fs.existsSync(folder) || intactFolders.has(folder) || isFolderIntact(folder)) return folder;
  return undamagedName(`${folder}-`);
}

export function sharedFolder(wanted: string, fill: (empty: string) => void): string {
  const folder = undamagedName(wanted);
  if (!fs.existsSync(folder)) makeSealed(folder, fill);
  intactFolders.add(folder);
  const now = new Date();
  fs.utimesSync(folder, now, now);
  return folder;
}

function makeSealed(folder: string, fill: (empty: string) => void): void {
  const made = fs.mkdtempSync(path.join(path.dirname(folder), 'new-'));
  try {
    fill(made);
    sealFolder(made);
    makeReadable(made);
    rename(made, folder);
  } catch (error) {
    removeFolder(made);
    // Another grader may have made the same meanwhile.
    if (!fs.existsSync(folder)) throw error;
  }
}

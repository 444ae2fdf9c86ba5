/**
 * The folder beside a students' copy in which its next release is built.
 *
 * Promises: git ignores it, even if the release is killed. The next release empties it first.
 * Read next: write-copy.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {FolderInUse, lockFolder} from '../system/folder-lock';
import {removeFolder, removeNow} from '../system/remove-folder.js';
import {PlaceRefused} from './copy-git';

export interface WorkFolder {
  /** The copy is built here, and its zip beside it. Neither exists yet. */
  readonly copy: string;
  /** A second call does nothing, because another release may have the folder by then. */
  remove(): void;
}

/** @throws PlaceRefused */
export function takeWorkFolder(place: string): WorkFolder {
  const parent = path.dirname(place);
  const folder = path.join(parent, `.${path.basename(place)}.flotilla-work`);
  const copy = path.join(folder, 'copy');
  const built = [copy, `${copy}.zip`];
  let unlock: (() => void) | undefined;
  try {
    fs.mkdirSync(folder, {recursive: true});
    fs.writeFileSync(path.join(folder, '.gitignore'), '*\n');
    unlock = lockFolder(folder);
    for (const left of built) removeNow(left);
  } catch (error) {
    unlock?.();
    if (error instanceof FolderInUse) {
      throw new PlaceRefused(`another release is running, so wait for it: ${error.message}`);
    }
    const {code = ''} = error as NodeJS.ErrnoException;
    throw new PlaceRefused(`cannot write to "${parent}" (${code}): name a folder where you may`);
  }
  return {
    copy,
    remove() {
      if (unlock === undefined) return;
      // The file .gitignore stays for as long as there is anything to ignore.
      const isEmptied = built.every(made => removeFolder(made));
      unlock();
      unlock = undefined;
      if (isEmptied) removeFolder(folder);
    },
  };
}

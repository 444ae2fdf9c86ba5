/**
 * The folder beside a journal in which the grader keeps verdicts.
 *
 * Read next: verdicts/store.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {isFolder} from '../../system/held-files.js';
import {removeFolder, removeNow} from '../../system/remove-folder.js';

/** The folder of verdicts in one of results. */
export const VERDICTS = 'verdicts';

const KIT_FOLDER = /^[\da-f]{12}$/;
const OWN_FILE = /^\d+-[\da-f]{32}(-advice)?\.(jsonl$|lock)/;

/** The names of the kit's files and folders are digests. Any others stay. */
export function removeVerdicts(folder: string, keptKit?: string): void {
  if (!isFolder(folder)) return;
  for (const kit of fs.readdirSync(folder)) {
    const place = path.join(folder, kit);
    if (kit === keptKit || !KIT_FOLDER.test(kit) || !isFolder(place)) continue;
    for (const name of fs.readdirSync(place)) {
      if (OWN_FILE.test(name)) removeNow(path.join(place, name));
    }
    removeIfEmpty(place);
  }
  removeIfEmpty(folder);
}

function removeIfEmpty(folder: string): void {
  if (fs.readdirSync(folder).length === 0) removeFolder(folder);
}

/**
 * Keeps the files for upload out of sight while they may lack a mark that was saved on a page.
 *
 * A save first moves them into a hidden folder, and only then writes to the journal. Reports are
 * brought up to date in that folder, and moved back afterwards. So a kill at any moment leaves no
 * outdated file in its usual place. Git ignores the folder's ending.
 * Read next: reports.ts; reports-lock.ts, which the callers of these functions hold.
 */
import fs from 'node:fs';
import path from 'node:path';
import {rename} from '../../system/held-files.js';
import {removeNow} from '../../system/remove-folder.js';
import {syncFolder} from '../../system/sync-folder';
import {CannotWrite} from '../journal/journal';
import {TOTALS_FILE} from './formats/totals-csv';

/** These reports go to a platform or to students. */
const UPLOADS = [
  'grades.csv', 'canvas.csv', 'moodle.csv', 'moodle-worksheet.csv', 'junit.xml', 'feedback.zip',
  TOTALS_FILE, 'junit', 'gradescope', 'feedback',
];

/** Returns the path of a report, given its name below the results folder. */
export type Locate = (name: string) => string;

export function heldFolder(outFolder: string): string {
  return path.join(outFolder, '.held-back.part');
}

export function areUploadsHeld(outFolder: string): boolean {
  return fs.existsSync(heldFolder(outFolder));
}

export function locateReports(outFolder: string): Locate {
  const uploadsFolder = areUploadsHeld(outFolder) ? heldFolder(outFolder) : outFolder;
  return name => {
    const [top = ''] = name.split('/');
    return path.join(UPLOADS.includes(top) ? uploadsFolder : outFolder, name);
  };
}

/** @throws CannotWrite */
export function holdUploads(outFolder: string): void {
  const held = heldFolder(outFolder);
  try {
    fs.mkdirSync(held, {recursive: true});
    if (moveUploads(outFolder, held).length > 0) syncFolder(outFolder);
  } catch (error) {
    throw new CannotWrite(`cannot put away the outdated files in ${outFolder}`, error);
  }
}

/** The caller has brought them up to date. @throws CannotWrite */
export function releaseUploads(outFolder: string): void {
  const held = heldFolder(outFolder);
  try {
    moveUploads(held, outFolder);
    removeNow(held);
  } catch (error) {
    throw new CannotWrite(`cannot write to ${outFolder}`, error);
  }
}

function moveUploads(from: string, to: string): readonly string[] {
  const names = UPLOADS.filter(name => fs.existsSync(path.join(from, name)));
  for (const name of names) {
    removeNow(path.join(to, name));
    rename(path.join(from, name), path.join(to, name));
  }
  return names;
}

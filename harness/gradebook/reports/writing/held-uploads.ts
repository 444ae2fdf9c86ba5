/**
 * Keeps the files for upload out of sight while they may lack a mark that was saved on a page.
 *
 * A save first moves them into a hidden folder, and only then writes to the journal. Reports are
 * brought up to date in that folder, and moved back afterwards. So a kill at any moment leaves no
 * outdated file in its usual place. Other people's files stay where they are.
 * Read next: reports.ts; reports-lock.ts, which the callers of these functions hold.
 */
import fs from 'node:fs';
import path from 'node:path';
import {statsOf} from '../../../system/folder-entries';
import {rename} from '../../../system/held-files.js';
import {removeNow} from '../../../system/remove-folder.js';
import {syncFolder} from '../../../system/sync-folder';
import {CannotWrite} from '../../journal/journal';
import {TOTALS_FILE} from '../formats/totals-csv';
import type {OwnFiles} from './own-files';
import {HELD_BACK, listFilesBelow, ownReports} from './report-files';

/** These reports go to a platform or to students. */
const UPLOADS = [
  'grades.csv', 'canvas.csv', 'moodle.csv', 'moodle-worksheet.csv', 'junit.xml', 'feedback.zip',
  TOTALS_FILE, 'junit', 'gradescope', 'feedback',
];

/** Returns the path of a report, given its name below the results folder. */
export type Locate = (name: string) => string;

export function heldFolder(outFolder: string): string {
  return path.join(outFolder, HELD_BACK);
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
    const own = ownReports(outFolder);
    own.adoptEarlier();
    fs.mkdirSync(held, {recursive: true});
    const isMoved = (name: string): boolean => own.knows(name);
    for (const folder of moveUploads(own, {from: outFolder, to: held, isMoved})) syncFolder(folder);
  } catch (error) {
    throw new CannotWrite(`cannot put away the outdated files in ${outFolder}`, error);
  }
}

/** The caller has brought them up to date. @throws CannotWrite */
export function releaseUploads(outFolder: string): void {
  const held = heldFolder(outFolder);
  try {
    moveUploads(ownReports(outFolder), {from: held, to: outFolder, isMoved: () => true});
    removeNow(held);
  } catch (error) {
    throw new CannotWrite(`cannot write to ${outFolder}`, error);
  }
}

interface Move {
  readonly from: string;
  readonly to: string;
  readonly isMoved: (name: string) => boolean;
}

/** Returns the folders that have lost something. */
function moveUploads(own: OwnFiles, move: Move): ReadonlySet<string> {
  const left = new Set<string>();
  for (const name of UPLOADS.flatMap(upload => listMoved(upload, move))) {
    const [from, to] = [path.join(move.from, name), path.join(move.to, name)];
    own.makeRoom(name, to);
    fs.mkdirSync(path.dirname(to), {recursive: true});
    rename(from, to);
    left.add(path.dirname(from));
  }
  return left;
}

/** A folder moves as a whole if it can, because its files then keep their stamps. */
function listMoved(upload: string, {from, to, isMoved}: Move): readonly string[] {
  const stats = statsOf(path.join(from, upload));
  if (stats === undefined) return [];
  if (!stats.isDirectory()) return isMoved(upload) ? [upload] : [];
  const files = listFilesBelow(from, upload);
  const isLink = fs.lstatSync(path.join(from, upload)).isSymbolicLink();
  const movesWhole = !isLink && !fs.existsSync(path.join(to, upload)) && files.every(isMoved);
  return movesWhole ? [upload] : files.filter(isMoved);
}

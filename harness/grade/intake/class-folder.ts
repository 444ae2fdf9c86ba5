/**
 * The submissions in an instructor's folder: a folder or an archive for each student, or what a
 * platform has written for them.
 *
 * Promises: nobody who handed in something is passed by, whatever it was; an accent is one letter,
 * however the file system stores it.
 * Read next: downloads.ts, for platforms; submission.ts, which reads one.
 */
import fs from 'node:fs';
import path from 'node:path';
import {isSkipped} from '../../runner/submission/intake/file-tree';
import {readFolder} from '../../system/folder-entries';
import {isSideFile} from '../../system/source-names';
import {downloadsIn, namesOf} from './downloads';
import {isArchive, isForeignArchive, stemOf} from './open-file-tree';
import {labelsIn} from './platforms/labels';
import {NO_RECORDS} from './platforms/platform';
import type {Records} from './platforms/platform';
import {isPushed} from './submission';
import {isOfTestStudent} from './platforms/canvas';
import type {Submission} from './submission';

/** Windows, Linux and Synology put these folders on a drive. */
const DRIVE_FOLDERS = ['$RECYCLE.BIN', 'System Volume Information', 'lost+found', '@eaDir'];

/** Says whether a system or a tool has left this entry in a download, as it does `__MACOSX`. */
export function isLitter(name: string): boolean {
  return isSkipped(`${name}/`) || isSideFile(name) || DRIVE_FOLDERS.includes(name);
}

export function readWithoutLitter(folder: string): readonly fs.Dirent[] {
  return readFolder(folder).filter(({name}) => !isLitter(name));
}

/** By name. Where two would share one, archives keep their ending. */
export function submissionsIn(
  folder: string, pattern?: string, records = NO_RECORDS,
): readonly Submission[] {
  const {downloads, others} = sorted(folder, pattern, records);
  const stems = others.filter(isSubmission).map(entry => ({
    entry, stem: (entry.isDirectory() ? entry.name : stemOf(entry.name)).normalize('NFC'),
  }));
  const labels = labelsIn(folder, stems.map(({entry}) => entry.name), records);
  const ofClass = downloads.filter(download => !isTestUpload(download));
  return [...ofClass, ...stems.map(({entry, stem}) => {
    // An archive that cannot be read does not take the name from one that can.
    const isAlone = stems.filter(other => other.stem === stem && other.entry !== entry)
      .every(other => isForeignArchive(other.entry.name) && !isForeignArchive(entry.name));
    const platformName = labels.get(entry.name);
    return {
      name: isAlone ? stem : entry.name, path: path.join(folder, entry.name),
      ...platformName === undefined ? {} : {platformName},
    };
  })].sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** Names the uploads of Canvas's test student, which are no submissions of the class. */
export function listTestUploads(folder: string, pattern?: string): readonly string[] {
  return sorted(folder, pattern).downloads.filter(isTestUpload).map(({name}) => name);
}

function isTestUpload({platformName}: Submission): boolean {
  return platformName !== undefined && isOfTestStudent({platformName});
}

/** What else lies in the folder: notes, a roster, pipes. */
export function strayIn(folder: string, pattern?: string, records?: Records): readonly string[] {
  return sorted(folder, pattern, records).others.filter(entry => !isSubmission(entry))
    .map(({name}) => name).sort();
}

/** One submission by itself: the same as it would be among others. */
export function submissionAt(place: string): Submission {
  const alone = {name: path.basename(place), path: place};
  if (!fs.statSync(place).isDirectory()) return alone;
  const own = readFolder(path.dirname(place))
    .filter(({name}) => name === alone.name);
  const [download] = downloadsIn(path.dirname(place), own);
  if (download !== undefined) return {...download, ...alone};
  const {downloads: [only, ...further], others} = sorted(place);
  if (only?.uploads === undefined || further.length + others.length > 0) return alone;
  return isPushed(only) ? only : {...alone, uploads: only.uploads};
}

/** Names one entry of a folder as a download of the whole class would. */
export function readWithRecords(
  alone: Submission, pattern: string | undefined, records: Records,
): Submission {
  const [folder, own] = [path.dirname(alone.path), path.basename(alone.path)];
  const entries = readFolder(folder).filter(({name}) => name === own);
  const [download] = downloadsIn(folder, entries, pattern, records);
  const platformName = labelsIn(folder, [own], records).get(own);
  return download ?? {...alone, ...platformName && {platformName}};
}

/** What an instructor may call it: by its own name, or by that of a file of its. */
export function callNames(
  {name, path: place, uploads = [], attempts = [], platformName}: Submission,
): readonly string[] {
  const {numbers = [], number} = platformName ?? {};
  // A roster has the name from the whole class's download, where the student's number is known.
  const numbered = number === undefined ? numbers.map(own => `${platformName!.name}_${own}`) : [];
  return [
    name, path.basename(place), ...numbered,
    ...[uploads, ...attempts.map(one => one.uploads)].flat().flatMap(namesOf),
  ].map(one => one.normalize('NFC'));
}

export function isCalled(submission: Submission, named: string): boolean {
  return callNames(submission).includes(named.normalize('NFC'));
}

interface Sorted {
  readonly downloads: readonly Submission[];
  readonly others: readonly fs.Dirent[];
}

function sorted(folder: string, pattern?: string, records?: Records): Sorted {
  const entries = readWithoutLitter(folder);
  const downloads = downloadsIn(folder, entries, pattern, records);
  const taken = new Set(downloads.flatMap(({uploads, ignored = [], attempts = [], copies = []}) =>
    [uploads, ignored, ...[...attempts, ...copies].map(one => one.uploads ?? [])]
      .flat().map(upload => upload.path)));
  return {downloads, others: entries.filter(({name}) => !taken.has(path.join(folder, name)))};
}

function isSubmission(entry: fs.Dirent): boolean {
  return entry.isDirectory() || entry.isSymbolicLink() || (entry.isFile() && isArchive(entry.name));
}

/**
 * Turns a download into a folder of submissions: a zip or a folder, of a class or of one student.
 *
 * Read next: class-zip.ts; grader/intake/class-folder.ts, which finds the submissions.
 */
import fs from 'node:fs';
import path from 'node:path';
import {readFolder} from '../../system/folder-entries';
import {downloadsIn} from '../grader/intake/downloads';
import {isArchive, stemOf} from '../grader/intake/open-file-tree';
import type {Submission} from '../grader/intake/submission';
import type {CourseClock} from '../points/course-clock';
import {nameList} from '../people/name-list';
import {allLabs} from '../../scenario/labs';
import {removeFolder} from '../../system/remove-folder.js';
import {makeTemporaryFolder} from '../../system/temporary-folder';
import {WrongUse} from '../../system/wrong-use';
import {unzipClass, visitZip} from './class-zip';

export interface Download {
  readonly folder: string;
  /** Set if the download is one student's submission, which lies in `folder`. */
  readonly alone?: Submission;
  readonly notes: readonly string[];
}

export interface DownloadOptions {
  /** The pattern for the names of a platform that the kit does not know. */
  readonly fileNames: string | undefined;
  readonly clock: CourseClock | undefined;
}

/** Each student's zip or folder has such a name, until a platform or a person renames it. */
const NOBODYS_NAME = /^(?:hand-in|skeleton)(?:[ -]?\(?\d+\)?)?$/i;

/** The folder is removed afterwards, even if the process ends first. */
export async function withScratchFolder<Result>(
  use: (scratch: string) => Promise<Result>,
): Promise<Result> {
  const scratch = makeTemporaryFolder('flotilla-download-');
  const clean = (): boolean => removeFolder(scratch);
  process.once('exit', clean);
  try {
    return await use(scratch);
  } finally {
    process.removeListener('exit', clean);
    clean();
  }
}

/** @param scratch an empty folder, which the caller removes. @throws WrongUse */
export async function openDownload(
  named: string, scratch: string, {fileNames, clock}: DownloadOptions,
): Promise<Download> {
  const place = path.resolve(named);
  if (!fs.existsSync(place)) throw new WrongUse(`there is no download "${named}"`);
  if (fs.statSync(place).isDirectory()) {
    return isOneSubmission(fs.readdirSync(place)) ? oneSubmission(named, fileNames)
      : {folder: classIn(place, fileNames), notes: []};
  }
  if (!/\.zip$/i.test(place)) {
    throw new WrongUse(`"${named}" is neither a zip nor a folder` +
      (isArchive(place) ? ': unpack it first' : ''));
  }
  const tops: string[] = [];
  await visitZip(named, async entry => void tops.push(entry.name.split('/')[0] ?? ''));
  if (isOneSubmission(tops)) return oneSubmission(named, fileNames);
  const skipped = await unzipClass(named, scratch, clock);
  return {
    folder: classIn(scratch, fileNames),
    notes: skipped.length === 0 ? []
      : [`Not unpacked, because they are links or have unusable names: ${nameList(skipped)}`],
  };
}

/** It is named as it would be in a download of the whole class. @throws WrongUse */
function oneSubmission(named: string, fileNames: string | undefined): Download {
  const place = path.resolve(named);
  const [folder, own] = [path.dirname(place), path.basename(place)];
  const entries = readFolder(folder).filter(({name}) => name === own);
  const [alone = {name: stemOf(own).normalize('NFC'), path: place}] =
    downloadsIn(folder, entries, fileNames);
  if (!NOBODYS_NAME.test(alone.name)) return {folder, alone, notes: []};
  throw new WrongUse(`the name "${own}" does not say whose submission it is: rename it to the ` +
    `student's id or e-mail, such as s17${path.extname(own)}`);
}

function isOneSubmission(names: readonly string[]): boolean {
  const stems = names.filter(name => !name.startsWith('.') && name !== '__MACOSX').map(stemOf);
  if (stems.length === 1 && NOBODYS_NAME.test(stems[0]!)) return true;
  const labFiles = allLabs().flatMap(({files}) => files.map(({file}) => file));
  const own = new Set(names.filter(name => name === 'skeleton' || labFiles.includes(name)));
  // A class may have one stray file of a lab beside many folders.
  const others = new Set(names.filter(name => !name.includes('.') || isArchive(name)));
  return own.has('skeleton') || own.size > 1 || own.size === 1 && others.size < 2;
}

/** Gradescope, and people who zip a folder, put the class into one more folder. */
function classIn(folder: string, fileNames: string | undefined): string {
  const entries = visibleEntries(folder);
  const [only] = entries;
  if (entries.length !== 1 || !only!.isDirectory() ||
    downloadsIn(folder, entries, fileNames).length > 0) return folder;
  const inner = path.join(folder, only!.name);
  const below = visibleEntries(inner);
  const isClass = !isOneSubmission(below.map(({name}) => name)) &&
    (below.filter(entry => entry.isDirectory() || isArchive(entry.name)).length > 1 ||
      downloadsIn(inner, below, fileNames).length > 0);
  return isClass ? inner : folder;
}

function visibleEntries(folder: string): readonly fs.Dirent[] {
  return readFolder(folder)
    .filter(({name}) => !name.startsWith('.') && name !== '__MACOSX');
}

/**
 * Turns a download into a folder of submissions. It may be a folder, a zip or a lone file.
 *
 * Promises: one student's work counts for the same student as it would in her class's download.
 * Read next: class-zip.ts; grade/intake/class-folder.ts, which finds the submissions.
 */
import fs from 'node:fs';
import path from 'node:path';
import {readFolder} from '../../system/folder-entries';
import {isFolder} from '../../system/held-files.js';
import type {Member} from '../journal/journal';
import {
  findBySimilarId, findByWholeName, findInClassLists, indexClassList,
} from '../people/class-lookup';
import {withRoster} from '../people/rosters/roster';
import {nameList} from '../people/name-list';
import {groupKey} from '../model/group-names';
import {allLabs} from '../../scenario/labs';
import {removeFolder} from '../../system/remove-folder.js';
import {makeTemporaryFolder} from '../../system/temporary-folder';
import {WrongUse} from '../../system/wrong-use';
import {isLitter, readWithoutLitter, submissionsIn} from '../../grade/intake/class-folder';
import {downloadsIn, platformsAlike} from '../../grade/intake/downloads';
import {isArchive, stemOf} from '../../grade/intake/open-file-tree';
import type {Submission} from '../../grade/intake/submission';
import type {CourseClock} from '../model/course-clock';
import type {Student} from '../../grade/model/grade';
import {partsOfName, unzipClass, visitZip} from './class-zip';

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
  readonly classList?: readonly Member[];
  readonly roster?: string | undefined;
  /** Lists the names of the course's earlier submissions. */
  readonly listSenders?: () => readonly string[];
}

/** Lists the names at the top of a download, or in one of its folders. */
type Content = (inner?: string) => readonly string[];
type FindStudents = (name: string) => readonly Student[];

/** Each student's zip or folder has such a name, until a platform or a person renames it. */
const NOBODYS_NAME = /^(?:hand-in|skeleton|student-kit)(?:[ -]?\(?\d+\)?)?$/i;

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
  named: string, scratch: string, options: DownloadOptions,
): Promise<Download> {
  const {fileNames, clock, classList = []} = options;
  const place = path.resolve(named);
  if (!fs.existsSync(place)) throw new WrongUse(`there is no download "${named}"`);
  const isZip = !isFolder(place) && /\.zip$/i.test(place);
  const lists = [indexClassList(classList)];
  const findStudents: FindStudents = name => (findInClassLists(lists, name) ??
    findBySimilarId(lists, name, new Set()) ?? findByWholeName(lists, name))?.students ?? [];
  const alone = readAlone(place, fileNames);
  const content = isFolder(place) ? listFolder(place) : isZip ? await listZip(named) : () => [];
  if (isOneSubmission(alone, content, findStudents)) return asOneSubmission(alone, place);
  if (!isFolder(place) && !isZip) {
    throw new WrongUse(`"${named}" is neither a zip nor a folder, and is named after no student` +
      (isArchive(place) ? ': unpack it first' : ''));
  }
  const skipped = isZip ? await unzipClass(named, scratch, clock) : [];
  const folder = classIn(isZip ? scratch : place, fileNames, findStudents);
  if (isZip && holdsNamelessFolder(alone, folder, findStudents, options)) {
    return asOneSubmission(alone, place);
  }
  return {
    folder,
    notes: skipped.length === 0 ? []
      : [`Not unpacked, because they are links or have unusable names: ${nameList(skipped)}`],
  };
}

/** @throws WrongUse */
function asOneSubmission(alone: Submission, place: string): Download {
  if (!NOBODYS_NAME.test(alone.name)) return {folder: path.dirname(place), alone, notes: []};
  throw new WrongUse(`the name "${path.basename(place)}" does not say whose submission it is: ` +
    `rename it to the student's id or e-mail, such as s17${path.extname(place)}`);
}

/** A zip's only folder names a sender only if the course or a platform knows that name. */
function holdsNamelessFolder(
  zip: Submission, folder: string, findStudents: FindStudents, options: DownloadOptions,
): boolean {
  const [only, ...others] = submissionsIn(folder, options.fileNames);
  if (only === undefined || others.length > 0 || !isFolder(only.path)) return false;
  if ((only.platformName ?? only.uploads) !== undefined) return false;
  if (findStudents(only.name).length > 0) return false;
  const keys = listOtherNames(options).map(groupKey);
  return keys.includes(groupKey(zip.name)) || !keys.includes(groupKey(only.name));
}

/** Lists the teams and the roster's lines. Without a class list, every sender is a student too. */
function listOtherNames(
  {classList = [], roster, clock, listSenders}: DownloadOptions,
): readonly string[] {
  return [
    ...classList.flatMap(({teams = {}}) => Object.values(teams)),
    ...roster === undefined ? [] : withRoster([], roster, clock).missing.map(stemOf),
    ...classList.length === 0 ? listSenders?.() ?? [] : [],
  ];
}

/** It is named as it would be in a download of the whole class. */
function readAlone(place: string, fileNames: string | undefined): Submission {
  const [folder, own] = [path.dirname(place), path.basename(place)];
  const entries = readFolder(folder).filter(({name}) => name === own);
  const isPlainFile = fs.statSync(place).isFile() && !isArchive(own);
  const stem = isPlainFile ? path.parse(own).name : stemOf(own);
  return downloadsIn(folder, entries, fileNames)[0] ?? {name: stem.normalize('NFC'), path: place};
}

function listFolder(folder: string): Content {
  return (inner = '') => {
    const place = path.join(folder, inner);
    return isFolder(place) ? readWithoutLitter(place).map(({name}) => name) : [];
  };
}

async function listZip(file: string): Promise<Content> {
  const paths: (readonly string[])[] = [];
  await visitZip(file, async ({name}) => void paths.push(partsOfName(name)));
  return inner => [...new Set(paths.flatMap(([top, below]) =>
    (inner === undefined ? top : top === inner ? below : undefined) ?? []))]
    .filter(name => !isLitter(name));
}

/**
 * A student's name decides before the layout does. The names inside can overrule it, because a
 * class's download may be called '1' in a course whose ids are numbers.
 *
 * @throws WrongUse
 */
function isOneSubmission(alone: Submission, content: Content, findStudents: FindStudents): boolean {
  const top = content();
  if (looksLikeSubmission(top)) return true;
  const owners = findStudents(alone.name);
  if (owners.length === 0 && alone.platformName === undefined) return false;
  const [wrapper, ...further] = top.filter(name => content(name).length > 0);
  const below = wrapper === undefined || further.length > 0 ? [] : content(wrapper);
  const isWrapped = looksLikeSubmission(below);
  const inside = isWrapped ? top : [...top, ...below];
  const ofPlatforms = inside.filter(name => platformsAlike([name]).length > 0);
  if (ofPlatforms.length > 1 || ofPlatforms.some(isSurelyOfPlatform)) return false;
  if (isSurelyOfPlatform(path.basename(alone.path))) return true;
  const others = inside
    .filter(name => findStudents(stemOf(name)).some(student => !owners.includes(student)));
  // A class's zip may happen to fit Canvas's names, or the course's pattern.
  if (owners.length === 0) return top.length === 0 || isWrapped && others.length === 0;
  if (others.length === 1 && !findStudents(stemOf(others[0]!)).includes(owners[0]!)) {
    throw new WrongUse(`"${path.basename(alone.path)}" is named after one student, and ` +
      `"${others[0]}" in it after another: rename the one that is wrong`);
  }
  return others.length === 0;
}

function isSurelyOfPlatform(name: string): boolean {
  return platformsAlike([name]).some(({isDistinct}) => isDistinct);
}

function looksLikeSubmission(names: readonly string[]): boolean {
  if (names.length === 1 && NOBODYS_NAME.test(stemOf(names[0]!))) return true;
  const labFiles = allLabs().flatMap(({files}) => files.map(({file}) => file));
  const own = new Set(names.filter(name => name === 'skeleton' || labFiles.includes(name)));
  // A class may have one stray file of a lab beside many folders.
  const others = new Set(names.filter(name => !name.includes('.') || isArchive(name)));
  return own.has('skeleton') || own.size > 1 || own.size === 1 && others.size < 2;
}

/** Gradescope, and people who zip a folder, put the class into one more folder. */
function classIn(
  folder: string, fileNames: string | undefined, findStudents: FindStudents,
): string {
  const entries = readWithoutLitter(folder);
  const [only] = entries;
  if (entries.length !== 1 || !only!.isDirectory() ||
    downloadsIn(folder, entries, fileNames).length > 0) return folder;
  const inner = path.join(folder, only!.name);
  if (isOneSubmission({name: only!.name, path: inner}, listFolder(inner), findStudents)) {
    return folder;
  }
  const below = readWithoutLitter(inner);
  const parts = below.filter(entry => entry.isDirectory() || isArchive(entry.name));
  const isClass = parts.length > 1 || downloadsIn(inner, below, fileNames).length > 0 ||
    parts.some(({name}) => findStudents(stemOf(name)).length > 0);
  return isClass ? inner : folder;
}

/**
 * Which entries of a folder are one student's, where a platform has written them.
 *
 * Promises: what only looks like a download is left as it is: numbers in names that cannot be the
 * platform's put nobody together. Of several attempts the last one with code is the submission,
 * and the others are kept with it.
 * Read next: platforms/platform.ts, for what a platform says; class-folder.ts; uploads.ts, which
 * reads what belongs together.
 */
import fs from 'node:fs';
import path from 'node:path';
import {readFolder} from '../../system/folder-entries';
import {holdsCode, stemOf} from './open-file-tree';
import {BLACKBOARD_DOWNLOAD} from './platforms/blackboard';
import {BRIGHTSPACE} from './platforms/brightspace';
import {CANVAS} from './platforms/canvas';
import {MOODLE_DOWNLOAD} from './platforms/moodle';
import {platformOfPattern} from './platforms/name-pattern';
import {PUSHES} from './platforms/pushes';
import {NO_RECORDS} from './platforms/platform';
import type {Platform, PlatformEntry} from './platforms/platform';
import type {Attempt, Submission} from './submission';
import type {Upload} from './uploads';

export interface Download extends Submission {
  readonly uploads: readonly Upload[];
}

/** Canvas is the last, because its names say the least. */
const PLATFORMS: readonly Platform[] =
  [PUSHES, MOODLE_DOWNLOAD, BLACKBOARD_DOWNLOAD, BRIGHTSPACE, CANVAS];

/** @param pattern describes the names of a platform that the kit does not know. */
export function downloadsIn(
  folder: string, entries: readonly fs.Dirent[], pattern?: string, records = NO_RECORDS,
): readonly Download[] {
  const left = new Set(entries);
  const described = pattern === undefined ? [] : [platformOfPattern(pattern)];
  return [...described, ...PLATFORMS].flatMap(platform => {
    const found = platform.read([...left], folder, records);
    for (const {entry} of found) left.delete(entry);
    return [...Map.groupBy(found, ({owner, team}) => team?.join('/') ?? owner).values()]
      .map(own => (own[0]!.team === undefined ? downloadOf : teamDownloadOf)(folder, own));
  });
}

/**
 * The name has all members, so it never stands for the work of one of them in another lab. The
 * upload is late only if all copies are, because one member's extension holds for her team.
 */
function teamDownloadOf(folder: string, entries: readonly PlatformEntry[]): Download {
  const inOrder = entries.toSorted((a, b) => (a.entry.name < b.entry.name ? -1 : 1));
  const copies = [...Map.groupBy(inOrder, ({owner}) => owner).values()]
    .map(own => downloadOf(folder, own));
  const distinct = [...Map.groupBy(inOrder, ({fileNumber = ''}) => fileNumber).values()]
    .map(same => same[0]!);
  const {platform} = entries[0]!.platformName;
  const students = copies.flatMap(({student}) => student ?? []);
  // An anonymous name must keep its form, or the same files would count twice once names are shown.
  const named = students.length === 0 ? copies.slice(0, 1) : copies;
  return {
    ...downloadOf(folder, distinct), name: named.map(({name}) => name).join('+'), copies,
    platformName: {platform, isCopiedPerMember: true},
    ...students.length < 2 ? {} : {students},
    isMarkedLate: copies.every(({isMarkedLate}) => isMarkedLate),
  };
}

function downloadOf(folder: string, own: readonly PlatformEntry[]): Download {
  const [{submission, platformName, student, isMarkedLate}] = own as readonly [PlatformEntry];
  const uploadOf = ({entry, file, uploadedAs}: PlatformEntry): Upload => ({
    path: path.join(folder, entry.name), name: file === '' ? entry.name : file,
    ...uploadedAs === undefined ? {} : {uploadedAs},
  });
  const all = [...Map.groupBy(own, attemptKey)].sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([, entries]) => entries);
  // A report, or a text that was typed online, is no new attempt at the code.
  const withCode = all.length === 1 ? all : all.filter(entries => entries.some(({entry, file}) =>
    (entry.isDirectory() ? mayHoldCode(path.join(folder, entry.name)) : holdsCode(file))));
  const counted = withCode.length === 0 ? all : withCode;
  const ignored = all.filter(entries => !counted.includes(entries)).flat().map(uploadOf);
  const ignoredLast = all.slice(all.indexOf(counted.at(-1)!) + 1).flat().map(uploadOf);
  const attempts = counted.map((entries): Attempt => {
    const {attemptAt = '', version} = entries[0]!;
    const uploads = entries.map(uploadOf);
    return {path: uploads[0]!.path, uploads, attemptAt, ...version === undefined ? {} : {version}};
  });
  const {attemptAt, version: _version, ...last} = attempts.at(-1)!;
  return {
    name: submission.normalize('NFC'), ...last, platformName,
    ...student === undefined ? {} : {student}, ...attemptAt === '' ? {} : {attemptAt},
    ...attempts.length === 1 ? {} : {attempts}, ...isMarkedLate === undefined ? {} : {isMarkedLate},
    ...ignored.length === 0 ? {} : {ignored},
    ...ignoredLast.length === 0 ? {} : {ignoredLast},
  };
}

/** Keys sort as the attempts were made: version 9 comes before version 10. */
function attemptKey({attemptAt = '', version = ''}: PlatformEntry): string {
  return `${attemptAt} ${version.padStart(20, '0')}`;
}

/** A folder that has further folders, or cannot be read, is looked at when it is graded. */
function mayHoldCode(folder: string): boolean {
  try {
    return readFolder(folder)
      .some(entry => entry.isDirectory() || holdsCode(entry.name));
  } catch {
    return true;
  }
}

/** The platforms that these names remind of, although nothing could be read from them. */
export function platformsAlike(names: readonly string[]): readonly Platform[] {
  return PLATFORMS.filter(({alike}) => names.some(name => alike.test(name)));
}

/** The names that an upload goes by in a roster: with and without its ending. */
export function namesOf({path: file}: Upload): readonly string[] {
  const own = path.basename(file);
  return [own, stemOf(own)];
}

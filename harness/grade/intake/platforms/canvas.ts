/**
 * Canvas: 'lovelaceada_1234_5678_log.ts', 'lovelaceada_LATE_1234_5678_log.ts'.
 *
 * Canvas gives every file of a submission a number of its own, and writes them side by side. The
 * first number is the student's in every course. A download holds the last attempt only, and says
 * whether it was late, but not when it came. Of a group it has the name, and one member's number.
 * A group that is graded individually has a copy of each file per member instead.
 * Promises: an instructor's own names with numbers in them are not taken for Canvas'; letters that
 * were lost while unpacking cost nobody anything, because the number says whose a file is.
 * Read next: runner/submission/intake/readable-name.ts.
 */
import type fs from 'node:fs';
import {definedFields} from '../../../host/json';
import {isNamedByLab} from '../../../runner/submission/intake/imported-names';
import {UUID_MARK} from '../../../runner/submission/intake/near-names';
import {readableName} from '../../../runner/submission/intake/readable-name';
import {holdsCode, isArchive} from '../open-file-tree';
import {findCopies, joinOwners} from './canvas-copies';
import {listRecorded} from './platform';
import type {Platform, PlatformEntry, Records} from './platform';

interface CanvasEntry {
  readonly entry: fs.Dirent;
  readonly who: string;
  /** Canvas' number of the student; absent where names are hidden. */
  readonly user?: string;
  /** Canvas' number of the file; absent where a text or an address was handed in. */
  readonly upload?: string;
  /** The file as its student called it. */
  readonly file: string;
  readonly isLate: boolean;
}

const NAMED = /^(.+?)_(LATE_)?(\d+)_(?:(\d+)_(.+)|(?:text|link)\.html)$/s;
const HIDDEN = /^(?:LATE_)?(anon_[A-Za-z0-9]+)_(?:(\d+)_(.+)|(?:text|link)\.html)$/s;
/** Canvas removes everything else from a student's name, and writes it in small letters. */
const CANVAS_NAME = /^[\p{L}\p{M}\p{N}_]+$/u;
/** Characters that no person types into a name: another code page, or a letter that was lost. */
const GARBLED = /[^\p{L}\p{M}\p{N}_ .,'()&+-]/u;
const NUMBER_MARK = /-\d+(?=(?:\.test)?\.(?:ts|py|go|java|rs)$)/;
/** A story that a hunt has kept. */
const HUNT_FILE = /^hunt-\d+-\d+\.ts$/;
/** Below this share of contradictions a class is still Canvas'. */
const ODD_SHARE = 0.1;
/** Canvas's "Student View" hands in as "Student, Test". */
const TEST_STUDENT = /^(?:studenttest|teststudent)$/;

export const CANVAS: Platform = {
  title: 'Canvas', example: 'lovelaceada_1234_5678_log.ts',
  alike: /^[^ ]+_(?:LATE_)?\d{3,}_(?:\d+_)?.+$/, isDistinct: false,
  read(entries, folder, records) {
    const all = withNumberedGroups(entries.filter(entry => entry.isFile() || entry.isDirectory())
      .flatMap(canvasEntry), records);
    const sure = all.filter(isSurelyNamed);
    const found = new Set(sure.map(({user}) => user)).size > 1 ? all
      : all.filter(one =>
        isSurelyNamed(one) || GARBLED.test(one.who) || isKnown(one.user, records));
    const files = found.filter(({entry}) => entry.isFile());
    const copies = findCopies(found, folder);
    const teams = joinOwners(copies.map(same => same.map(ownerOf)));
    const copied = new Set(copies.flat());
    if (files.some(({file}) => holdsCode(file)) && areCanvas(files, copied)) {
      return submissionsOf(found, teams);
    }
    const folders = found.filter(({entry}) => entry.isDirectory());
    return folders.length > 0 && areCanvas(folders, copied) && haveOwnNames(folders)
      ? submissionsOf(folders, teams) : [];
  },
};

export function isOfTestStudent({platformName}: Pick<PlatformEntry, 'platformName'>): boolean {
  return platformName.platform === 'canvas' && TEST_STUDENT.test(platformName.name ?? '');
}

function canvasEntry(entry: fs.Dirent): readonly CanvasEntry[] {
  const [, hidden, hiddenUpload, hiddenFile = ''] = HIDDEN.exec(entry.name) ?? [];
  if (hidden !== undefined) {
    return [{
      entry, who: hidden, file: hiddenFile, isLate: entry.name.startsWith('LATE_'),
      ...hiddenUpload === undefined ? {} : {upload: hiddenUpload},
    }];
  }
  const [, who, late, user, upload, file = ''] = NAMED.exec(entry.name) ?? [];
  if (who === undefined || user === undefined) return [];
  return [{
    entry, who: readableName(who), user, file, isLate: late !== undefined,
    ...upload === undefined ? {} : {upload},
  }];
}

/**
 * Canvas keeps the '_' of a group's name, so 'team_1_4101_9031_log.ts' has three numbers. The first
 * belongs to the name if it is short, if it alone tells two groups apart, or if only the second is
 * a known student's.
 */
function withNumberedGroups(
  found: readonly CanvasEntry[], records: Records,
): readonly CanvasEntry[] {
  const namesakes = Map.groupBy(found, ({who}) => who);
  return found.map(one => {
    const {who, user = '', upload = '', isLate} = one;
    const [, third, file = ''] = /^(\d{3,})_(.+)$/s.exec(one.file) ?? [];
    if (third === undefined || isLate || upload.length < 3) return one;
    const same = namesakes.get(who)!;
    const isNumbered = new Set(same.map(ownerOf)).size > 1 && user.length < upload.length &&
      same.every(other => /^\d{3,}_/.test(other.file));
    return user.length <= 2 || isNumbered || isKnown(upload, records) && !isKnown(user, records)
      ? {...one, who: `${who}_${user}`, user: upload, upload: third, file} : one;
  });
}

function isKnown(user: string | undefined, records: Records): boolean {
  if (user === undefined) return false;
  return records.hasCanvasNumber(user) ||
    listRecorded(records, 'canvas').some(({platformName}) => platformName.number === user);
}

function isSurelyNamed({who, user}: CanvasEntry): boolean {
  return user === undefined || CANVAS_NAME.test(who) && who === who.toLowerCase();
}

/**
 * A class may have names like 'kim_2026_11_lab.zip' of its own. On Canvas no two students have one
 * number, only the copies of a file have one, and hardly anybody hands in the archives of a class.
 */
function areCanvas(found: readonly CanvasEntry[], copied: ReadonlySet<CanvasEntry>): boolean {
  const odd = new Set([
    ...contradictory(found, ({user}) => user),
    ...contradictory(found, ({upload}) => upload).filter(one => !copied.has(one)),
  ]);
  const archives = found.filter(({file, entry}) => isArchive(file) || entry.isDirectory());
  const students = new Set(found.map(ownerOf));
  return odd.size <= found.length * ODD_SHARE && (students.size > 1 || archives.length < 3);
}

/** Entries of several students that share a number, except where a name was garbled. */
function contradictory(
  found: readonly CanvasEntry[], numberOf: (one: CanvasEntry) => string | undefined,
): readonly CanvasEntry[] {
  const numbered = found.filter(one => numberOf(one) !== undefined && !GARBLED.test(one.who));
  return [...Map.groupBy(numbered, one => numberOf(one)!).values()]
    .filter(group => new Set(group.map(ownerOf)).size > 1).flat();
}

/** Folders like 'team_1_2_a' and 'team_2_3_b' are an instructor's own. */
function haveOwnNames(folders: readonly CanvasEntry[]): boolean {
  const names = new Set(folders.map(({who}) => who));
  return names.size * 2 > new Set(folders.map(ownerOf)).size;
}

function ownerOf({who, user = ''}: CanvasEntry): string {
  return `${who}_${user}`;
}

function submissionsOf(
  found: readonly CanvasEntry[], teams: ReadonlyMap<string, readonly string[]>,
): readonly PlatformEntry[] {
  const names = new Map(found.filter(({who}) => !GARBLED.test(who))
    .map(({who, user}) => [user, who]));
  const whole = found.map(one => ({
    ...one, who: GARBLED.test(one.who) ? names.get(one.user) ?? one.who : one.who,
    team: teams.get(ownerOf(one)),
  }));
  return [...Map.groupBy(whole, ownerOf).values()].flatMap(own => {
    const files = own.map(({file}) => file);
    return own.map(({team, ...one}) =>
      ({...entryOf(one, files), ...definedFields({team, fileNumber: one.upload})}));
  });
}

function entryOf(one: CanvasEntry, files: readonly string[]): PlatformEntry {
  const {entry, who, user, file: uploadedAs, isLate} = one;
  const file = entry.isDirectory() ? '' : firstName(uploadedAs, files);
  return {
    entry, owner: ownerOf(one), file, isMarkedLate: isLate,
    ...file === '' || file === uploadedAs ? {} : {uploadedAs},
    submission: user === undefined ? who : `${who}_${user}`,
    platformName: {
      platform: 'canvas', ...user === undefined ? {} : {name: who, number: user},
    },
    ...user === undefined ? {} : {student: {canvasId: user}},
  };
}

/**
 * Canvas calls a student's next 'log.ts' 'log-1.ts', and the ninth 'log-<uuid>.ts'. A number may be
 * part of an own file's name, so only runner/submission/intake/imported-names.ts takes it off
 * those.
 */
function firstName(file: string, files: readonly string[]): string {
  const first = withoutMark(file);
  return files.filter(other => withoutMark(other) === first).length === 1 ? first : file;
}

/** Files that are not graded, since one without the number is there: perhaps an older hand-in. */
export function numberedBeside(files: readonly string[]): readonly string[] {
  const names = new Set(files);
  return [...names].filter(name => {
    const first = withoutMark(name);
    return first !== name && names.has(first);
  });
}

function withoutMark(file: string): string {
  const withoutUuid = file.replace(UUID_MARK, '');
  if (withoutUuid !== file) return withoutUuid;
  const first = file.replace(NUMBER_MARK, '');
  return isNamedByLab(first) || HUNT_FILE.test(first) ? first : file;
}

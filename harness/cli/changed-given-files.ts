/**
 * Names the given files that a student has changed, because the grader uses its own versions.
 *
 * Each release lists the ids of its files in .release.json, so the check needs no git, and an
 * update brings the new ids with it.
 * Promises: line ends, added files, pages, editors' settings and added tools cause no warning.
 * Read next: handout/release-record.ts, which writes the list.
 */
import fs from 'node:fs';
import path from 'node:path';
import {isDeepStrictEqual} from 'node:util';
import {isCourseCopy} from '../scenario/course/course';
import {listFilesDeep} from '../system/folder-entries';
import {decodeSavedText} from '../system/saved-text';
import {FILE_MANAGER_FILES} from '../system/source-names';
import {gitId} from './finish-update.js';

export const RECORD_FILE = '.release.json';

/** These files can change the result of a test. */
const AFFECTS_TESTS =
  /^(?:(?:harness|tests|labs)\/|(?:ts|js)config.*\.json$|package\.json$|\.mocharc)/;
const PAGE_OR_PICTURE = /\.(?:md|svg|png)$/;
const NAMES_SHOWN = 10;
const FIELDS_SHOWN = 3;
/** `npm ci` refuses a package.json that does not fit this file, so both are restored together. */
const LOCK_FILE = 'package-lock.json';

/** Maps a file's path to git's id of its released text. */
type Ids = ReadonlyMap<string, string>;

interface Release {
  readonly ids: Ids;
  /** The text of package.json. Records of earlier kits lack it. */
  readonly packageText?: string | undefined;
}

type Versions = Readonly<Record<string, string>>;

interface PackageFields {
  readonly [field: string]: unknown;
  readonly flotilla?: {readonly [setting: string]: unknown; readonly handout?: object};
  readonly scripts?: Versions;
  readonly dependencies?: Versions;
  readonly devDependencies?: Versions;
}

/** Node.js, mocha, nyc or the kit reads these as a whole, so an addition counts too. */
const WHOLE_FIELDS = ['name', 'type', 'bin', 'exports', 'imports', 'mocha', 'nyc'];

/** Returns lines for the student. There are none in the kit, or in a copy without a record. */
export function describeChangedGivenFiles(
  copy: string, {isInCourse = isCourseCopy()} = {},
): readonly string[] {
  const {ids, packageText = ''} = readRelease(copy, file =>
    AFFECTS_TESTS.test(file) && !PAGE_OR_PICTURE.test(file));
  const fields = findChangedFields(copy, packageText);
  const changed = [...ids.keys()].filter(file =>
    file === 'package.json' && fields ? fields.length > 0 : !isAsReleased(copy, file, ids));
  const remarkOn = (file: string): string => {
    if (!fs.existsSync(path.join(copy, file))) return ' (deleted)';
    if (file !== 'package.json' || fields === undefined) return '';
    return ` (${fields.slice(0, FIELDS_SHOWN).join(', ')})`;
  };
  if (changed.length === 0) return [];
  const shown = changed.slice(0, NAMES_SHOWN);
  const others = changed.length - shown.length;
  const consequence = isInCourse ? 'The grader uses its own, so your points there may differ'
    : 'The tests may now give wrong results';
  const origin = isInCourse ? 'the course\'s zip or repository' : 'a fresh copy of the labs';
  const restoring = findRestoringCommand(copy, changed, ids);
  const copied = changed.includes('package.json') ? `them and ${LOCK_FILE}` : 'them';
  const advice = restoring === undefined ? `To restore these files, copy ${copied} from ${origin}.`
    : `To restore these files: ${restoring}`;
  return [
    `These given files have changed. ${consequence}:`,
    ...shown.map(file => `  ${file}${remarkOn(file)}`),
    ...others === 0 ? [] : [`  and ${others} more`],
    `Keep your own code in skeleton/. ${advice}`,
  ];
}

/** Whether a folder has just the released files, unchanged. It is false without a record. */
export function isFolderAsReleased(copy: string, folder: string): boolean {
  const {ids} = readRelease(copy, file => file.startsWith(`${folder}/`));
  if (ids.size === 0 || !ids.keys().every(file => isAsReleased(copy, file, ids))) return false;
  return listFilesDeep(path.join(copy, folder))
    .filter(name => !FILE_MANAGER_FILES.includes(path.basename(name)))
    .every(name => ids.has(`${folder}/${name.replaceAll(path.sep, '/')}`));
}

function readRelease(copy: string, isWanted: (file: string) => boolean): Release {
  try {
    const record = JSON.parse(fs.readFileSync(path.join(copy, RECORD_FILE), 'utf8')) as
      Record<'ids' | 'originals', Record<string, string>> & Pick<Release, 'packageText'>;
    // The record keeps the original of a file if the instructor has edited it in the copy.
    const ids = Object.entries(record.ids)
      .filter(([file]) => isWanted(file) && !Object.hasOwn(record.originals, file));
    return {ids: new Map(ids), packageText: record.packageText};
  } catch {
    // A missing or damaged record must not keep anybody from testing or handing in.
    return {ids: new Map()};
  }
}

/** Returns undefined if either text is missing or malformed. */
function findChangedFields(copy: string, released: string): readonly string[] | undefined {
  try {
    const text = decodeSavedText(fs.readFileSync(path.join(copy, 'package.json')));
    return listChangedFields(JSON.parse(released) as PackageFields,
      JSON.parse(text) as PackageFields);
  } catch {
    return undefined;
  }
}

/**
 * Lists the changed fields that the tests depend on, such as 'imports' and 'scripts.test'.
 * @internal
 */
export function listChangedFields(released: PackageFields, own: PackageFields): readonly string[] {
  const ownVersions = {...own.devDependencies, ...own.dependencies};
  const packages = Object.entries(released.dependencies ?? {})
    .filter(([name, version]) => withoutRange(ownVersions[name]) !== withoutRange(version));
  const scripts = Object.entries(released.scripts ?? {})
    .filter(([name, script]) => own.scripts?.[name] !== script);
  return [
    ...WHOLE_FIELDS.filter(field => !isDeepStrictEqual(own[field], released[field])),
    ...isDeepStrictEqual(readKitSettings(own), readKitSettings(released)) ? [] : ['flotilla'],
    ...scripts.map(([name]) => `scripts.${name}`),
    ...packages.map(([name]) => `dependencies.${name}`),
  ];
}

/** npm writes '^6.0.3' if a student installs the same version again. */
function withoutRange(version: string | undefined): string | undefined {
  return version?.replace(/^[\^~]/, '');
}

/** Students may turn the trial edits on and off. */
function readKitSettings({flotilla}: PackageFields): object {
  return {...flotilla, handout: {...flotilla?.handout, guidance: undefined}};
}

function isAsReleased(copy: string, file: string, ids: Ids): boolean {
  let text: string;
  try {
    text = fs.readFileSync(path.join(copy, file), 'latin1').replaceAll('\r\n', '\n');
  } catch {
    return false;
  }
  return gitId(text) === ids.get(file);
}

function findRestoringCommand(
  copy: string, changed: readonly string[], ids: Ids,
): string | undefined {
  const release = findReleaseCommit(copy, changed, ids);
  if (release === undefined) return undefined;
  const places = changed.length <= NAMES_SHOWN ? changed : changed.map(file => file.split('/')[0]);
  const lock = release.hasLock && changed.includes('package.json') ? [LOCK_FILE] : [];
  return `git checkout ${release.commit} -- ${[...new Set(places), ...lock].join(' ')}`;
}

/** HEAD will not do, because the student may have committed the change. */
function findReleaseCommit(
  copy: string, files: readonly string[], ids: Ids,
): {readonly commit: string; readonly hasLock: boolean} | undefined {
  const {runUserGit} = require('../system/user-git') as typeof import('../system/user-git');
  const commit = runUserGit(copy, ['log', '-1', '--format=%h', '--', RECORD_FILE]).output?.trim();
  if (!commit) return undefined;
  const listing = runUserGit(copy, ['ls-tree', '-r', '-z', commit]).output ?? '';
  if (!files.every(file => listing.includes(`${ids.get(file)}\t${file}\0`))) return undefined;
  return {commit, hasLock: listing.includes(`\t${LOCK_FILE}\0`)};
}

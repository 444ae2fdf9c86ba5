/**
 * The folder of a class that `flotilla grade` was given: what is in it, and what is wrong with it.
 *
 * Promises: one odd name stops no class. A folder is refused only if nothing in it is a submission,
 * or if it is a submission itself; the reason names the platform that its names remind of.
 * Read next: grade/intake/class-folder.ts; grade/grade-setup.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {readFolder} from '../../system/folder-entries';
import {isFolder} from '../../system/held-files.js';
import {isNearCode} from '../../runner/submission/intake/near-names';
import {LAB_FILES} from '../../runner/submission/intake/taken';
import {nameList, naming} from '../people/name-list';
import {dashesForgotten} from '../../cli/npm-options';
import {WrongUse} from '../../system/wrong-use';
import {listTestUploads, strayIn, submissionsIn} from '../../grade/intake/class-folder';
import {downloadsIn, platformsAlike} from '../../grade/intake/downloads';
import type {Records} from '../../grade/intake/platforms/platform';
import type {Submission} from '../../grade/intake/submission';

/** Folders of a student's skeleton. */
const LAB_FOLDERS = new Set([...LAB_FILES].filter(file => file.includes('/'))
  .map(file => file.slice(0, file.indexOf('/'))));

const EMAIL = /[^\s_@]+@[\p{L}\p{N}.-]+/u;
const DESCRIBE_NAMES =
  'If a platform wrote these names, describe them: --file-names "{email}_{version}_{file}"';

/** Advice for commands that have no way to take a single submission. */
export const ONE_IN_A_FOLDER = 'put it into a folder, and name that folder';

/**
 * @param adviceForOne replaces the advice of `grade` on a single submission.
 * @param pattern describes the names of a platform that the kit does not know.
 * @throws WrongUse
 */
export function submissionsNamed(
  named: string | undefined, folder: string, adviceForOne?: string, pattern?: string,
  records?: Records,
): readonly Submission[] {
  if (!fs.existsSync(folder)) {
    throw new WrongUse(
      `there is no folder "${named}" with submissions${dashesForgotten('grade')}`);
  }
  if (!fs.statSync(folder).isDirectory()) {
    throw new WrongUse(`"${named}" is a file, not a folder with submissions. If it is the ` +
      'download of a class, unzip it; if it is one submission, ' +
      (adviceForOne ?? 'flotilla grade-one takes it'));
  }
  const all = submissionsIn(folder, pattern, records);
  if (pattern !== undefined && !all.some(isByPattern)) {
    throw new WrongUse(`no name in "${named}" fits the pattern "${pattern}": there are ` +
      nameList(fs.readdirSync(folder)));
  }
  const code = strayIn(folder, pattern, records).filter(isNearCode);
  const others = all.filter(({path: place, uploads}) =>
    uploads !== undefined || !LAB_FOLDERS.has(path.basename(place)));
  const labFiles = code.filter(file => LAB_FILES.has(file));
  if (pattern === undefined && code.length > 0 && (others.length < 2 || labFiles.length > 1)) {
    throw new WrongUse(howToName(code) ?? `"${named}" looks like one submission: ` +
      (adviceForOne ?? 'name the folder it is in, and --only, or use flotilla grade-one' +
        (code.some(file => EMAIL.test(file)) ? `. ${DESCRIBE_NAMES}` : '')));
  }
  const classes = all.filter(({path: place}) => isClass(place)).map(({name}) => name);
  if (classes.length > 0 && classes.length * 2 >= all.length) {
    throw new WrongUse(`"${named}" holds downloads of whole classes: name one of them ` +
      `(${nameList(classes)})`);
  }
  if (all.length > 0) return all;
  if (listTestUploads(folder, pattern).length > 0) {
    throw new WrongUse(`"${named}" has only the submission of Canvas's test student, who is ` +
      'left out of a class. To try that submission, use flotilla grade-one');
  }
  throw new WrongUse(`no submission (a folder, a zip or a tarball) is in "${named}"`);
}

/**
 * Returns the pattern of a policy, unless this folder is from elsewhere, as a latecomer's may be.
 * Loose files that nothing else explains keep the pattern, so that a mistake in it is reported.
 */
export function fittingPattern(folder: string, pattern: string | undefined): string | undefined {
  if (pattern === undefined || !isFolder(folder)) return pattern;
  const fits = submissionsIn(folder, pattern).some(isByPattern) || strayIn(folder).some(isNearCode);
  return fits ? pattern : undefined;
}

/** Files and folders that are nobody's, or that a platform may have named otherwise. */
export function notesOnFolder(
  folder: string, submissions: readonly Submission[], pattern?: string, records?: Records,
): readonly string[] {
  const stray = strayIn(folder, pattern, records)
    .filter(file => !submissions.some(({path: place}) => place === path.join(folder, file)));
  const code = stray.filter(isNearCode);
  const unread = submissions.filter(({platformName}) => platformName === undefined)
    .map(({path: place}) => path.basename(place));
  return [
    ...code.length === 0 ? [] : [howToName(code) ?? 'Not graded, since nothing says whose they ' +
      `are: ${nameList(code)}. Put each into a folder with its student's name`],
    ...naming('Ignored, because they are not submissions', stray.filter(file => !isNearCode(file))),
    ...naming('Ignored, because it is Canvas\'s test student', listTestUploads(folder, pattern)),
    ...pattern === undefined
      ? naming(`${DESCRIBE_NAMES}. Until then these count as several students`, sameEmail(unread))
      : naming(`Each a submission of its own, because "${pattern}" does not fit`, unread),
    ...platformsAlike(unread).filter(({isDistinct}) => isDistinct).map(({title, example, alike}) =>
      `Each a submission of its own, since ${title} writes names like "${example}": ` +
      nameList(unread.filter(name => alike.test(name)))),
  ];
}

function isByPattern({platformName}: Submission): boolean {
  return platformName?.platform === 'pattern';
}

/** Finds names that have an email address in common, as the versions of one student do. */
function sameEmail(names: readonly string[]): readonly string[] {
  const byEmail = Map.groupBy(names, name => EMAIL.exec(name)?.[0] ?? name);
  return [...byEmail.values()].filter(same => same.length > 1).flat();
}

/** Undefined if the names remind of no platform. */
function howToName(files: readonly string[]): string | undefined {
  const [platform] = platformsAlike(files);
  if (platform === undefined) return undefined;
  const {title, example, alike} = platform;
  return `these names look like ${title}'s, but do not say whose the files are: ` +
    `${nameList(files.filter(file => alike.test(file)))}. ${title} writes "${example}": ` +
    'download the class again, or put each student\'s files into a folder of their own';
}

/** Whether a platform wrote the files of several students into this folder. */
function isClass(place: string): boolean {
  try {
    return fs.lstatSync(place).isDirectory() &&
      downloadsIn(place, readFolder(place)).length > 1;
  } catch {
    // A folder that cannot be read is refused when it is graded.
    return false;
  }
}

/**
 * The one rule of what a submission is. `npm test`, `hand-in` and the grader all go by it.
 *
 * A submission is every `.ts` file in the skeleton, in its `tests/` and in the folders of
 * electives, whatever its encoding. The folder of lab 12 may also hold sources in other languages.
 * Read next: runner/submission/home-files.ts, which applies the rule at home;
 * runner/submission/checksum.ts.
 */
import {Buffer} from '../../host/surroundings';
import {absentFiles, allLabs, warmUp} from '../../scenario/labs';
import {decodeSavedText, isUtf8} from '../../system/saved-text';
import {isProgramSource} from '../../system/source-names';
import {splitPath, whyNameIsUngraded} from './names-and-sizes';
import type {GradedNames} from './names-and-sizes';

export {FILE_BYTES_MOST, FILES_MOST, isSideFile, splitPath, whyRefused} from './names-and-sizes';
export type {SizedFile} from './names-and-sizes';

/** The names that labs give their files: 'log.ts', 'tests/log.test.ts', 'shards/lock.ts'. */
export const LAB_FILES: ReadonlySet<string> = new Set([
  ...allLabs().flatMap(lab => lab.files.map(({file}) => file)), ...absentFiles().keys(),
]);

/** The graded folders: '' for the skeleton itself, 'tests/', and one for each elective. */
export const GRADED_FOLDERS: ReadonlySet<string> =
  new Set(['', 'tests/', ...[...LAB_FILES].map(name => splitPath(name).folder)]);

/** These folders may hold a program in another language: 'own-raft/'. */
export const PROGRAM_FOLDERS: ReadonlySet<string> = new Set(
  allLabs().filter(lab => lab.isFromScratch === true).map(({elective}) => `${elective}/`));

export const GRADED_NAMES: GradedNames = {
  labFiles: [...LAB_FILES], folders: [...GRADED_FOLDERS], programFolders: [...PROGRAM_FOLDERS],
};

/** Whether a path within the skeleton is that of a source in another language. */
export function isProgramFile(name: string): boolean {
  const {folder, file} = splitPath(name);
  return PROGRAM_FOLDERS.has(folder) && isProgramSource(file);
}

/** A submission needs one such file at least. */
export function isFileOfLab(name: string): boolean {
  return LAB_FILES.has(name) || isProgramFile(name);
}

/** The warm-up's folder is never handed in, and nobody needs to be told so. */
export function isInWarmUp(name: string): boolean {
  return name.toLowerCase().startsWith(`${warmUp.name}/`);
}

/** Says why a path within the skeleton is not graded. A graded file gives undefined. */
export function whyPassedOver(name: string): string | undefined {
  return whyNameIsUngraded(name, GRADED_NAMES);
}

/** Converts a file to the UTF-8 that is graded. A file that is UTF-8 already keeps its bytes. */
export function gradedText(saved: Buffer): Buffer {
  return isUtf8(saved) ? saved : Buffer.from(decodeSavedText(saved));
}

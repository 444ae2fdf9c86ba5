/**
 * The one rule of what a submission is. `npm test`, `hand-in` and the grader all go by it.
 *
 * A submission is every `.ts` file in the skeleton, in its `tests/` and in the folders of
 * electives, whatever its encoding. The folder of lab 12 may also hold sources in other languages.
 * Read next: home-files.ts, which applies the rule at home; checksum.ts.
 */
import {isUtf8} from 'node:buffer';
import {absentFiles, allLabs} from '../scenario/labs';
import {decodeSavedText} from '../system/saved-text';
import {isProgramSource} from '../system/source-names';

export const FILES_MOST = 100;
export const FILE_BYTES_MOST = 512 * 1024;
const ALL_BYTES_MOST = 8 * 1024 * 1024;
/** File systems allow 255 bytes, and the grader adds endings. */
const NAME_BYTES_MOST = 200;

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

/** macOS and Emacs leave such files beside the real ones. */
const SIDE_FILE = /^\.[_#]/;
/** Windows cannot store these characters, and the others are damaged or invisible. */
const UNPORTABLE = /[\\:*?"<>|\p{Cc}\p{Cs}\p{Cf}\p{Zl}\p{Zp}\uFFFD]/u;

export interface SizedFile {
  readonly name: string;
  readonly bytes: number;
}

/** Splits 'states/explore.ts' into 'states/' and 'explore.ts'. */
export function splitPath(name: string): {readonly folder: string; readonly file: string} {
  const length = name.lastIndexOf('/') + 1;
  return {folder: name.slice(0, length), file: name.slice(length)};
}

/** Whether a path within the skeleton is that of a source in another language. */
export function isProgramFile(name: string): boolean {
  const {folder, file} = splitPath(name);
  return PROGRAM_FOLDERS.has(folder) && isProgramSource(file);
}

/** A submission needs one such file at least. */
export function isFileOfLab(name: string): boolean {
  return LAB_FILES.has(name) || isProgramFile(name);
}

export function isSideFile(name: string): boolean {
  return SIDE_FILE.test(splitPath(name).file);
}

/**
 * Says why a file is not graded. A graded file gives undefined.
 * @param name its path within the skeleton, with '/'.
 */
export function whyPassedOver(name: string): string | undefined {
  const {folder, file} = splitPath(name);
  if (!GRADED_FOLDERS.has(folder)) return 'files in this folder do not count';
  const isOfProgram = PROGRAM_FOLDERS.has(folder);
  if (!(/.\.ts$/s.test(file) || isOfProgram && isProgramSource(file)) || isSideFile(file)) {
    return isOfProgram ? 'only source files count' : 'only .ts files count';
  }
  if (UNPORTABLE.test(file)) return 'its name has a character that some systems cannot store';
  if (Buffer.byteLength(file) > NAME_BYTES_MOST) return 'its name is too long';
  const lower = name.toLowerCase();
  return !LAB_FILES.has(name) && LAB_FILES.has(lower)
    ? `on Windows and macOS it would be the same file as ${lower}` : undefined;
}

/** Says why the grader refuses these files as a whole, or gives undefined. */
export function whyRefused(files: readonly SizedFile[]): string | undefined {
  if (files.length > FILES_MOST) return `it holds more than ${FILES_MOST} .ts files`;
  const namesByLower = new Map<string, string>();
  for (const {name, bytes} of files) {
    const same = namesByLower.get(name.toLowerCase());
    if (same === name) return `${name} is in it twice`;
    if (same !== undefined) return `${same} and ${name} differ only by case`;
    namesByLower.set(name.toLowerCase(), name);
    if (bytes > FILE_BYTES_MOST) {
      return `${name} has ${bytes} bytes, and at most ${FILE_BYTES_MOST} are accepted`;
    }
  }
  return files.reduce((sum, {bytes}) => sum + bytes, 0) > ALL_BYTES_MOST
    ? `its .ts files have more than ${ALL_BYTES_MOST} bytes` : undefined;
}

/** Converts a file to the UTF-8 that is graded. A file that is UTF-8 already keeps its bytes. */
export function gradedText(saved: Buffer): Buffer {
  const mayBeUtf16 = saved.subarray(0, 2).includes(0);
  return isUtf8(saved) && !mayBeUtf16 ? saved : Buffer.from(decodeSavedText(saved));
}

/**
 * The names and sizes that a submission's files may have. The site's page runs this file too.
 *
 * Read next: file-rule.ts, which applies it to the labs of this copy.
 */
import {isProgramSource, isTypeScriptSource} from '../../system/source-names';

export {isSideFile} from '../../system/source-names';

export const FILES_MOST = 100;
export const FILE_BYTES_MOST = 512 * 1024;
const ALL_BYTES_MOST = 8 * 1024 * 1024;
/** File systems allow 255 bytes, and the grader adds endings. */
const NAME_BYTES_MOST = 200;

export interface GradedNames {
  readonly labFiles: readonly string[];
  readonly folders: readonly string[];
  readonly programFolders: readonly string[];
}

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

/**
 * Says why a file is not graded. A graded file gives undefined.
 * @param name its path within the skeleton, with '/'.
 */
export function whyNameIsUngraded(name: string, names: GradedNames): string | undefined {
  const {folder, file} = splitPath(name);
  if (!names.folders.includes(folder)) return 'files in this folder do not count';
  const isOfProgram = names.programFolders.includes(folder);
  if (!(isTypeScriptSource(file) || isOfProgram && isProgramSource(file))) {
    return isOfProgram ? 'only source files count' : 'only .ts files count';
  }
  if (UNPORTABLE.test(file)) return 'its name has a character that some systems cannot store';
  if (new TextEncoder().encode(file).length > NAME_BYTES_MOST) return 'its name is too long';
  const lower = name.toLowerCase();
  return !names.labFiles.includes(name) && names.labFiles.includes(lower)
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

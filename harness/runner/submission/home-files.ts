/**
 * Applies the rule of submissions to a student's own folder, and says what the grader would say.
 *
 * Promises: no file is opened, so every test run can afford to look.
 * Read next: scenario/course/file-rule.ts; hand-in-zip.ts, which packs the graded files.
 */
import fs from 'node:fs';
import path from 'node:path';
import type {Subject} from '../../scenario/subject';
import {readFolder, statsOf} from '../../system/folder-entries';
import {
  GRADED_FOLDERS, isInWarmUp, isSideFile, LAB_FILES, PROGRAM_FOLDERS, splitPath, whyPassedOver,
  whyRefused,
} from '../../scenario/course/file-rule';
import type {SizedFile} from '../../scenario/course/file-rule';

export interface HomeFile extends SizedFile {
  /** The place on the disk. `name` is the path within the skeleton that the grader sees. */
  readonly path: string;
  readonly modifiedMs: number;
}

export interface HomeFiles {
  readonly graded: readonly HomeFile[];
  /** The reason why the grader would refuse the whole submission. */
  readonly refusal: string | undefined;
  /** Each is a sentence about files that would not arrive as they are here. */
  readonly warnings: readonly string[];
  /** Each is a sentence about files that the zip lacks, for somebody who has no grader. */
  readonly omissions: readonly string[];
}

interface Entry {
  /** A folder's name ends with '/'. */
  readonly name: string;
  readonly path: string;
  readonly isLink: boolean;
  /** Undefined for a link that leads nowhere. */
  readonly stats: fs.Stats | undefined;
}

/** Systems and editors leave these in a skeleton. Nobody expects them graded. */
const LEFT_BY_TOOLS = /^(?:\..*(?<!\.ts)|.*~|Thumbs\.db|desktop\.ini|node_modules)$/is;
/** The kit itself puts these there. */
const LEFT_BY_KIT = /^(?:releases|hand-in\.(?:zip|json)|tsconfig\.json)$/i;
/** Compilers leave these beside a program of lab 12. */
const BUILT = /^(?:.*\.(?:class|exe|jar|o|pdb)|__pycache__|target|Cargo\.lock|raft)$/;
const NAMES_SHOWN = 5;

/** @param tested are the labs' files that matter now. Default: all. */
export function lookAtHome(
  {name: shownAs, folder}: Pick<Subject, 'name' | 'folder'>, tested?: readonly string[],
): HomeFiles {
  const entries = withLabCase(entriesBelow(folder, '')).filter(({name}) => !isInWarmUp(name));
  const reasons = new Map(entries.map(entry => [entry, whyLeftOut(entry)]));
  const taken = entries.filter(entry => reasons.get(entry) === undefined);
  const graded = taken.flatMap(({name, path: file, stats}) => (stats?.isFile() === true
    ? [{name, path: file, bytes: stats.size, modifiedMs: stats.mtimeMs}] : []));
  const shown = (some: readonly {readonly name: string}[]): string =>
    some.slice(0, NAMES_SHOWN).map(({name}) => `${shownAs}/${name}`).join(', ') +
    (some.length > NAMES_SHOWN ? ` and ${some.length - NAMES_SHOWN} more` : '');
  const links = taken.filter(({isLink}) => isLink);
  const twins = withSharedFileName(graded);
  // Two labs may give a file the same name, which is no concern of a third lab.
  const isOfOtherLab = ({name}: HomeFile): boolean =>
    LAB_FILES.has(name) && tested?.includes(name) === false;
  const leftOut = [...new Set(reasons.values())].filter(reason => reason !== undefined)
    .map(reason => `${reason}: ${shown(entries.filter(entry => reasons.get(entry) === reason))}`);
  return {
    graded, refusal: whyRefused(graded),
    omissions: leftOut.map(files => `Not in the zip, because ${files}`),
    warnings: [
      ...leftOut.map(files => `Not graded, because ${files}`),
      ...links.length === 0 ? [] : [
        `The grader follows no link, so hand in the zip of npx flotilla hand-in: ${shown(links)}`,
      ],
      ...twins.every(isOfOtherLab) ? [] : ['Single uploads lose their folder, so hand in the ' +
        `zip of npx flotilla hand-in: ${shown(twins)}`],
    ],
  };
}

/** The lines that a test run begins with. Most folders give none. */
export function submissionWarnings(
  subject: Pick<Subject, 'name' | 'folder'>, tested?: readonly string[],
): readonly string[] {
  const {refusal, warnings} = lookAtHome(subject, tested);
  return [
    ...refusal === undefined ? [] : [`The grader would refuse ${subject.name}/: ${refusal}`],
    ...warnings,
  ];
}

/** Lists the graded folders. Any other folder is one entry. */
function entriesBelow(top: string, inside: string): readonly Entry[] {
  const found = readFolder(path.join(top, inside));
  return found.filter(({name}) => !LEFT_BY_TOOLS.test(name) && !LEFT_BY_KIT.test(name))
    .filter(({name}) => !isSideFile(name))
    .filter(({name}) => !(PROGRAM_FOLDERS.has(inside) && BUILT.test(name)))
    .sort((a, b) => (a.name < b.name ? -1 : 1)).flatMap(dirent => {
      const file = path.join(top, inside, dirent.name);
      const name = (inside + dirent.name).normalize('NFC');
      const entry = {name, path: file, isLink: dirent.isSymbolicLink(), stats: statsOf(file)};
      if (entry.stats?.isDirectory() !== true) return [entry];
      const isGraded = GRADED_FOLDERS.has(`${name.toLowerCase()}/`);
      return [{...entry, name: `${name}/`}, ...isGraded ? entriesBelow(top, `${name}/`) : []];
    });
}

/** On Windows and macOS 'Tests/Log.test.ts' runs as the lab's file, and the grader takes it too. */
function withLabCase(entries: readonly Entry[]): readonly Entry[] {
  const names = entries.map(({name}) => name);
  const isOnly = (lower: string): boolean =>
    names.filter(name => name.toLowerCase() === lower).length === 1;
  return entries.map(entry => {
    const lower = entry.name.toLowerCase();
    if (LAB_FILES.has(lower) && isOnly(lower)) return {...entry, name: lower};
    const {folder, file} = splitPath(entry.name);
    const isLabFolder = GRADED_FOLDERS.has(folder.toLowerCase()) && isOnly(folder.toLowerCase());
    return isLabFolder ? {...entry, name: folder.toLowerCase() + file} : entry;
  });
}

function whyLeftOut({name, stats}: Entry): string | undefined {
  if (GRADED_FOLDERS.has(name)) return undefined;
  return whyPassedOver(name) ??
    (stats?.isFile() === true ? undefined : 'it is not a readable file');
}

/** Finds 'tools.ts' and 'shards/tools.ts', which nobody can tell apart without their folders. */
function withSharedFileName(files: readonly HomeFile[]): readonly HomeFile[] {
  const names = files.map(({name}) => splitPath(name).file);
  return files.filter((_, n) => names.indexOf(names[n]!) !== names.lastIndexOf(names[n]!));
}

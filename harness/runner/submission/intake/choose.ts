/**
 * Which files of what was handed in are graded, and which are passed over.
 *
 * Promises: the rule of submissions (scenario/course/file-rule.ts) says what is taken, all from one
 * folder: a `skeleton` if there is one, the outermost with files of the labs if not.
 * A file whose name is nearly a lab's is taken for it where the lab's own name is missing.
 * A lab's own tests count beside its files, too: who uploads single files has no folder `tests`.
 * So do the files of electives; flat-files.ts puts them into their folders.
 * A student's own package.json, tsconfig, .npmrc, node_modules and the like never are. What stands
 * in the place of a lab's file and is none (a link, a device) is refused, with the reason.
 * Read next: lab-names.ts, for near names; taken.ts, which reads the chosen files.
 */
import {RECEIPT_FILE} from '../checksum';
import {
  GRADED_FOLDERS, PROGRAM_FOLDERS, isInWarmUp, isProgramFile, splitPath, whyPassedOver, whyRefused,
} from '../../../scenario/course/file-rule';
import {cut, escapeControls} from '../../../world/text-layout';
import {isProgramSource} from '../../../system/source-names';
import {isSkipped} from './file-tree';
import type {HandedIn} from './file-tree';
import {electiveFileNamed, fartherNames, withLabNames} from './lab-names';
import type {FartherNames, Gap, Named} from './lab-names';
import {NoCode, Refused} from './refused';

export interface Choice {
  /** By the name within the skeleton: 'log.ts', 'tests/log.test.ts'. */
  readonly taken: ReadonlyMap<string, HandedIn>;
  /** In the words a person reads. */
  readonly passedOver: readonly string[];
  /** Near names that were taken for those of labs: 'log (1).ts was taken as log.ts'. */
  readonly renamed: readonly string[];
  /** Files of labs that have several near names, for a person to decide. */
  readonly unclear: readonly string[];
  /** Files that may stand for a missing one of a lab, if no other file imports them. */
  readonly farther: FartherNames;
}

/** The skeleton among what was handed in, and its folders with files of labs. */
interface Place {
  readonly root: string;
  readonly folders: ReadonlySet<string>;
}

/** Facts that the names alone do not tell. */
export interface Hints {
  /** The skeleton of a zip that `hand-in` has written. Its files keep the names that they have. */
  readonly exactRoot?: string;
  /** Names of files that are the student's own, however near they are to a lab's. */
  readonly ownFiles?: ReadonlySet<string>;
  /** True if the files add to an earlier attempt, so that none of them has to be a lab's. */
  readonly isAddition?: boolean;
}

const DEPTH_MOST = 5;
const PASSED_OVER_SHOWN = 30;
const NAME_SHOWN = 120;
const TESTS = 'tests/';
/** A given skeleton has both of these for the editor. One alone is the student's own. */
const GIVEN_PROJECTS = ['tsconfig.json', 'tests/tsconfig.json'];

/** @param labFiles the names that labs give their files: 'log.ts'. @throws Refused */
export function choose(
  handedIn: readonly HandedIn[], labFiles: ReadonlySet<string>,
  {exactRoot, ownFiles = new Set(), isAddition = false}: Hints = {},
): Choice {
  if (handedIn.length === 0) throw new NoCode('it is empty');
  const isFixed = ({name}: HandedIn): boolean =>
    exactRoot !== undefined || ownFiles.has(splitPath(name).file);
  const {items, gaps} = withLabNames(handedIn, labFiles, isFixed);
  const addsToProgram = isAddition && [...ownFiles].some(isMainOfProgram);
  const root = exactRoot ?? rootOf(items, name => rootBy(name, labFiles)) ??
    rootOf(items, name => rootByFlatFile(name, labFiles)) ??
    (isAddition ? rootOf(items, name => rootByAnyCode(name, addsToProgram)) : undefined) ??
    rootByFartherNames(items, labFiles);
  const names = new Set(items.map(({name}) => name));
  // Single uploads of a program have lost their folder.
  const [programFolder] = PROGRAM_FOLDERS;
  const inRoot = [...names].filter(name => name.startsWith(root))
    .map(name => name.slice(root.length));
  const isFlatProgram = programFolder !== undefined && exactRoot === undefined &&
    (addsToProgram || inRoot.some(isMainOfProgram)) && !inRoot.some(isProgramFile);
  const hasGivenProjects = GIVEN_PROJECTS.every(name => inRoot.includes(name));
  const fromKit = [RECEIPT_FILE, ...hasGivenProjects ? GIVEN_PROJECTS : []];
  const chosen: (readonly [string, HandedIn])[] = [];
  const left: HandedIn[] = [];
  for (const {item, name: named} of items) {
    const inside = named.startsWith(root) ? named.slice(root.length).normalize('NFC') : '';
    const asTest = `tests/${inside}`;
    const isTest = labFiles.has(asTest) && !names.has(root + asTest) && exactRoot === undefined;
    const name = isTest ? asTest : isFlatProgram && isLooseSource(inside)
      ? programFolder + inside : inside;
    const isTaken = whyPassedOver(name) === undefined && !isOlderCopy(named, gaps) &&
      isOrdinary(item, name, labFiles);
    if (isTaken) chosen.push([name, item]);
    else if (!fromKit.includes(name) && !isInWarmUp(name)) left.push(item);
  }
  const refusal = whyRefused(chosen.map(([name, {bytes}]) => ({name, bytes})));
  if (refusal !== undefined) throw new Refused(refusal);
  const own = gaps.filter(({name}) => name.startsWith(root));
  const {renamed, unclear} =
    remarksOnGaps(own.filter(({chosen}) => chosen === undefined || !left.includes(chosen)));
  return {
    taken: new Map(chosen), passedOver: described(left, {root, folders: GRADED_FOLDERS}),
    farther: fartherNames(items.filter(({item}) => !isFixed(item)), labFiles, root),
    renamed, unclear: [...unclear, ...describeRivalRoots(items, labFiles, root)],
  };
}

/** Only the number of files has decided against such a folder. */
function describeRivalRoots(
  items: readonly Named[], labFiles: ReadonlySet<string>, root: string,
): readonly string[] {
  const folders = new Set(items.flatMap(({name}) => rootBy(name, labFiles) ?? []));
  const rivals = [...folders].filter(folder => preferred(folder) === preferred(root) &&
    depthOf(folder) === depthOf(root) && folder !== root && !isSkipped(folder));
  if (rivals.length === 0) return [];
  return [`files of the labs are also in ${listOf(rivals.map(shownName)).join(' and ')}, but ` +
    `only those in ${shownName(root)} were graded`];
}

/** A compiler would take 'raft-1.go' together with the 'raft-2.go' that replaces it. */
function isOlderCopy(name: string, gaps: readonly Gap[]): boolean {
  const {folder, file} = splitPath(name);
  return isProgramSource(file) &&
    gaps.some(gap => splitPath(gap.name).folder === folder && gap.candidates.includes(file));
}

function remarksOnGaps(gaps: readonly Gap[]): Pick<Choice, 'renamed' | 'unclear'> {
  const labNameOf = ({name}: Gap): string => splitPath(name).file;
  const chosenIn = ({chosen}: Gap): string | undefined =>
    (chosen === undefined ? undefined : shownName(splitPath(chosen.name).file));
  return {
    renamed: gaps.filter(({chosen}) => chosen !== undefined)
      .map(gap => `${chosenIn(gap)} was taken as ${labNameOf(gap)}`),
    unclear: gaps.filter(({candidates}) => candidates.length > 1).map(gap =>
      `there is no ${labNameOf(gap)}, but ${gap.candidates.map(shownName).join(' and ')}: ` +
      (gap.chosen === undefined ? 'nothing says which one counts, so none was taken'
        : `${chosenIn(gap)} was taken, as the latest`)),
  };
}

function isOrdinary(item: HandedIn, name: string, labFiles: ReadonlySet<string>): boolean {
  if (item.not === undefined) return true;
  if (!labFiles.has(name) && electiveFileNamed(name, labFiles) === undefined) return false;
  throw new Refused(`${name} is ${item.not}: ${item.remedy ?? 'hand in the file itself'}`);
}

/** Where the only files of labs have other words in their names. @throws NoCode */
function rootByFartherNames(items: readonly Named[], labFiles: ReadonlySet<string>): string {
  const folders = new Set(items.map(({name}) => splitPath(name).folder)
    .filter(folder => !isSkipped(folder) && depthOf(folder) <= DEPTH_MOST));
  const [only, ...others] = [...folders].filter(folder =>
    fartherNames(items, labFiles, folder).size > 0);
  if (only === undefined || others.length > 0) throw new NoCode(whyNone(items, labFiles));
  return only;
}

/** The folder that is the student's skeleton, '' or with a '/' at its end. */
function rootOf(
  items: readonly Named[], rootByName: (name: string) => string | undefined,
): string | undefined {
  const found = new Map<string, number>();
  for (const {name} of items) {
    const folder = rootByName(name);
    if (folder === undefined || isSkipped(folder) || depthOf(folder) > DEPTH_MOST) continue;
    found.set(folder, (found.get(folder) ?? 0) + 1);
  }
  const [first, second] = [...found.keys()].sort((a, b) => preferred(b) - preferred(a) ||
    depthOf(a) - depthOf(b) || (found.get(b) ?? 0) - (found.get(a) ?? 0));
  if (first !== undefined && second !== undefined && preferred(first) === preferred(second) &&
      depthOf(first) === depthOf(second) && found.get(first) === found.get(second)) {
    const [one, other] = [first, second].sort().map(shownName);
    throw new Refused(`${one} and ${other} both hold files of the labs: hand in one of them`);
  }
  return first;
}

/** Where a skeleton would be if this is a lab's file: 'mine/' for 'mine/states/explore.ts'. */
function rootBy(name: string, labFiles: ReadonlySet<string>): string | undefined {
  const {folder, file} = splitPath(name);
  if (labFiles.has(file)) return folder;
  const outer = splitPath(folder.slice(0, -1)).folder;
  const inside = name.slice(outer.length);
  const isOfLab = labFiles.has(inside) || isProgramFile(inside);
  return isOfLab && !inside.startsWith(TESTS) ? outer : undefined;
}

/** Finds the folder of an elective's file that came without its own: 'mine/' for 'mine/lock.ts'. */
function rootByFlatFile(name: string, labFiles: ReadonlySet<string>): string | undefined {
  const {folder, file} = splitPath(name);
  const isOfLab = electiveFileNamed(file, labFiles) !== undefined || isMainOfProgram(file);
  return isOfLab ? folder : undefined;
}

function isLooseSource(name: string): boolean {
  return !name.includes('/') && isProgramSource(name);
}

/** 'raft.py' or 'Raft.java'. A 'raft.js' may have been compiled from the lab's own file. */
function isMainOfProgram(name: string): boolean {
  return isLooseSource(name) && /^raft\.(?!js$)/i.test(name);
}

/** Finds the skeleton around any file of code: 'mine/' for 'mine/tests/own.ts'. */
function rootByAnyCode(name: string, addsToProgram: boolean): string | undefined {
  const {folder, file} = splitPath(name);
  const outer = splitPath(folder.slice(0, -1)).folder;
  if (whyPassedOver(name.slice(outer.length)) === undefined) return outer;
  if (addsToProgram && isProgramSource(file)) return folder;
  return whyPassedOver(file) === undefined ? folder : undefined;
}

function preferred(folder: string): number {
  return /(?:^|\/)skeleton\/$/.test(folder) ? 1 : 0;
}

function depthOf(folder: string): number {
  return folder.split('/').length - 1;
}

function whyNone(items: readonly Named[], labFiles: ReadonlySet<string>): string {
  const some = [...labFiles].filter(file => !file.includes('/')).slice(0, 3).join(', ');
  return items.some(({name}) => name.endsWith('.ts') && !isSkipped(name))
    ? `none of the labs' files is in it (${some}, …)`
    : 'there is no .ts file in it';
}

/** Whole folders by their name alone, so that a list of a kit's hundred files stays readable. */
function described(left: readonly HandedIn[], place: Place): readonly string[] {
  const names = new Set<string>();
  for (const item of left) {
    const why = item.not === undefined ? '' : ` (${item.not})`;
    const folder = folderToName(item.name, place);
    names.add(folder === undefined ? shownName(item.name) + why : shownName(folder));
  }
  return listOf(names);
}

/** Sorted, and no longer than a person reads. */
export function listOf(names: Iterable<string>): readonly string[] {
  const sorted = [...names].sort();
  return sorted.length <= PASSED_OVER_SHOWN ? sorted : [
    ...sorted.slice(0, PASSED_OVER_SHOWN), `and ${sorted.length - PASSED_OVER_SHOWN} more`,
  ];
}

/** The outermost folder around it that holds nothing that is taken. */
function folderToName(name: string, {root, folders}: Place): string | undefined {
  const parts = name.split('/').slice(0, -1);
  for (let depth = 1; depth <= parts.length; depth++) {
    const folder = `${parts.slice(0, depth).join('/')}/`;
    const isTaken = folder.startsWith(root) && folders.has(folder.slice(root.length));
    if (!root.startsWith(folder) && !isTaken) return folder;
  }
  return undefined;
}

/** A student chose the name. */
export function shownName(name: string): string {
  return cut(escapeControls(name), NAME_SHOWN);
}

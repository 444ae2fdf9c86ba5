/**
 * Gives the files of labs their own names, where a student's copy has a near one.
 *
 * Promises: the exact name counts, whatever lies beside it. Else the only near one is taken, and is
 * named. Of several the newest is taken, else the copy with the highest number, else none; either
 * way all are named for a person to look at. The order in an archive decides nothing.
 * Read next: near-names.ts; choose.ts, which takes files by their names.
 */
import {splitPath} from '../../../scenario/course/file-rule';
import {isProgramSource} from '../../../system/source-names';
import {isSkipped} from './file-tree';
import type {HandedIn} from './file-tree';
import {UPLOAD_MARK, holdsWordsOf, nearFolder, nearName, withoutPercents} from './near-names';
import type {NearName} from './near-names';

export interface Named {
  /** As it was handed in. */
  readonly item: HandedIn;
  /** Its path, with the lab's names for folder and file. */
  readonly name: string;
}

/** A lab's file that is not there by its own name. */
export interface Gap {
  /** The path that the lab's file would have. */
  readonly name: string;
  /** Names of the files that may be meant, sorted. */
  readonly candidates: readonly string[];
  /** Undefined if nothing but chance could decide. */
  readonly chosen?: HandedIn;
}

interface Candidate extends Pick<NearName, 'copyNumber'> {
  readonly item: HandedIn;
}

interface LabFile {
  readonly folder: string;
  readonly file: string;
}

/** Unpacking may write the files of one student with times that differ by seconds. */
const SAME_TIME_MS = 60_000;

const STARTER_FILE = /(?:^|\/)(?:raft|flotilla|go)\.\w+$/i;

/** Tests and declarations never stand for a lab's code. */
const NO_MODULE = /\.(?:test|spec|d)\b/i;

/**
 * @param labFiles the names that labs give their files: 'log.ts', 'tests/log.test.ts'.
 * @param isFixed tells the files that keep their names.
 */
export function withLabNames(
  items: readonly HandedIn[], labFiles: ReadonlySet<string>, isFixed: (item: HandedIn) => boolean,
): {readonly items: readonly Named[]; readonly gaps: readonly Gap[]} {
  const labs = [...labFiles].map(splitPath);
  const labsByKey = Map.groupBy(labs, lab => nearName(lab.file)?.key);
  const folderOf = labFolders(items, new Set(labs.map(({folder}) => folder)));
  const named = items.map(item => {
    const {folder, file} = splitPath(item.name);
    return {item, name: folderOf(folder) + file};
  });
  const exact = new Set(named.map(({name}) => name));
  const found = new Map<string, Candidate[]>();
  for (const {item, name} of named) {
    const {folder, file} = splitPath(name);
    const near = nearName(file);
    const lab = meantFile({folder, file}, labsByKey.get(near?.key) ?? []);
    if (near === undefined || lab === undefined || item.not !== undefined || isSkipped(name) ||
      isFixed(item) || exact.has(folder + lab.file) ||
      isInFolderBeside(folder, lab, exact)) continue;
    const wanted = folder + lab.file;
    found.set(wanted, [...found.get(wanted) ?? [], {...near, item}]);
  }
  const gaps = [...found].map(([name, candidates]) => gapOf(name, candidates));
  gaps.push(...programGaps(named.filter(({item}) => !isFixed(item)), exact));
  const names = new Map(gaps.map(({name, chosen}) => [chosen, name]));
  return {gaps, items: named.map(({item, name}) => ({item, name: names.get(item) ?? name}))};
}

/** Labs may have similar files, like 'log.ts' and 'journal/log-2.ts'. Then the folder decides. */
function meantFile({folder, file}: LabFile, similar: readonly LabFile[]): LabFile | undefined {
  if (similar.some(lab => lab.file === file)) return undefined;
  const ofFolder = similar.find(lab => lab.folder !== '' && folder.endsWith(lab.folder));
  return ofFolder ?? similar[0];
}

/** Finds 'raft-1.py' for 'raft.py'. 'part-1.go' and 'part-2.go' are two files, and no copies. */
function programGaps(items: readonly Named[], exact: ReadonlySet<string>): readonly Gap[] {
  const found = new Map<string, Candidate[]>();
  for (const {item, name} of items) {
    const {folder, file} = splitPath(name);
    if (!isProgramSource(file) || item.not !== undefined || isSkipped(name)) continue;
    // A browser and then a platform may each have added a mark.
    const unmarked = withoutPercents(file).replace(UPLOAD_MARK, '').replace(/ ?\(\d+\)\./, '.');
    const wanted = folder + unmarked;
    if (exact.has(wanted) || unmarked.includes('/')) continue;
    const copyNumber = Number(file.match(/\d+/g)?.at(-1) ?? 0);
    found.set(wanted, [...found.get(wanted) ?? [], {item, copyNumber}]);
  }
  return [...found].filter(([name, {length}]) => length === 1 || STARTER_FILE.test(name))
    .map(([name, candidates]) => gapOf(name, candidates));
}

/** A near name beside an elective's folder counts only if the folder lacks the file. */
function isInFolderBeside(folder: string, lab: LabFile, names: ReadonlySet<string>): boolean {
  return lab.folder !== 'tests/' && names.has(folder + lab.folder + lab.file);
}

/** Finds 'shards/lock.ts' for 'lock.ts', unless another lab has a file of that name, too. */
export function electiveFileNamed(file: string, labFiles: ReadonlySet<string>): string | undefined {
  const [only, ...others] = [...labFiles].filter(name => splitPath(name).file === file);
  return others.length > 0 || only === file || only?.startsWith('tests/') ? undefined : only;
}

/** 'raft/tests/' for 'raft/Tests/', unless several folders may be meant. */
function labFolders(
  items: readonly HandedIn[], labFolderNames: ReadonlySet<string>,
): (folder: string) => string {
  const namesByKey = Map.groupBy([...labFolderNames].filter(name => name !== ''), nearFolder);
  const folders = new Set(items.map(({name}) => splitPath(name).folder)
    .filter(folder => !isSkipped(folder)));
  const renamed = new Map<string, string>();
  const counts = new Map<string, number>();
  for (const folder of folders) {
    const {folder: parent, file: last} = splitPath(folder.slice(0, -1));
    const [known, ...similar] = namesByKey.get(nearFolder(last)) ?? [];
    if (known === undefined || similar.length > 0) continue;
    renamed.set(folder, parent + known);
    counts.set(parent + known, (counts.get(parent + known) ?? 0) + 1);
  }
  return folder => {
    const wanted = renamed.get(folder);
    return wanted !== undefined && counts.get(wanted) === 1 ? wanted : folder;
  };
}

/** Files with other words in their names, such as 'ada_log.ts', by the missing lab file. */
export type FartherNames = ReadonlyMap<string, readonly HandedIn[]>;

/** @param root the student's skeleton. */
export function fartherNames(
  items: readonly Named[], labFiles: ReadonlySet<string>, root: string,
): FartherNames {
  const exact = new Set(items.map(({name}) => name));
  const labs = [...labFiles].flatMap(name => {
    const near = nearName(splitPath(name).file);
    return near === undefined ? [] : [{name, near, folder: splitPath(name).folder}];
  }).sort((a, b) => b.near.key.length - a.near.key.length);
  const found = new Map<string, HandedIn[]>();
  for (const {item, name} of items) {
    const {folder, file} = splitPath(name);
    const near = nearName(file);
    if (near === undefined || item.not !== undefined || !folder.startsWith(root)) continue;
    const inside = folder.slice(root.length);
    const lab = labs.find(one => [one.folder, ''].includes(inside) && holdsWordsOf(one.near, near));
    // A near name was chosen, or there was no choosing, before.
    if (lab === undefined || lab.near.key === near.key || labFiles.has(inside + file) ||
      exact.has(root + lab.name) || exact.has(root + splitPath(lab.name).file)) continue;
    if (NO_MODULE.test(file) && !NO_MODULE.test(lab.name)) continue;
    found.set(lab.name, [...found.get(lab.name) ?? [], item]);
  }
  return found;
}

function gapOf(name: string, candidates: readonly Candidate[]): Gap {
  const times = candidates.map(({item}) => item.modifiedAt ?? 0);
  const newest = candidates.filter((_, n) => Math.max(...times) - times[n]! <= SAME_TIME_MS);
  const highest = Math.max(...newest.map(({copyNumber}) => copyNumber));
  const [chosen, ...equals] = newest.filter(({copyNumber}) => copyNumber === highest);
  return {
    name, candidates: candidates.map(({item}) => splitPath(item.name).file).sort(),
    ...chosen === undefined || equals.length > 0 ? {} : {chosen: chosen.item},
  };
}

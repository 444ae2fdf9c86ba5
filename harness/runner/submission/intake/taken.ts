/**
 * The files of a submission that are graded, read and checked.
 *
 * Promises: text is UTF-8, and the digest depends on names and bytes alone, so that the same files
 * are the same submission in any wrapping.
 * Read next: parts.ts, for what was handed in as several files.
 */
import {newestRelease, releaseNamedBy} from '../../../scenario/course/release-notes';
import {checksumOf, RECEIPT_FILE, sortedByName, submissionDigest} from '../checksum';
import type {GradedTexts} from '../checksum';
import {
  FILE_BYTES_MOST, FILES_MOST, gradedText, isFileOfLab, isProgramFile, LAB_FILES, splitPath,
} from '../../../scenario/course/file-rule';
import {choose} from './choose';
import type {Choice, Hints} from './choose';
import {isSkipped} from './file-tree';
import type {HandedIn, FileTree} from './file-tree';
import {withFartherNames} from './farther-names';
import type {Candidates} from './farther-names';
import {withElectiveFolders} from './flat-files';
import {importedPaths, isNamedByLab, withImportedNames} from './imported-names';
import type {NamedFiles} from './imported-names';
import {NoCode, Refused} from './refused';

export {LAB_FILES};

export interface Taken extends Pick<Choice, 'renamed' | 'unclear'> {
  /** By the name within the skeleton: 'log.ts', 'tests/log.test.ts'; sorted. */
  readonly texts: ReadonlyMap<string, Buffer>;
  readonly passedOver: readonly string[];
  /** Of the names and bytes of the files. */
  readonly digest: string;
  /** The newest release whose notes were handed in. It is not part of the digest. */
  readonly release?: number | undefined;
  /** ISO 8601: when the newest of the files was written, if that is known. */
  readonly newestAt?: string;
  /** ISO 8601, by name: when each file was written. A time by the student's clock has no 'Z'. */
  readonly writtenAt: ReadonlyMap<string, string>;
  /** True for the unchanged files of `hand-in`, which lack nothing. */
  readonly isComplete?: true;
  /** Sentences that say which attempt each file is from, if they are from several. */
  readonly origins?: readonly string[];
}

interface ReadChoice extends NamedFiles, Omit<Candidates, 'imported'>, Pick<Choice, 'passedOver'> {}

/** @param earlier the files of earlier attempts, if this one adds to them. @throws Refused */
export async function takeFrom(tree: FileTree, earlier?: GradedTexts): Promise<Taken> {
  const all = await tree.list();
  const items = all.filter(({name}) => releaseNamedBy(name) === undefined);
  const exact = await readHandIn(tree, items);
  const read = exact ?? await readLoosely(tree, items, earlier);
  const found = exact ?? withRightNames(read, earlier ?? new Map());
  if (earlier === undefined && ![...found.texts.keys()].some(isFileOfLab)) {
    throw new NoCode(found.unclear[0] ?? 'none of the labs\' files is in it');
  }
  return takenOf(found.texts, {
    passedOver: read.passedOver, writtenAt: timesOf(found.taken),
    release: newestRelease(all.map(({name}) => name)),
    renamed: found.renamed, unclear: found.unclear,
    ...exact === undefined ? {} : {isComplete: true},
  });
}

/** Reads the files of `hand-in`. Gives undefined for any others, and if they were changed since. */
async function readHandIn(
  tree: FileTree, items: readonly HandedIn[],
): Promise<ReadChoice | undefined> {
  const [receipt, ...others] = items.filter(({name, not}) =>
    splitPath(name).file === RECEIPT_FILE && not === undefined && !isSkipped(name));
  if (receipt === undefined || others.length > 0) return undefined;
  const exactRoot = splitPath(receipt.name).folder;
  // A corrected file may lie beside the unpacked zip.
  if (items.some(({name}) => !name.startsWith(exactRoot) && !isSkipped(name) &&
    isNamedByLab(splitPath(name).file))) return undefined;
  try {
    const said = (await tree.read(new Set([receipt.name]))).get(receipt.name);
    const read = await readChoice(tree, items, {exactRoot});
    return said?.includes(checksumOf(submissionDigest(read.texts))) === true ? read : undefined;
  } catch (error) {
    if (error instanceof Refused) return undefined;
    throw error;
  }
}

async function readLoosely(
  tree: FileTree, items: readonly HandedIn[], earlier: GradedTexts | undefined,
): Promise<ReadChoice> {
  const known = [...earlier?.keys() ?? [], ...importedPaths(earlier ?? [])];
  const hintsWith = (paths: readonly string[]): Hints => ({
    isAddition: earlier !== undefined,
    ownFiles: new Set([...known, ...paths].map(name => splitPath(name).file)
      .filter(file => !isNamedByLab(file))),
  });
  const read = await readChoice(tree, items, hintsWith([]));
  // Among several near names, one that is imported is no copy of the lab's file.
  const included = includedFiles(read);
  return read.unclear.length + included.length === 0 ? read
    : readChoice(tree, items, hintsWith([...importedPaths(read.texts), ...included]));
}

/** A program may include 'sha-256.h', whose number is then no mark of a platform. */
function includedFiles({taken, texts}: ReadChoice): readonly string[] {
  return [...taken].flatMap(([name, item]) => {
    const {file} = splitPath(item.name);
    if (!isProgramFile(name) || splitPath(name).file === file) return [];
    const stem = file.slice(0, file.lastIndexOf('.'));
    const mentions = [`${file}"`, `./${stem}`];
    const isIncluded = [...texts.values()].some(text => mentions.some(end => text.includes(end)));
    return isIncluded ? [file] : [];
  });
}

async function readChoice(
  tree: FileTree, items: readonly HandedIn[], hints: Hints,
): Promise<ReadChoice> {
  const choice = choose(items, LAB_FILES, hints);
  const {taken, farther} = choice;
  const read = await tree.read(new Set([...taken.values(), ...[...farther.values()].flat()]
    .filter(({bytes}) => bytes <= FILE_BYTES_MOST).map(({name}) => name)));
  const textOf = ({name}: HandedIn): Buffer => {
    const saved = read.get(name);
    if (saved !== undefined) return gradedText(saved);
    throw new Refused(`${splitPath(name).file} changed while it was being read`);
  };
  return {...choice, textOf, texts: new Map([...taken].map(([name, one]) => [name, textOf(one)]))};
}

/** Undoes what platforms, browsers and people have done to names and folders. */
function withRightNames(read: ReadChoice, earlier: GradedTexts): NamedFiles {
  const imported = importedPaths([...earlier, ...read.texts]);
  const named = withFartherNames(withImportedNames(read, imported), {...read, imported});
  return withElectiveFolders(named, LAB_FILES, earlier);
}

/** @throws Refused if several parts together have too many files. */
export function takenOf(
  texts: GradedTexts, about: Omit<Taken, 'texts' | 'digest' | 'newestAt'>,
): Taken {
  if (texts.size > FILES_MOST) throw new Refused(`it holds more than ${FILES_MOST} .ts files`);
  const newestAt = [...about.writtenAt.values()].sort().at(-1)?.replace(/Z?$/, 'Z');
  return {
    texts: sortedByName(texts), digest: submissionDigest(texts), ...about,
    ...newestAt === undefined ? {} : {newestAt},
  };
}

function timesOf(taken: ReadonlyMap<string, HandedIn>): ReadonlyMap<string, string> {
  return new Map([...taken].flatMap(([name, {modifiedAt = NaN, isWallTime}]) => {
    if (!Number.isFinite(modifiedAt)) return [];
    const moment = new Date(Math.floor(modifiedAt / 1000) * 1000).toISOString();
    return [[name, isWallTime === true ? moment.replace('Z', '') : moment] as const];
  }));
}

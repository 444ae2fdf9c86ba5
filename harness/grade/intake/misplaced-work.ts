/**
 * Names ungraded files that seem to have the work which a lab's file lacks.
 *
 * An example is a finished 'my commit.ts' beside the untouched commit.ts.
 * Promises: this only adds remarks, and never changes which files are graded. So patterns are
 * enough here, and they also work on files that are not TypeScript.
 * Read next: submission.ts.
 */
import {allLabs} from '../../scenario/labs';
import type {Lab} from '../../scenario/labs';
import type {GradedTexts} from '../../runner/submission/checksum';
import {
  FILE_BYTES_MOST, gradedText, isProgramFile, isSideFile, LAB_FILES, PROGRAM_FOLDERS, splitPath,
} from '../../scenario/course/file-rule';
import {listOf, shownName} from '../../runner/submission/intake/choose';
import {isArchive, isSkipped} from '../../runner/submission/intake/file-tree';
import type {FileTree, HandedIn} from '../../runner/submission/intake/file-tree';
import {withImportedPaths} from '../../runner/submission/intake/flat-files';
import type {OpenedTree} from '../../runner/submission/intake/parts';
import {Refused} from '../../runner/submission/intake/refused';
import type {Taken} from '../../runner/submission/intake/taken';
import {isProgramSource} from '../../system/source-names';
import {isAsReleased} from '../model/untouched';

type LabFile = Lab['files'][number];

export interface OtherFile {
  /** The path within the submission. */
  readonly name: string;
  /** This is undefined for a file that was not read. */
  readonly text: Buffer | undefined;
  /** This is the text without its comments. */
  readonly code: string;
}

const READ_FILES_MAX = 200;
/** A student may hand in the whole kit, whose placeholders and examples define the same names. */
const KIT_FOLDER = /(?:^|\/)(?:harness|build|coverage|traces)\//;
const KIT_CONTENT = /^(?:labs\/|docs\/|tests\/[^/]+\/|HANDOUT\.md$)/;
const NO_SOURCE = /\.(?:d\.ts|map|json|png|jpe?g|gif|svg|pdf|docx?|odt|pages)$/i;
const DOCUMENT = /\.(?:pdf|docx?|odt|pages|rtf)$/i;
const COMMENT = /\/\/.*|\/\*[^]*?(?:\*\/|$)/g;
/** This captures 'apply' in `todo(7, 'KvStore.apply')`, and in the compiled form of that call. */
const TODO = /\btodo\)?\(\s*\d+,\s*['"](?:\w+\.)?(\w+)/g;
const EXPORT = /\b(?:export\s+(?:default\s+)?(?:async\s+)?(?:function|class|const)\s+|exports\.)/;

export async function describeMisplacedWork(
  {texts: graded, unclear}: Taken, trees: readonly OpenedTree[],
): Promise<readonly string[]> {
  const usedNames = withImportedPaths([...LAB_FILES], graded);
  const used = [...usedNames].flatMap(name => graded.get(name) ?? []);
  const others: OtherFile[] = [];
  for (const tree of trees) {
    const files = await readOwnFiles(tree);
    others.push(...files.filter(({text}) => !used.some(usedText => text?.equals(usedText))));
  }
  const opened = trees.map(({archive}) => archive).filter(archive => archive !== '');
  const unopened = others.filter(({name}) => !opened.some(archive => name.endsWith(archive)));
  if (unopened.length === 0) return [];
  const isReported = (file: string): boolean =>
    unclear.some(remark => remark.startsWith(`there is no ${file},`));
  const remarks = allLabs().flatMap(({files}) => files)
    .filter(({file}) => !isReported(splitPath(file).file))
    .flatMap(labFile => describeLookalikes(labFile, graded, unopened) ?? []);
  return remarks.length > 0 ? remarks : describeArchives(graded, unopened);
}

/** The student may have meant such an attempt to correct a file that is already finished. */
export async function describeIgnoredWork(
  trees: readonly OpenedTree[],
): Promise<readonly string[]> {
  const files = (await Promise.all(trees.map(readOwnFiles))).flat();
  const labFiles = allLabs().flatMap(lab => lab.files);
  const isLike = (other: OtherFile, labFile: LabFile): boolean => isVersionOfFile(other, labFile) ||
    firstWord(other.name).replace(/[^a-z]+$/, '') === firstWord(labFile.file);
  return files.flatMap(other => {
    const alike = labFiles.filter(labFile => isLike(other, labFile)).map(({file}) => file);
    if (alike.length === 0) return [];
    return `the attempt with ${shownName(other.name)} was ignored (if that file is the ` +
      `student's ${[...new Set(alike)].join(' or ')}, rename it and grade again)`;
  });
}

export async function listOwnItems(tree: FileTree): Promise<readonly HandedIn[]> {
  return withoutKitFiles(await unlessRefused(() => tree.list()) ?? []);
}

export async function readOwnFiles({tree, archive}: OpenedTree): Promise<readonly OtherFile[]> {
  const items = await listOwnItems(tree);
  const readable = items
    .filter(({name, bytes}) => bytes <= FILE_BYTES_MOST && !NO_SOURCE.test(name))
    .map(({name}) => name)
    .filter(name => !isArchive(name))
    .sort((a, b) => Number(b.includes('.ts')) - Number(a.includes('.ts')));
  const texts = await unlessRefused(() => tree.read(new Set(readable.slice(0, READ_FILES_MAX))));
  return items.map(({name}) => {
    const saved = texts?.get(name);
    const text = saved && gradedText(saved);
    return {name: archive === '' ? name : `${archive}/${name}`, text, code: withoutComments(text)};
  });
}

/** A damaged file that is not graded must not cost the grade. */
export async function unlessRefused<Result>(
  read: () => Promise<Result>,
): Promise<Result | undefined> {
  try {
    return await read();
  } catch (error) {
    if (error instanceof Refused) return undefined;
    throw error;
  }
}

/** Lists the folders that are whole copies of the kit. */
export function listKitRoots(items: readonly HandedIn[]): readonly string[] {
  return items.map(({name}) => splitPath(name))
    .filter(({file}) => file === 'HANDOUT.md').map(({folder}) => folder);
}

function withoutKitFiles(items: readonly HandedIn[]): readonly HandedIn[] {
  const files = items.filter(({name, not}) => not === undefined && !isSkipped(name));
  const kitRoots = listKitRoots(files);
  const isOfKit = (name: string): boolean => KIT_FOLDER.test(name) ||
    kitRoots.some(root => name.startsWith(root) && KIT_CONTENT.test(name.slice(root.length)));
  return files.filter(({name}) => !isOfKit(name) && !isSideFile(name));
}

function withoutComments(text: Buffer | undefined): string {
  return text?.toString('utf8').replace(COMMENT, '') ?? '';
}

function describeLookalikes(
  labFile: LabFile, graded: GradedTexts, others: readonly OtherFile[],
): string | undefined {
  const {file} = labFile;
  const isReplacedByProgram =
    PROGRAM_FOLDERS.has(splitPath(file).folder) && [...graded.keys()].some(isProgramFile);
  if (isReplacedByProgram) return undefined;
  const text = graded.get(file);
  const code = withoutComments(text);
  const isBlank = code.trim() === '';
  const unwritten = isBlank ? exportedNames(labFile) : namesInTodos(code);
  if (unwritten.length === 0) return undefined;
  const lookalikes = others.filter(other => {
    if (isInOtherFormat(other, file) && (isBlank || isAsReleased(file, text!))) return true;
    if (other.text === undefined || !isVersionOfFile(other, labFile)) return false;
    const words = new Set(other.code.match(/\w+/g));
    const todos = namesInTodos(other.code);
    const hasMore = unwritten.some(name => words.has(name) && !todos.includes(name));
    return hasMore && !isAsReleased(file, other.text);
  });
  if (lookalikes.length === 0) return undefined;
  const names = lookalikes.map(({name}) => (name === file ? `another ${file}` : shownName(name)));
  return `the file ${file} is ${text === undefined ? 'missing' : 'unfinished'}, and its work may ` +
    `be in ${listOf(new Set(names)).join(' or ')}, which was not graded`;
}

function namesInTodos(code: string): readonly string[] {
  return Array.from(code.matchAll(TODO), call => call[1]!);
}

/** A lab lists a method with its class: 'ShardClient.perform'. */
function exportedNames({functions}: LabFile): readonly string[] {
  return [...new Set(functions.map(name => name.split('.')[0]!))];
}

function firstWord(name: string): string {
  return splitPath(name).file.split('.')[0]!.toLowerCase();
}

export function isVersionOfFile({name, code}: OtherFile, labFile: LabFile): boolean {
  // A file of tests exports nothing.
  if (labFile.file.startsWith('tests/')) {
    return firstWord(name).includes(firstWord(labFile.file)) && /\bit\(/.test(code);
  }
  const exported = code.split(EXPORT).slice(1).map(rest => /^\w*/.exec(rest)![0]);
  const asked = exportedNames(labFile);
  return 2 * asked.filter(askedName => exported.includes(askedName)).length >= asked.length;
}

/** Finds 'commit.pdf' or 'commit.zip', and a program that lies too deep in its lab's folder. */
function isInOtherFormat({name}: OtherFile, file: string): boolean {
  const {folder} = splitPath(file);
  if (PROGRAM_FOLDERS.has(folder)) return name.includes(folder) && isProgramSource(name);
  if (folder === 'tests/') return false;
  return firstWord(name) === firstWord(file) && (DOCUMENT.test(name) || isArchive(name));
}

/** An archive beside the skeleton is not opened. Usually it is an earlier hand-in. */
function describeArchives(graded: GradedTexts, others: readonly OtherFile[]): readonly string[] {
  const archives = others.map(({name}) => name).filter(isArchive);
  if (archives.length === 0 || ![...graded].every(file => isAsReleased(...file))) return [];
  return ['the graded files are untouched, and the work may be in ' +
    `${listOf(archives.map(shownName)).join(' or ')}, which was not graded`];
}

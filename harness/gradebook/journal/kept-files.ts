/**
 * The folder hand-ins/: the files of each hand-in, in a folder named by their checksum. A course
 * has it beside its results. Results without a course have it inside, for their pages.
 *
 * Promises: a folder depends on the files alone, so two clones of a course write the same bytes.
 * It has the receipt that `hand-in` writes, so the grader takes its files exactly as they are.
 * Read next: grading/outdated.ts. The journal says whose the files are, and when they came.
 */
import fs from 'node:fs';
import path from 'node:path';
import {
  checksumOf, RECEIPT_FILE, sortedByName, submissionDigest,
} from '../../runner/submission/checksum';
import type {GradedTexts} from '../../runner/submission/checksum';
import {whyPassedOver} from '../../scenario/course/file-rule';
import {listFilesDeep, readFolderDeep} from '../../system/folder-entries';
import {rename, uniqueName} from '../../system/held-files.js';
import {setAside} from '../../system/others-files';
import {removeFolder, removeNow} from '../../system/remove-folder.js';
import {writeFilesInto} from '../../system/write-files';
import {HandIns} from './hand-ins';
import {CannotWrite, journalsIn} from './journal';
import {readLines} from './journal-lines';

const CHECKSUM = /^[\da-f]{12}$/;
const KEPT_OR_EDITED = /^[\da-f]{12}(-edited-\d+)?$/;
const DRAFT = /^[\da-f]{12}\.\d+$/;
/** A draft is written again if another command has removed it. */
const DRAFT_TRIES = 3;

export function keptFolderBeside(resultsFolder: string): string {
  return path.join(resultsFolder, '..', 'hand-ins');
}

export function keptFolderWithin(resultsFolder: string): string {
  return path.join(resultsFolder, 'hand-ins');
}

/** Also repairs a folder that was damaged, or only half written. @throws CannotWrite */
export function keepFiles(keptFolder: string, texts: GradedTexts, tries = DRAFT_TRIES): void {
  const checksum = checksumOf(submissionDigest(texts));
  const isKept = (): boolean => readKeptFiles(keptFolder, checksum) !== undefined;
  if (isKept()) return;
  const folder = path.join(keptFolder, checksum);
  const receipt = Buffer.from(`${JSON.stringify({checksum})}\n`);
  const draft = uniqueName(folder);
  const files = [...texts, [RECEIPT_FILE, receipt] as const];
  try {
    writeFilesInto(draft, files);
    // Another command may have taken the draft for a killed grader's, and removed it.
    writeFilesInto(draft, files.filter(([name]) => !fs.existsSync(path.join(draft, name))));
    if (fs.existsSync(folder) && !isKept()) clearDamaged(folder, new Map(files));
    rename(draft, folder);
  } catch (error) {
    removeFolder(draft);
    const isDraftGone = (error as NodeJS.ErrnoException).code === 'ENOENT';
    if (isDraftGone && tries > 1) return keepFiles(keptFolder, texts, tries - 1);
    // Another shard may have kept the same files meanwhile.
    if (!isKept()) throw new CannotWrite(`cannot write ${folder}`, error);
  }
}

/** A tutor may have tried a correction in the folder. */
function clearDamaged(folder: string, files: ReadonlyMap<string, Buffer>): void {
  const isKits = (name: string): boolean => files.get(name.replaceAll(path.sep, '/'))
    ?.equals(fs.readFileSync(path.join(folder, name))) === true;
  if (listFilesDeep(folder).every(isKits)) removeNow(folder);
  else process.stdout.write(`${setAside(folder)}\n`);
}

/** Returns undefined if the files are not there, or if they were changed. */
export function readKeptFiles(keptFolder: string, checksum = ''): GradedTexts | undefined {
  const folder = path.join(keptFolder, checksum);
  if (!/^\w+$/.test(checksum) || !fs.existsSync(path.join(folder, RECEIPT_FILE))) return undefined;
  const texts = new Map<string, Buffer>();
  for (const entry of readFolderDeep(folder)) {
    const file = path.join(entry.parentPath, entry.name);
    const name = path.relative(folder, file).replaceAll(path.sep, '/');
    const isCode = entry.isFile() && whyPassedOver(name) === undefined;
    if (isCode) texts.set(name, fs.readFileSync(file));
  }
  return checksumOf(submissionDigest(texts)) === checksum ? sortedByName(texts) : undefined;
}

/** Copies the hand-ins of another course folder. @throws CannotWrite */
export function copyKeptFiles(from: string, to: string, only?: ReadonlySet<string>): void {
  for (const checksum of listChecksums(from)) {
    if (only?.has(checksum) === false) continue;
    const texts = readKeptFiles(from, checksum);
    if (texts !== undefined) keepFiles(to, texts);
  }
}

/** Removes the files that no line of the journal names. Returns true if there were any. */
export function removeUnnamedFiles(journal: string): boolean {
  const keptFolder = keptFolderBeside(path.dirname(journal));
  removeDrafts(keptFolder);
  const handIns = new HandIns();
  handIns.read(journal);
  const named = new Set(handIns.all.map(({digest}) => checksumOf(digest)));
  return removeUnnamed(keptFolder, named);
}

/** Removes the files inside results without a course that none of their journals names. */
export function tidyKeptWithin(resultsFolder: string): void {
  const keptFolder = keptFolderWithin(resultsFolder);
  removeDrafts(keptFolder);
  if (listMatching(keptFolder, KEPT_OR_EDITED).length === 0) return;
  removeUnnamed(keptFolder, readNamedChecksums(journalsIn(resultsFolder)));
}

/** An edited copy goes too, because it has a forgotten student's code. */
function removeUnnamed(keptFolder: string, named: ReadonlySet<string>): boolean {
  const unnamed = listMatching(keptFolder, KEPT_OR_EDITED)
    .filter(name => !named.has(name.split('-')[0]!))
    .filter(name => !CHECKSUM.test(name) || hasReceipt(keptFolder, name));
  for (const name of unnamed) {
    // A kill must leave no code without its receipt, so the folder becomes a draft first.
    const draft = uniqueName(path.join(keptFolder, name.split('-')[0]!));
    rename(path.join(keptFolder, name), draft);
    removeNow(draft);
  }
  return unnamed.length > 0;
}

/** Somebody's own folder may have such a name too, such as a student id of twelve digits. */
function hasReceipt(keptFolder: string, checksum: string): boolean {
  const file = path.join(keptFolder, checksum, RECEIPT_FILE);
  return fs.existsSync(file) && fs.readFileSync(file, 'utf8').includes(checksum);
}

/** The checksums in any line, also in those of undone acts and of unfinished runs. */
export function readNamedChecksums(journals: readonly string[]): ReadonlySet<string> {
  const named: string[] = [];
  for (const file of journals) {
    readLines(file, line => {
      if (line.kind === 'run') named.push(...line.members.flatMap(({checksum}) => checksum ?? []));
      if (line.kind === 'found') named.push(checksumOf(line.found.digest));
      if (line.kind === 'seen') named.push(checksumOf(line.digest));
    });
  }
  return new Set(named.filter(checksum => CHECKSUM.test(checksum)));
}

/** A killed grader may have left a draft, which holds a student's code. */
function removeDrafts(keptFolder: string): void {
  for (const name of listMatching(keptFolder, DRAFT)) removeNow(path.join(keptFolder, name));
}

export function listChecksums(keptFolder: string): readonly string[] {
  return listMatching(keptFolder, CHECKSUM);
}

function listMatching(keptFolder: string, pattern: RegExp): readonly string[] {
  const names = fs.existsSync(keptFolder) ? fs.readdirSync(keptFolder) : [];
  return names.filter(name => pattern.test(name));
}

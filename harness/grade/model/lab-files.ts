/**
 * Which of a submission's files matter for a lab, so that nobody is late for a lab by what was
 * handed in for another.
 *
 * A lab's own files matter, with the student's further files that they import, and so do the files
 * of earlier labs in which it continues. Any other file of a lab matters only if this lab imports a
 * name from it that no stand-in or placeholder has.
 * Promises: a file that is taken in by a name which is only made up while code runs matters too.
 * Read next: gradebook/journal/hand-ins.ts.
 */
import crypto from 'node:crypto';
import path from 'node:path';
import {isKitFile} from '../../parts/kit-files';
import {PLACEHOLDERS} from '../../protocols/given-files';
import {allLabs, coreLabs, needsOf} from '../../scenario/labs';
import type {Lab} from '../../scenario/labs';
import {followImports} from '../../scenario/own-imports';
import type {OwnFiles} from '../../scenario/own-imports';
import {isProgramFile} from '../../scenario/course/file-rule';
import {pathsImportedBy} from '../../runner/submission/intake/imported-names';
import type {Taken} from '../../runner/submission/intake/taken';
import type {LabFiles} from './found';

const OF_LABS: ReadonlySet<string> =
  new Set(allLabs().flatMap(({files}) => files.map(({file}) => file)));
const LAB_OF: ReadonlyMap<string, number> =
  new Map(coreLabs().flatMap(({number, files}) => files.map(({file}) => [file, number])));

/** By the lab's number. */
export function labFilesOf(
  {texts, writtenAt}: Pick<Taken, 'texts' | 'writtenAt'>,
): Readonly<Record<string, LabFiles>> {
  return Object.fromEntries(allLabs().map(({number, files: labFiles, parts = []}) => {
    const files = labFiles.map(({file}) => file);
    const ofProgram = [...texts.keys()].filter(name => isProgramFile(name) &&
      files.some(file => path.posix.dirname(file) === path.posix.dirname(name)));
    const withImports = (roots: readonly string[]): readonly string[] =>
      [...reachedFrom(importedBy(number, roots, texts), texts), ...ofProgram];
    const continued = parts.flatMap(({goesOnIn = []}) => goesOnIn);
    const names = withImports([...files, ...continued]);
    const own = continued.length === 0 ? {} : {ownDigest: digestFiles(withImports(files), texts)};
    const newest = names.flatMap(name => writtenAt.get(name) ?? []).sort().at(-1);
    return [number, {digest: digestFiles(names, texts), ...own, ...timeWritten(newest)}];
  }));
}

function digestFiles(names: readonly string[], texts: Taken['texts']): string {
  const hash = crypto.createHash('sha256');
  for (const name of names) hash.update(`${name}\0`).update(texts.get(name) ?? '').update('\0');
  return hash.digest('hex').slice(0, 16);
}

function timeWritten(newest: string | undefined): Omit<LabFiles, 'digest'> {
  if (newest === undefined) return {};
  return newest.endsWith('Z') ? {writtenAt: newest} : {writtenAt: `${newest}Z`, isWallTime: true};
}

export function belongsToLab(lab: Lab, name: string): boolean {
  return isInElective(lab, name) || lab.files.some(({file}) => file === name);
}

/** Whether a file stands in the folder of an elective, which sees no other. */
export function isInElective({elective}: Pick<Lab, 'elective'>, file: string): boolean {
  return elective !== undefined && file.startsWith(`${elective}/`);
}

/**
 * The number of the first core lab whose code can import a file. Further files of a student's own
 * can be imported from the first lab on, but not what lies in a folder.
 */
export function firstLabWith(file: string): number {
  return LAB_OF.get(file) ?? (file.includes('/') ? Infinity : 0);
}

/** Presents the TypeScript of a submission for a search of its imports. */
export function asOwnFiles(texts: ReadonlyMap<string, Buffer>): OwnFiles {
  return {
    paths: [...texts.keys()].filter(name => !isProgramFile(name)),
    read: file => texts.get(file)!.toString('utf8'),
  };
}

function importedBy(
  number: number, files: readonly string[], texts: ReadonlyMap<string, Buffer>,
): readonly string[] {
  const isOfCore = files.some(file => LAB_OF.has(file));
  const isProvided = (file: string): boolean => needsOf(number).labs.includes(firstLabWith(file)) ||
    isOfCore && isKitFile(`${PLACEHOLDERS}/${file}`);
  return [...followImports(files, asOwnFiles(texts), isProvided)];
}

/** Adds the student's further files that are imported in any way, even for types only. */
function reachedFrom(
  files: readonly string[], texts: ReadonlyMap<string, Buffer>,
): readonly string[] {
  const further = [...texts.keys()].filter(name => !OF_LABS.has(name) && !isProgramFile(name));
  if (further.length === 0) return files.toSorted();
  const reached = new Set(files);
  // A set hands out what is added to it on the way.
  for (const file of reached) {
    const imported = pathsImportedBy(file, texts.get(file)!);
    for (const name of further) if (imported.includes(name.normalize('NFC'))) reached.add(name);
  }
  return [...reached].sort();
}

/**
 * A submission that came in several pieces: each read by itself, and put together.
 *
 * Students upload a zip and then a corrected file, a zip and their notes, or each file by itself.
 * Read next: downloads.ts, which says what belongs together.
 */
import fs from 'node:fs';
import path from 'node:path';
import type {GradedTexts} from '../../runner/submission/checksum';
import {shownName} from '../../runner/submission/intake/choose';
import {ARCHIVE_BYTES_MOST, megabytes} from '../../runner/submission/intake/file-tree';
import type {HandedIn, FileTree} from '../../runner/submission/intake/file-tree';
import {
  Allowance, ARCHIVES_MOST, takeParts, takeWithArchives,
} from '../../runner/submission/intake/parts';
import type {OpenedTree, Part} from '../../runner/submission/intake/parts';
import {Refused, refusalFrom} from '../../runner/submission/intake/refused';
import type {Taken} from '../../runner/submission/intake/taken';
import {readFolder} from '../../system/folder-entries';
import {describeFile, Folder, readCapped} from './folder';
import {isArchive, openFileTree, openNested} from './open-file-tree';

export interface Upload {
  readonly path: string;
  /** As its student called it: 'log.ts'. A folder's is not used. */
  readonly name: string;
  /** Its name with the platform's mark, if it had one: 'log-1.ts'. */
  readonly uploadedAs?: string;
}

/** @param earlier the files of earlier attempts, if these add to them. @throws Refused */
export function takeUploads(
  uploads: readonly Upload[], earlier?: GradedTexts, opened?: OpenedTree[],
): Promise<Taken> {
  return takeParts(partsOf(uploads), {allowance: new Allowance(), openWithin, earlier, opened});
}

/** Takes the files that count from a folder, an archive, or archives within it. @throws Refused */
export function takeTree(tree: FileTree, opened?: OpenedTree[]): Promise<Taken> {
  opened?.push({tree, archive: ''});
  return takeWithArchives(tree, {allowance: new Allowance(), openWithin, opened});
}

/** Opens uploads that have no archive among them. */
export function openLooseUploads(uploads: readonly Upload[]): readonly OpenedTree[] {
  return uploads.map(upload =>
    ({tree: isFolder(upload) ? new Folder(upload.path) : new SingleFiles([upload]), archive: ''}));
}

/** @throws Refused if the folder cannot be read. */
export function isEmptyFolder(upload: Upload): boolean {
  return isFolder(upload) && entriesOf(upload.path).length === 0;
}

function isFolder(upload: Upload): boolean {
  return fs.lstatSync(upload.path, {throwIfNoEntry: false})?.isDirectory() === true;
}

export async function openWithin(
  tree: FileTree, name: string, allowance: Allowance,
): Promise<FileTree> {
  const packed = await tree.archive(name);
  allowance.takeBytes(typeof packed === 'string' ? sizeOf(packed) : packed.length);
  return typeof packed === 'string' ? openAlone(packed, name) : openNested(name, packed);
}

/** The archives that lie open in a folder. */
export function archivesIn(folder: string): readonly Upload[] {
  return entriesOf(folder)
    .filter(entry => entry.isFile() && !entry.name.startsWith('.') && isArchive(entry.name))
    .map(({name}) => ({path: path.join(folder, name), name}))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

function entriesOf(folder: string): readonly fs.Dirent[] {
  try {
    return readFolder(folder);
  } catch (error) {
    throw refusalFrom(error, 'the folder cannot be read');
  }
}

function partsOf(uploads: readonly Upload[]): readonly Part[] {
  const folders = uploads.filter(isFolder);
  const files = uploads.filter(upload => !folders.includes(upload));
  const single = files.filter(({name}) => !isArchive(name));
  const archives = [
    ...files.filter(({name}) => isArchive(name)),
    ...folders.flatMap(folder => archivesIn(folder.path)),
  ];
  weigh(archives);
  return [
    ...single.length === 0 ? [] : [{
      archive: '', shown: single.map(({name}) => shownName(name)),
      open: () => new SingleFiles(single),
    }],
    ...folders.map(({path: folder}) => (
      {archive: '', shown: openIn(folder), open: () => new Folder(folder),
        isShallow: archivesIn(folder).length > 0})),
    ...archives.map(({path: file, name}) => (
      {archive: shownName(name), shown: [shownName(name)], open: () => openAlone(file, name)})),
  ];
}

/** What lies in a folder beside archives. */
function openIn(folder: string): readonly string[] {
  return entriesOf(folder).filter(({name}) => !isArchive(name)).map(({name}) => shownName(name));
}

/** @throws Refused if they are more than one submission may have. */
function weigh(archives: readonly Upload[]): void {
  if (archives.length > ARCHIVES_MOST) {
    throw new Refused(`it holds more than ${ARCHIVES_MOST} archives`);
  }
  const bytes = archives.reduce((sum, {path: file}) =>
    sum + sizeOf(file), 0);
  if (archives.length > 1 && bytes > ARCHIVE_BYTES_MOST) {
    throw new Refused(`its archives have ${megabytes(bytes)}, and at most ` +
      `${megabytes(ARCHIVE_BYTES_MOST)} are accepted`);
  }
}

function sizeOf(file: string): number {
  return fs.lstatSync(file, {throwIfNoEntry: false})?.size ?? 0;
}

/** A hard link may be another student's archive. */
function openAlone(file: string, name: string): FileTree {
  const {not, remedy} = describeFile(file, name);
  if (not !== undefined && remedy !== undefined) throw new Refused(`${name} is ${not}: ${remedy}`);
  return openFileTree(file);
}

/** Files that were uploaded one by one: archives are parts of their own. */
class SingleFiles implements FileTree {
  constructor(private readonly uploads: readonly Upload[]) {}

  list(): Promise<readonly HandedIn[]> {
    return Promise.resolve(this.uploads.map(({path: file, name, uploadedAs}) =>
      ({...describeFile(file, name), ...uploadedAs === undefined ? {} : {uploadedAs}})));
  }

  read(names: ReadonlySet<string>): Promise<ReadonlyMap<string, Buffer>> {
    return Promise.resolve(new Map(this.uploads.filter(({name}) => names.has(name))
      .map(({path: file, name}) => [name, readCapped(file, name)])));
  }

  archive(name: string): Promise<string> {
    return Promise.resolve(this.uploads.find(upload => upload.name === name)?.path ?? name);
  }
}

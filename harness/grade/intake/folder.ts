/**
 * A folder as it was handed in.
 *
 * Promises: no link is followed, no device or pipe is opened, and no more is read of a file than
 * may be taken.
 * Read next: runner/submission/intake/choose.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {FILE_BYTES_MOST} from '../../scenario/course/file-rule';
import {EntryCount, isArchive, isSkipped} from '../../runner/submission/intake/file-tree';
import type {HandedIn, FileTree} from '../../runner/submission/intake/file-tree';
import {isNearCode} from '../../runner/submission/intake/near-names';
import {Refused, refusalFrom} from '../../runner/submission/intake/refused';
import {readFolder} from '../../system/folder-entries';

const DEPTH_MOST = 8;
const HARD_LINK = 'a hard link (a file with several names)';
/** A student's own is rare: mostly somebody copied the class in this way to save room. */
const HARD_LINK_REMEDY = 'copy the submissions with cp -r, not with cp -al or rsync --link-dest';

export class Folder implements FileTree {
  private readonly count = new EntryCount();

  constructor(private readonly folder: string) {}

  list(): Promise<readonly HandedIn[]> {
    const items: HandedIn[] = [];
    this.walk('', 0, items);
    return Promise.resolve(items);
  }

  read(names: ReadonlySet<string>): Promise<ReadonlyMap<string, Buffer>> {
    return Promise.resolve(new Map([...names].map(name =>
      [name, readCapped(path.join(this.folder, name), name)])));
  }

  archive(name: string): Promise<string> {
    return Promise.resolve(path.join(this.folder, name));
  }

  private walk(inside: string, depth: number, items: HandedIn[]): void {
    for (const entry of this.entriesOf(inside, items)) {
      const name = path.posix.join(inside, entry.name);
      this.count.add(name);
      if (!entry.isDirectory()) items.push(this.describe(name, entry));
      else if (depth === DEPTH_MOST || isSkipped(`${name}/`)) {
        items.push({name: `${name}/`, bytes: 0, not: 'not looked into'});
      } else this.walk(name, depth + 1, items);
    }
  }

  private entriesOf(inside: string, items: HandedIn[]): readonly fs.Dirent[] {
    try {
      return readFolder(path.join(this.folder, inside))
        .sort((a, b) => (a.name < b.name ? -1 : 1));
    } catch (error) {
      if (inside === '') throw refusalFrom(error, 'the folder cannot be read');
      items.push({name: inside, bytes: 0, not: refusalFrom(error, 'cannot be read').message});
      return [];
    }
  }

  private describe(name: string, entry: fs.Dirent): HandedIn {
    if (!entry.isFile()) return {name, bytes: 0, not: kindOf(entry)};
    // An archive is checked when it is opened.
    return isNearCode(name) || !isArchive(name)
      ? describeFile(path.join(this.folder, name), name) : {name, bytes: 0};
  }
}

/** @param name what it is called in the submission. */
export function describeFile(file: string, name: string): HandedIn {
  try {
    const about = fs.lstatSync(file);
    const {size, mtimeMs, nlink} = about;
    const item = {name, bytes: size, modifiedAt: mtimeMs};
    if (!about.isFile()) return {...item, not: kindOf(about)};
    return nlink === 1 ? item : {...item, not: HARD_LINK, remedy: HARD_LINK_REMEDY};
  } catch (error) {
    return {name, bytes: 0, not: refusalFrom(error, 'not readable').message};
  }
}

function kindOf(entry: fs.Dirent | fs.Stats): string {
  if (entry.isSymbolicLink()) return 'a link';
  if (entry.isFIFO()) return 'a pipe';
  if (entry.isSocket()) return 'a socket';
  return 'a device';
}

/** Opens without following a link or waiting for a pipe, and looks again at what was opened. */
export function readCapped(file: string, name: string): Buffer {
  const {O_RDONLY, O_NOFOLLOW = 0, O_NONBLOCK = 0} = fs.constants;
  let handle: number | undefined;
  try {
    handle = fs.openSync(file, O_RDONLY | O_NOFOLLOW | O_NONBLOCK);
    const about = fs.fstatSync(handle);
    if (!about.isFile() || about.size > FILE_BYTES_MOST) {
      throw new Refused(`${name} changed while it was being read`);
    }
    const text = Buffer.alloc(about.size);
    const bytes = fs.readSync(handle, text, 0, about.size, 0);
    return text.subarray(0, bytes);
  } catch (error) {
    throw refusalFrom(error, `${name} cannot be read`);
  } finally {
    if (handle !== undefined) fs.closeSync(handle);
  }
}

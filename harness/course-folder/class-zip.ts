/**
 * Unpacks the zip in which a platform delivers a class.
 *
 * Promises: nothing is written outside the given folder, no link is made, and a zip that would
 * fill the disk is refused. Files keep their times. The students' own archives stay packed.
 * Read next: download.ts.
 */
import {isUtf8} from 'node:buffer';
import fs from 'node:fs';
import path from 'node:path';
import {pipeline} from 'node:stream/promises';
import {promisify} from 'node:util';
import yauzl from 'yauzl';
import type {Entry, Options, ZipFile} from 'yauzl';
import {hasUniversalTime} from '../grade/intake/zip-file';
import type {CourseClock} from '../grade/lists/course-clock';
import {WrongUse} from '../system/wrong-use';

export interface ZipEntry {
  /** With '/' between folders. A folder's own entry ends with '/'. */
  readonly name: string;
  readonly modifiedAt: Date;
  /** True if `modifiedAt` is the time on a clock, written as if it were UTC. */
  readonly isWallTime: boolean;
  readonly isLink: boolean;
  open(): Promise<NodeJS.ReadableStream>;
}

const GIGABYTES_MAX = 8;
const ENTRIES_MAX = 1_000_000;
const [FILE_KIND, LINK] = [0o170000, 0o120000];

/** Returns the names that were left out. @param clock dates wall times. @throws WrongUse */
export async function unzipClass(
  file: string, folder: string, clock?: CourseClock,
): Promise<readonly string[]> {
  const skipped: string[] = [];
  await visitZip(file, async ({name, modifiedAt, isWallTime, isLink, open}) => {
    const parts = partsOfName(name);
    if (parts[0] === '__MACOSX' || parts.length === 0) return;
    if (isLink || parts.includes('..') || name.includes('\0')) return void skipped.push(name);
    const place = unpackedPath(folder, name);
    try {
      fs.mkdirSync(name.endsWith('/') ? place : path.dirname(place), {recursive: true});
      if (name.endsWith('/')) return;
      await pipeline(await open(), fs.createWriteStream(place));
      const at = isWallTime && clock ? new Date(clock.momentAt(modifiedAt.getTime())) : modifiedAt;
      fs.utimesSync(place, at, at);
    } catch (error) {
      // One student's odd name must not stop the class.
      const {code = ''} = error as NodeJS.ErrnoException;
      if (!['ENAMETOOLONG', 'EEXIST', 'EISDIR', 'ENOTDIR'].includes(code)) throw error;
      skipped.push(name);
    }
  });
  return skipped;
}

export function unpackedPath(folder: string, name: string): string {
  return path.join(folder, ...partsOfName(name).map(allowedName));
}

function partsOfName(name: string): readonly string[] {
  return name.split('/').filter(part => part !== '' && part !== '.');
}

function allowedName(name: string): string {
  return process.platform === 'win32' ? name.replace(/[<>:"|?*]/g, '_') : name;
}

/** @throws WrongUse */
export async function visitZip(
  file: string, visit: (entry: ZipEntry) => Promise<void>,
): Promise<void> {
  let zip: ZipFile | undefined;
  try {
    const opened = zip = await promisify<string, Options, ZipFile>(yauzl.open)(
      file, {lazyEntries: true, autoClose: false, decodeStrings: false});
    for (const entry of await listEntries(opened)) {
      await visit({
        name: entryName(entry), modifiedAt: entry.getLastModDate({timezone: 'UTC'}),
        isWallTime: !hasUniversalTime(entry),
        isLink: ((entry.externalFileAttributes >>> 16) & FILE_KIND) === LINK,
        open: () => new Promise((resolve, reject) => opened.openReadStream(entry,
          (error, stream) => (error ? reject(error) : resolve(stream)))),
      });
    }
  } catch (error) {
    if (error instanceof Error && 'syscall' in error) throw error;
    throw new WrongUse(`cannot unpack "${file}": ${(error as Error).message.split('.')[0]}`);
  } finally {
    zip?.close();
  }
}

function listEntries(zip: ZipFile): Promise<readonly Entry[]> {
  if (zip.entryCount > ENTRIES_MAX) throw new Error(`it holds more than ${ENTRIES_MAX} files`);
  const entries: Entry[] = [];
  let bytes = 0;
  return new Promise((resolve, reject) => {
    zip.on('error', reject).on('end', () => resolve(entries)).on('entry', (entry: Entry) => {
      entries.push(entry);
      bytes += entry.uncompressedSize;
      if (bytes <= GIGABYTES_MAX * 2 ** 30) zip.readEntry();
      else reject(new Error(`it holds more than ${GIGABYTES_MAX} GB, so unzip it yourself`));
    });
    zip.readEntry();
  });
}

/** Platforms write UTF-8 without setting the flag that says so. */
function entryName({fileNameRaw, generalPurposeBitFlag, extraFields}: Entry): string {
  return isUtf8(fileNameRaw) ? fileNameRaw.toString('utf8').replaceAll('\\', '/')
    : yauzl.getFileNameLowLevel(generalPurposeBitFlag, fileNameRaw, extraFields, false);
}

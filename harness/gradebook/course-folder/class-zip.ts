/**
 * Unpacks the zip in which a platform delivers a class.
 *
 * Promises: nothing is written outside the given folder, no link is made, and a zip that would
 * fill the disk is refused. Files keep their times. The students' own archives stay packed.
 * Read next: download.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {Refused} from '../../runner/submission/intake/refused';
import {zipEntries} from '../../runner/submission/intake/zip-entries';
import type {ZipEntry} from '../../runner/submission/intake/zip-entries';
import {BytesOnDisk} from '../../system/bytes-on-disk';
import {WrongUse} from '../../system/wrong-use';
import {isLitter} from '../../grade/intake/class-folder';
import type {CourseClock} from '../model/course-clock';

export type {ZipEntry};

const GIGABYTES_MAX = 8;
const ENTRIES_MAX = 1_000_000;

/** Returns the names that were left out. @param clock dates wall times. @throws WrongUse */
export async function unzipClass(
  file: string, folder: string, clock?: CourseClock,
): Promise<readonly string[]> {
  const skipped: string[] = [];
  await visitZip(file, async ({name, modifiedAt, isWallTime, kind, unpack}) => {
    const parts = partsOfName(name);
    if (parts.length === 0 || parts[0] !== '..' && isLitter(parts[0]!)) return;
    const isLink = kind === 'a link';
    if (isLink || parts.includes('..') || name.includes('\0')) {
      skipped.push(name);
      return;
    }
    const place = unpackedPath(folder, name);
    try {
      fs.mkdirSync(name.endsWith('/') ? place : path.dirname(place), {recursive: true});
      if (name.endsWith('/')) return;
      fs.writeFileSync(place, '');
      await unpack(chunk => fs.appendFileSync(place, chunk));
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

export function partsOfName(name: string): readonly string[] {
  return name.split('/').filter(part => part !== '' && part !== '.');
}

function allowedName(name: string): string {
  return process.platform === 'win32' ? name.replace(/[<>:"|?*]/g, '_') : name;
}

/** @throws WrongUse */
export async function visitZip(
  file: string, visit: (entry: ZipEntry) => Promise<void>,
): Promise<void> {
  try {
    for (const entry of await listEntries(file)) await visit(entry);
  } catch (error) {
    if (error instanceof Refused) throw new WrongUse(`cannot unpack "${file}": ${error.message}`);
    throw error;
  }
}

async function listEntries(file: string): Promise<readonly ZipEntry[]> {
  const entries: ZipEntry[] = [];
  let bytes = 0;
  for await (const entry of zipEntries(new BytesOnDisk(file), ENTRIES_MAX)) {
    entries.push(entry);
    bytes += entry.bytes;
    if (bytes > GIGABYTES_MAX * 2 ** 30) {
      throw new Refused(`it holds more than ${GIGABYTES_MAX} GB, so unzip it yourself`);
    }
  }
  return entries;
}

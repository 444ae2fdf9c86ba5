/**
 * The zip of a students' copy. From release 2 on it also updates a copy that it is unpacked over.
 *
 * Promises: such a zip has no folder `skeleton/`, so unpacking it can never overwrite work, however
 * often it is done and whichever releases a student has skipped.
 * Read next: cli/finish-update.js, which puts new files of `skeleton/` into their place.
 */
import {zipSync} from 'fflate';
import type {Zippable} from 'fflate';
import {DROPPED_FILE, PENDING_FOLDER} from '../cli/finish-update.js';
import type {KitPath} from '../parts/declaration';
import {committedFiles, runGit} from './copy-git';
import type {CopyFiles} from './copy-files';
import {SKELETON} from './next-release';

export const EXECUTABLE = 'harness/cli/flotilla.js';
/** A zip knows only local times. A Date would shift when a simulation changes the time zone. */
const DATE = '2026-01-01T00:00:00';
const UNIX = 3;

/** The first entry's time tells, because no other program dates its files so. */
export function isZipOfKit(zip: Buffer): boolean {
  const timeOf = (bytes: Buffer): Buffer => bytes.subarray(10, 14);
  return timeOf(zip).equals(timeOf(zipOf(new Map([['any', Buffer.alloc(0)]]), 'any')));
}

export function fileMode(file: string): number {
  return file === EXECUTABLE ? 0o755 : 0o644;
}

/** Packs the newest commit of a repository into one folder of a zip, which is called `name`. */
export function zipOfCopy(folder: string, name: string, release: number): Buffer {
  const files = committedFiles(folder, 'HEAD');
  return zipOf(release === 1 ? files : asUpdate(files, folder), name);
}

export function zipOf(files: CopyFiles, name: string): Buffer {
  const entries: Zippable = {};
  for (const [file, content] of files) {
    entries[`${name}/${file}`] = [content, {
      mtime: DATE, level: 9, os: UNIX, attrs: (0o100000 | fileMode(file)) << 16,
    }];
  }
  return Buffer.from(zipSync(entries));
}

function asUpdate(files: CopyFiles, folder: string): CopyFiles {
  const dropped: Record<KitPath, readonly string[]> = {};
  const history = runGit(folder, ['log', '--raw', '--no-abbrev', '--no-renames', '--format=']);
  for (const [, id = '', file = ''] of history.matchAll(/^:\d+ \d+ \w+ (\w+) [AM]\t(.+)$/gm)) {
    if (files.has(file) || file.startsWith(SKELETON)) continue;
    dropped[file] = [...dropped[file] ?? [], id];
  }
  return new Map([
    ...[...files].map(([file, content]) =>
      [file.startsWith(SKELETON) ? `${PENDING_FOLDER}/${file}` : file, content] as const),
    [`${PENDING_FOLDER}/${DROPPED_FILE}`, Buffer.from(`${JSON.stringify(dropped, null, 1)}\n`)],
  ]);
}

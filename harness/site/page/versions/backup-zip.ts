/**
 * Writes and reads the zip with all of a student's files and versions.
 *
 * Promises: the grader's limits on names and sizes do not apply. A damaged zip is refused whole.
 * Read next: ../hand-in.ts.
 */
import {sha256} from '@noble/hashes/sha2.js';
import {bytesToHex} from '@noble/hashes/utils.js';
import {strToU8, unzipSync, zipSync} from 'fflate';
import {addToHash} from '../../../submission/zip-format';
import type {Texts} from '../../site-data';
import {isVersion} from './version-store';
import type {Version} from './version-store';

const FOLDER = 'skeleton/';
const VERSIONS_FILE = 'versions.json';
const CHECKSUM_FILE = 'flotilla-backup-1.sha256';
/** A browser stores far less, and a tab may not survive more. */
export const BACKUP_BYTES_MAX = 256 * 1024 * 1024;

export interface Backup {
  readonly files: Texts;
  readonly versions: readonly Version[];
}

export function zipBackup({files, versions}: Backup): Uint8Array {
  const entries = new Map([[VERSIONS_FILE, strToU8(JSON.stringify(versions))]]);
  for (const [name, text] of Object.entries(files)) entries.set(FOLDER + name, strToU8(text));
  entries.set(CHECKSUM_FILE, strToU8(digestEntries(entries)));
  return zipSync(Object.fromEntries(entries));
}

/** Returns undefined for any other file, such as a hand-in. @throws Error */
export function unzipBackup(zip: Uint8Array): Backup | undefined {
  if (!isBackup(zip)) return undefined;
  const decoder = new TextDecoder('utf-8', {ignoreBOM: true});
  const entries = readEntries(zip);
  const checksum = decoder.decode(entries.get(CHECKSUM_FILE));
  entries.delete(CHECKSUM_FILE);
  if (checksum !== digestEntries(entries)) throw new Error('this zip is damaged, or was changed');
  const files: Record<string, string> = {};
  for (const [name, bytes] of entries) {
    if (name.startsWith(FOLDER)) files[name.slice(FOLDER.length)] = decoder.decode(bytes);
  }
  const versions = JSON.parse(decoder.decode(entries.get(VERSIONS_FILE))) as Version[];
  return {files, versions: versions.filter(isVersion)};
}

function isBackup(zip: Uint8Array): boolean {
  let hasChecksum = false;
  let bytes = 0;
  try {
    unzipSync(zip, {
      filter({name, originalSize}) {
        hasChecksum ||= name === CHECKSUM_FILE;
        bytes += originalSize;
        return false;
      },
    });
  } catch {
    return false;
  }
  return hasChecksum && bytes <= BACKUP_BYTES_MAX;
}

function readEntries(zip: Uint8Array): Map<string, Uint8Array> {
  try {
    return new Map(Object.entries(unzipSync(zip)));
  } catch {
    throw new Error('this zip is damaged');
  }
}

export function digestEntries(entries: ReadonlyMap<string, Uint8Array>): string {
  const hash = sha256.create();
  addToHash(hash, entries);
  return bytesToHex(hash.digest());
}

/**
 * The files of a backup, which the page writes and the worker finds again.
 *
 * Read next: ../page/versions/backup-zip.ts; backup-search.ts.
 */
import {sha256} from '@noble/hashes/sha2.js';
import {bytesToHex} from '@noble/hashes/utils.js';
import {isSkipped} from '../../../runner/submission/intake/file-tree';
import {addToHash} from '../../../runner/submission/zip-format';

export const FOLDER = 'skeleton/';
export const VERSIONS_FILE = 'versions.json';
export const WAY_FILE = 'way.txt';
export const PREDICTIONS_FILE = 'predictions.json';
export const PROGRESS_FILE = 'progress.json';
export const UNTOUCHED_FILE = 'untouched.txt';
/** It has the time of the download in UTC. A zip's own times may lack their zone. */
export const TIME_FILE = 'time.txt';
export const CHECKSUM_FILE = 'flotilla-backup-1.sha256';
/** A browser stores far less, and a tab may not survive more. */
export const BYTES_MAX = 256 * 1024 * 1024;

const LEFT_BY_SYSTEM = /(^|\/)(\.DS_Store|\._[^/]*|Thumbs\.db|desktop\.ini)$/i;

export function digestEntries(entries: ReadonlyMap<string, Uint8Array>): string {
  const hash = sha256.create();
  addToHash(hash, entries);
  return bytesToHex(hash.digest());
}

/** Folders, and the files that a system leaves behind, are no part of a backup. */
export function isOwnFile(name: string): boolean {
  return !name.endsWith('/') && !isSkipped(name) && !LEFT_BY_SYSTEM.test(name);
}

/**
 * Writes the bytes of hand-in.zip, on the command line and in the site's page.
 *
 * Promises: the same files with the same times give the same bytes in both places.
 * Read next: hand-in-zip.ts; take-zip.ts, which reads one.
 */
import {strToU8, zipSync} from 'fflate';
import type {Zippable} from 'fflate';

/** `hand-in` puts this file into the zip's skeleton. It holds the checksum. */
export const RECEIPT_FILE = 'hand-in.json';

const CHECKSUM_DIGITS = 12;
/** The id of the extra field that holds a time in UTC. */
const UNIVERSAL_TIME = 0x5455;
/** A zip can store the times from 1980 until 2038. */
const [EARLIEST_MS, LATEST_MS] = [Date.UTC(1980, 0, 3), Date.UTC(2038, 0, 1)];

interface DatedFile {
  readonly bytes: Uint8Array;
  readonly modifiedMs: number;
}

export function sortedByName<File>(files: ReadonlyMap<string, File>): ReadonlyMap<string, File> {
  return new Map([...files].sort(([a], [b]) => (a < b ? -1 : 1)));
}

export function addToHash(
  hash: {update(bytes: Uint8Array): unknown}, texts: ReadonlyMap<string, Uint8Array>,
): void {
  for (const [name, text] of sortedByName(texts)) {
    hash.update(strToU8(`${name}\0${text.length}\0`));
    hash.update(text);
  }
}

export function checksumOf(digest: string): string {
  return digest.slice(0, CHECKSUM_DIGITS);
}

export function zipHandIn(
  files: ReadonlyMap<string, DatedFile>, releaseNotes: ReadonlyMap<string, Uint8Array>,
  {checksum, kit}: {readonly checksum: string; readonly kit: string},
): Uint8Array {
  const entries: Zippable = {};
  const add = (name: string, bytes: Uint8Array, modifiedMs: number): void => {
    const mtime = Math.min(Math.max(modifiedMs, EARLIEST_MS), LATEST_MS);
    entries[`skeleton/${name}`] = [bytes, {mtime, extra: universalTimeField(mtime)}];
  };
  const newestMs = Math.max(...[...files.values()].map(file => file.modifiedMs));
  for (const [name, file] of sortedByName(files)) add(name, file.bytes, file.modifiedMs);
  for (const [name, bytes] of releaseNotes) add(name, bytes, newestMs);
  add(RECEIPT_FILE, strToU8(`${JSON.stringify({checksum, kit}, null, 2)}\n`), newestMs);
  return zipSync(entries);
}

export function universalTimeField(ms: number): Record<number, Uint8Array> {
  const field = Uint8Array.of(1, 0, 0, 0, 0);
  new DataView(field.buffer).setInt32(1, Math.floor(Math.min(ms, LATEST_MS) / 1000), true);
  return {[UNIVERSAL_TIME]: field};
}

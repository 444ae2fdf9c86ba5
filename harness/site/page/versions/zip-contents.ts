/**
 * Reads a zip that any tool has made, and makes one from a folder that the student has chosen.
 *
 * Promises: a name has slashes and its own letters. Files that a system leaves behind are left out.
 * Read next: backup-zip.ts.
 */
import {strToU8, unzipSync, zipSync} from 'fflate';
import type {Zippable} from 'fflate';
import {isSkipped} from '../../../submission/intake/file-tree';

/** A browser stores far less, and a tab may not survive more. */
export const BYTES_MAX = 256 * 1024 * 1024;
const LEFT_BY_SYSTEM = /(^|\/)(\.DS_Store|\._[^/]*|Thumbs\.db|desktop\.ini)$/i;
/** A zip cannot store an earlier time. */
const EARLIEST_MS = Date.UTC(1980, 0, 3);
const CRC_POLYNOMIAL = 0xedb88320;
/** These numbers are positions in the records of the zip format (APPNOTE 4.3.7 to 4.3.16). */
const END = {signature: 0x06054b50, count: 8, directory: 16, bytes: 22};
const HEADER = {crc: 16, nameBytes: 28, extraBytes: 30, commentBytes: 32, local: 42, name: 46};
const LOCAL_NAME = 30;
const LOCATOR_64 = {signature: 0x07064b50, end: 8, bytes: 20};
const END_64 = {count: 24, directory: 48};
const HEADER_SIZES = [20, 24];
const EXTRA = {zip64Id: 1, dataBytes: 2, data: 4, numberBytes: 8};
/** A header has this value in place of a number that is in its Zip64 field. */
const IN_ZIP_64 = 0xffffffff;

export type Entries = ReadonlyMap<string, Uint8Array>;

/** A browser's folder picker gives such files. */
export interface ChosenFile {
  readonly webkitRelativePath: string;
  readonly size: number;
  readonly lastModified: number;
  arrayBuffer(): Promise<ArrayBuffer>;
}

/** Gives the unpacked size of each file. The map is empty if this is no readable zip. */
export function listSizes(zip: Uint8Array): ReadonlyMap<string, number> {
  const sizesByName = new Map<string, number>();
  try {
    unzipSync(zip, {
      filter({name, originalSize}) {
        if (isOwnFile(repairName(name))) sizesByName.set(repairName(name), originalSize);
        return false;
      },
    });
  } catch {
    return new Map();
  }
  return sizesByName;
}

/** @throws Error */
export function readEntries(zip: Uint8Array): Entries {
  try {
    const files = unzipSync(zip, {filter: ({name}) => isOwnFile(repairName(name))});
    return new Map(Object.entries(files).map(([name, bytes]) => [repairName(name), bytes]));
  } catch {
    throw new Error('this zip is damaged, or has a password');
  }
}

/** Compares each file with the zip's own record of it, which fflate does not do. */
export function isZipIntact(zip: Uint8Array, entries: Entries): boolean {
  const view = new DataView(zip.buffer, zip.byteOffset, zip.length);
  const readShort = (at: number): number => view.getUint16(at, true);
  const readLong = (at: number): number => view.getUint32(at, true);
  const crcs = new Set<number>();
  try {
    const {start, end, count} = findDirectory(view);
    let header = start;
    for (let left = count; left > 0; left--) {
      const nameBytes = readShort(header + HEADER.nameBytes);
      const readName = (at: number): string => String(zip.subarray(at, at + nameBytes));
      const localName = readName(findLocalHeader(view, header) + LOCAL_NAME);
      if (localName !== readName(header + HEADER.name)) return false;
      crcs.add(readLong(header + HEADER.crc));
      header += HEADER.name + nameBytes + readShort(header + HEADER.extraBytes) +
        readShort(header + HEADER.commentBytes);
    }
    if (header !== end) return false;
  } catch {
    return false;
  }
  return [...entries.values()].every(bytes => crcs.has(computeCrc(bytes)));
}

/** @throws RangeError */
function findDirectory(view: DataView): {start: number; end: number; count: number} {
  let end = view.byteLength - END.bytes;
  while (view.getUint32(end, true) !== END.signature) end--;
  const locator = end - LOCATOR_64.bytes;
  if (view.getUint32(locator, true) !== LOCATOR_64.signature) {
    const start = view.getUint32(end + END.directory, true);
    return {start, end, count: view.getUint16(end + END.count, true)};
  }
  const read64 = (at: number): number => Number(view.getBigUint64(at, true));
  const end64 = read64(locator + LOCATOR_64.end);
  return {start: read64(end64 + END_64.directory), end: end64, count: read64(end64 + END_64.count)};
}

/** @throws RangeError */
function findLocalHeader(view: DataView, header: number): number {
  const position = view.getUint32(header + HEADER.local, true);
  if (position !== IN_ZIP_64) return position;
  let field = header + HEADER.name + view.getUint16(header + HEADER.nameBytes, true);
  while (view.getUint16(field, true) !== EXTRA.zip64Id) {
    field += EXTRA.data + view.getUint16(field + EXTRA.dataBytes, true);
  }
  const sizesBefore = HEADER_SIZES.filter(at => view.getUint32(header + at, true) === IN_ZIP_64);
  const start = field + EXTRA.data + sizesBefore.length * EXTRA.numberBytes;
  return Number(view.getBigUint64(start, true));
}

/** @throws Error */
export async function zipFolder(chosen: readonly ChosenFile[]): Promise<Uint8Array> {
  const files = chosen.filter(file => isOwnFile(file.webkitRelativePath));
  const bytes = files.reduce((sum, file) => sum + file.size, 0);
  if (bytes > BYTES_MAX) throw new Error('this folder is too large');
  const entries: Zippable = {};
  for (const file of files) {
    const mtime = Math.max(file.lastModified, EARLIEST_MS);
    entries[file.webkitRelativePath] = [new Uint8Array(await file.arrayBuffer()), {mtime}];
  }
  return zipSync(entries, {level: 0});
}

/** Gives undefined if the bytes are not UTF-8. */
export function decodeText(bytes: Uint8Array): string | undefined {
  try {
    return new TextDecoder('utf-8', {fatal: true, ignoreBOM: true}).decode(bytes);
  } catch {
    return undefined;
  }
}

function isOwnFile(name: string): boolean {
  return !name.endsWith('/') && !isSkipped(name) && !LEFT_BY_SYSTEM.test(name);
}

/** Finder writes UTF-8 without saying so, and fflate then reads each byte as a letter. */
function repairName(name: string): string {
  const mayBeBytes = !/[\u0100-\uffff]/.test(name);
  const decoded = mayBeBytes ? decodeText(strToU8(name, true)) : undefined;
  return (decoded ?? name).normalize('NFC').replaceAll('\\', '/').replace(/^\.?\//, '');
}

function computeCrc(bytes: Uint8Array): number {
  let crc = ~0;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? CRC_POLYNOMIAL : 0);
  }
  return ~crc >>> 0;
}

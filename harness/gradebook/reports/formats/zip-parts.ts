/**
 * Writes a zip as parts that can be copied into the next one without compressing them again.
 *
 * A zip is its entries, one after the other, and then a directory with their offsets. An entry says
 * nothing about its own offset, and it has all that the directory repeats (APPNOTE.TXT, 4.3).
 * Read next: feedback-zip.ts; report-maker.ts, which declares joined files.
 */
import type {Ending} from './report-maker';

/** A fixed date, so that every build is the same; a zip knows local times only. */
const MTIME = '2026-01-01T00:00:00';

const LOCAL = {bytes: 30, sharedStart: 4, sharedEnd: 28, nameLengthAt: 26} as const;
const CENTRAL = {signature: 0x02014b50, bytes: 46, sharedStart: 6, offsetAt: 42} as const;
const END = {signature: 0x06054b50, bytes: 22, sizeAt: 12, offsetAt: 16} as const;
const MADE_BY_VERSION = 20;

export function zipOfOneFile(name: string, content: Uint8Array): Buffer {
  // Most runs write no zip, so they do not load the package.
  const {zipSync} = require('fflate') as typeof import('fflate');
  return Buffer.from(zipSync({[name]: content}, {mtime: MTIME}));
}

export function zipEntry(name: string, content: Uint8Array): Buffer {
  const zip = zipOfOneFile(name, content);
  return zip.subarray(0, zip.readUInt32LE(zip.length - END.bytes + END.offsetAt));
}

export class ZipDirectory implements Ending {
  private readonly records: Buffer[] = [];
  private offset = 0;

  add(entry: Buffer): void {
    const header = Buffer.alloc(CENTRAL.bytes);
    header.writeUInt32LE(CENTRAL.signature);
    header.writeUInt16LE(MADE_BY_VERSION, 4);
    entry.copy(header, CENTRAL.sharedStart, LOCAL.sharedStart, LOCAL.sharedEnd);
    header.writeUInt32LE(this.offset, CENTRAL.offsetAt);
    const name = entry.subarray(LOCAL.bytes, LOCAL.bytes + entry.readUInt16LE(LOCAL.nameLengthAt));
    this.records.push(Buffer.concat([header, name]));
    this.offset += entry.length;
  }

  make(): Buffer {
    const directory = Buffer.concat(this.records);
    const end = Buffer.alloc(END.bytes);
    end.writeUInt32LE(END.signature);
    // The count is written twice: for this disk, and for all disks.
    end.writeUInt16LE(this.records.length, 8);
    end.writeUInt16LE(this.records.length, 10);
    end.writeUInt32LE(directory.length, END.sizeAt);
    end.writeUInt32LE(this.offset, END.offsetAt);
    return Buffer.concat([directory, end]);
  }
}

/**
 * A zip as it was handed in.
 *
 * Promises: names with `..` or from the root and bombs are refused; nothing is written anywhere,
 * and only what was chosen is unpacked, as far as it said it would go.
 * Read next: choose.ts.
 */
import {Buffer} from '../../../host/surroundings';
import {FILE_BYTES_MOST} from '../../../scenario/course/file-rule';
import {ARCHIVE_ENTRIES_MOST, EntryCount, weighNested, weighUnpacked} from './file-tree';
import type {HandedIn, FileTree} from './file-tree';
import {isOfFiles, Refused, refusalFrom, UNREADABLE} from './refused';
import {zipEntries} from './zip-entries';
import type {ZipBytes, ZipEntry} from './zip-entries';

/** This matches 'C:log.ts', '/log.ts' and 'a/../log.ts'. */
const LEADS_OUT = /^(?:[a-z]:|\/)|(?:^|\/)\.\.(?:\/|$)/i;

export class Zip implements FileTree {
  private listing: Promise<readonly ZipEntry[]> | undefined;

  constructor(private readonly bytes: ZipBytes) {}

  async list(): Promise<readonly HandedIn[]> {
    return (await this.files()).map(describe);
  }

  async read(names: ReadonlySet<string>): Promise<ReadonlyMap<string, Buffer>> {
    const texts = new Map<string, Buffer>();
    for (const entry of await this.files()) {
      if (!names.has(entry.name)) continue;
      if (entry.bytes > FILE_BYTES_MOST) throw new Refused(`${entry.name} is too large`);
      texts.set(entry.name, await unpack(entry));
    }
    return texts;
  }

  async archive(name: string): Promise<Buffer> {
    const entry = (await this.files()).findLast(file => file.name === name)!;
    weighNested(name, entry.bytes);
    return unpack(entry);
  }

  private files(): Promise<readonly ZipEntry[]> {
    this.listing ??= listFiles(this.bytes).catch(refuseUnreadable);
    return this.listing;
  }
}

async function listFiles(zip: ZipBytes): Promise<readonly ZipEntry[]> {
  const files: ZipEntry[] = [];
  const count = new EntryCount();
  let unpackedBytes = 0;
  for await (const entry of zipEntries(zip, ARCHIVE_ENTRIES_MOST)) {
    if (LEADS_OUT.test(entry.name)) throw new Refused(`${entry.name} leads out of its folder`);
    unpackedBytes += entry.bytes;
    weighUnpacked(zip.length, unpackedBytes);
    if (entry.name.endsWith('/')) continue;
    count.add(entry.name);
    files.push(entry);
  }
  return files;
}

function describe({name, bytes, modifiedAt, isWallTime, kind}: ZipEntry): HandedIn {
  return {
    name, bytes, modifiedAt: modifiedAt.getTime(),
    ...isWallTime ? {isWallTime} : {},
    ...kind === 'a file' ? {} : {not: kind},
  };
}

async function unpack(entry: ZipEntry): Promise<Buffer> {
  const chunks: Buffer[] = [];
  await entry.unpack(chunk => chunks.push(Buffer.from(chunk))).catch(refuseUnreadable);
  return Buffer.concat(chunks);
}

function refuseUnreadable(error: Error): never {
  throw isOfFiles(error) ? refusalFrom(error, UNREADABLE) : error;
}

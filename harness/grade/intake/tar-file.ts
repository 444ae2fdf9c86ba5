/**
 * A tarball as it was handed in, packed with gzip or not.
 *
 * Promises: it is read as a stream, twice (what is in it, then what was chosen), and never held or
 * written whole; what unpacks to too much is refused as soon as it has.
 * Read next: runner/submission/intake/choose.ts.
 */
import fs from 'node:fs';
import {Readable, Transform} from 'node:stream';
import {pipeline} from 'node:stream/promises';
import {buffer} from 'node:stream/consumers';
import zlib from 'node:zlib';
import tar from 'tar-stream';
import type {Extract as TarExtract, Header} from 'tar-stream';
import {EntryCount, weighNested, weighUnpacked} from '../../runner/submission/intake/file-tree';
import type {HandedIn, FileTree, Packed} from '../../runner/submission/intake/file-tree';
import {isOfFiles, Refused, refusalFrom, UNREADABLE} from '../../runner/submission/intake/refused';

type Entry = TarExtract extends AsyncIterable<infer One> ? One : never;

const KINDS: Readonly<Record<string, string>> = {
  link: 'a hard link', symlink: 'a link', fifo: 'a pipe',
  'character-device': 'a device', 'block-device': 'a device',
};

export class Tarball implements FileTree {
  constructor(private readonly packed: Packed) {}

  async list(): Promise<readonly HandedIn[]> {
    const items: HandedIn[] = [];
    const count = new EntryCount();
    await this.eachEntry(({header}) => {
      count.add(header.name);
      if (header.type !== 'directory') items.push(describe(header));
    });
    return items;
  }

  async read(names: ReadonlySet<string>): Promise<ReadonlyMap<string, Buffer>> {
    const texts = new Map<string, Buffer>();
    await this.eachEntry(async entry => {
      const name = nameOf(entry.header);
      if (names.has(name)) texts.set(name, await buffer(entry));
    });
    return texts;
  }

  async archive(name: string): Promise<Buffer> {
    let bytes: Buffer = Buffer.alloc(0);
    await this.eachEntry(async entry => {
      if (nameOf(entry.header) !== name) return;
      weighNested(name, entry.header.size);
      bytes = await buffer(entry);
    });
    return bytes;
  }

  private async eachEntry(visit: (entry: Entry) => void | Promise<void>): Promise<void> {
    const extract = tar.extract();
    const reading = pipeline([...streamsOf(this.packed), extract]);
    const visiting = (async () => {
      for await (const entry of extract) {
        await visit(entry);
        entry.resume();
      }
    })();
    // Whichever fails first ends the other; only the first says why.
    try {
      await Promise.all([reading, visiting]);
    } catch (error) {
      extract.destroy();
      await Promise.allSettled([reading, visiting]);
      if (error instanceof Refused) throw error;
      if (isOfFiles(error as Error)) throw refusalFrom(error, UNREADABLE);
      throw new Refused('this tarball is damaged: it cannot be unpacked; pack it again');
    }
  }
}

/** Of the unpacking, before the tarball itself is taken apart. @throws Refused */
function streamsOf(packed: Packed): readonly [Readable, ...Transform[]] {
  const isFile = typeof packed === 'string';
  try {
    // Opened last: of a stream that nobody reads yet, an error would end the process.
    const weighing = weigher(isFile ? fs.statSync(packed).size : packed.length);
    const unpacking = isGzip(isFile ? startOf(packed) : packed)
      ? [zlib.createGunzip(), weighing] : [weighing];
    return [isFile ? fs.createReadStream(packed) : Readable.from([packed]), ...unpacking];
  } catch (error) {
    throw refusalFrom(error, UNREADABLE);
  }
}

function startOf(file: string): Buffer {
  const start = Buffer.alloc(2);
  const handle = fs.openSync(file, 'r');
  fs.readSync(handle, start, 0, 2, 0);
  fs.closeSync(handle);
  return start;
}

function isGzip(start: Buffer): boolean {
  return start[0] === 0x1f && start[1] === 0x8b;
}

/** Lets bytes through and counts them. */
function weigher(packed: number): Transform {
  let unpacked = 0;
  return new Transform({
    transform(chunk: Buffer, _encoding, done) {
      unpacked += chunk.length;
      try {
        weighUnpacked(packed, unpacked);
        done(null, chunk);
      } catch (error) {
        done(error as Error);
      }
    },
  });
}

function describe(header: Header): HandedIn {
  const {size, mtime, type} = header;
  const item = {name: nameOf(header), bytes: size, modifiedAt: mtime.getTime()};
  const isFile = type === 'file' || type === 'contiguous-file';
  return isFile ? item : {...item, not: KINDS[type] ?? 'no plain file'};
}

/** `tar -C folder .` writes './log.ts'. @throws Refused */
function nameOf({name}: Header): string {
  const inside = name.replace(/^(?:\.\/)+/, '');
  if (inside.startsWith('/') || inside.split('/').includes('..')) {
    throw new Refused(`${name} leads out of its folder`);
  }
  return inside;
}

/**
 * Writes the files of reports, and spares the work for those that would not change.
 *
 * Promises: a file is written whole or not at all. It gets the bytes that it would get in an empty
 * folder, and it keeps its time if it has them already. One file or part is in memory at a time.
 * Read next: written-files.ts; input-digests.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {crc32} from 'node:zlib';
import {statsOf} from '../../system/folder-entries';
import {rename} from '../../system/held-files.js';
import {removeFolder} from '../../system/remove-folder.js';
import {CannotWrite} from '../journal/journal';
import {isJoined, isLazy, joinParts} from './formats/report-maker';
import type {JoinedFile, LazyFile, ReportFile} from './formats/report-maker';
import {locateReports} from './held-uploads';
import type {Locate} from './held-uploads';
import type {InputDigests} from './input-digests';
import {SpentMemory} from './spent-memory';
import type {WrittenFiles, WrittenPart} from './written-files';

/** Only a course remembers its files. Other results make all of them each time. */
export interface Remembered {
  readonly written: WrittenFiles;
  readonly digests: InputDigests;
}

interface FormerPart extends WrittenPart {
  readonly start: number;
}

/** Even a small file counts this much, because a whole grade was read for it. */
const WHOLE_GRADE_BYTES = 256 * 1024;
const COMPARED_BYTES = 4 * 1024 * 1024;

export class ReportWriter {
  private readonly spent = new SpentMemory();
  private readonly locate: Locate;

  constructor(outFolder: string, private readonly remembered?: Remembered) {
    this.locate = locateReports(outFolder);
  }

  /** @throws CannotWrite */
  write(name: string, content: ReportFile): void {
    const file = this.locate(name);
    if (!isLazy(content) && !isJoined(content)) return writeIfChanged(file, Buffer.from(content));
    const {written, digests} = this.remembered ?? {};
    const parts = isJoined(content) ? content.parts : [content];
    const wanted = parts.map(part => digests?.digestOf(part) ?? '');
    if (written?.isCurrent(name, wanted) === true) return;
    const made = isJoined(content)
      ? this.writeJoined(name, content, wanted) : [this.writeLazy(file, content, wanted[0]!)];
    written?.note(name, made);
  }

  private writeLazy(file: string, lazy: LazyFile, digest: string): WrittenPart {
    const {content, part} = this.make(lazy, digest);
    writeIfChanged(file, content);
    return part;
  }

  /** Parts with the same inputs as before are copied from the former file. */
  private writeJoined(
    name: string, joined: JoinedFile, wanted: readonly string[],
  ): readonly WrittenPart[] {
    const file = this.locate(name);
    const formerByDigest = withStarts(this.remembered?.written.formerParts(name) ?? []);
    const parts: WrittenPart[] = [];
    const chunks = joinParts(joined, (lazy, position) => {
      const digest = wanted[position]!;
      const {content, part} = readPart(file, formerByDigest.get(digest)) ?? this.make(lazy, digest);
      parts.push(part);
      return content;
    });
    replaceFile(file, chunks, {keepsEqual: true});
    return parts;
  }

  private make(lazy: LazyFile, digest: string): {content: Buffer; part: WrittenPart} {
    const content = Buffer.from(lazy.make());
    this.spent.add(Math.max(content.length, WHOLE_GRADE_BYTES));
    // Some damage shows only on reading. The next command must find it again, to report it.
    const hasFoundDamage = this.remembered?.digests.hasHiddenDamage(lazy) === true;
    const part = {digest: hasFoundDamage ? '' : digest, bytes: content.length, crc: crc32(content)};
    return {content, part};
  }
}

/** Beside and renamed: a reader never sees half a file. @throws CannotWrite */
export function writeWhole(file: string, content: string | Buffer): void {
  replaceFile(file, [Buffer.from(content)], {keepsEqual: false});
}

/** @throws CannotWrite */
export function writeIfChanged(file: string, content: Buffer): void {
  const isSame = sizeOfFile(file) === content.length && fs.readFileSync(file).equals(content);
  if (!isSame) writeWhole(file, content);
}

function replaceFile(
  file: string, chunks: Iterable<Buffer>, {keepsEqual}: {readonly keepsEqual: boolean},
): void {
  const beside = `${file}.part`;
  // An error in making a chunk is no error of the disk.
  const onDisk = (write: () => void): void => {
    try {
      write();
    } catch (error) {
      throw new CannotWrite(`cannot write ${file}`, error);
    }
  };
  try {
    onDisk(() => fs.mkdirSync(path.dirname(file), {recursive: true}));
    let flag = 'w';
    for (const chunk of chunks) {
      onDisk(() => fs.writeFileSync(beside, chunk, {flag}));
      flag = 'a';
    }
    if (keepsEqual && haveSameBytes(beside, file)) removeFolder(beside);
    else onDisk(() => rename(beside, file));
  } catch (error) {
    if (statsOf(beside)?.isFile() === true) removeFolder(beside);
    throw error;
  }
}

function withStarts(parts: readonly WrittenPart[]): ReadonlyMap<string, FormerPart> {
  const byDigest = new Map<string, FormerPart>();
  let start = 0;
  for (const part of parts) {
    byDigest.set(part.digest, {...part, start});
    start += part.bytes;
  }
  return byDigest;
}

function readPart(
  file: string, former: FormerPart | undefined,
): {content: Buffer; part: WrittenPart} | undefined {
  if (former === undefined) return undefined;
  const {start, ...part} = former;
  const content = readRange(file, start, part.bytes);
  return crc32(content) === part.crc ? {content, part} : undefined;
}

function readRange(file: string, start: number, bytes: number): Buffer {
  const content = Buffer.allocUnsafe(bytes);
  const handle = fs.openSync(file, 'r');
  try {
    return content.subarray(0, fs.readSync(handle, content, 0, bytes, start));
  } finally {
    fs.closeSync(handle);
  }
}

function haveSameBytes(first: string, second: string): boolean {
  const size = sizeOfFile(first);
  if (size === undefined || size !== sizeOfFile(second)) return false;
  for (let start = 0; start < size; start += COMPARED_BYTES) {
    const bytes = Math.min(COMPARED_BYTES, size - start);
    if (!readRange(first, start, bytes).equals(readRange(second, start, bytes))) return false;
  }
  return true;
}

/** Returns undefined unless this is a plain file that can be read. */
function sizeOfFile(file: string): number | undefined {
  try {
    const stats = fs.statSync(file, {throwIfNoEntry: false});
    if (stats?.isFile() !== true) return undefined;
    fs.accessSync(file, fs.constants.R_OK);
    return stats.size;
  } catch {
    return undefined;
  }
}

/**
 * Remembers from which inputs a course's lazy report files were made.
 *
 * Promises: a record counts only while its file is exactly as it was written. The list is a cache:
 * if it is missing, damaged or older than the files, they are made again. Git ignores it.
 * Read next: report-writer.ts.
 */
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import {crc32} from 'node:zlib';
import {locateReports} from './held-uploads';
import type {Locate} from './held-uploads';
import {InputDigests, stampFile} from './input-digests';
import {nameDigest} from './own-files';

const WRITTEN_FILE = '.written.json';

/** A whole file, or one of the parts with which a joined file begins. */
export interface WrittenPart {
  /** The digest of its inputs. */
  readonly digest: string;
  readonly bytes: number;
  readonly crc: number;
}

interface WrittenFile {
  readonly stamp: string;
  readonly parts: readonly WrittenPart[];
}

interface StoredList {
  readonly checksum: string;
  /** The stamp of the kit that wrote the files. Lists of 0.12.0 and earlier have none. */
  readonly kit?: string;
  readonly files: readonly (readonly [string, WrittenFile])[];
}

/** Some file systems keep times no finer than this, so a quick edit may leave them as they were. */
const TIME_STEP_MS = 2_000;

export class WrittenFiles {
  /** True if another kit or another Node.js has written the files, so that none is current. */
  readonly hasKitChanged: boolean;
  private readonly file: string;
  private readonly locate: Locate;
  private readonly former: ReadonlyMap<string, WrittenFile>;
  private readonly formerMs: number;
  private readonly current = new Map<string, WrittenFile>();
  /** The list's own time says until when its files were checked. */
  private hasCheckedContent = false;

  constructor(outFolder: string) {
    this.locate = locateReports(outFolder);
    this.file = path.join(outFolder, WRITTEN_FILE);
    const {kit, files} = readList(this.file);
    this.former = new Map(files);
    this.hasKitChanged = files.length > 0 && kit !== InputDigests.kitStamp();
    this.formerMs = this.former.size === 0 ? 0 : fs.statSync(this.file).mtimeMs;
  }

  /** The parts that this file was made of, or none if it has changed since. */
  formerParts(name: string): readonly WrittenPart[] {
    const {stamp, parts = []} = this.former.get(nameDigest(name)) ?? {};
    return stamp === stampFile(this.locate(name)) ? parts : [];
  }

  /** True if the file is there, and was made from exactly these inputs. */
  isCurrent(name: string, digests: readonly string[]): boolean {
    const parts = this.formerParts(name);
    if (parts.map(({digest}) => digest).join() !== digests.join()) return false;
    const file = this.locate(name);
    const isSettled = fs.statSync(file).ctimeMs < this.formerMs - TIME_STEP_MS;
    if (!isSettled) {
      this.hasCheckedContent = true;
      if (!hasParts(fs.readFileSync(file), parts)) return false;
    }
    this.note(name, parts);
    return true;
  }

  note(name: string, parts: readonly WrittenPart[]): void {
    this.current.set(nameDigest(name), {stamp: stampFile(this.locate(name)), parts});
  }

  save(): void {
    const files = [...this.current];
    const list: StoredList = {checksum: checksumOfList(files), kit: InputDigests.kitStamp(), files};
    if (list.checksum === checksumOfList([...this.former]) && !this.hasCheckedContent) return;
    try {
      fs.writeFileSync(this.file, JSON.stringify(list));
    } catch {
      // A full disk costs only time.
    }
  }
}

function readList(file: string): Omit<StoredList, 'checksum'> {
  try {
    const list = JSON.parse(fs.readFileSync(file, 'utf8')) as StoredList;
    return list.checksum === checksumOfList(list.files) ? list : {files: []};
  } catch {
    return {files: []};
  }
}

function hasParts(content: Buffer, parts: readonly WrittenPart[]): boolean {
  let start = 0;
  for (const {bytes, crc} of parts) {
    if (crc32(content.subarray(start, start + bytes)) !== crc) return false;
    start += bytes;
  }
  return true;
}

function checksumOfList(files: StoredList['files']): string {
  return crypto.hash('sha256', JSON.stringify(files));
}

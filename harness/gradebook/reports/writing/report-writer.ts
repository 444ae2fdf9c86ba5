/**
 * Writes the files of reports, and spares the work for those that would not change.
 *
 * Promises: a file is written whole or not at all. It gets the bytes that it would get in an empty
 * folder, and it keeps its time if it has them already. One file or part is in memory at a time.
 * Read next: own-files.ts; written-files.ts; input-digests.ts; writing-progress.ts.
 */
import {crc32} from 'node:zlib';
import {SpentMemory} from '../../journal/spent-memory';
import {isJoined, isLazy, joinParts} from '../formats/report-maker';
import type {JoinedFile, LazyFile, ReportFile} from '../formats/report-maker';
import {locateReports} from './held-uploads';
import type {Locate} from './held-uploads';
import type {InputDigests} from './input-digests';
import type {OwnFiles} from './own-files';
import {readRange} from './whole-files';
import type {WrittenFiles, WrittenPart} from './written-files';
import type {WritingProgress} from './writing-progress';

/** Only a course remembers its files. Other results make all of them each time. */
export interface Remembered {
  readonly written: WrittenFiles;
  readonly digests: InputDigests;
  readonly progress: WritingProgress;
}

type NamedFile = readonly [string, ReportFile];

interface FormerPart extends WrittenPart {
  readonly start: number;
}

/** Even a small file counts this much, because a whole grade was read for it. */
const WHOLE_GRADE_BYTES = 256 * 1024;

export class ReportWriter {
  private readonly spent = new SpentMemory();
  private readonly locate: Locate;

  constructor(private readonly own: OwnFiles, private readonly remembered?: Remembered) {
    this.locate = locateReports(own.folder);
  }

  /**
   * Writes a format's files, and yields the name of each. A course's lazy ones wait to be counted.
   * @throws CannotWrite
   */
  * writeAll(format: string, files: Iterable<NamedFile>): Generator<string> {
    const waiting: NamedFile[] = [];
    for (const [name, content] of files) {
      if (this.remembered !== undefined && listLazyParts(content).length > 0) {
        waiting.push([name, content]);
      } else {
        this.write(name, content);
        yield name;
      }
    }
    this.announce(format, waiting);
    for (const [name, content] of waiting) {
      this.write(name, content);
      yield name;
    }
  }

  /** Tells how much of a format must be made. */
  private announce(format: string, files: readonly NamedFile[]): void {
    if (this.remembered === undefined) return;
    const {written, digests, progress} = this.remembered;
    const outdated = files.flatMap(([name, content]) => {
      const former = new Set(written.formerParts(name).map(({digest}) => digest));
      return listLazyParts(content).filter(part => !former.has(digests.digestOf(part)));
    });
    progress.begin(format, outdated.length);
  }

  /** @throws CannotWrite */
  write(name: string, content: ReportFile): void {
    const file = this.locate(name);
    if (!isLazy(content) && !isJoined(content)) return this.own.write(name, content, file);
    const {written, digests} = this.remembered ?? {};
    const wanted = listLazyParts(content).map(part => digests?.digestOf(part) ?? '');
    if (this.own.knows(name) && written?.isCurrent(name, wanted) === true) return;
    const made = isJoined(content)
      ? this.writeJoined(name, content, wanted) : [this.writeLazy(name, content, wanted[0]!)];
    written?.note(name, made);
  }

  private writeLazy(name: string, lazy: LazyFile, digest: string): WrittenPart {
    const {content, part} = this.make(lazy, digest);
    this.own.write(name, content, this.locate(name));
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
    this.own.writeChunks(name, chunks, file);
    return parts;
  }

  private make(lazy: LazyFile, digest: string): {content: Buffer; part: WrittenPart} {
    const content = Buffer.from(lazy.make());
    this.spent.add(Math.max(content.length, WHOLE_GRADE_BYTES));
    this.remembered?.progress.advance();
    // Some damage shows only on reading. The next command must find it again, to report it.
    const hasFoundDamage = this.remembered?.digests.hasHiddenDamage(lazy) === true;
    const part = {digest: hasFoundDamage ? '' : digest, bytes: content.length, crc: crc32(content)};
    return {content, part};
  }
}

function listLazyParts(content: ReportFile): readonly LazyFile[] {
  if (isJoined(content)) return content.parts;
  return isLazy(content) ? [content] : [];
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

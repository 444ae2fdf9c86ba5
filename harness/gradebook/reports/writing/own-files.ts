/**
 * Records which files of a folder the kit has written, so that it replaces or deletes no others.
 *
 * Promises: a stranger's file stays in place. An edited file of the kit is moved to former/ when it
 * has to go, and so is an adopted file without the kit's mark. The record has digests instead of
 * names, and git ignores it. A line is added before its file appears, so a kill leaves no file of
 * the kit unrecorded.
 * Read next: report-files.ts; whole-files.ts.
 */
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import {crc32} from 'node:zlib';
import {rename} from '../../../system/held-files.js';
import {describeMove} from '../../../system/others-files';
import {removeNow} from '../../../system/remove-folder.js';
import {runUserGit} from '../../../system/user-git';
import {CannotWrite} from '../../journal/journal';
import {hasContent, readChunks, replaceFile, writeIfChanged} from './whole-files';

/** This folder keeps the files that went out of use, but must not be lost. */
export const FORMER = 'former';
export const IN_THE_WAY = 'the kit did not write this file, and needs its name. Move it away';

export const RECORD_FOLDER = '.kit-files';
/** The first line names the format. Each other line has the digests of a name and of a content. */
const HEADING = 'Flotilla wrote these files (format 1)';
const LINE = /^([\w-]{16}) (\d+-[\da-f]+(?: adopted)?)$/;
/** This follows a content that the kit has found without a record, and may not have written. */
const ADOPTED = ' adopted';
/** Such a file has no mark of the kit, so it may just as well be a platform's export. */
const UNMARKED = /\.(csv|zip)$/;

type ContentsByName = Map<string, Set<string>>;

/** All names are paths below the folder, with '/'. */
export interface FileKind {
  /** The record is called after this. */
  readonly name: string;
  /** Lists the names and places of the files that an earlier release has written. */
  listEarlier(folder: string): ReadonlyMap<string, string>;
  /** True if some kit may have written this file, such as a colleague's. */
  hasKitForm(name: string, place: string): boolean;
}

export class OwnFiles {
  private readonly record: string;
  private loaded: ContentsByName | undefined;
  /** These contents were written or found in place, so the earlier ones are gone. */
  private readonly currentByName = new Map<string, string>();
  private committed: ReadonlySet<string> | undefined;
  private earlier: ReadonlyMap<string, string> | undefined;

  constructor(readonly folder: string, private readonly kind: FileKind) {
    this.record = path.join(folder, RECORD_FOLDER, `${kind.name}.txt`);
  }

  hasRecord(): boolean {
    return fs.existsSync(this.record);
  }

  /** True if the kit has written a file of this name. Somebody may have edited it since. */
  knows(name: string): boolean {
    return this.contentsByName.has(nameDigest(name));
  }

  isAsRecorded(name: string, place = this.placeOf(name)): boolean {
    const contents = this.contentsByName.get(nameDigest(name));
    if (contents === undefined) return false;
    const content = fileDigest(place) ?? '';
    return contents.has(content) || contents.has(content + ADOPTED);
  }

  /** True if the file is as some kit has written it, here or in a colleague's clone. */
  isUnchanged(name: string, place = this.placeOf(name)): boolean {
    return this.isAsRecorded(name, place) || place === this.placeOf(name) && this.isPulled(name);
  }

  /** True if a stranger's file has this name, so that the kit cannot write its own. */
  isBlocked(name: string, place = this.placeOf(name)): boolean {
    return isFileOrLink(place) && !this.knows(name) && !this.kind.hasKitForm(name, place);
  }

  /** A file that has this content already keeps its time. @throws CannotWrite */
  write(name: string, content: string | Buffer, place = this.placeOf(name)): void {
    const bytes = Buffer.from(content);
    if (hasContent(place, bytes)) this.note(name, contentDigest([bytes]));
    else this.writeChunks(name, [bytes], place);
  }

  /** @throws CannotWrite */
  writeChunks(name: string, chunks: Iterable<Buffer>, place: string): void {
    replaceFile(place, chunks, (beside, isSame) => {
      if (!isSame) this.makeRoom(name, place);
      this.note(name, fileDigest(beside)!);
    });
  }

  /** Lets other code write the file. @throws CannotWrite */
  writeBy(name: string, write: () => void): void {
    this.makeRoom(name);
    write();
    this.note(name, fileDigest(this.placeOf(name))!);
  }

  /** Afterwards the file may be replaced without a loss. @throws CannotWrite */
  makeRoom(name: string, place = this.placeOf(name)): void {
    if (!isFileOrLink(place) || this.mayDelete(name, place)) return;
    if (this.isBlocked(name, place)) {
      throw new CannotWrite(`cannot write ${place}`, new Error(IN_THE_WAY));
    }
    this.setAside(name, place);
  }

  /** Leaves a stranger's file in place. */
  remove(name: string, place = this.placeOf(name)): void {
    if (!isFileOrLink(place)) return;
    if (this.mayDelete(name, place)) removeNow(place);
    else if (this.knows(name)) this.setAside(name, place);
    else return;
    removeEmptyFolders(name, place);
  }

  /** Moves an unchanged file of the kit to former/, where it stays the kit's. */
  moveToFormer(name: string): void {
    const formerName = `${FORMER}/${name}`;
    this.makeRoom(formerName);
    this.note(formerName, fileDigest(this.placeOf(name))!);
    move(this.placeOf(name), this.placeOf(formerName));
  }

  /** Drops the lines of all other files, so that a forgotten student leaves no digest either. */
  keepOnly(presentNames: Iterable<string>): void {
    // Another command may have added lines meanwhile.
    const recorded = this.read();
    const kept: ContentsByName = new Map();
    for (const name of presentNames) {
      const key = nameDigest(name);
      const current = this.currentByName.get(name);
      const contents = current === undefined ? recorded.get(key) : new Set([current]);
      if (contents !== undefined) kept.set(key, contents);
    }
    this.save(kept);
  }

  placeOf(name: string): string {
    return path.join(this.folder, name);
  }

  /** Must come before files are moved, if the folder may be of an earlier release. */
  adoptEarlier(): void {
    if (!this.hasRecord()) this.save(this.contentsByName);
  }

  private mayDelete(name: string, place: string): boolean {
    return this.isUnchanged(name, place) && !this.isOnlyAdopted(name, place);
  }

  private isOnlyAdopted(name: string, place: string): boolean {
    const contents = [...this.contentsByName.get(nameDigest(name)) ?? []];
    // Most files were never adopted, and need not be read again.
    if (!contents.some(known => known.endsWith(ADOPTED))) return false;
    const content = fileDigest(place) ?? '';
    return contents.includes(content + ADOPTED) && !contents.includes(content);
  }

  /** A pull changes files, but not the record. Git has them, so a wrong guess loses nothing. */
  private isPulled(name: string): boolean {
    if (!this.kind.hasKitForm(name, this.placeOf(name))) return false;
    this.committed ??= listCommitted(this.folder);
    if (!this.committed.has(name)) return false;
    if (this.knows(name)) return true;
    this.earlier ??= this.kind.listEarlier(this.folder);
    return this.earlier.has(name) && !UNMARKED.test(name);
  }

  private get contentsByName(): ContentsByName {
    return this.loaded ??= this.read();
  }

  private read(): ContentsByName {
    const contentsByName: ContentsByName = new Map();
    if (!this.hasRecord()) {
      for (const [name, place] of this.kind.listEarlier(this.folder)) {
        const content = fileDigest(place) ?? '';
        const recorded = UNMARKED.test(name) ? content + ADOPTED : content;
        addContent(contentsByName, nameDigest(name), recorded);
      }
      return contentsByName;
    }
    for (const line of fs.readFileSync(this.record, 'latin1').split(/\r?\n/)) {
      const [, key, content] = LINE.exec(line) ?? [];
      if (key !== undefined) addContent(contentsByName, key, content!);
    }
    return contentsByName;
  }

  private save(contentsByName: ContentsByName): void {
    const lines = [...contentsByName]
      .flatMap(([key, contents]) => [...contents].map(content => `${key} ${content}`));
    writeIfChanged(path.join(path.dirname(this.record), '.gitignore'), Buffer.from('*\n'));
    writeIfChanged(this.record, Buffer.from([HEADING, ...lines.sort()].join('\n')));
    this.loaded = contentsByName;
  }

  private note(name: string, content: string): void {
    const key = nameDigest(name);
    this.currentByName.set(name, content);
    this.adoptEarlier();
    if (this.contentsByName.get(key)?.has(content) === true) return;
    try {
      // The line end comes first, because the line before may be torn.
      fs.appendFileSync(this.record, `\n${key} ${content}`);
    } catch (error) {
      throw new CannotWrite(`cannot write ${this.record}`, error);
    }
    addContent(this.contentsByName, key, content);
  }

  /** The record does not list the new place, so the kit never touches the file again. */
  private setAside(name: string, place: string): void {
    const placeIn = (number: number): string => this.placeOf(`${FORMER}/edited-${number}/${name}`);
    let number = 1;
    while (fs.lstatSync(placeIn(number), {throwIfNoEntry: false}) !== undefined) number++;
    move(place, placeIn(number));
    process.stdout.write(`${describeMove(this.placeOf(name), placeIn(number))}\n`);
  }
}

/** Lists the files below a folder that are as git's last commit has them. */
function listCommitted(folder: string): ReadonlySet<string> {
  const list = (...words: string[]): readonly string[] | undefined =>
    runUserGit(folder, [...words, '-z', '--name-only', 'HEAD', '--']).output?.split('\0');
  const changed = list('diff', '--relative', '--no-renames');
  if (changed === undefined) return new Set();
  const committed = new Set(list('ls-tree', '-r'));
  for (const name of changed) committed.delete(name);
  return committed;
}

/** Removes the folders of a file's name, unless they hold something else. */
function removeEmptyFolders(name: string, place: string): void {
  if (!name.includes('/')) return;
  try {
    fs.rmdirSync(path.dirname(place));
  } catch {
    return;
  }
  removeEmptyFolders(path.posix.dirname(name), path.dirname(place));
}

function addContent(contentsByName: ContentsByName, key: string, content: string): void {
  contentsByName.set(key, (contentsByName.get(key) ?? new Set<string>()).add(content));
}

function move(from: string, to: string): void {
  try {
    fs.mkdirSync(path.dirname(to), {recursive: true});
    rename(from, to);
  } catch (error) {
    throw new CannotWrite(`cannot move ${from} to ${to}`, error);
  }
}

/** A folder in the way needs no check, because it makes the writing fail. */
function isFileOrLink(place: string): boolean {
  try {
    return fs.lstatSync(place, {throwIfNoEntry: false})?.isDirectory() === false;
  } catch {
    return false;
  }
}

/** Returns undefined unless this is a plain file that can be read. */
function fileDigest(place: string): string | undefined {
  try {
    return fs.lstatSync(place).isFile() ? contentDigest(readChunks(place)) : undefined;
  } catch {
    return undefined;
  }
}

function contentDigest(chunks: Iterable<Buffer>): string {
  let bytes = 0;
  let crc = 0;
  for (const chunk of chunks) {
    bytes += chunk.length;
    crc = crc32(chunk, crc);
  }
  return `${bytes}-${crc.toString(16)}`;
}

/** No list may name a student who is forgotten later. macOS may list a name in another form. */
export function nameDigest(name: string): string {
  return crypto.hash('sha256', name.normalize('NFC'), 'base64url').slice(0, 16);
}

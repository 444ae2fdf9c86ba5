/**
 * A folder of a course with its own versions of some of the kit's files.
 *
 * Its `.base/` has the kit's text from which each edit started, so the changes of a newer kit can
 * be merged in.
 * Promises: neither side's change is lost. A conflict stops the command.
 * Read next: pages/own-pages.ts; own-skeleton.ts; gradebook/commands/course/course-edit.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import type {KitPath} from '../parts/declaration';
import {listFilesDeep} from '../system/folder-entries';
import {ZERO_BYTES_ADVICE, decodeSavedText, isUnmarkedUtf16} from '../system/saved-text';
import {writeFilesInto} from '../system/write-files';
import {WrongUse} from '../system/wrong-use';
import {isSameText} from './release-record';
import {mergeTexts} from './text-merge';
import type {MergedText} from './text-merge';

const BASE_FOLDER = '.base';
/** Editors leave swap files and backups beside a file. */
const HIDDEN_OR_BACKUP = /(?:^|\/)\.|~$/;

export interface MergedFiles {
  /** These take the place of the kit's files, and have the kit's newer changes merged in. */
  readonly sources: ReadonlyMap<string, Buffer>;
  /** The kit has changed these files since their edit began. */
  readonly merged: readonly KitPath[];
}

/** Methods take a file's path within the folder. */
export abstract class EditedFiles {
  constructor(readonly folder: string) {}

  abstract kitPathOf(file: string): KitPath;
  abstract readOfKit(file: string): Buffer | undefined;
  abstract isEditable(file: string): boolean;
  /** A conflict can be marked only in a text. */
  abstract isText(file: string): boolean;

  list(): readonly string[] {
    if (!fs.statSync(this.folder, {throwIfNoEntry: false})?.isDirectory()) return [];
    return listFilesDeep(this.folder).map(name => name.split(path.sep).join('/'))
      .filter(name => !HIDDEN_OR_BACKUP.test(name)).sort();
  }

  listEditable(): readonly string[] {
    return this.list().filter(file => this.isEditable(file));
  }

  read(file: string): Buffer | undefined {
    return readSaved(path.join(this.folder, file), {isText: this.isText(file)});
  }

  readBase(file: string): Buffer | undefined {
    return readSaved(path.join(this.folder, BASE_FOLDER, file), {isText: this.isText(file)});
  }

  /** The base is written last, so that an interruption only repeats a merge. */
  write(file: string, text: Buffer, base: Buffer | undefined): void {
    writeFilesInto(this.folder, [[file, text]]);
    if (base !== undefined) writeFilesInto(this.folder, [[`${BASE_FOLDER}/${file}`, base]]);
  }

  /** A file that was copied by hand has no base, so today's text of the kit becomes it. */
  recordMissingBases(): void {
    for (const file of this.listEditable()) {
      const ofKit = this.readOfKit(file);
      if (ofKit === undefined || this.readBase(file) !== undefined) continue;
      writeFilesInto(this.folder, [[`${BASE_FOLDER}/${file}`, ofKit]]);
    }
  }

  /** Returns undefined if the kit has not changed the file since its edit began. */
  mergeWithKit(file: string): MergedText | undefined {
    const [own, original, fresh] = [this.read(file)!, this.readBase(file), this.readOfKit(file)];
    if (original === undefined || fresh === undefined || isSameText(original, fresh)) {
      return undefined;
    }
    const hasOwnEdits = !isSameText(own, original) && !isSameText(own, fresh);
    return hasOwnEdits ? mergeTexts({own, original, fresh}) : {text: fresh, hasConflict: false};
  }

  /** @throws WrongUse if a file conflicts with the kit's newer text. */
  mergeAll(files: readonly string[] = this.listEditable()): MergedFiles {
    const sources = new Map<string, Buffer>();
    const merged: KitPath[] = [];
    for (const file of files) {
      const merge = this.mergeWithKit(file);
      const inKit = this.kitPathOf(file);
      if (merge?.hasConflict === true) {
        throw new WrongUse(`you and the kit have changed the same part of ${inKit}. To settle ` +
          `that, run: npx flotilla course edit ${inKit}`);
      }
      if (merge !== undefined) merged.push(inKit);
      sources.set(file, merge?.text ?? this.read(file)!);
    }
    return {sources, merged};
  }
}

/** A text comes back in UTF-8 with Unix line ends, however an editor has saved it. */
export function readSaved(place: string, {isText}: {readonly isText: boolean}): Buffer | undefined {
  if (!fs.statSync(place, {throwIfNoEntry: false})?.isFile()) return undefined;
  const bytes = fs.readFileSync(place);
  if (!isText) return bytes;
  const text = decodeSavedText(bytes);
  if (isUnmarkedUtf16(text)) throw new WrongUse(`${place} ${ZERO_BYTES_ADVICE}`);
  return Buffer.from(text.replace(/\r\n?/g, '\n').replace(/(?<=[^\n])$/, '\n'));
}

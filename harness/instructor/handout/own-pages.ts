/**
 * The folder pages/ of a course: its own versions of the kit's pages, and its own pictures.
 *
 * The folder is laid out like the kit. Its `.base/` has the kit's text from which each edit
 * started, so the changes of a newer kit can be merged in.
 * Promises: neither side's change is lost. A conflict stops the command.
 * Read next: page-checks.ts; page-sources.ts; commands/course-edit.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../host/register.js';
import type {KitPath} from '../../parts/declaration';
import {existsInKit} from '../../parts/kit-files';
import {allLabs, folderOf, warmUp} from '../../scenario/labs';
import {listFilesDeep} from '../../system/folder-entries';
import {ZERO_BYTES_ADVICE, decodeSavedText, isUnmarkedUtf16} from '../../system/saved-text';
import {writeFilesInto} from '../../system/write-files';
import {WrongUse} from '../../system/wrong-use';
import {BOOK_FOLDER} from './book/book-pages';
import {findPageFault, withoutCode} from './page-checks';
import {HANDOUT, HANDOUT_FIGURES, listOwnLinks, readPageSources} from './page-sources';
import type {PageSources} from './page-sources';
import {isSameText} from './release-record';
import {mergeTexts} from './text-merge';
import type {MergedText} from './text-merge';

export const PAGES_FOLDER = 'pages';
const BASE_FOLDER = '.base';
/** Editors leave swap files and backups beside a page. */
const NOT_A_PAGE = /(?:^|\/)\.|~$/;

export interface CheckedPages {
  /** These take the place of the kit's files, and have the kit's newer changes merged in. */
  readonly sources: PageSources;
  /** The kit has changed these files since their edit began. */
  readonly merged: readonly KitPath[];
  /** No page leads to these files, so no copy gets them. */
  readonly unused: readonly KitPath[];
}

export class OwnPages {
  readonly folder: string;

  constructor(courseFolder: string) {
    this.folder = path.join(courseFolder, PAGES_FOLDER);
  }

  list(): readonly KitPath[] {
    if (!fs.statSync(this.folder, {throwIfNoEntry: false})?.isDirectory()) return [];
    return listFilesDeep(this.folder).map(name => name.split(path.sep).join('/'))
      .filter(name => !NOT_A_PAGE.test(name)).sort();
  }

  read(file: KitPath): Buffer | undefined {
    return readPageIn(this.folder, file);
  }

  readBase(file: KitPath): Buffer | undefined {
    return readPageIn(path.join(this.folder, BASE_FOLDER), file);
  }

  /** The base is written last, so that an interruption only repeats a merge. */
  write(file: KitPath, text: Buffer, base: Buffer): void {
    writeFilesInto(this.folder, [[file, text], [`${BASE_FOLDER}/${file}`, base]]);
  }

  /** A page that was copied by hand has no base, so today's text of the kit becomes it. */
  recordMissingBases(): void {
    for (const file of this.list().filter(isPagePlace)) {
      const ofKit = readPageIn(root, file);
      if (ofKit === undefined || this.readBase(file) !== undefined) continue;
      writeFilesInto(this.folder, [[`${BASE_FOLDER}/${file}`, ofKit]]);
    }
  }

  /** Returns undefined if the kit has not changed the file since its edit began. */
  mergeWithKit(file: KitPath): MergedText | undefined {
    const [own, original, fresh] = [this.read(file)!, this.readBase(file), readPageIn(root, file)];
    if (original === undefined || fresh === undefined || isSameText(original, fresh)) {
      return undefined;
    }
    const hasOwnEdits = !isSameText(own, original) && !isSameText(own, fresh);
    return hasOwnEdits ? mergeTexts({own, original, fresh}) : {text: fresh, hasConflict: false};
  }

  /** @throws WrongUse if a page is broken, or conflicts with the kit's newer text. */
  check(): CheckedPages {
    const files = this.list();
    const sources = new Map<KitPath, Buffer>();
    const merged: KitPath[] = [];
    for (const file of files.filter(isPagePlace)) {
      const merge = this.mergeWithKit(file);
      if (merge?.hasConflict === true) {
        throw new WrongUse(`you and the kit have changed the same part of ${file}. To settle ` +
          `that, run: npx flotilla course edit ${file}`);
      }
      if (merge !== undefined) merged.push(file);
      sources.set(file, merge?.text ?? this.read(file)!);
    }
    const used = files.length === 0 ? sources
      : readPageSources({labs: allLabs(), ownPages: sources});
    for (const [file, text] of sources) {
      if (file.endsWith('.md') && used.has(file)) refuseBrokenPage(file, String(text), sources);
    }
    return {sources, merged, unused: files.filter(file => !sources.has(file) || !used.has(file))};
  }
}

/** A lab's `lab.ts` is code that the grader runs too, so a course cannot replace it. */
export function isPagePlace(file: KitPath): boolean {
  if (file === HANDOUT || file.startsWith(`${HANDOUT_FIGURES}/`)) return true;
  if (file.startsWith(`${BOOK_FOLDER}/`)) return true;
  const folders = [warmUp, ...allLabs()].map(lab => `labs/${folderOf(lab)}/`);
  return folders.some(folder => file.startsWith(folder) && file !== `${folder}lab.ts`);
}

/** Markdown comes back in UTF-8 with Unix line ends, however an editor has saved it. */
export function readPageIn(folder: string, file: KitPath): Buffer | undefined {
  const place = path.join(folder, file);
  if (!fs.statSync(place, {throwIfNoEntry: false})?.isFile()) return undefined;
  const bytes = fs.readFileSync(place);
  if (!file.endsWith('.md')) return bytes;
  const text = decodeSavedText(bytes);
  if (isUnmarkedUtf16(text)) throw new WrongUse(`${place} ${ZERO_BYTES_ADVICE}`);
  return Buffer.from(text.replace(/\r\n?/g, '\n').replace(/(?<=[^\n])$/, '\n'));
}

function refuseBrokenPage(file: KitPath, page: string, sources: PageSources): void {
  const original = readPageIn(root, file)?.toString() ?? '';
  const missing = listOwnLinks(file, withoutCode(page))
    .find(linked => !sources.has(linked) && !existsInKit(linked));
  const fault = findPageFault(page, original) ?? (missing &&
    `links to ${missing}, but there is no ${PAGES_FOLDER}/${missing} (a name may have no spaces)`);
  if (fault !== undefined) throw new WrongUse(`${PAGES_FOLDER}/${file} ${fault}`);
}

/**
 * The folder pages/ of a course: its own versions of the kit's pages, and its own pictures.
 *
 * The folder is laid out like the kit.
 * Read next: edited-files.ts; page-checks.ts; page-sources.ts.
 */
import path from 'node:path';
import {root} from '../../host/register.js';
import type {KitPath} from '../../parts/declaration';
import {existsInKit} from '../../parts/kit-files';
import {allLabs, folderOf, warmUp} from '../../scenario/labs';
import {WrongUse} from '../../system/wrong-use';
import {BOOK_FOLDER} from '../book/book-pages';
import {EditedFiles, readSaved} from '../edited-files';
import type {MergedFiles} from '../edited-files';
import {findPageFault, withoutCode} from './page-checks';
import {HANDOUT, HANDOUT_FIGURES, listOwnLinks, readPageSources} from './page-sources';
import type {PageSources} from './page-sources';

export const PAGES_FOLDER = 'pages';

export interface CheckedPages extends MergedFiles {
  /** No page leads to these files, so no copy gets them. */
  readonly unused: readonly KitPath[];
}

export class OwnPages extends EditedFiles {
  constructor(courseFolder: string) {
    super(path.join(courseFolder, PAGES_FOLDER));
  }

  kitPathOf(file: KitPath): KitPath {
    return file;
  }

  readOfKit(file: KitPath): Buffer | undefined {
    return readPageIn(root, file);
  }

  isEditable(file: KitPath): boolean {
    return isPagePlace(file);
  }

  isText(file: KitPath): boolean {
    return file.endsWith('.md');
  }

  /** @throws WrongUse if a page is broken, or conflicts with the kit's newer text. */
  check(): CheckedPages {
    const files = this.list();
    const {sources, merged} = this.mergeAll();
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

export function readPageIn(folder: string, file: KitPath): Buffer | undefined {
  return readSaved(path.join(folder, file), {isText: file.endsWith('.md')});
}

function refuseBrokenPage(file: KitPath, page: string, sources: PageSources): void {
  const original = readPageIn(root, file)?.toString() ?? '';
  const missing = listOwnLinks(file, withoutCode(page))
    .find(linked => !sources.has(linked) && !existsInKit(linked));
  const fault = findPageFault(page, original) ?? (missing &&
    `links to ${missing}, but there is no ${PAGES_FOLDER}/${missing} (a name may have no spaces)`);
  if (fault !== undefined) throw new WrongUse(`${PAGES_FOLDER}/${file} ${fault}`);
}

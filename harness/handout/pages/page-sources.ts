/**
 * The pages and pictures that a students' copy is made from: the course's own, or else the kit's.
 *
 * Promises: it is quick, and needs no git.
 * Read next: own-pages.ts; copy-files.ts, which adapts the pages to a copy.
 */
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../host/register.js';
import {hexDigest} from '../../host/surroundings';
import type {KitPath} from '../../parts/declaration';
import {isKitFile} from '../../parts/kit-files';
import {folderOf, warmUp} from '../../scenario/labs';
import type {Lab} from '../../scenario/labs';
import {
  BOOK_FOLDER, BOOK_PAGES, CONTENTS_PAGE, findBookPage, isPageReleased,
} from '../book/book-pages';
import type {Choice} from '../choice';
import {textId} from '../release-record';

export type PageSources = ReadonlyMap<KitPath, Buffer>;
/** The keys are 'HANDOUT.md' and the folders in labs/, such as 'labs/1-log'. */
export type PageDigests = Readonly<Record<KitPath, string>>;

type PageChoice = Pick<Choice, 'labs' | 'isSelfStudy' | 'ownPages'>;

export const HANDOUT = 'HANDOUT.md';
/** A course keeps the pictures of its handout in this folder. */
export const HANDOUT_FIGURES = 'figures';

/** `](picture.png "A title")`, `src="picture.png"`, `[one]: notes.md`; without what is after #. */
const LINK = /(?:\]\(<?|\b(?:src|href)="|^\[[^\]]+\]: *<?)([^\s"#)>]+)/gm;
const DIGEST_LENGTH = 8;

export function readPageSource(file: KitPath, {ownPages}: Pick<Choice, 'ownPages'>): Buffer {
  return ownPages?.get(file) ?? fs.readFileSync(path.join(root, file));
}

export function readPageSources(choice: PageChoice): PageSources {
  return new Map([...groupSources(choice).values()].flatMap(sources => [...sources]));
}

/** A release records these, so that a later command can tell whose text has changed. */
export function digestPages(choice: PageChoice): PageDigests {
  return Object.fromEntries([...groupSources(choice)].map(([place, sources]) => {
    const pieces = [...sources].map(([file, content]) => `${file}\0${textId(content)}\0`).sort();
    return [place, hexDigest('sha256', pieces).slice(0, DIGEST_LENGTH)];
  }));
}

/** Lists a page's links into its own folder, as paths from the kit's root. */
export function listOwnLinks(file: KitPath, text: string): readonly KitPath[] {
  const folder = file === HANDOUT ? HANDOUT_FIGURES : file.split('/').slice(0, 2).join('/');
  return Array.from(text.matchAll(LINK), ([, link = '']) => link)
    .filter(link => !/^(?:[a-z][\w+.-]*:|\/)/i.test(link))
    .map(link => path.posix.join(path.posix.dirname(file), link))
    .filter(linked => linked.startsWith(`${folder}/`));
}

function groupSources(choice: PageChoice): ReadonlyMap<KitPath, PageSources> {
  const ofLabs = [warmUp, ...choice.labs].map(lab =>
    [`labs/${folderOf(lab)}`, readLinked(listMainPages(lab), choice)] as const);
  const groups = new Map([[HANDOUT, readLinked([HANDOUT], choice)], ...ofLabs]);
  const released = BOOK_PAGES.filter(page => isPageReleased(page, choice))
    .map(({source}) => source).filter(isKitFile);
  const ofBook = released.filter(source => source.startsWith(`${BOOK_FOLDER}/`));
  const isReleased = (file: KitPath): boolean => !findBookPage(file) || released.includes(file);
  groups.set(BOOK_FOLDER, readLinked([CONTENTS_PAGE, ...ofBook], choice, isReleased));
  // The chapter of an absent lab brings only its pictures.
  for (const source of released) {
    const folder = path.posix.dirname(source);
    if (!folder.startsWith('labs/') || groups.has(folder)) continue;
    groups.set(folder, readLinked([source], choice, file => !file.endsWith('.md')));
  }
  return groups;
}

function listMainPages(lab: Lab): readonly KitPath[] {
  const pages = ['README.md', ...(lab.parts ?? []).map(({handout}) => handout)];
  return pages.map(page => `labs/${folderOf(lab)}/${page}`);
}

/** Reads these pages, and all pages and pictures of their own folder that they lead to. */
function readLinked(
  pages: readonly KitPath[], choice: PageChoice, isWanted: (file: KitPath) => boolean = () => true,
): PageSources {
  const sources = new Map<KitPath, Buffer>();
  const files = new Set(pages);
  // Iterating over a set also visits the items that are added meanwhile.
  for (const file of files) {
    const content = readPageSource(file, choice);
    sources.set(file, content);
    if (!file.endsWith('.md')) continue;
    for (const linked of listOwnLinks(file, content.toString('utf8')).filter(isWanted)) {
      if (choice.ownPages?.has(linked) === true || isKitFile(linked)) files.add(linked);
    }
  }
  return sources;
}

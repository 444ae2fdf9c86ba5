/**
 * Fits the book to a students' copy, which may have only some of its chapters.
 *
 * A question or a rule belongs to the chapters that it links to, and waits until they are released.
 * Promises: no link into the book, or out of it, leads to a page that the copy has left out.
 * Read next: book-pages.ts, which says when a chapter is released; ../copy-files.ts.
 */
import path from 'node:path';
import type {KitPath} from '../../parts/declaration';
import {isKitFile, liesIn} from '../../parts/kit-files';
import type {Choice} from '../choice';
import {listOwnLinks} from '../pages/page-sources';
import {headingAnchor, withOnwardLines, withoutOnwardLine} from './book-links';
import type {PageTexts} from './book-links';
import {
  BOOK_FOLDER, BOOK_PAGES, CONTENTS_PAGE, findBookPage, isPageAhead, QUESTIONS_PAGE, RULES_PAGE,
  RUNS_PAGE,
} from './book-pages';
import type {BookPage} from './book-pages';

/** Decides about a piece of a page by the links in it. */
type Withholds = (piece: string) => boolean;

const LINK = /!?\[((?:[^[\]]|\[[^[\]]*\])+)\]\((?![a-z][\w+.-]*:|\/)([^)#\s]*)(?:#([^)\s]*))?\)/g;
/** This matches a table's row, or a list's item with its indented lines. */
const ITEM = /^\|.*\n|^(?:-|\d+\.) .*\n(?:\n? +\S.*\n)*/gm;
/** This matches an item of an inner list, with the lines that continue it. */
const INNER_ITEM = /^( +)- .*\n(?:\1 +\S.*\n)*/gm;
const EMPTY_TABLE = /^\|.*\n\|[-:| ]+\n(?!\|)/gm;
const LAB_LINK = '](README.md#steps)';
/** A copy may lack parts of these pages. The contents come last, because they list the others. */
const SHORTENED_PAGES = [QUESTIONS_PAGE, RULES_PAGE, RUNS_PAGE, CONTENTS_PAGE];

/** Returns the copy's files with the book's pages adapted, and some of those left out. */
export function withBookFitted(
  files: ReadonlyMap<KitPath, Buffer>, choice: Choice,
): ReadonlyMap<KitPath, Buffer> {
  const omitted = choice.guidance === 'full' ? [] : [RULES_PAGE, RUNS_PAGE];
  const texts = new Map([...files].filter(([file]) => isPage(file) && !omitted.includes(file))
    .map(([file, bytes]) => [file, String(bytes)]));
  for (const file of SHORTENED_PAGES.filter(page => texts.has(page))) {
    const text = shortenPage(file, texts, choice);
    const isEmptied = hasSections(texts.get(file)!) && !hasSections(text);
    if (isEmptied) texts.delete(file);
    else texts.set(file, text);
  }
  for (const [file, text] of texts) texts.set(file, withAbsentLabNoted(file, text, texts));
  for (const [file, text] of withOnwardLines(texts)) texts.set(file, text);
  const reachable = listReachableFiles(texts);
  const copy = new Map([...files].filter(([file]) => {
    if (isPage(file) && !texts.has(file)) return false;
    return !liesIn(file, BOOK_FOLDER) || reachable.has(file);
  }));
  // An unknown target may be a file that the instructor has added to the copy, or a piece of code.
  const isDead = (target: KitPath, anchor?: string): boolean => {
    if (copy.has(target)) return !hasAnchor(target, anchor, texts);
    return isKitFile(target) || choice.ownPages?.has(target) === true;
  };
  for (const [file, text] of [...texts].filter(([page]) => copy.has(page))) {
    const fitted = text.replace(LINK, (link, label: string, to: string, anchor?: string) => {
      const target = resolveLink(file, to);
      const concernsBook = isOfBook(file) || isOfBook(target);
      return concernsBook && isDead(target, anchor) ? label : link;
    });
    copy.set(file, Buffer.from(fitted));
  }
  return copy;
}

/** Lists the book's pages, and all files of their own folders that they still lead to. */
function listReachableFiles(texts: PageTexts): ReadonlySet<KitPath> {
  const files = new Set([CONTENTS_PAGE, ...BOOK_PAGES.map(({source}) => source)]);
  // Iterating over a set also visits the items that are added meanwhile.
  for (const file of files) {
    for (const linked of listOwnLinks(file, texts.get(file) ?? '')) files.add(linked);
  }
  return files;
}

/** Replaces the paragraph that sends the reader to the lab, if the copy lacks that lab. */
function withAbsentLabNoted(file: KitPath, text: string, texts: PageTexts): string {
  const page = findBookPage(file);
  if (page?.part !== 'elective' || texts.has(resolveLink(file, 'README.md'))) return text;
  const note = `Lab ${page.unit} itself is not included here. If you have Flotilla's own ` +
    'repository, then\n`npx flotilla learn FOLDER` there makes a copy with all labs.';
  const paragraphs = text.split('\n\n');
  return paragraphs.map(paragraph => (paragraph.includes(LAB_LINK) ? note : paragraph))
    .join('\n\n');
}

function shortenPage(file: KitPath, texts: PageTexts, choice: Choice): string {
  const isAbsent = ({source}: BookPage): boolean => !texts.has(source);
  const withholds: Withholds = piece => {
    const linked = listLinkedPages(file, piece);
    const pages = file === CONTENTS_PAGE ? linked : linked.filter(isChapter);
    if (pages.some(page => isAbsent(page) && isPageAhead(page, choice))) return true;
    return pages.length > 0 && pages.every(isAbsent);
  };
  const [opening = '', ...sections] = withoutOnwardLine(texts.get(file)!).split(/^(?=#{2,} )/m);
  const shortened = sections.map(section => {
    if (file === RULES_PAGE || file === CONTENTS_PAGE) return withoutItems(section, withholds);
    return withholds(section) ? '' : section;
  });
  // A heading goes with the last of its subsections.
  const kept = shortened.filter((_section, position) => {
    const depth = headingDepth(sections[position]!);
    const end = sections.findIndex((other, at) => at > position && headingDepth(other) <= depth);
    const inner = shortened.slice(position + 1, end === -1 ? undefined : end);
    return inner.length === 0 || inner.some(section => section !== '');
  });
  return withoutStaleIndex(file, opening + kept.join(''));
}

/** Removes the items that lead only to sections of their own page which are gone. */
function withoutStaleIndex(file: KitPath, text: string): string {
  const remaining = new Map([[file, text]]);
  const leadsNowhere: Withholds = item => {
    const links = [...item.matchAll(LINK)];
    return links.length > 0 &&
      links.every(([, , to, anchor]) => to === '' && !hasAnchor(file, anchor, remaining));
  };
  const dropIfStale = (item: string): string => (leadsNowhere(item) ? '' : item);
  const fresh = text.replace(INNER_ITEM, dropIfStale).replace(ITEM, dropIfStale);
  return `${fresh.replace(/\n{3,}/g, '\n\n').trimEnd()}\n`;
}

/** A section goes as a whole if its prose is withheld, or if all its items are. */
function withoutItems(section: string, withholds: Withholds): string {
  if (withholds(section.replace(ITEM, ''))) return '';
  const rest = section.replace(ITEM, item => (withholds(item) ? '' : item))
    .replace(EMPTY_TABLE, '');
  return rest !== section && rest.match(ITEM) === null ? '' : rest;
}

function isPage(file: KitPath): boolean {
  return file.endsWith('.md');
}

function hasSections(text: string): boolean {
  return /^## /m.test(text);
}

function headingDepth(section: string): number {
  return section.indexOf(' ');
}

function hasAnchor(file: KitPath, anchor: string | undefined, texts: PageTexts): boolean {
  if (anchor === undefined || !SHORTENED_PAGES.includes(file)) return true;
  const headings = texts.get(file)?.match(/(?<=^#+ ).+/gm) ?? [];
  // GitHub's anchors keep letters such as ä, which a link may have escaped. Ours drop them.
  const wanted = headingAnchor(anchor.replace(/%[\da-f]{2}/gi, ''));
  return headings.some(heading => headingAnchor(heading) === wanted);
}

function listLinkedPages(file: KitPath, text: string): readonly BookPage[] {
  return [...text.matchAll(LINK)].flatMap(([, , to = '']) =>
    findBookPage(resolveLink(file, to)) ?? []);
}

function resolveLink(file: KitPath, link: string): KitPath {
  return link === '' ? file : path.posix.join(path.posix.dirname(file), link);
}

function isChapter({part}: BookPage): boolean {
  return part !== 'reference';
}

function isOfBook(file: KitPath): boolean {
  return liesIn(file, BOOK_FOLDER) || findBookPage(file) !== undefined;
}

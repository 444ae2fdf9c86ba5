/**
 * Makes the HTML of the pages that the labs' reader shows, and finds where their links lead.
 *
 * Read next: markdown.ts; page/reader.ts.
 */
import path from 'node:path';
import {GLOSSARY_PAGE} from '../../handout/book/book-pages';
import type {CopyFiles} from '../../handout/copy-files';
import {inlineExamples} from '../../handout/pages/linked-examples';
import {WEAKNESSES_PAGE} from '../../feedback/progress/ways';
import {decodeSavedText} from '../../system/saved-text';
import {listChapters} from './chapters/chapter-list';
import type {SiteChapter} from './chapters/chapter-list';
import {drawFigure} from './chapters/figure-markup';
import {renderMarkdown} from './markdown';
import type {SiteUnit, Texts} from './site-data';

interface LinkedPages {
  readonly copy: CopyFiles;
  readonly units: readonly SiteUnit[];
  readonly chapters: readonly SiteChapter[];
}

/**
 * Renders the units' pages, the handout, the glossary, and the pages that they or the book link to.
 * The book's other pages open in a new tab, so that the editor stays as it is.
 */
export function renderPages(
  copy: CopyFiles, units: readonly SiteUnit[], otherPages: readonly string[] = [],
): Texts {
  const pages: Record<string, string> = {};
  const book = listChapters(copy);
  const chapters = book.filter(({source}) => source !== GLOSSARY_PAGE);
  const files = new Set([...units.map(unit => unit.page), 'HANDOUT.md', ...otherPages]);
  for (const {source} of book) files.add(source);
  // The short way's last step links to this page, even if a course's pages do not.
  if (copy.has(WEAKNESSES_PAGE)) files.add(WEAKNESSES_PAGE);
  const readFile = (file: string): string | undefined => {
    const bytes = copy.get(file);
    return bytes && decodeSavedText(bytes);
  };
  // Iterating over a set also visits the items that are added meanwhile.
  for (const file of files) {
    const resolve = (link: string): string => path.posix.join(path.posix.dirname(file), link);
    const findAddress = (href: string): string | undefined => {
      const [link, anchor] = href.split('#');
      const target = link ? resolve(link) : file;
      const address = findSiteAddress({target, anchor}, {copy, units, chapters});
      if (address !== undefined) files.add(target);
      return address;
    };
    const page = renderMarkdown(inlineExamples(file, readFile(file) ?? '', readFile), {
      findAddress,
      drawImage: (href, alt) => drawFigure(resolve(href), copy, alt),
      opensNewTab: address => !address.startsWith('#'),
      idPrefix: 'page-',
    });
    if (chapters.every(chapter => chapter.source !== file)) pages[file] = page;
  }
  return pages;
}

/** Gives a link's address as labs.html would write it, or undefined if the copy lacks the page. */
export function findSiteAddress(
  {target, anchor}: {readonly target: string; readonly anchor: string | undefined},
  {copy, units, chapters}: LinkedPages,
): string | undefined {
  if (!target.endsWith('.md') || !copy.has(target)) return undefined;
  const chapter = chapters.find(({source}) => source === target);
  if (chapter !== undefined) return anchor ? `${chapter.file}#${anchor}` : chapter.file;
  const unit = units.find(({page}) => page === target);
  // The steps have no screen together, and the first one is the chapter.
  const hasChapter = unit?.kind !== 'warm-up' && chapters.some(found => found.unit === unit?.id);
  if (anchor === 'steps' && unit !== undefined) return `#${unit.address}/${hasChapter ? 2 : 1}`;
  if (anchor !== undefined) return `#${target}:${anchor}`;
  return `#${unit?.address ?? target}`;
}

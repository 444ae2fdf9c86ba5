/**
 * Writes the Markdown that holds the book together: its contents, and each page's last line.
 *
 * Promises: it names only the pages that it is given. A second run changes nothing.
 * Read next: tests/kit/chapters/book.spec.ts, which keeps the kit's own pages fresh.
 */
import path from 'node:path';
import type {KitPath} from '../../parts/declaration';
import {BOOK_PAGES, CONTENTS_PAGE, GLOSSARY_PAGE, HEADINGS_BY_PART, labelUnit} from './book-pages';
import type {BookPage} from './book-pages';

export type PageTexts = ReadonlyMap<KitPath, string>;

const ONWARD_LINE = /^(?:← \[.*\) · )?\[Contents\]\([^)]*\)(?: · \[.*\)(?: →)?)?$/;

export function readTitle(text: string): string | undefined {
  return /^# (.+)/m.exec(text)?.[1];
}

export function headingAnchor(heading: string): string {
  return heading.toLowerCase().replace(/[^\w -]/g, '').replaceAll(' ', '-');
}

export function isOnwardLine(line: string): boolean {
  return ONWARD_LINE.test(line);
}

export function withoutOnwardLine(text: string): string {
  const paragraphs = text.trimEnd().split('\n\n');
  return `${paragraphs.filter(paragraph => !isOnwardLine(paragraph.trim())).join('\n\n')}\n`;
}

/** Returns the book's pages among these texts. Each ends with links to its neighbours. */
export function withOnwardLines(texts: PageTexts): PageTexts {
  const pages = BOOK_PAGES.filter(({source}) => texts.has(source));
  return new Map(pages.map(({source}, position) => {
    const [previous, next] = [pages[position - 1], pages[position + 1]];
    const links = [`[Contents](${relativeLink(source, CONTENTS_PAGE)})`];
    const isGlossaryLinked = [source, next?.source].includes(GLOSSARY_PAGE);
    if (previous !== undefined) links.unshift(`← ${linkByTitle(source, previous, texts)}`);
    if (!isGlossaryLinked && texts.has(GLOSSARY_PAGE)) {
      links.push(`[Glossary](${relativeLink(source, GLOSSARY_PAGE)})`);
    }
    if (next !== undefined) links.push(`${linkByTitle(source, next, texts)} →`);
    return [source, `${withoutOnwardLine(texts.get(source)!)}\n${links.join(' · ')}\n`];
  }));
}

/** @internal Returns the page of contents. Its text above the first section stays. */
export function writeContents(texts: PageTexts): string {
  const [opening = ''] = texts.get(CONTENTS_PAGE)!.split(/^## /m);
  const sections = Object.entries(HEADINGS_BY_PART).map(([part, heading]) => {
    const pages = BOOK_PAGES.filter(page => page.part === part && texts.has(page.source));
    const items = pages.map(page => {
      const label = labelUnit(page);
      const link = linkByTitle(CONTENTS_PAGE, page, texts);
      return `- ${label === undefined ? '' : `${label}: `}**${link}** – ${page.topics}\n`;
    });
    return `## ${heading}\n\n${items.join('')}`;
  });
  return `${opening.trimEnd()}\n\n${sections.join('\n')}`;
}

function linkByTitle(from: KitPath, {source, name}: BookPage, texts: PageTexts): string {
  return `[${readTitle(texts.get(source)!) ?? name}](${relativeLink(from, source)})`;
}

function relativeLink(from: KitPath, to: KitPath): string {
  return path.posix.relative(`/${path.posix.dirname(from)}`, `/${to}`);
}

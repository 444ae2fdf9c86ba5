/**
 * Makes a page for each chapter: its text, its sections, its lab's steps, and the other chapters.
 *
 * Promises: a page loads the player and nothing else. It needs neither the compiler nor the labs.
 * Read next: chapter-markup.ts; chapter.css.
 */
import path from 'node:path';
import type {CopyFiles} from '../../instructor/handout/copy-files';
import {readKitFile} from '../../parts/kit-files';
import {html} from '../../report/markup';
import type {Content, Markup} from '../../report/markup';
import {findSiteAddress} from '../lab-pages';
import {headingAnchor} from '../markdown';
import {framePage} from '../page-frame';
import type {SiteIdentity} from '../page-frame';
import type {SiteUnit} from '../site-data';
import {listChapters} from './chapter-list';
import type {SiteChapter} from './chapter-list';
import {chapterMarkup} from './chapter-markup';

interface Book {
  readonly site: SiteIdentity;
  readonly copy: CopyFiles;
  readonly units: readonly SiteUnit[];
  readonly chapters: readonly SiteChapter[];
}

export function chapterFiles(
  site: SiteIdentity, copy: CopyFiles, units: readonly SiteUnit[],
): ReadonlyMap<string, string> {
  const chapters = listChapters(copy, units);
  const book = {site, copy, units, chapters};
  return new Map(chapters.map(chapter => [chapter.file, chapterPage(chapter, book)]));
}

function chapterPage(chapter: SiteChapter, book: Book): string {
  const {site, copy, chapters} = book;
  const toTop = chapter.file.includes('/') ? '../' : '';
  const findAddress = (href: string): string | undefined => {
    const [link, anchor] = href.split('#');
    if (!link) return href;
    const target = path.posix.join(path.posix.dirname(chapter.source), link);
    const address = findSiteAddress({target, anchor}, book);
    if (address === undefined) return undefined;
    return `${toTop}${address.startsWith('#') ? 'labs.html' : ''}${address}`;
  };
  const next = chapters[chapters.indexOf(chapter) + 1];
  const entries = chapters.map(other => drawEntry(other, other === chapter, toTop));
  return framePage(site, {
    title: chapter.title,
    section: 'chapters',
    toTop,
    scripts: ['player'],
    style: readKitFile('harness/site/chapters/chapter.css'),
    body: html`<div id="notice" class="banner" role="alert"></div>
<div class="book">
<main data-page="chapter">
<p class="label">${labelChapter(chapter)}</p>
${chapterMarkup(chapter, copy, findAddress)}
<p class="onward">${buildLink(chapter, toTop)}${next === undefined ? ''
  : html`<a class="button" rel="next" href="${toTop}${next.file}">Next: ${next.title}</a>`}</p>
</main>
<nav aria-label="Chapters">${entries}</nav>
</div>`,
  });
}

function labelChapter({unit}: SiteChapter): string {
  return unit.kind === 'warm-up' ? 'Introduction' : `Lab ${unit.id}`;
}

/** A lab's first step is its chapter. */
function buildLink({unit}: SiteChapter, toTop: string): Markup {
  const isWarmUp = unit.kind === 'warm-up';
  const address = `${toTop}labs.html#${unit.address}${isWarmUp ? '' : '/2'}`;
  const label = isWarmUp ? 'Try the warm-up' : `Build it in lab ${unit.id}`;
  return html`<a class="button primary" href="${address}">${label} →</a>`;
}

function drawEntry(chapter: SiteChapter, isOpen: boolean, toTop: string): Markup {
  const {file, title} = chapter;
  const link = html`<a href="${toTop}${file}" aria-current="${isOpen ? 'page' : 'false'}"><small>${
    labelChapter(chapter)}</small> ${title}</a>`;
  return html`<div>${link}${isOpen ? drawSections(chapter) : ''}</div>`;
}

function drawSections({text}: SiteChapter): Content {
  const items = [...text.matchAll(/^## (.+)/gm)].map(([, heading]) =>
    html`<li><a href="#${headingAnchor(heading!)}">${heading!.replaceAll('`', '')}</a></li>`);
  return html`<ul>${items}</ul>`;
}

/**
 * Makes a page for each chapter: its text, the ways to practise it, and the book's contents.
 *
 * Promises: a page loads the player and nothing else. It needs neither the compiler nor the labs.
 * Read next: chapter-markup.ts; contents-markup.ts; chapter.css.
 */
import path from 'node:path';
import {CONTENTS_PAGE, labelUnit} from '../../../handout/book/book-pages';
import type {CopyFiles} from '../../../handout/copy-files';
import {readKitFile} from '../../../parts/kit-files';
import {html} from '../../../feedback/report/markup';
import type {Content} from '../../../feedback/report/markup';
import {MODEL_RULES} from '../../../tutor/play/model/rules';
import {findSiteAddress} from '../lab-pages';
import {framePage} from '../page-frame';
import type {SiteIdentity} from '../page-frame';
import type {SiteUnit} from '../site-data';
import {listChapterLectures, listChapters} from './chapter-list';
import type {SiteChapter} from './chapter-list';
import {chapterMarkup} from './chapter-markup';
import {drawContents} from './contents-markup';

interface Book {
  readonly site: SiteIdentity;
  readonly copy: CopyFiles;
  readonly units: readonly SiteUnit[];
  readonly chapters: readonly SiteChapter[];
}

export function chapterFiles(
  site: SiteIdentity, copy: CopyFiles, units: readonly SiteUnit[],
): ReadonlyMap<string, string> {
  const chapters = listChapters(copy);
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
  const contents = drawContents(chapters, chapter, toTop);
  const label = labelUnit(chapter);
  return framePage(site, {
    title: chapter.title,
    section: 'chapters',
    toTop,
    scripts: ['player'],
    style: readKitFile('harness/extras/site/chapters/chapter.css'),
    body: html`<div id="notice" class="banner" role="alert"></div>
<div class="book ${chapter.name}-page">
${chapter.source === CONTENTS_PAGE ? '' : html`<details class="folded-contents">
<summary>Contents</summary><nav class="contents" aria-label="Contents">${contents}</nav></details>`}
<main data-page="chapter">
${label === undefined ? '' : html`<p class="label">${label}</p>`}
${chapterMarkup(chapter, copy, findAddress)}
${drawPractice(chapter, toTop)}
<p class="onward">${linkLab(chapter, book, toTop)}${linkNeighbours(chapter, chapters, toTop)}</p>
</main>
<nav class="contents" aria-label="Chapters">${contents}</nav>
</div>`,
  });
}

function drawPractice(chapter: SiteChapter, toTop: string): Content {
  const lectures = listChapterLectures(chapter).map(({name, title}) =>
    html`<li>Lecture: <a href="${toTop}watch/${name}.html">${title}</a></li>`);
  const rules = MODEL_RULES.filter(({name}) => chapter.sectionsByRule?.[name] !== undefined);
  const challenges = rules.map(({name, label}) => html`<li>Challenge:
<a href="${toTop}play.html#break-${name}">Do without the rule “${label}”</a></li>`);
  if (lectures.length + challenges.length === 0) return '';
  return html`<section class="practice"><h2>See it run</h2>
<ul>${lectures}${challenges}</ul></section>`;
}

/** A core lab's first step is its chapter. The site shows an elective's lab as one page. */
function linkLab({unit: id, source}: SiteChapter, {units, copy}: Book, toTop: string): Content {
  if (id === undefined) return '';
  const link = (address: string, label: string): Content =>
    html`<a class="button primary" href="${toTop}labs.html#${address}">${label} →</a>`;
  const unit = units.find(found => found.id === id);
  if (unit?.kind === 'warm-up') return link(unit.address, 'Try the warm-up');
  const page = `${path.posix.dirname(source)}/README.md`;
  if (unit === undefined && !copy.has(page)) return '';
  return link(unit === undefined ? page : `${unit.address}/2`, `Build it in lab ${id}`);
}

function linkNeighbours(
  chapter: SiteChapter, chapters: readonly SiteChapter[], toTop: string,
): Content {
  const position = chapters.indexOf(chapter);
  const link = (other: SiteChapter | undefined, relation: string, label: string): Content => {
    if (other === undefined) return '';
    const text = other.source === CONTENTS_PAGE ? 'Contents' : `${label}: ${other.title}`;
    return html`<a class="button" rel="${relation}" href="${toTop}${other.file}">${text}</a>`;
  };
  return [
    link(chapters[position + 1], 'next', 'Next'),
    link(chapters[position - 1], 'prev', 'Previous'),
  ];
}

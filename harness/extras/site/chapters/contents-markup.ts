/**
 * Writes the links into the book that the site's pages carry: the contents, and the rules' reasons.
 *
 * Read next: chapter-page.ts; ../page/player/rule-list.ts, which shows the reasons.
 */
import {CONTENTS_PAGE, HEADINGS_BY_PART, labelUnit} from '../../../handout/book/book-pages';
import {html} from '../../../feedback/report/markup';
import type {Content, Markup} from '../../../feedback/report/markup';
import {headingAnchor} from '../markdown';
import type {SiteChapter} from './chapter-list';

/** The open chapter also lists its sections. */
export function drawContents(
  chapters: readonly SiteChapter[], open: SiteChapter, toTop: string,
): Content {
  const link = (chapter: SiteChapter, label: Content): Markup => html`<a href="${toTop}${
    chapter.file}" aria-current="${chapter === open ? 'page' : 'false'}">${label}</a>`;
  const covers = chapters.filter(({source}) => source === CONTENTS_PAGE);
  const parts = Object.entries(HEADINGS_BY_PART).map(([part, heading]) => {
    const listed = chapters.filter(chapter => chapter.part === part && !covers.includes(chapter));
    const entries = listed.map(chapter => html`<div>${link(chapter, describeChapter(chapter))}${
      chapter === open ? drawSections(chapter) : ''}</div>`);
    return entries.length === 0 ? '' : html`<p class="label">${heading}</p>${entries}`;
  });
  return [covers.map(cover => html`<p class="book-title">${link(cover, cover.title)}</p>`), parts];
}

/** Each challenge of a player's page takes its link from here, if the site has the chapter. */
export function drawRuleReasons(chapters: readonly SiteChapter[], toTop: string): Markup {
  const links = chapters.flatMap(({file, title, sectionsByRule = {}}) =>
    Object.entries(sectionsByRule).map(([rule, anchor]) => html`<a id="rule-reason-${rule}"
href="${toTop}${file}#${anchor}" target="_blank" title="Read “${title}” in a new tab">Why?</a>`));
  return html`<div hidden>${links}</div>`;
}

function describeChapter(chapter: SiteChapter): Markup {
  const label = labelUnit(chapter);
  return html`${chapter.title} <small>${label === undefined ? '' : `${label}: `}${
    chapter.topics}</small>`;
}

function drawSections({text}: SiteChapter): Content {
  const items = [...text.matchAll(/^## (.+)/gm)].map(([, heading]) =>
    html`<li><a href="#${headingAnchor(heading!)}">${heading!.replaceAll('`', '')}</a></li>`);
  return items.length === 0 ? '' : html`<ul>${items}</ul>`;
}

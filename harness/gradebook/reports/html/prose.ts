/**
 * Writes sentences into a page: those of a run, and those of the staff. All of them stay text.
 *
 * Read next: extras/site/page/problems/prose.ts, which does the same in the browser.
 */
import {QUOTED_CODE, protectNames} from '../../../feedback/picture/panels';
import type {Content} from './markup';
import {html} from './markup';

const COMMENT_LENGTH_MAX = 20_000;

/** Marks names and code, so that a browser does not translate them. */
export function markedText(text: string): Content {
  // With a group in the pattern, every second piece is a match.
  return text.split(QUOTED_CODE).map((piece, n) =>
    (n % 2 === 0 ? protectNames(piece) : html`<code translate="no">${piece}</code>`));
}

/** The text keeps its line breaks. */
export function staffNote(label: string, text: string): Content {
  return html`<p class="comment"><b>${label}.</b> <span
>${text.slice(0, COMMENT_LENGTH_MAX)}</span></p>`;
}

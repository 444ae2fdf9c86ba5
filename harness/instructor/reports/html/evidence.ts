/**
 * The parts of a failure's card that name nobody, so that a class may see them too.
 *
 * Read next: student/problem-card.ts; class/run-page.ts.
 */
import type {FailureCard} from '../../../report/failure-card';
import type {Content} from './markup';
import {NOTHING, brief, briefLines, html} from './markup';
import {factList} from './page';
import {prose} from './prose';

const SNIPPET_MAX = {lines: 40, columns: 200};

/** A test of a single object has no run to play, but values and a few calls. */
export function evidence({facts, snippet}: FailureCard): Content {
  const rows = facts.map(({who, what, atMs}) => [
    prose(brief(who, 300)),
    prose(brief(atMs === undefined ? what : `${what}, at ${atMs} ms`, 300)),
  ] as const);
  const calls = snippet === undefined ? NOTHING
    : html`<pre class="block" translate="no">${briefLines(snippet, SNIPPET_MAX)}</pre>`;
  return html`<div class="evidence">${factList(rows)}${calls}</div>`;
}

export function whyItMatters({why}: FailureCard): Content {
  if (why === undefined) return NOTHING;
  return html`<p>${prose(brief(why.text, 1000))} <span class="quiet">(${
    brief(why.source, 100)})</span></p>`;
}

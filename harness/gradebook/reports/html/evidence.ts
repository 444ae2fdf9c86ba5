/**
 * The parts of a failure's card that a student's page and a run for class share.
 *
 * Read next: student/problem-card.ts; class/run-page.ts.
 */
import {definedFields} from '../../../host/json';
import type {FailureCard} from '../../../feedback/failure/failure-card';
import {packExample} from '../example-runs';
import type {ExampleRun} from '../example-runs';
import type {Content} from './markup';
import {NOTHING, brief, briefLines, html} from './markup';
import {factList} from './page';
import {markedText} from './prose';
import {runFigure} from './run-figure';
import type {DrawnRun} from './run-figure';

const SNIPPET_MAX = {lines: 40, columns: 200};

/** A test of a single object has no run to play, but values and a few calls. */
export function showFailure(test: DrawnRun, size: 'small' | 'large'): Content {
  const {card, recording} = test;
  const hasValues = card !== undefined && (card.facts.length > 0 || card.snippet !== undefined);
  return recording === undefined && hasValues ? listValues(card) : runFigure(test, size);
}

export function drawnExample(example: ExampleRun): DrawnRun {
  return {...example, ...definedFields({recording: packExample(example)})};
}

function listValues({facts, snippet}: FailureCard): Content {
  const rows = facts.map(({who, what, atMs}) => [
    markedText(brief(who, 300)),
    markedText(brief(atMs === undefined ? what : `${what}, at ${atMs} ms`, 300)),
  ] as const);
  const calls = snippet === undefined ? NOTHING
    : html`<pre class="block" translate="no">${briefLines(snippet, SNIPPET_MAX)}</pre>`;
  return html`<div class="evidence">${factList(rows)}${calls}</div>`;
}

export function whyItItems({why}: FailureCard): Content {
  if (why === undefined) return NOTHING;
  return html`<p>${markedText(brief(why.text, 1000))} <span class="quiet">(${
    brief(why.source, 100)})</span></p>`;
}

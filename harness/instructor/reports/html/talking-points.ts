/**
 * Tells what to talk about in class: the mistakes that cost most, and who made them.
 *
 * Read next: mistakes.ts.
 */
import type {ClassView, Entry} from './class-view';
import {namesOf} from './class-view';
import type {Content} from './markup';
import {NOTHING, brief, countOf, html, pointsText} from './markup';
import type {Mistake} from './mistakes';
import {claimOf, rankMistakes} from './mistakes';
import {gauge, scrolling} from './page';

const MISTAKES_SHOWN = 10;
const MISTAKES_MAX = 100;
const NAMES_SHOWN = 5;

/** `lead` is one sentence, for a reader who stops there. */
export function talkingPoints(
  {entries, labs, latestLabs}: ClassView,
): {readonly lead: Content; readonly section: Content} {
  const grades = entries.map(({grade}) => grade);
  const latest = rankMistakes(grades, latestLabs);
  const others = rankMistakes(grades,
    labs.map(({lab}) => lab).filter(lab => !latestLabs.includes(lab)));
  const folded = (mistakes: readonly Mistake[], words: string): Content => (
    mistakes.length === 0 ? NOTHING : html`<details><summary>${countOf(mistakes.length, 'mistake')}
${words}</summary>${table(mistakes.slice(0, MISTAKES_MAX), entries)}</details>`);
  return {
    lead: latest[0] === undefined ? NOTHING : talkFirst(latest[0]),
    section: html`<section aria-labelledby="claims"><h2 id="claims">What to talk about</h2>
${latest.length === 0 ? html`<p>No mistake was found.</p>` : html`<p class="quiet">Submissions that
fail the same way, by the points that this cost them. Tests that fail together count as one
mistake.</p>
${table(latest.slice(0, MISTAKES_SHOWN), entries)}`}
${folded(latest.slice(MISTAKES_SHOWN), 'that cost less')}${folded(others, 'in the other labs')}
</section>`,
  };
}

export function talkFirst({lab, example, positions, lost}: Mistake): Content {
  return html`<p class="lead">Talk first about the mistake that fails
<a href="#claims">“${brief(claimOf(example), 160)}”</a> (lab ${lab.lab}, ${example.section}). It is
in ${countOf(positions.length, 'submission')}, and cost the class ${pointsText(lost)} points.</p>`;
}

function table(mistakes: readonly Mistake[], entries: readonly Entry[]): Content {
  return scrolling('Mistakes', html`<table class="ranking">
<thead><tr><th scope="col">Submissions</th><th scope="col" class="number">Points lost</th>
<th scope="col">First test that fails</th><th scope="col" class="where">Where</th></tr>
</thead><tbody>${mistakes.map(mistake => row(mistake, entries))}</tbody></table>`);
}

function row(mistake: Mistake, entries: readonly Entry[]): Content {
  const {lab: {lab, title}, example, positions, suspects, lost, lostToCap} = mistake;
  const graded = entries.filter(({grade}) => grade.labs.some(own => own.lab === lab)).length;
  const suspect = suspects.find(name =>
    2 * suspects.filter(other => other === name).length > suspects.length);
  return html`<tr><td class="share"><strong>${positions.length}</strong> of ${graded}${
    gauge(positions.length / graded)}</td>
<td class="number">${pointsText(lost)}${lostToCap === 0 ? NOTHING
    : html`<div class="quiet small">${pointsText(lostToCap)} by the safety cap</div>`}</td>
<th scope="row">${brief(claimOf(example), 200)}${example.isHidden ? ' (hidden test)' : ''}
<div class="quiet small">For example: ${brief(example.reason ?? example.title, 220)}</div>
<div class="small">${namesOf(positions.map(position => entries[position]!), NAMES_SHOWN)}</div></th>
<td>${suspect === undefined ? NOTHING : html`<code>${brief(suspect, 60)}</code>`}
<div class="quiet small">Lab ${lab} · ${title}, ${example.section}</div></td></tr>`;
}

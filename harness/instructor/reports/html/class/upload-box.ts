/**
 * Lists what staff must settle before they upload, a short line each. A line unfolds to its names.
 *
 * Promises: the page of all labs has everything that `course status` lists under "Needs a look".
 * The page of one lab counts what concerns only other labs.
 * Read next: ../flags.ts; commands/course-items.ts.
 */
import {listSubmissions, namedLabs, touchesLab} from '../../items/item';
import type {Item, ItemLabs} from '../../items/item';
import {isNote} from '../../items/withholding';
import {headlineOf, listOffers, writeConfirmCommand} from '../../items/wording';
import {linkTo} from '../class-view';
import type {ClassView} from '../class-view';
import type {FlagKind} from '../flags';
import type {Content} from '../markup';
import {NOTHING, brief, countOf, html, joined} from '../markup';
import type {ClassScope} from './class-page';

const NAMED_MAX = 200;
const HEADLINE_LENGTH_MAX = 80;

/** Each pair is what one submission does, and what several do. */
const PREDICATES: Readonly<Record<FlagKind, readonly [string, string]>> = {
  refused: ['was refused', 'were refused'],
  compile: ['does not compile', 'do not compile'],
  files: ['leaves unclear which file counts', 'leave unclear which file counts'],
  waiting: ['waits for a better sandbox', 'wait for a better sandbox'],
  grader: ['met an error of the grader', 'met an error of the grader'],
  unconfirmed: ['passed, but was not confirmed', 'passed, but were not confirmed'],
  pasted: ['has code pasted from the kit', 'have code pasted from the kit'],
  sandbox: ['ran in a weak sandbox', 'ran in a weak sandbox'],
};

export function uploadBox(view: ClassView, {lab}: ClassScope): Content {
  const concernsPage = ({labs}: {readonly labs?: ItemLabs}): boolean =>
    lab === undefined || labs === undefined || touchesLab(labs, lab);
  const flagged = view.entries.flatMap(entry => entry.flags.map(flag => ({...flag, entry})));
  const flagsByKind = Map.groupBy(flagged.filter(concernsPage), ({flag}) => flag);
  const flagItems = Object.entries(PREDICATES).flatMap(([kind, [singular, plural]]) => {
    const flags = flagsByKind.get(kind as FlagKind) ?? [];
    const count = new Set(flags.map(({entry}) => entry)).size;
    const lines = flags.map(({entry, place, detail: text}) =>
      html`${linkTo(entry, {lab})}${place === undefined ? '' : `, ${place}`}: ${brief(text, 240)}`);
    const headline = `${countOf(count, 'submission')} ${count === 1 ? singular : plural}`;
    return count === 0 ? [] : [item(headline, namedLines(lines))];
  });
  // The matters that can change a grade come first, as in `course status`.
  const matters = view.items.filter(concernsPage)
    .sort((a, b) => Number(isNote(a)) - Number(isNote(b)));
  const items = [
    ...flagItems,
    ...view.common.map(({detail: text}) => item('All submissions ran in a weak sandbox',
      html`<p>In each case ${text}. A hostile one could have meddled with its score.</p>`)),
    ...matters.map(matter => drawItem(matter, view, lab)),
  ];
  if (view.progress !== undefined) {
    // The course's matters are collected only when the run ends.
    return box('open', html`<p>Do not upload yet. The full list of what needs a look appears when
grading has finished.</p>${items}`);
  }
  const elsewhere = [...flagged, ...view.items].filter(thing => !concernsPage(thing)).length;
  const more = elsewhere === 0 ? NOTHING
    : html`<p><a href="all.html">${countOf(elsewhere, 'matter')} in other labs</a></p>`;
  const nothing = html`<p><span class="passed" aria-hidden="true">✓</span> Nothing needs a look${
    elsewhere === 0 ? '' : ' in this lab'}.</p>`;
  return items.length === 0 ? box('settled', [nothing, more]) : box('open', [...items, more]);
}

function box(state: 'open' | 'settled', content: Content): Content {
  return html`<section class="box ${state}" aria-labelledby="look"
><h2 id="look">Before you upload</h2>${content}</section>`;
}

function drawItem(matter: Item, {entries}: ClassView, lab: number | undefined): Content {
  const {text, about, page, remedy} = matter;
  const submissions = about.map(subject => listSubmissions({about: [subject]}))
    .filter(names => names.length > 0);
  const entriesByName = new Map(entries.map(entry => [entry.grade.submission, entry]));
  const link = (name: string): Content => {
    const entry = entriesByName.get(name);
    return entry === undefined ? brief(name, 80) : linkTo(entry, {lab: lab ?? namedLabs(matter.labs)[0]});
  };
  const lines = submissions.map(names => joined(names.map(link), ' and '));
  const command = listOffers(matter).map(writeConfirmCommand).at(-1);
  return item(brief(headlineOf(matter), HEADLINE_LENGTH_MAX), [
    html`<p>${brief(text, 1000)}</p>`,
    remedy === undefined ? NOTHING : html`<p>${remedy}.</p>`,
    command === undefined ? NOTHING : html`<p>To accept that, run: ${command}</p>`,
    isNote(matter) ? html`<p>This withholds nothing.</p>` : NOTHING,
    page === undefined ? NOTHING : html`<p><a href="${page}">See them side by side</a></p>`,
    namedLines(lines),
  ]);
}

function namedLines(lines: readonly Content[]): Content {
  if (lines.length === 0) return NOTHING;
  const more = lines.length > NAMED_MAX ? html`<li>and ${lines.length - NAMED_MAX} more</li>` : '';
  return html`<ul>${lines.slice(0, NAMED_MAX).map(line => html`<li>${line}</li>\n`)}${more}</ul>`;
}

function item(headline: string, details: Content): Content {
  return html`<details><summary>${headline}</summary>${details}</details>\n`;
}

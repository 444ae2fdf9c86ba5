/**
 * The table of all submissions, and a page for each order it can be read in.
 *
 * Sorting needs no script: a column's heading links to the page that is sorted by it, and there to
 * the reverse. What needs a look comes first on the class's own page. What was never graded is a
 * dash, and no 0.
 * Read next: class-page.ts.
 */
import {extrasOfClass} from '../../points/extras';
import {earnedPoints, settledPoints} from '../../points/grade';
import {labState} from '../lab-states';
import {shareOf} from './class-figures';
import {filterMarks, filters} from './class-filters';
import {notesOn} from './class-notes';
import type {ClassView, Entry} from './class-view';
import {linkTo} from './class-view';
import type {Content} from './markup';
import {brief, countOf, html, pointsText} from './markup';
import {gauge, page, scrolling} from './page';

const NOT_GRADED = html`<span class="quiet">–<span class="unseen"> not graded</span></span>`;

interface Column {
  /** As its file is called. */
  readonly id: string;
  readonly heading: string;
  readonly most?: number;
  /** Its number, if it is a lab's. */
  readonly lab?: number;
  /** Points in one part of the total; absent for columns that are no part. */
  pointsOf?(entry: Entry): number | undefined;
  /** As a sentence says it. */
  readonly spoken: string;
  valueOf(entry: Entry): number | string;
}

interface Order {
  readonly column: Column;
  readonly isDown: boolean;
}

export function attentionFirst(entries: readonly Entry[]): readonly Entry[] {
  return [...entries].sort((a, b) => Number(b.flags.length > 0) - Number(a.flags.length > 0)
    || shareOf(a.grade) - shareOf(b.grade) || compare(a.grade.submission, b.grade.submission));
}

/** @param up how to reach the report's folder: '' or '../'. */
export function classTable(
  view: ClassView, entries: readonly Entry[],
  {up, order}: {readonly up: string; readonly order?: Order},
): Content {
  const columns = columnsOf(view);
  return scrolling('All submissions, one row each', html`<table class="class">
<caption class="unseen">All submissions with their points by lab; each heading sorts</caption>
<thead><tr>${columns.map(column => (
  heading(column, view.progress === undefined ? {up, order} : undefined)))}
<th scope="col">Notes and first failure</th></tr>${figureRows(columns)}</thead>
<tbody>${entries.map(entry => row(entry, columns, up))}</tbody></table>`);
}

/** Path in the report's folder and page, one at a time: those of a large class are large. */
export function* sortedPages(
  view: ClassView, footer: Content,
): Generator<readonly [string, string]> {
  for (const column of columnsOf(view)) {
    for (const isDown of [false, true]) {
      const order = {column, isDown};
      const title = `All submissions by ${column.spoken}, ${wayOf(order)}`;
      yield [fileOf(order), page({
        title, footer, filters: filters(view),
        navigation: html`<a href="../index.html">↑ The class</a>`,
        main: html`<h1>${title}</h1>
<p class="quiet">${countOf(view.entries.length, 'submission')}. A heading sorts by its column, and
reverses the order when chosen again.</p>
<section class="rows" aria-label="Submissions">
${classTable(view, sorted(view.entries, order), {up: '../', order})}</section>`,
      })];
    }
  }
}

function columnsOf({labs, entries}: ClassView): readonly Column[] {
  const most = Math.max(0, ...entries.map(({grade}) => grade.pointsMost));
  return [
    {id: 'name', heading: 'Submission', spoken: 'name', valueOf: ({grade}) => grade.submission},
    {
      id: 'total', heading: 'Total', most, spoken: 'total',
      valueOf: ({grade}) => settledPoints(grade) ?? -1,
    },
    ...labs.map(({lab, name, title, pointsMost}): Column => ({
      id: `lab-${lab}`, lab, heading: `${lab} ${brief(name, 16)}`, most: pointsMost,
      spoken: `lab ${lab}, ${brief(title, 60)}`, pointsOf: entry => pointsIn(entry, lab),
      valueOf: entry => pointsIn(entry, lab) ?? -1,
    })),
    ...extrasOfClass(entries.map(({grade}) => grade)).map(({kind, heading, pointsMost}) => ({
      id: kind, heading, most: pointsMost, spoken: `points of the ${kind}`,
      pointsOf: ({grade}: Entry) => grade[kind]?.points,
      valueOf: ({grade}: Entry) => grade[kind]?.points ?? -1,
    })),
  ];
}

function sorted(entries: readonly Entry[], {column, isDown}: Order): readonly Entry[] {
  const sign = isDown ? -1 : 1;
  return [...entries].sort((a, b) => sign * compare(column.valueOf(a), column.valueOf(b))
    || compare(a.grade.submission, b.grade.submission));
}

/** By code units, so that no machine's language changes an order. */
function compare(a: number | string, b: number | string): number {
  if (typeof a === 'number' && typeof b === 'number') return a - b;
  const [first, second] = [String(a).toLowerCase(), String(b).toLowerCase()];
  return first < second ? -1 : first > second ? 1 : 0;
}

function wayOf({column, isDown}: Order): string {
  if (column.id === 'name') return isDown ? 'Z to A' : 'A to Z';
  return isDown ? 'highest first' : 'lowest first';
}

function fileOf({column, isDown}: Order): string {
  return `sorted/${column.id}-${isDown ? 'down' : 'up'}.html`;
}

/** Names begin with A, points with the highest; a heading that sorts already turns round. */
function heading(
  column: Column, sorting: {readonly up: string; readonly order: Order | undefined} | undefined,
): Content {
  const isNumber = column.most !== undefined;
  const look = isNumber ? 'number' : 'name';
  const most = isNumber ? html`<span class="quiet most"> of ${pointsText(column.most ?? 0)}</span>`
    : '';
  // While a run is under way there are no pages in other orders.
  if (sorting === undefined) {
    return html`<th scope="col" class="${look}">${column.heading}${most}</th>`;
  }
  const {up, order} = sorting;
  const isSorted = order?.column.id === column.id;
  const next = {column, isDown: isSorted ? !order.isDown : column.id !== 'name'};
  const mark = isSorted ? html` <span aria-hidden="true">${order.isDown ? '▼' : '▲'}</span>` : '';
  const sort = isSorted ? order.isDown ? 'descending' : 'ascending' : 'none';
  return html`<th scope="col" class="${look}" aria-sort="${sort}"
><a href="${up}${fileOf(next)}" title="Sort by ${column.spoken}, ${wayOf(next)}"
>${column.heading}${mark}</a>${most}</th>`;
}

const FIGURES = {
  median: html`Median of the <span class="shown"></span> shown`,
  average: 'Average', full: 'With all points',
};

/** Of the rows that a filter leaves: filter-script.ts fills them in, and shows them only then. */
function figureRows(columns: readonly Column[]): Content {
  return Object.entries(FIGURES).map(([figure, words]) => html`
<tr class="figures" data-figure="${figure}" hidden=""><th scope="row">${words}</th>${
  columns.slice(1).map(() => html`<td class="number"></td>`)}<td></td></tr>`);
}

/** Column by column, the points and the most there were; null for whoever was not graded. */
function pointsMarks(entry: Entry, [, , ...parts]: readonly Column[]): Content {
  const total = settledPoints(entry.grade);
  return html`data-points="${JSON.stringify([
    total === undefined ? null : [total, entry.grade.pointsMost],
    ...parts.map(({pointsOf, most}) => {
      const points = pointsOf?.(entry);
      return points === undefined ? null : [points, most];
    }),
  ])}"`;
}

function row(entry: Entry, columns: readonly Column[], up: string): Content {
  const [, total, ...parts] = columns;
  return html`<tr ${filterMarks(entry)}
${pointsMarks(entry, columns)}><th scope="row" class="name">${linkTo(entry, up)}</th>
${total === undefined ? '' : totalCell(entry, total)}${parts.map(column => partCell(entry, column))}
<td class="first">${notesOn(entry)}</td></tr>
`;
}

/** Out of what the student was graded in, where that is not all. */
function totalCell({grade}: Entry, {most = 0}: Column): Content {
  const points = settledPoints(grade);
  if (points === undefined) return html`<td class="number total">${NOT_GRADED}</td>`;
  const of = grade.pointsMost === most ? ''
    : html`<span class="quiet most"> of ${pointsText(grade.pointsMost)}</span>`;
  return html`<td class="number total">${pointsText(points)}${of}${gauge(shareOf(grade))}</td>`;
}

function partCell(entry: Entry, {lab, most = 0, pointsOf}: Column): Content {
  const points = pointsOf?.(entry);
  if (points !== undefined) {
    return html`<td class="number">${pointsText(points)}${
      gauge(most === 0 ? 0 : points / most)}</td>`;
  }
  const state = lab === undefined ? undefined : labState(entry.grade, lab);
  return state === 'excused' || state === 'refused'
    ? html`<td class="number"><span class="quiet">${state}</span></td>`
    : html`<td class="number">${NOT_GRADED}</td>`;
}

export function pointsIn({grade}: Entry, lab: number): number | undefined {
  return earnedPoints(grade, lab);
}

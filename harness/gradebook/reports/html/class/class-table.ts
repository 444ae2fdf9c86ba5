/**
 * The table of all submissions, for one lab or for all of them.
 *
 * Promises: submissions that need a look come first, and then the lowest points. A lab that was
 * never graded is a dash, and no 0.
 * Read next: row-notes.ts; filter-script.ts, which sorts and filters the rows.
 */
import {isAwaitingTime} from '../../../../grade/model/awaiting-time';
import {stateOf} from '../../../../grade/model/cells';
import {columnPoints, columnsOfClass, extrasOfClass} from '../../../../grade/model/extras';
import {earnedPoints, finalPoints} from '../../../../grade/model/grade';
import type {Grade} from '../../../../grade/model/grade';
import {countStudents, labState} from '../../lab-states';
import type {MadeMistake} from '../../mistakes';
import {linkTo, shortLabName} from '../class-view';
import type {ClassView, Entry} from '../class-view';
import type {Content} from '../markup';
import {NOTHING, brief, html, pointsText} from '../markup';
import {scrolling} from '../page';
import {shareOf, totalsOf} from './class-figures';
import {filterMarks} from './class-filters';
import type {ClassScope} from './class-page';
import {flagsInLab, rowNotes, timeliness, whoInWords} from './row-notes';

const NOT_GRADED = html`<td class="number quiet">–<span class="unseen"> not graded</span></td>`;
const FIGURES = {
  median: html`Median of <span class="shown"></span>`,
  average: 'Average',
  full: 'With all points',
};

interface PointsColumn {
  readonly heading: string;
  /** The name of a column, 'quiz' or 'hunt'. */
  readonly key?: string;
  /** Undefined if the students' maximums differ. Each cell then has its own. */
  readonly most: number | undefined;
  /** A cell without points names the student's state in this lab. */
  readonly lab?: number;
  /** True if the cell is empty because a hand-in time is missing. */
  waits?(grade: Grade): boolean;
  points(grade: Grade): number | undefined;
}

export function classTable(view: ClassView, scope: ClassScope): Content {
  const {lab} = scope;
  const columns = lab === undefined ? columnsOfTerm(view) : columnsOfLab(view, lab);
  const words = lab === undefined ? ['Notes'] : ['Status', 'First problem, and notes'];
  const firstMistakes = findFirstMistakes(scope);
  const rows = sortRows(view.entries, lab).map(entry => html`<tr ${filterMarks(entry)}
data-students="${countStudents([entry.grade])}"
data-points="${pointsMarks(entry.grade, columns)}"><th scope="row">${linkTo(entry, {lab})}${
    whoInWords(entry)}</th>
${columns.map(column => pointsCell(entry.grade, column))}
${lab === undefined ? NOTHING : html`<td class="count">${timeliness(entry.grade, lab)}</td>`}
<td class="notes">${rowNotes(entry, {lab, first: firstMistakes.get(entry.grade)})}</td></tr>\n`);
  return scrolling('All submissions, one row each', html`<table class="class">
<thead><tr><th scope="col" class="sorts">Student</th>${columns.map(({heading, most}) =>
    html`<th scope="col" class="number sorts">${heading}${
    most === undefined ? NOTHING : html`<span class="most"> of ${pointsText(most)}</span>`}</th>`)}
${words.map(heading => html`<th scope="col">${heading}</th>`)}</tr>
${Object.entries(FIGURES).map(([figure, label]) => html`<tr class="figures" data-figure="${figure}"
hidden=""><th scope="row">${label}</th>${columns.map(() => html`<td class="number"></td>`)}<td
colspan="${words.length}"></td></tr>`)}</thead>
<tbody>${rows}</tbody></table>`);
}

/** Over several labs, a row tells of the last lab that has a mistake. */
function findFirstMistakes({mistakes}: ClassScope): ReadonlyMap<Grade, MadeMistake> {
  const firsts = mistakes.flatMap(({cases}) => cases).filter(({isFirst}) => isFirst);
  return new Map(firsts.sort((a, b) => a.lab.lab - b.lab.lab).map(made => [made.grade, made]));
}

function sortRows(entries: readonly Entry[], lab: number | undefined): readonly Entry[] {
  const score = ({grade}: Entry): number =>
    (lab === undefined ? shareOf(grade) : earnedPoints(grade, lab) ?? -1);
  const urgency = (entry: Entry): number => Number(flagsInLab(entry, lab).length > 0);
  return entries.toSorted((a, b) => urgency(b) - urgency(a) || score(a) - score(b));
}

function columnsOfTerm({labs, entries}: ClassView): readonly PointsColumn[] {
  const grades = entries.map(({grade}) => grade);
  const total: PointsColumn = {
    heading: 'Total',
    most: totalsOf(grades).most || undefined,
    points: grade => finalPoints(grade),
    waits: grade => isAwaitingTime(grade),
  };
  const ofLabs = labs.map(viewed => labColumn(shortLabName(viewed), viewed));
  return [total, ...ofLabs, ...furtherColumns(grades)];
}

/** The final points get a column only if lateness or an adjustment has moved somebody's. */
function columnsOfLab({labs, entries}: ClassView, lab: number): readonly PointsColumn[] {
  const grades = entries.map(({grade}) => grade);
  const earned = labColumn('Points', labs.find(viewed => viewed.lab === lab)!);
  const final: PointsColumn = {
    ...earned, heading: 'Final',
    points: grade => finalPoints(grade, lab), waits: grade => isAwaitingTime(grade, lab),
  };
  const hasMoved = grades.some(grade => earned.points(grade) !== final.points(grade));
  return [earned, ...hasMoved ? [final] : [], ...furtherColumns(grades)];
}

function labColumn(heading: string, {lab, pointsMost}: ClassView['labs'][number]): PointsColumn {
  return {heading, lab, most: pointsMost, points: grade => earnedPoints(grade, lab)};
}

/** The exam, the hunt and the course's own columns belong to no lab, so every table has them. */
function furtherColumns(grades: readonly Grade[]): readonly PointsColumn[] {
  const extras = extrasOfClass(grades).map(({kind, heading, pointsMost}): PointsColumn =>
    ({heading, key: kind, most: pointsMost, points: grade => grade[kind]?.points}));
  const own = columnsOfClass(grades).map(({name, title, pointsMost}): PointsColumn => ({
    heading: brief(title, 40), key: name, most: pointsMost,
    points: grade => columnPoints(grade, name),
  }));
  return [...extras, ...own];
}

/** The script reads each column's points and their maximum, or null for a cell without points. */
function pointsMarks(grade: Grade, columns: readonly PointsColumn[]): string {
  return JSON.stringify(columns.map(column => {
    const points = column.points(grade);
    return points === undefined ? null : [points, column.most ?? grade.pointsMost];
  }));
}

function pointsCell(grade: Grade, column: PointsColumn): Content {
  const points = column.points(grade);
  if (points === undefined) {
    if (column.waits?.(grade)) return html`<td class="number quiet">no time</td>`;
    const state = column.lab === undefined
      ? column.key && stateOf(grade, column.key) : labState(grade, column.lab);
    if (state !== 'excused' && state !== 'refused') return NOT_GRADED;
    return html`<td class="number quiet">${state}</td>`;
  }
  const outOf = column.most !== undefined ? NOTHING
    : html`<span class="quiet"> of ${pointsText(grade.pointsMost)}</span>`;
  return html`<td class="number">${pointsText(points)}${outOf}</td>`;
}

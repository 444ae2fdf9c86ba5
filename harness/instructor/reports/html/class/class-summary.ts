/**
 * Says in two lines and one chart how a class did in some labs.
 *
 * Promises: the counts of students add up to the class, but the headline leaves out those who are
 * excused. Points include lateness and adjustments.
 * Read next: class-figures.ts.
 */
import {settledPoints, sumOf} from '../../../points/grade';
import type {Grade} from '../../../points/grade';
import {countStudents, labStatesInWords} from '../../lab-states';
import type {ClassView} from '../class-view';
import type {Content} from '../markup';
import {NOTHING, countOf, html, pointsText} from '../markup';
import {barsOf, medianOf, shareOf, totalsOf} from './class-figures';
import type {ClassScope} from './class-page';
import {histogram} from './histogram';
import {leadingMistakes} from './mistake-list';

export interface ClassSummary {
  readonly headline: string;
  readonly details: string;
}

export function summariseClass(view: ClassView, scope: ClassScope): ClassSummary {
  const everybody = [...view.entries.map(({grade}) => grade), ...view.unreached ?? []];
  const expected = everybody.filter(grade => !isExcused(grade, scope));
  const passing = countStudents(expected.filter(grade => passesEveryTest(grade, scope)));
  const students = countOf(countStudents(expected), 'student');
  const others = countStudents(expected) - passing;
  const counts = labStatesInWords(everybody, scope.labs);
  const sentences =
    [explainFailures(scope, others), medianInWords(view, scope), `Students: ${counts}.`];
  return {
    headline: `${nameLabs(view, scope)}: ${passing} of ${students} passed every test`,
    details: sentences.filter(sentence => sentence !== '').join(' '),
  };
}

export function pointsChart(view: ClassView, scope: ClassScope): Content {
  const shares = scoresIn(view, scope).filter(({pointsMost}) => pointsMost > 0).map(shareOf);
  if (shares.length === 0) return NOTHING;
  return html`<section aria-labelledby="points"><h2 id="points">Points, in per cent</h2>
${histogram(barsOf(shares, 5), {label: 'Points', stepWidth: 54})}</section>`;
}

function nameLabs(view: ClassView, {labs, lab}: ClassScope): string {
  if (lab !== undefined) return `Lab ${lab}`;
  return labs.length === view.labs.length ? 'All labs' : `Labs ${labs.join(', ')}`;
}

/** Over several labs, a student is left out only if she is excused from all of them. */
function isExcused({excused = []}: Grade, {labs}: ClassScope): boolean {
  return labs.length > 0 && labs.every(lab => excused.includes(lab));
}

function passesEveryTest(grade: Grade, {labs}: ClassScope): boolean {
  const graded = grade.labs.filter(({lab}) => labs.includes(lab));
  return graded.length > 0 &&
    graded.every(({scenarios}) => scenarios.every(({verdict}) => verdict === 'passed'));
}

function explainFailures(scope: ClassScope, otherCount: number): string {
  const shown = leadingMistakes(scope);
  if (shown.length === 0) return '';
  const explained = countStudents([...new Set(shown.flatMap(({grades}) => grades))]);
  const sum = shown.reduce((total, {grades}) => total + countStudents(grades), 0);
  const subject = shown.length === 1 ? 'this mistake' : `one of these ${shown.length} mistakes`;
  const overlap = sum > explained ? ', and some made several' : '';
  return `${explained} of the other ${otherCount} made ${subject}${overlap}.`;
}

function medianInWords(view: ClassView, scope: ClassScope): string {
  const {values, most} = totalsOf(scoresIn(view, scope));
  if (values.length === 0) return '';
  const median = medianOf(values);
  return most === undefined ? `The median is ${Math.round(median)} % of the possible points.`
    : `The median is ${pointsText(median)} of ${pointsText(most)}.`;
}

/** Returns the grades as if the term had only these labs. Those without points are left out. */
function scoresIn(view: ClassView, scope: ClassScope): readonly Grade[] {
  const grades = view.entries.map(({grade}) => grade);
  if (scope.lab === undefined && scope.labs.length === view.labs.length) {
    return grades.filter(grade => settledPoints(grade) !== undefined);
  }
  const labs = view.labs.filter(({lab}) => scope.labs.includes(lab));
  return grades.flatMap(grade => {
    const own = labs.filter(({lab}) => settledPoints(grade, lab) !== undefined);
    const total = own.reduce((sum, {lab}) => sum + settledPoints(grade, lab)!, 0);
    return own.length === 0 ? [] : [{...grade, total, pointsMost: sumOf(own, 'pointsMost')}];
  });
}

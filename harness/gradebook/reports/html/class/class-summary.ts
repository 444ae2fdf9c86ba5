/**
 * Says in two lines and one chart how a class did in some labs.
 *
 * Promises: the counts of students add up to the class, but the headline leaves out those who are
 * excused. Points include lateness and adjustments.
 * Read next: class-figures.ts.
 */
import {settledPoints, sumOf} from '../../../../grade/model/grade';
import type {Grade} from '../../../../grade/model/grade';
import {countLabStates, countStudents, labStatesInWords} from '../../lab-states';
import type {ClassView} from '../class-view';
import type {Content} from '../markup';
import {NOTHING, countOf, html, pointsText} from '../markup';
import {barsOf, listStudentGrades, medianOf, shareOf, totalsOf} from './class-figures';
import type {ClassScope} from './class-page';
import {CHART_SCORES_MIN, histogram} from './histogram';
import {countAffected, leadingMistakes} from './mistake-list';

const APART = 'While names are hidden, a student has a further row for each anonymous lab. The ' +
  'page of each lab has its figures.';

export interface ClassSummary {
  readonly headline: string;
  readonly details: string;
}

export function summariseClass(view: ClassView, scope: ClassScope): ClassSummary {
  const everybody = view.rows.listRows(scope.labs);
  const classSize = view.rows.countClass();
  if (countStudents(everybody) > classSize) {
    return {headline: `${nameLabs(view, scope)}: ${countOf(classSize, 'student')}`, details: APART};
  }
  const expected = everybody.filter(grade => !isExcused(grade, scope));
  const passing = countStudents(expected.filter(grade => passesEveryTest(grade, scope)));
  const students = countOf(countStudents(expected), 'student');
  const sentences =
    [explainFailures(scope), medianInWords(view, scope), statesInWords(everybody, scope)];
  return {
    headline: `${nameLabs(view, scope)}: ${passing} of ${students} passed every test`,
    details: sentences.filter(sentence => sentence !== '').join(' '),
  };
}

export function pointsChart(view: ClassView, scope: ClassScope): Content {
  const shares = scoresIn(view, scope).filter(({pointsMost}) => pointsMost > 0).map(shareOf);
  if (shares.length < CHART_SCORES_MIN) return NOTHING;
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

/** The headline has the size of the class, which says it all if everybody is graded. */
function statesInWords(grades: readonly Grade[], {labs}: ClassScope): string {
  if (countLabStates(grades, labs).size === 1) return '';
  return `Students: ${labStatesInWords(grades, labs)}.`;
}

/** A single mistake has its count beside it. */
function explainFailures(scope: ClassScope): string {
  const shown = leadingMistakes(scope);
  if (shown.length < 2) return '';
  return `The ${shown.length} mistakes below affect ${countAffected(shown)}.`;
}

function medianInWords(view: ClassView, scope: ClassScope): string {
  const {values, most} = totalsOf(scoresIn(view, scope));
  if (values.length === 0) return '';
  const median = medianOf(values);
  const subject = values.length === 1 ? 'The only score' : 'The median';
  return most === undefined ? `${subject} is ${Math.round(median)} % of the possible points.`
    : `${subject} is ${pointsText(median)} of ${pointsText(most)}.`;
}

/** Returns the grades as if the term had only these labs. Those without points are left out. */
function scoresIn(view: ClassView, scope: ClassScope): readonly Grade[] {
  const grades = listStudentGrades(view.entries.map(({grade}) => grade));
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

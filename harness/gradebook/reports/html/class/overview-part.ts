/**
 * The lower part of the page of all labs: who is missing, each lab's points, and the term so far.
 *
 * Read next: who-is-where.ts; term-part.ts; class-figures.ts.
 */
import type {Grade} from '../../../../grade/model/grade';
import {momentInWords} from '../../../model/lateness';
import type {ClassView} from '../class-view';
import type {Content} from '../markup';
import {NOTHING, brief, html, pointsText} from '../markup';
import {factList} from '../page';
import {barsOf, labFigures, listStudentGrades, medianOf} from './class-figures';
import type {LabFigures} from './class-figures';
import {CHART_SCORES_MIN, histogram} from './histogram';
import {termSection} from './term-part';
import {whoIsWhere} from './who-is-where';

export function overviewPart(view: ClassView): Content {
  const grades = view.entries.map(({grade}) => grade);
  return [whoIsWhere(view.entries), labsSection(grades), termSection(view), howItWasGraded(grades)];
}

function labsSection(grades: readonly Grade[]): Content {
  const figures = labFigures(listStudentGrades(grades));
  if (figures.length === 0) return NOTHING;
  return html`<section aria-labelledby="labs"><h2 id="labs">How each lab went</h2>
<p class="quiet small">How many students have which share of the points, in per cent, after
lateness and adjustments. In a course, a lab that was due and not handed in counts as 0. Other labs
without a grade are left out.</p>
<ul class="cards">${figures.map(labCard)}</ul></section>`;
}

function labCard(figures: LabFigures): Content {
  const {lab, points, median, average, notBegun, stoodIn, missed = 0} = figures;
  const shares = points.map(score => (lab.pointsMost === 0 ? 0 : score / lab.pointsMost));
  const notes = points.length === 1 ? [] : [`${points.length} scores`];
  if (missed > 0) notes.push(`${missed} missed, as 0`);
  if (notBegun > 0) notes.push(`${notBegun} not begun`);
  if (stoodIn > 0) notes.push(`${stoodIn} graded on correct earlier labs`);
  const most = pointsText(lab.pointsMost);
  const scores = points.length === 1
    ? html`The only score is <strong>${pointsText(median)}</strong> of ${most}.`
    : html`median <strong>${pointsText(median)}</strong> of ${most}, average ${
      pointsText(average)}`;
  const chart = points.length < CHART_SCORES_MIN ? NOTHING
    : histogram(barsOf(shares, 5), {label: `Lab ${lab.lab}`, stepWidth: 40});
  return html`<li><h3>Lab ${lab.lab} · ${lab.title}</h3><p>${scores}</p>
${chart}<p class="quiet">${notes.join(' · ')}</p></li>`;
}

function howItWasGraded(grades: readonly Grade[]): Content {
  const distinct = (values: readonly string[]): string => [...new Set(values)].join(', ');
  const sandboxes = grades.filter(({handedInNothing}) => handedInNothing !== true)
    .map(({sandbox: {tier, name, isSecure}}) =>
      `tier ${tier}, ${name}${isSecure ? '' : ' (not fully secure)'}`);
  const facts: (readonly [string, Content])[] = [
    ['Kit', distinct(grades.map(({kit}) => kit))],
    ['Policy', html`<code>${distinct(grades.map(({policy}) => policy))}</code>`],
    ['Sandbox', distinct(sandboxes)],
  ];
  const times = grades.flatMap(grade => grade.times ?? []);
  if (times.length > 0) {
    const starts = times.map(({startedAt}) => brief(startedAt, 40)).sort();
    const seconds = times.map(({wallSeconds}) => wallSeconds);
    facts.push(['Graded',
      `begun ${momentInWords(starts[0]!)}, the last submission ${momentInWords(starts.at(-1)!)}`]);
    facts.push(['Took', `${Math.round(medianOf(seconds))} s for the middle submission, ` +
      `${Math.round(Math.max(...seconds))} s for the longest`]);
  }
  return html`<section aria-labelledby="how"><h2 id="how">How it was graded</h2>
${factList(facts)}</section>`;
}

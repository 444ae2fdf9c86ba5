/**
 * A class over a term: lab by lab, tutor group by tutor group, who handed in again, late days.
 *
 * Promises: every average says of how many it is. A missed lab counts as 0.
 * Read next: class-page.ts.
 */
import type {Grade, LabGrade} from '../../../../grade/model/grade';
import {freeTime, momentInWords} from '../../../model/lateness';
import {labStatesInWords} from '../../lab-states';
import {averageOf, listStudentGrades, pointsInLab} from './class-figures';
import type {ClassView, Entry, ViewedLab} from '../class-view';
import {linkTo, submissionsInWords} from '../class-view';
import type {Content} from '../markup';
import {NOTHING, brief, countOf, html, pointsText} from '../markup';
import {scrolling} from '../page';
import {isWaitingSender} from '../../senders';

export function termSection(view: ClassView): Content {
  const {labs} = view;
  const entries = view.entries.filter(({grade}) => !isWaitingSender(grade));
  const grades = listStudentGrades(entries.map(({grade}) => grade));
  return html`<section aria-labelledby="term"><h2 id="term">Over the semester</h2>
${scrolling('Each lab over the semester', html`<table><thead><tr><th scope="col">Lab</th>
<th scope="col">Due</th><th scope="col">Students</th>
<th scope="col" class="number">Average</th><th scope="col" class="number">Late</th>
<th scope="col" class="number">Handed in again</th></tr></thead>
<tbody>${labs.map(lab => labRow(lab, grades, view))}</tbody></table>`)}
${groupTable(grades, view)}${againTable(entries)}${lateDays(entries)}</section>`;
}

function labRow(
  {lab, title, pointsMost, due}: ViewedLab, grades: readonly Grade[], {rows}: ClassView,
): Content {
  const graded = grades.flatMap(grade => grade.labs.find(one => one.lab === lab) ?? []);
  const points = pointsInLab(grades, lab);
  const late = grades.filter(grade => grade.late.some(one => one.lab === lab)).length;
  const again = graded.filter(({handIns = []}) => handIns.length > 1);
  const gained = again.filter(one => gainOf(one) > 0).length;
  return html`<tr><th scope="row">Lab ${lab} · ${brief(title, 60)}</th>
<td class="when">${due === undefined ? '–' : momentInWords(due)}</td>
<td>${labStatesInWords(rows.listRows([lab]), [lab])}</td>
<td class="number">${points.length === 0 ? '–' : pointsText(averageOf(points))} of ${
  pointsText(pointsMost)}</td>
<td class="number">${late}</td>
<td class="number">${again.length}${gained === 0 ? '' : `, ${gained} with more points`}</td></tr>`;
}

/** From the first hand-in to the one that counts. */
function gainOf({points, handIns = []}: LabGrade): number {
  return points - (handIns[0]?.points ?? points);
}

function groupTable(grades: readonly Grade[], {labs, sectionsOf}: ClassView): Content {
  const groups = [...new Set(grades.flatMap(sectionsOf))].sort();
  if (groups.length === 0) return NOTHING;
  const cell = ({lab}: ViewedLab, members: readonly Grade[]): Content => {
    const points = pointsInLab(members, lab);
    return html`<td class="number">${points.length === 0 ? '–' : pointsText(averageOf(points))}
<div class="quiet small">of ${points.length}</div></td>`;
  };
  return html`<h3>By tutor group</h3><p class="quiet small">Average points, and of how many.</p>
${scrolling('Averages by tutor group', html`<table><thead><tr><th scope="col">Tutor group</th>
<th scope="col" class="number">Students</th>${labs.map(({lab, name, pointsMost}) => (
  html`<th scope="col" class="number">${lab} ${brief(name, 16)}<span class="quiet most"> of ${
    pointsText(pointsMost)}</span></th>`))}</tr></thead><tbody>${groups.map(group => {
    const members = grades.filter(grade => sectionsOf(grade).includes(group));
    return html`<tr><th scope="row">${group}</th><td class="number">${members.length}</td>${
      labs.map(lab => cell(lab, members))}</tr>`;
  })}</tbody></table>`)}`;
}

function againTable(entries: readonly Entry[]): Content {
  const again = entries.flatMap(entry => entry.grade.labs
    .filter(({handIns = []}) => handIns.length > 1).map(lab => ({entry, lab})));
  if (again.length === 0) return NOTHING;
  const newestOf = ({handIns = []}: LabGrade): string => handIns.at(-1)?.submittedAt ?? '';
  const newestFirst = again.toSorted((a, b) => (
    (Date.parse(newestOf(b.lab)) || 0) - (Date.parse(newestOf(a.lab)) || 0)));
  return html`<details><summary>${countOf(again.length, 'lab')} handed in again, the newest
first</summary>${scrolling('Labs that were handed in again', html`<table><thead><tr>
<th scope="col">Submission</th><th scope="col">Lab</th><th scope="col">Points of each</th></tr>
</thead><tbody>${newestFirst.map(({entry, lab}) => html`<tr>
<th scope="row">${linkTo(entry, {lab: lab.lab})}</th>
<td>${lab.lab}</td><td>${
  submissionsInWords(entry.grade, lab)}</td></tr>`)}</tbody></table>`)}</details>`;
}

function lateDays(entries: readonly Entry[]): Content {
  const counted = entries.flatMap(entry => {
    const {left, ...spent} = freeTime(entry.grade);
    return left === undefined ? [] : [{entry, left, ...spent}];
  }).filter(({used}) => used > 0).sort((a, b) => a.left - b.left || b.used - a.used);
  if (counted.length === 0) return NOTHING;
  const units = counted[0]!.unit === 'late hour' ? 'hours' : 'days';
  const none = counted.filter(({left}) => left === 0).length;
  return html`<details><summary>${countOf(counted.length, 'submission')} used late ${units}, ${none}
${none === 1 ? 'has' : 'have'} none left</summary>${scrolling('Late days', html`<table><thead><tr>
<th scope="col">Submission</th><th scope="col" class="number">Late ${units} used</th>
<th scope="col" class="number">Left</th></tr></thead><tbody>${counted.map(({entry, used, left}) => (
  html`<tr><th scope="row">${linkTo(entry)}</th><td class="number">${used}</td>
<td class="number">${left}</td></tr>`))}</tbody></table>`)}</details>`;
}

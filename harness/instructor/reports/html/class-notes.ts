/**
 * What the table of a class says of a submission beside its points.
 *
 * Promises: a line a fact: who it is, what needs a look, and the first failure last.
 * Read next: class-table.ts.
 */
import {gradedExtras} from '../../points/extras';
import type {Grade, LabGrade} from '../../points/grade';
import {freeTime, momentInWords} from '../../points/lateness';
import {adjustmentsInWords} from '../remarks';
import {sectionsOf} from './class-filters';
import type {Entry} from './class-view';
import {FLAG_WORDS, flagTitle} from './flags';
import type {Content} from './markup';
import {brief, countOf, html, joined, pointsText} from './markup';

export function notesOn(entry: Entry): Content {
  const {grade, flags, first} = entry;
  const {typePenalty, override} = grade;
  const who = [grade.student?.id ?? '', ...sectionsOf(grade)].filter(word => word !== '');
  const lines: Content[] = who.length === 0 ? [] : [who.map(word => brief(word, 40)).join(' · ')];
  lines.push(...flags.map(flag => html`<span class="flag"
>${FLAG_WORDS[flag.kind].mark} ${flagTitle(flag)}</span> ${brief(flag.text, 90)}`));
  if (grade.held !== undefined) lines.push(html`held back: ${brief(grade.held, 90)}`);
  if (grade.handedInNothing === true) lines.push('nothing was handed in');
  lines.push(...unsafe(grade), ...lateness(grade), ...again(grade));
  if (typePenalty > 0) lines.push(`type errors: −${pointsText(typePenalty)}`);
  for (const {kind, answers, result} of gradedExtras(grade)) {
    if (answers === undefined) lines.push(`${kind}: ${result}`);
  }
  if (grade.release !== undefined) lines.push(`release ${grade.release}`);
  lines.push(...adjustmentsInWords(grade).map(line => brief(line, 90)));
  for (const {title, points} of grade.columns ?? []) lines.push(`${title}: ${pointsText(points)}`);
  if (override !== undefined) lines.push('overridden by the instructor');
  if (first !== undefined) {
    const {lab, scenario} = first;
    lines.push(`lab ${lab}: ${brief(scenario.reason ?? scenario.title, 100)}`);
  }
  lines.push(...unwritten(grade));
  return lines.length === 0 ? html`<span class="quiet">–<span class="unseen"> nothing</span></span>`
    : lines.map(line => html`<div>${line}</div>`);
}

function unsafe({labs}: Grade): readonly string[] {
  return labs.flatMap(({lab, safetyBroken}) => (safetyBroken === undefined ? []
    : [`safety broken in lab ${lab}: ${safetyBroken.join(', ')}`]));
}

/** Only the first lab of either kind: what follows it mostly misses more. */
function unwritten({labs}: Grade): readonly string[] {
  const found = labs.map(({lab, scenarios}) => ({
    lab, all: scenarios.length,
    missing: scenarios.filter(({verdict}) => verdict === 'not written').length,
  })).filter(({missing}) => missing > 0);
  const begun = found.find(({all, missing}) => missing < all);
  const notBegun = found.find(({all, missing}) => missing === all);
  return [
    ...begun === undefined ? []
      : [`lab ${begun.lab}: ${countOf(begun.missing, 'test')} of what is not written yet`],
    ...notBegun === undefined ? [] : [`lab ${notBegun.lab} is not begun`],
  ];
}

function lateness(grade: Grade): readonly string[] {
  const lost = grade.late.reduce((sum, one) => sum + one.points, 0);
  const {unit, used, left} = freeTime(grade);
  return [
    ...lost > 0 ? [`late: −${pointsText(lost)}`] : [],
    ...used > 0 ? [`${countOf(used, unit)} used${left === undefined ? '' : `, ${left} left`}`] : [],
  ];
}

function again({labs}: Grade): readonly Content[] {
  return labs.filter(({handIns = []}) => new Set(handIns.map(({points}) => points)).size > 1)
    .map(lab => html`lab ${lab.lab} again: ${handInsInWords(lab)}`);
}

/** '4 → 9 points' with the dates where they are known; the one that counts is marked. */
export function handInsInWords({handIns = []}: LabGrade): Content {
  return joined(handIns.map(({submittedAt, points, isCounted}) => {
    const day = submittedAt === undefined ? ''
      : ` (${momentInWords(submittedAt).replace(/ \d{4},.*/, '')})`;
    return html`${pointsText(points)}${isCounted ? html`<span class="good"> ✔<span class="unseen"
> counts</span></span>` : ''}${day}`;
  }), ' → ');
}

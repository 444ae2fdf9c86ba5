/**
 * The few mistakes that explain a class's failures. Each leads to its code and to a run for class.
 *
 * Read next: ../../mistakes.ts, which ranks them; mistake-page.ts; run-page.ts.
 */
import {countStudents} from '../../lab-states';
import {isNotCompiling} from '../../mistakes';
import type {ClassMistake} from '../../mistakes';
import {findSearched} from '../../suspects';
import type {ClassView} from '../class-view';
import {fileNamesOf} from '../file-names';
import type {Content} from '../markup';
import {NOTHING, brief, countOf, html, joined, pointsText} from '../markup';
import type {ClassScope} from './class-page';
import {hasRunForClass} from './run-page';

const MISTAKES_SHOWN = 4;
/** A larger cost is rounded to whole points. */
const EXACT_COST_MAX = 10;

/** Returns the mistakes of the first screen, the most common first. */
export function leadingMistakes(scope: ClassScope): readonly ClassMistake[] {
  return listOfStudents(scope).filter(mistake => !isNotCompiling(mistake)).slice(0, MISTAKES_SHOWN)
    .sort(moreCommonFirst);
}

export function mistakeList(view: ClassView, scope: ClassScope): Content {
  const mistakes = listOfStudents(scope);
  const shown = leadingMistakes(scope);
  const others = mistakes.filter(mistake => !shown.includes(mistake)).sort(moreCommonFirst);
  const rows = (some: readonly ClassMistake[]): Content => (some.length === 0 ? NOTHING
    : html`<ul class="mistakes">${some.map(mistake => mistakeRow(mistake, view, scope))}</ul>`);
  const kind = countOf(others.length, shown.length === 0 ? 'problem' : 'other problem');
  const verb = others.length === 1 ? 'affects' : 'affect';
  const folded = others.length === 0 ? NOTHING : html`<details class="others"><summary>${kind} ${
    verb} ${countAffected(others)}</summary>${rows(others)}</details>`;
  return html`<section aria-labelledby="claims"><h2 id="claims">What went wrong</h2>
${mistakes.length === 0 ? html`<p>No mistake was found.</p>` : [rows(shown), folded]}</section>`;
}

/** Returns a text such as '6 students'. A student with several of the mistakes counts once. */
export function countAffected(mistakes: readonly ClassMistake[]): string {
  return countOf(countStudents([...new Set(mistakes.flatMap(({grades}) => grades))]), 'student');
}

/** Returns the path of a mistake's page below the report's folder. */
export function mistakeFile({id}: Pick<ClassMistake, 'id'>, kind: 'code' | 'run'): string {
  // A course's own tests may name their rules with any characters.
  const [name] = fileNamesOf([id.replaceAll('/', '=')]);
  return `mistakes/${name}.${kind}.html`;
}

/** Lists the staff's answers to a mistake. */
export function listAnswers({id, grades}: ClassMistake): readonly string[] {
  const comments = grades[0]?.comments ?? [];
  return comments.filter(({mistake}) => mistake === id).map(({text}) => text);
}

/** Leaves out the mistakes that only waiting senders make. */
function listOfStudents({mistakes}: ClassScope): readonly ClassMistake[] {
  return mistakes.filter(({grades}) => countStudents(grades) > 0);
}

function moreCommonFirst(first: ClassMistake, second: ClassMistake): number {
  return countStudents(second.grades) - countStudents(first.grades);
}

function mistakeRow(mistake: ClassMistake, view: ClassView, scope: ClassScope): Content {
  const count = countStudents(mistake.grades);
  const suspect = findCommonSuspect(mistake);
  const facts: Content[] = [];
  if (scope.lab === undefined) facts.push(`Lab ${mistake.lab}`);
  if (mistake.harm === 'data') facts.push(html`<span class="failed">Can lose data</span>`);
  if (suspect !== undefined) {
    facts.push(html`suspect (a guess): <code translate="no">${brief(suspect, 60)}</code>`);
  }
  facts.push(html`<span class="cost">${describeCost(mistake)}</span>`);
  if (view.courseName !== undefined) {
    facts.push(listAnswers(mistake).length === 0 ? 'no comment yet' : 'has your comment');
  }
  return html`<li><div class="tally"><b>${count}</b> ${count === 1 ? 'student' : 'students'}</div>
<div><b>${brief(mistake.title, 200)}</b>
<div class="quiet small">${joined(facts, ' · ')}</div></div>
${view.progress === undefined ? buttons(mistake) : NOTHING}</li>\n`;
}

function describeCost({cost, grades}: ClassMistake): string {
  const points = pointsText(cost > EXACT_COST_MAX ? Math.round(cost) : cost);
  const sum = `cost ${points} ${points === '1' ? 'point' : 'points'}`;
  return countStudents(grades) === 1 ? sum : `${sum} in total`;
}

function buttons(mistake: ClassMistake): Content {
  const run = !hasRunForClass(mistake) ? NOTHING
    : html`<a class="button" href="${mistakeFile(mistake, 'run')}">Show in class</a>`;
  return html`<div class="row"><a class="button" href="${mistakeFile(mistake, 'code')}"
>Their code</a> ${run}</div>`;
}

/** A function is named if the grader suspects it in most of the cases where it suspects any. */
function findCommonSuspect({cases}: ClassMistake): string | undefined {
  const countsByName = new Map<string, number>();
  let suspectCount = 0;
  for (const {lab, failures} of cases) {
    const searched = findSearched(lab, failures);
    if (searched === undefined) continue;
    const name = searched.place.split(' (')[0]!;
    countsByName.set(name, (countsByName.get(name) ?? 0) + 1);
    suspectCount++;
  }
  return [...countsByName].find(([, count]) => 2 * count > suspectCount)?.[0];
}

/**
 * One run of a mistake for the projector.
 *
 * Promises: the run comes from a public test that students may see in full. The page has no name,
 * no code of a student, and no link, so nothing on it leads to a student. A mutant's run says so.
 * Read next: ../../shown-run.ts; ../run-figure.ts.
 */
import {studentsOf} from '../../../../grade/model/grade';
import type {Grade, ScenarioGrade} from '../../../../grade/model/grade';
import {isNotCompiling} from '../../mistakes';
import type {ClassMistake, MadeMistake} from '../../mistakes';
import {CLAIM_LENGTH_MAX} from '../../remarks';
import {bestRecorded, findExampleRun, isPublicRun, showsMistake} from '../../shown-run';
import {drawnExample, showFailure, whyItItems} from '../evidence';
import type {Content} from '../markup';
import {NOTHING, brief, html} from '../markup';
import {folded, page} from '../page';
import {markedText} from '../prose';
import type {DrawnRun} from '../run-figure';
import {CLASS_STYLE} from './class-style';
import type {MistakeSetting} from './mistake-page';

/** Only the first few mistakes of a student have a recording, so several students are tried. */
const CASES_TRIED = 5;
const NO_RUN = html`<p>There is no run to show, because each one quotes its student's name.</p>`;
const OF_MUTANT = html`<p><b>This is not a student's run.</b> It comes from a mutant, a solution
with a planted mistake that breaks the same rule.</p>`;

/** An error's message and a file's name are the student's own words, and may name them. */
function namesStudent({reason, text, card}: ScenarioGrade, grade: Grade): boolean {
  const names = studentsOf(grade).flatMap(({id, name, email}) => [id, name, email?.split('@')[0]]);
  const told = new Set(splitWords([reason, text, JSON.stringify(card?.facts)].join(' ')));
  return splitWords(names.join(' ')).some(word => told.has(word));
}

/** Shorter words would be found in every text. */
function splitWords(text: string): readonly string[] {
  return text.replace(/\p{Ll}(?=\p{Lu})/gu, '$& ').toLowerCase().match(/[\p{L}\p{N}]{3,}/gu) ?? [];
}

/** The plainest cases come first: it is the student's worst mistake, and fails few tests. */
export function listPublicCases(mistake: ClassMistake): readonly MadeMistake[] {
  if (isNotCompiling(mistake)) return [];
  return mistake.cases.filter(({failures}) => failures.some(isPublicRun))
    .sort((a, b) => Number(b.isFirst) - Number(a.isFirst) || a.failures.length - b.failures.length);
}

export function hasRunForClass(mistake: ClassMistake): boolean {
  return listPublicCases(mistake).length > 0 ||
    findExampleRun(mistake, mistake.cases[0]!.lab) !== undefined;
}

export function runPage(mistake: ClassMistake, setting: MistakeSetting): string {
  return page({
    kit: setting.view.kit,
    title: `In class: ${brief(mistake.title, 200)}`,
    style: CLASS_STYLE,
    main: html`<h1>${brief(mistake.title, 200)}</h1>
${showBestRun(mistake, setting)}`,
  });
}

function showBestRun(mistake: ClassMistake, setting: MistakeSetting): Content {
  const own = findStudentRun(mistake, setting, test => showsMistake(test, mistake));
  const example = findExampleRun(mistake, mistake.cases[0]!.lab, own);
  if (example !== undefined) return [OF_MUTANT, showRun(drawnExample(example), example.lab)];
  const run = own ?? findStudentRun(mistake, setting, isPublicRun);
  return run === undefined ? NO_RUN : showRun(run, mistake.lab);
}

function findStudentRun(
  mistake: ClassMistake, {withTexts}: MistakeSetting, isWanted: (test: ScenarioGrade) => boolean,
): ScenarioGrade | undefined {
  const tests = listPublicCases(mistake).filter(({failures}) => failures.some(isWanted))
    .slice(0, CASES_TRIED)
    .flatMap(made => withTexts(made).failures
      .filter(test => isWanted(test) && !namesStudent(test, made.grade)));
  return bestRecorded(tests);
}

function showRun(test: DrawnRun, lab: number): Content {
  const {card, recording, reason = '', title} = test;
  const explanation = html`<p>${markedText(brief(reason, CLAIM_LENGTH_MAX))}</p>${
    card === undefined ? NOTHING : whyItItems(card)}`;
  return html`<p class="lead">Lab ${lab}, in the test “${brief(title, 300)}”</p>
${showFailure(test, 'large')}
${folded('What broke, and why it matters', explanation, {isOpen: recording === undefined})}`;
}

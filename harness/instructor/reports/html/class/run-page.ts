/**
 * One run of a mistake for the projector.
 *
 * Promises: the run comes from a public test that students may see in full. The page has no name,
 * no code of a student, and no link, so nothing on it leads to a student.
 * Read next: ../run-figure.ts.
 */
import type {FailureCard} from '../../../../report/failure-card';
import type {ScenarioGrade} from '../../../points/grade';
import {isNotCompiling} from '../../mistakes';
import type {ClassMistake, MadeMistake} from '../../mistakes';
import {CLAIM_LENGTH_MAX} from '../../remarks';
import {evidence, whyItMatters} from '../evidence';
import type {Content} from '../markup';
import {NOTHING, brief, html} from '../markup';
import {folded, page} from '../page';
import {prose} from '../prose';
import {runFigure} from '../run-figure';
import {CLASS_STYLE} from './class-style';
import type {MistakeSetting} from './mistake-page';

/** Only the first few mistakes of a student have a recording, so several students are tried. */
const CASES_TRIED = 5;

/** An exception's message and a file's name are the student's own words, so those are left out. */
function isShowable({isHidden, reveal, visibility, token, cause}: ScenarioGrade): boolean {
  return !isHidden && reveal === 'full' && visibility !== 'hidden' && token !== undefined &&
    cause === 'rule';
}

/** The plainest cases come first: it is the student's worst mistake, and fails few tests. */
export function listPublicCases(mistake: ClassMistake): readonly MadeMistake[] {
  if (isNotCompiling(mistake)) return [];
  return mistake.cases.filter(({failures}) => failures.some(isShowable))
    .sort((a, b) => Number(b.isFirst) - Number(a.isFirst) || a.failures.length - b.failures.length);
}

export function runPage(mistake: ClassMistake, {view, withTexts}: MistakeSetting): string {
  const tests = listPublicCases(mistake).slice(0, CASES_TRIED)
    .flatMap(made => withTexts(made).failures.filter(isShowable));
  const test = tests.find(({recording}) => recording !== undefined) ??
    tests.find(({picture}) => picture !== undefined) ?? tests[0]!;
  const {card, recording, reason = '', title} = test;
  const hasValues = card !== undefined && (card.facts.length > 0 || card.snippet !== undefined);
  return page({
    kit: view.kit,
    title: `In class: ${brief(mistake.title, 200)}`,
    style: CLASS_STYLE,
    main: html`<h1>${brief(mistake.title, 200)}</h1>
<p class="lead">Lab ${mistake.lab}, in the test “${brief(title, 300)}”</p>
${recording === undefined && hasValues ? evidence(card) : runFigure(test, 'large')}
${folded('What broke, and why it matters', explanation(reason, card), {isOpen: !recording})}`,
  });
}

function explanation(reason: string, card: FailureCard | undefined): Content {
  return html`<p>${prose(brief(reason, CLAIM_LENGTH_MAX))}</p>${
    card === undefined ? NOTHING : whyItMatters(card)}`;
}

/**
 * The card of one mistake: what broke, its run, why that matters, a hint, and the place to go to.
 *
 * It has the parts of the site's card, and needs no script. A result of an earlier kit has no
 * parts, so its card shows the terminal's text.
 * Read next: extras/site/page/problems/failure-card.ts; ../run-figure.ts; failure-details.ts.
 */
import {readPlaces} from '../../../../feedback/failure/failure-card';
import type {CodePlace, FailureCard} from '../../../../feedback/failure/failure-card';
import {MISSING_FILE} from '../../../../scenario/errors/fault-watch';
import type {LabGrade, ScenarioGrade, StaffComment} from '../../../../grade/model/grade';
import {hasBrokenFile, readSyntaxError} from '../../../points/not-loaded';
import type {OwnMistake} from '../../../points/own-mistakes';
import {putsDataAtRisk} from '../../../../grade/model/safety';
import type {ExampleRun} from '../../example-runs';
import {isNotCompiling} from '../../mistakes';
import {CLAIM_LENGTH_MAX} from '../../remarks';
import {bestRecorded, findExampleRun, showsMistake} from '../../shown-run';
import {findSuspects} from '../../suspects';
import type {Suspects} from '../../suspects';
import {drawnExample, showFailure, whyItItems} from '../evidence';
import type {Content} from '../markup';
import {NOTHING, brief, briefLines, constant, countOf, html, joined} from '../markup';
import {folded} from '../page';
import {markedText, staffNote} from '../prose';
import type {CodePane} from './code-pane';
import {replayPart, terminalText} from './failure-details';
import type {Reader} from './reader';

const QUOTE_MAX = {lines: 5, columns: 200};
const OF_PROGRAM = 'program-speaks-the-protocol';
const DOES_NOT_LOAD = 'A file does not load, or lacks an export';
const LOSES_DATA = html` <span class="failed">This can lose data.</span>`;
const RULE_ONLY = 'The run that found this is not shown, because it contains the solution of an ' +
  'earlier lab.';
const ON_BOTH = 'The mistake happens even with that correct code.';
const MASKED = 'The test fails only with that correct code, so repair the earlier lab to see it.';

export interface CardSetting {
  readonly lab: LabGrade;
  readonly reader: Reader;
  readonly pane: CodePane;
  /** Only the first card is open, and marks its suspect in the code. */
  readonly isFirst: boolean;
  readonly comments: readonly StaffComment[];
}

export function problemCard(mistake: OwnMistake, setting: CardSetting): Content {
  const {isFirst, comments, reader} = setting;
  const notes = comments.map(({text}) => staffNote('From your instructor', text));
  const told = mistake.failures[0]!;
  // Only the text has the compiler's output for a program in another language.
  const isOfLoading = hasBrokenFile(told) && told.isRuleOnly !== true && told.rule !== OF_PROGRAM;
  const writeBody = isOfLoading ? loadErrorBody : failureBody;
  // The rule of a missing export is the one that the test happened to check.
  const hasOwnRule = isNotCompiling(mistake) || told.rule === MISSING_FILE;
  const title = isOfLoading && !hasOwnRule ? DOES_NOT_LOAD : mistake.title;
  const isOpen = isFirst || comments.length > 0;
  const hook = reader.isStaff ? html` data-mistake="${mistake.id}"` : NOTHING;
  return html`<details class="card"${hook}${constant(isOpen ? ' open' : '')}><summary><h3><span
class="failed" aria-hidden="true">✕</span> ${brief(title, 200)}</h3></summary>
${notes}${writeBody(mistake, setting)}</details>\n`;
}

/** No test has anything to do with it, so the card has only the place and what to do there. */
function loadErrorBody({failures}: OwnMistake, setting: CardSetting): Content {
  const {pane, isFirst} = setting;
  const test = failures[0]!;
  const {card, reason = ''} = test;
  const syntaxError = readSyntaxError(test)?.replace(/^skeleton\//, '');
  const claim = syntaxError === undefined ? reason
    : `${syntaxError}. No test that needs this file could run.`;
  const [place] = card?.brokenFile !== undefined ? card.places
    : readPlaces(readSyntaxError(test)?.split(': ', 1) ?? []);
  if (place !== undefined && isFirst) pane.markSuspect(place);
  const code = place === undefined ? NOTHING : html`<p><b>Look at:</b> ${
    pane.linkTo(place, placeInWords(place))}.</p>${pane.quote(place) ?? NOTHING}`;
  return html`<p>${brief(claim, CLAIM_LENGTH_MAX)}</p>
${code}${card?.brokenFile === undefined ? NOTHING : advice(card)}`;
}

function failureBody(mistake: OwnMistake, setting: CardSetting): Content {
  const {harm, failures} = mistake;
  const {lab, reader, pane} = setting;
  const own = bestRecorded(failures.filter(test => showsMistake(test, mistake)));
  const example = findExampleRun(mistake, lab, own);
  const told = own ?? chooseOtherFailure(failures, example);
  const isHarmless = example !== undefined && !putsDataAtRisk(told);
  const {card, reason = 'What failed is not shown.'} = told;
  const suspects = findSuspects(lab, [told, ...failures]);
  const more = failures.length > 1 ? `, and ${countOf(failures.length - 1, 'other')}` : '';
  const claim = told.isRuleOnly === true
    ? `${RULE_ONLY} ${told.isMasked === true ? MASKED : ON_BOTH}`
    : markedText(brief(reason, CLAIM_LENGTH_MAX));
  return html`<p>${claim}${harm === 'data' ? LOSES_DATA : ''}</p>
${isHarmless ? NOTHING : showFailure(told, 'small')}${showExample(example, told)}
${suspectLine(suspects, setting)}${card === undefined ? NOTHING : advice(card)}
${card === undefined ? terminalText(told, {reader, pane}) : NOTHING}
<p class="quiet small">Found by the ${told.isHidden ? 'hidden ' : ''}test “${
  brief(told.title, 300)}”${more}.</p>
${folded('Repeat this run', html`${replayPart(lab, told, reader)}${
    card === undefined ? NOTHING : terminalText(told, {reader, pane})}`)}`;
}

/** Chooses the failure to tell if the student has no public run that shows the mistake. */
function chooseOtherFailure(
  failures: readonly ScenarioGrade[], example: ExampleRun | undefined,
): ScenarioGrade {
  const risky = failures.filter(putsDataAtRisk);
  const inSameTest = risky.find(({title}) => title === example?.title);
  if (inSameTest !== undefined) return inSameTest;
  const candidates = risky.length > 0 ? risky : failures;
  return bestRecorded(candidates.filter(({isHidden}) => isHidden === candidates[0]!.isHidden))!;
}

function showExample(example: ExampleRun | undefined, told: ScenarioGrade): Content {
  if (example === undefined) return NOTHING;
  const {lab, title, reason = '', card} = example;
  const why = told.card === undefined && card !== undefined ? whyItItems(card) : NOTHING;
  const drawn = drawnExample(example);
  // A student can type a script's calls, and would take a right answer as proof of a wrong grade.
  const isScript = drawn.recording === undefined && card?.snippet !== undefined;
  const caveat = isScript ? ' Your code may pass these calls, and break the rule in others.' : '';
  return html`<p><b>The run below is not from your code.</b> It comes from a mutant, a solution with
a planted mistake that breaks the same rule.${caveat}</p>${showFailure(drawn, 'small')}
<p>The mutant fails lab ${lab}'s test “${brief(title, 300)}”. ${markedText(reason)}</p>${why}`;
}

function advice(card: FailureCard): Content {
  const labelled = (label: string, text: string | undefined): Content =>
    (text === undefined ? NOTHING : html`<p><b>${label}.</b> ${markedText(brief(text, 1000))}</p>`);
  return [whyItItems(card), labelled('Cause', card.cause), labelled('Hint', card.hint)];
}

function suspectLine(suspects: Suspects, {lab, pane, isFirst}: CardSetting): Content {
  const {places: [suspect, ...others]} = suspects;
  if (suspect === undefined) return NOTHING;
  if (isFirst) pane.markSuspect(suspect);
  const link = (place: CodePlace): Content => pane.linkTo(place, placeInWords(place));
  const rest = others.length === 0 ? NOTHING : html` Or look at ${joined(others.map(link), ', ')}.`;
  const label = suspects.label === 'Fix first' && !isFirst ? 'Look at' : suspects.label;
  return html`<p><b>${label}:</b> ${link(suspect)}.${rest}</p>${
    isFirst ? pane.quote(suspect) ?? storedQuote(lab, suspect) : NOTHING}`;
}

function placeInWords({name, file, line}: CodePlace): string {
  const place = `${file.replace(/^skeleton\//, '')}:${line}`;
  return brief(name.startsWith('line ') ? place : `${name} (${place})`, 200);
}

/** A page without the student's files still has the few lines that the grader has quoted. */
function storedQuote({fixFirst}: LabGrade, {name}: CodePlace): Content {
  if (fixFirst?.quote === undefined || !fixFirst.place.includes(name)) return NOTHING;
  return html`<pre class="block" translate="no">${briefLines(fixFirst.quote, QUOTE_MAX)}</pre>`;
}

/**
 * The problems of a run as text: the first in full, the claim of each other, and what to do next.
 *
 * Promises: failures are called the same only if their rule is, or if one trial edit fixed them.
 * A loss of data is the first of the other problems, and is listed even where no other one fits.
 * Read next: problems.ts; failure/render-failure.ts; runner/experiments/explain-problems.ts.
 */
import type {FixFirst, FunctionToFix} from '../../scenario/diagnosis';
import {handoutOf} from '../../scenario/outcome';
import type {ScenarioResult} from '../../scenario/outcome';
import {ERROR_OF_TEST} from '../../scenario/errors/test-error';
import {replayCommandFor, subjectOptions} from '../../scenario/token';
import {counted, cutAtWord, wrap} from '../../world/text-layout';
import type {CodeAdvice} from '../failure/code-advice';
import {keepsDelay} from '../failure/deciding-delay';
import type {LabReportOptions} from './lab-report';
import {paintFor, tidy} from './look';
import type {Look} from './look';
import type {Problem} from './problems';
import {FailureWriter, renderFailure} from '../failure/render-failure';
import type {FailureOptions} from '../failure/render-failure';
import {paintQuote} from '../failure/report-quotes';
import type {QuotingLook} from '../failure/report-quotes';
import {labLabel} from '../../scenario/stories/lab-words';
import {testCommandHere} from '../../system/npm-test';

const WIDTH = 100;
/** The list of other problems has the test's title in place of a longer claim. */
const CLAIM_LINES_MAX = 3;
const SINGLE_PLACES_MAX = 3;
const OPEN_ORDER = 'The order is a guess. The tests do not single out one function.';
/** Other problems are only counted if their lines would leave the first one fewer than these. */
const TOLD_LINES_MIN = 22;
/** The others get this many lines even so, if the first problem can give up steps for them. */
const OTHER_LINES_MIN = 7;
export const LABEL_WIDTH = 11;
const LOSES_DATA = 'can lose data or give wrong answers';

type HeadingLook = Look & Pick<ExplainedProblems, 'isEarly'>;
export type ProblemOptions = LabReportOptions & QuotingLook & HeadingLook;

/** A failure of a random test, shrunk to a few steps. */
export interface ShortFailure {
  readonly result: ScenarioResult;
  /** This token or file replays it. */
  readonly token?: string;
  readonly options: Pick<FailureOptions, 'story' | 'replayCommand' | 'tracePath'>;
  /** The text that follows the whole failure, where there is room for both. */
  readonly lines: readonly string[];
  /** Tells the story again, with a mark at the last step in which the suspect ran. */
  readonly withMark?: (suspect: string | undefined) => Promise<ShortFailure>;
  readonly markInWords?: string | undefined;
}

/** `fixFirst`, `short` and `advice` are about the first problem. */
export interface ExplainedProblems {
  readonly problems: readonly Problem[];
  readonly fixFirst?: FixFirst | undefined;
  readonly short?: ShortFailure | undefined;
  readonly advice?: CodeAdvice | undefined;
  /** True if the search for the function to fix is still to come. */
  readonly isSearching?: boolean;
  /** True if tests are still to run. Only the first problem and its told failure are known then. */
  readonly isEarly?: boolean;
}

/** Shows the first problem while its suspects are not known. */
export type ProblemTeller = (known: ExplainedProblems) => void | Promise<void>;

/** Exceeds `linesMax` only if the sentences of the first problem need more. */
export function briefProblemLines(
  explained: ExplainedProblems, options: ProblemOptions, linesMax: number,
): readonly string[] {
  const first = briefFirstLines(explained, options, linesMax);
  const room = linesMax - first.length;
  return [...first, ...otherProblemLines(withoutRepaired(explained), room, options)];
}

export function allProblemLines(
  explained: ExplainedProblems, options: ProblemOptions,
): readonly string[] {
  return [...wholeFirstLines(explained, options), ...wholeLaterLines(explained, options)];
}

/** Writes the first problem alone. `linesMax` is the room for all problems. */
export function firstProblemLines(
  explained: ExplainedProblems, options: ProblemOptions, linesMax: number,
): readonly string[] {
  if (options.brief === true) return briefFirstLines(explained, options, linesMax);
  return wholeFirstLines(explained, options);
}

/** Writes what the search has added to the first problem, and then the other problems. */
export function laterProblemLines(
  {told, explained}: {readonly told: ExplainedProblems; readonly explained: ExplainedProblems},
  options: ProblemOptions, linesMax: number,
): readonly string[] {
  const added = addedLines(told, explained, options).map(line => `  ${line}`);
  if (told.isEarly === true) {
    if (options.brief !== true) added.push(...sameRuleLines(explained.problems[0]!, options));
    // The lines of the tests stand between the problem and these.
    if (added.length > 0) added.unshift(...moreHeading(options));
  }
  if (options.brief !== true) {
    return [...added.length > 0 ? ['', ...added] : [], ...wholeLaterLines(explained, options)];
  }
  const room = linesMax - added.length;
  const others = withoutRepaired(explained);
  const listed = otherProblemLines(others, room, options);
  if (listed.length <= room || others.problems.length === 0) return [...added, ...listed];
  // The first problem has been printed, so it can give up no lines for another one.
  const notes = [...repairedLines(others.repairedCount), ...crampedLines(others, options)];
  const hasGap = notes.length === 1 || notes.length < room;
  return [...added, ...hasGap ? [''] : [], ...notes];
}

function moreHeading(options: ProblemOptions): readonly string[] {
  return [...options.brief === true ? [''] : [], paintFor(options).bold('More about problem 1:')];
}

/** Counts the other problems. A loss of data gets one line of its own. */
function crampedLines({problems}: OtherProblems, look: Look): readonly string[] {
  const loss = problems.find(losesData);
  if (loss === undefined) return [`Not shown: ${counted(problems.length, 'other problem')}.`];
  const {claim} = loss.failures[0].shown.failure!.parts;
  return [othersHeading(problems, 1), ...markedLine(claim, look)];
}

/** A last screen shows only problem 1, so this line points to a loss of data above the screen. */
export function lossAboveLines(
  {problems, isSearching}: ExplainedProblems, look: Look,
): readonly string[] {
  const isAbove = isSearching !== true && problems.findIndex(losesData) > 0;
  return isAbove ? markedLine(`Another problem ${LOSES_DATA} (see above).`, look) : [];
}

/** This line stands in for the heading of problem 1, where a last screen has no room for that. */
export function ownLossLines({problems}: ExplainedProblems, look: Look): readonly string[] {
  return losesData(problems[0]!) ? markedLine(`This bug ${LOSES_DATA}.`, look) : [];
}

function markedLine(text: string, look: Look): readonly string[] {
  return [cutAtWord(tidy(`! ${text}`, look), WIDTH, tidy('…', look))];
}

function addedLines(
  told: ExplainedProblems, {problems, short, fixFirst, advice}: ExplainedProblems,
  options: ProblemOptions,
): readonly string[] {
  const [result] = problems[0]!.failures;
  const writer = new FailureWriter(result, result.shown.failure!, options);
  const isBrief = options.brief === true;
  const lines = writer.label('Story', short?.markInWords ?? '');
  if (advice?.typeError !== undefined && told.advice?.typeError === undefined) {
    const {file, line} = advice.typeError;
    const pointer = `First fix the type error in ${file}:${line} (see below).`;
    lines.push(...writer.label('Types', pointer));
  }
  if (advice?.hint !== told.advice?.hint) lines.push(...writer.label('Hint', advice?.hint ?? ''));
  const lacksPlaces = isBrief && told.isSearching === true && fixFirst === undefined;
  if (lacksPlaces) lines.push(...writer.places(SINGLE_PLACES_MAX));
  return lines;
}

function briefFirstLines(
  explained: ExplainedProblems, options: ProblemOptions, linesMax: number,
): readonly string[] {
  const heading = problemHeading(explained.problems[0]!, 1, options);
  const room = linesMax - heading.length;
  const othersMax = Math.max(OTHER_LINES_MIN, room - TOLD_LINES_MIN);
  const reserved = otherProblemLines(withoutRepaired(explained), othersMax, options).length;
  return [...heading, ...briefFailureLines(explained, options, room - reserved)];
}

function wholeFirstLines(explained: ExplainedProblems, options: ProblemOptions): readonly string[] {
  const {problems, short, fixFirst, advice} = explained;
  const hasFixFirst = fixFirst?.kind === 'earlier lab';
  const lines = wholeProblemLines(problems[0]!, 1, {...options, hasFixFirst, advice});
  return short === undefined ? lines : [...lines, '', ...short.lines.map(line => `  ${line}`)];
}

function wholeLaterLines(explained: ExplainedProblems, options: ProblemOptions): readonly string[] {
  const {problems: [first], fixFirst} = explained;
  const look = {...options, hasFixFirst: fixFirst?.kind === 'earlier lab'};
  return [
    ...fixFirst?.kind === 'function' ? valueLines(fixFirst, first!, options) : [],
    ...listOtherProblems(explained)
      .flatMap((problem, position) => wholeProblemLines(problem, position + 2, look)),
  ];
}

function wholeProblemLines(
  problem: Problem, number: number, options: ProblemOptions & FailureOptions,
): readonly string[] {
  const [told] = problem.failures;
  const quote = options.quotes?.ofFailures.get(told);
  const sameRule = sameRuleLines(problem, options);
  return [
    ...problemHeading(problem, number, options),
    ...failureLines(told, {...options, quote}),
    ...sameRule.length > 0 ? ['', ...sameRule] : [],
  ];
}

function sameRuleLines(
  {failures: [, ...others]}: Problem, options: ProblemOptions,
): readonly string[] {
  const lines = others.length > 0 ? ['  The same rule broke in:'] : [];
  for (const other of others) {
    const details = [other.shown.failure!.parts.claim, commandFor(other, options)];
    lines.push(`    ${tidy(other.title, options)}`);
    lines.push(...details.map(text => `      ${tidy(text, options)}`));
  }
  return lines;
}

/** The function or lab to fix, if it is known, and the page to read. */
export function nextStepLines(
  explained: ExplainedProblems, options: ProblemOptions,
): readonly string[] {
  const {fixFirst} = explained;
  if (fixFirst?.kind === 'earlier lab') {
    const {lab, part, step} = fixFirst;
    const number = `${lab.number}${part?.letter ?? ''}`;
    const command = testCommandHere({
      words: [(part ?? lab).name], step, options: subjectOptions(options.testedSubject?.named),
    });
    const text = `Fix lab ${number} first: it fails too (${command}).`;
    return [paintFor(options).bold(text)];
  }
  const problems = [explained.problems[0]!, ...listOtherProblems(explained)];
  const position =
    problems.findIndex(({failures}) => failures[0].shown.failure?.parts.rule !== ERROR_OF_TEST);
  if (position === -1) return labelledLines('Next:', 'ask the test\'s author to fix it.', options);
  const [told] = problems[position]!.failures;
  const task = `fix problem ${position + 1} (see ${handoutOf(told)})`;
  const stepCommand = options.stepCommandFor?.(told);
  const {brief = false, verboseCommand} = options;
  const more = brief && verboseCommand === undefined ? ' --verbose shows more.' : '';
  return [
    ...fixFirst === undefined ? [] : suspectLines(fixFirst, options),
    ...stepCommand === undefined
      ? labelledLines('Next:', `${task}, and test again.${more}`, options)
      : runAfterLines(task, stepCommand, options),
    ...brief && verboseCommand !== undefined ? [commandLine('More:', verboseCommand, options)] : [],
  ];
}

/** Ends a last screen. A watch has no command, because a save runs its tests again. */
export function retryLines(task: string, options: LabReportOptions): readonly string[] {
  const command = options.screen?.command;
  if (command === undefined) return labelledLines('Next:', `${task}, and save.`, options);
  return runAfterLines(task, command, options);
}

function runAfterLines(task: string, command: string, look: Look): readonly string[] {
  return [...labelledLines('Next:', `${task}, and run:`, look), commandLine('', command, look)];
}

/** A command is never wrapped, so that it can be pasted. */
export function commandLine(label: string, command: string, look: Look): string {
  return paintFor(look).bold(label.padEnd(LABEL_WIDTH)) + command;
}

/** The label shows how sure the kit is, even on a screen that has no room for a remark. */
export function labelSuspects({isUnsure, isOrderOpen}: FunctionToFix): string {
  if (isUnsure !== true) return 'Fix first:';
  return isOrderOpen === true ? 'Guesses:' : 'Suspects:';
}

export function listRemarks({isOrderOpen, remark}: FunctionToFix): readonly string[] {
  return [...isOrderOpen === true ? [OPEN_ORDER] : [], ...remark === undefined ? [] : [remark]];
}

export function suspectLines(found: FunctionToFix, look: QuotingLook): readonly string[] {
  const {place, otherPlaces = [], isUnsure = false} = found;
  const lines = labelledLines(labelSuspects(found), isUnsure ? place : `${place}.`, look);
  for (const row of arrangePlaces(otherPlaces, look)) lines.push(...labelledLines('', row, look));
  for (const remark of listRemarks(found)) lines.push(...labelledLines('', remark, look));
  lines.push(...paintQuote(look.quotes?.ofFixFirst, look, {indent: LABEL_WIDTH}));
  return lines;
}

/** The places of a long list share lines, so that the report still fits a screen. */
function arrangePlaces(places: readonly string[], look: Look): readonly string[] {
  if (places.length <= SINGLE_PLACES_MAX) return places;
  const rows = places.slice(0, 1);
  for (const place of places.slice(1)) {
    const joined = `${rows.at(-1)!}, ${place}`;
    if (labelledLines('', joined, look).length === 1) rows[rows.length - 1] = joined;
    else rows.push(place);
  }
  return rows;
}

export function labelledLines(
  label: string, text: string, look: Look & Pick<FailureOptions, 'width'>,
): string[] {
  // A failure's width leaves out its margin.
  const width = look.width === undefined ? WIDTH : look.width + 2;
  return wrap(tidy(text, look), width - LABEL_WIDTH)
    .map((line, position) => commandLine(position === 0 ? label : '', line, look));
}

export function problemHeading(
  {harm, failures}: Problem, number: number, look: HeadingLook,
): readonly string[] {
  const [{lab, part}] = failures;
  const count = look.isEarly === true ? '' : `, ${describeTestCount(failures)}`;
  const where = `(${labLabel(lab)}${part?.letter ?? ''}${count})`;
  const text = harm === 'data' ? `${where}: this bug ${LOSES_DATA}` : where;
  return ['', paintFor(look).bold(tidy(`Problem ${number} ${text}`, look))];
}

/** The report's last line counts only the tests of the step. */
function describeTestCount(failures: readonly ScenarioResult[]): string {
  const outside = failures.filter(({isOutsideStep}) => isOutsideStep).length;
  const inside = failures.length - outside;
  if (outside === 0) return counted(inside, 'test');
  if (inside === 0) return `${counted(outside, 'test')} outside this step`;
  return `${counted(inside, 'test')}, and ${outside} outside this step`;
}

/** A story cannot be cut, so the failure's own steps are shown if the story is too long. */
function briefFailureLines(
  {problems, short, fixFirst, advice, isSearching}: ExplainedProblems, options: ProblemOptions,
  linesMax: number,
): readonly string[] {
  const hasFixFirst = fixFirst !== undefined || isSearching === true;
  const [told] = problems[0]!.failures;
  const quote = options.quotes?.ofFailures.get(told);
  const brief = {...options, hasFixFirst, quote, advice, linesAtMost: linesMax - 1};
  if (short !== undefined && keepsDelay(short.result, told)) {
    const ownQuote = options.quotes?.ofFailures.get(short.result) ?? quote;
    const lines = failureLines(short.result, {...brief, ...short.options, quote: ownQuote});
    if (lines.length <= linesMax) return lines;
  }
  return failureLines(told, brief);
}

function failureLines(
  result: ScenarioResult, options: LabReportOptions & FailureOptions,
): readonly string[] {
  const tracePath = options.tracePath ?? options.tracePathOf?.(result) ?? undefined;
  const title = tidy(`${result.section}  ${result.title}:`, options);
  return [title, ...renderFailure(result, {...options, tracePath})].map(line => `  ${line}`);
}

/** Lists all problems but the first, in the order in which a report tells them. */
export function listOtherProblems({problems}: ExplainedProblems): readonly Problem[] {
  return withLossFirst(problems.slice(1));
}

function withLossFirst(problems: readonly Problem[]): readonly Problem[] {
  const loss = problems.find(losesData);
  return loss === undefined ? problems : [loss, ...problems.filter(other => other !== loss)];
}

export function losesData({harm}: Problem): boolean {
  return harm === 'data';
}

/**
 * A problem needs no line if the edit that fixed the first one fixed all its tests too.
 * One loss of data stays even so, if the report would otherwise show none.
 */
export function withoutRepaired({problems, fixFirst}: ExplainedProblems): OtherProblems {
  const repaired = fixFirst?.kind === 'function' ? fixFirst.repaired ?? [] : [];
  const others = problems.slice(1);
  const left = others.flatMap(({harm, failures}): Problem[] => {
    const [first, ...rest] = failures.filter(failure =>
      !repaired.some(({lab, name}) => lab === failure.lab && name === failure.name));
    return first === undefined ? [] : [{harm, failures: [first, ...rest]}];
  });
  const loss = others.find(losesData);
  if (loss !== undefined && ![problems[0]!, ...left].some(losesData)) left.push(loss);
  return {problems: withLossFirst(left), repairedCount: others.length - left.length};
}

interface OtherProblems {
  readonly problems: readonly Problem[];
  readonly repairedCount: number;
}

export function repairedLines(count: number): readonly string[] {
  return count === 0 ? [] : [`One trial edit fixed this problem and ${counted(count, 'other')}.`];
}

/** Lists as many problems as fit, and at least one. */
export function otherProblemLines(
  {problems, repairedCount}: OtherProblems, linesMax: number, options: LabReportOptions,
): readonly string[] {
  const lines = ['', ...repairedLines(repairedCount)];
  if (problems.length === 0) return repairedCount > 0 ? lines : [];
  const entries: (readonly string[])[] = [];
  // The heading takes a line.
  let room = linesMax - lines.length - 1;
  for (const problem of problems) {
    const entry = otherProblemEntry(problem, options);
    room -= entry.length;
    if (room < 0 && entries.length > 0) break;
    entries.push(entry);
  }
  return [...lines, othersHeading(problems, entries.length), ...entries.flat()];
}

/** Writes the whole claim, and then the command, which is never broken. */
function otherProblemEntry(
  {harm, failures: [first]}: Problem, options: LabReportOptions,
): readonly string[] {
  const wrapped = (text: string): string[] => wrap(tidy(text, options), WIDTH - 4);
  const claim = wrapped(first.shown.failure!.parts.claim);
  const texts = claim.length <= CLAIM_LINES_MAX ? claim
    : wrapped(`This test fails: ${first.title}.`);
  const mark = harm === 'data' ? '! ' : '  ';
  const lines = texts.map((text, position) => (position === 0 ? mark : '    ') + text);
  const command = tidy(commandFor(first, options), options);
  const joined = `${lines.at(-1)}  ${command}`;
  return joined.length <= WIDTH ? lines.with(-1, joined) : [...lines, `    ${command}`];
}

function othersHeading(problems: readonly Problem[], listedCount: number): string {
  let text = counted(problems.length, 'other problem');
  if (listedCount < problems.length) text += `, ${problems.length - listedCount} not shown`;
  if (problems.some(losesData)) text += ` (! ${LOSES_DATA})`;
  return `${text}:`;
}

function commandFor(result: ScenarioResult, options: LabReportOptions): string {
  const {token, subject, program} = result.shown.failure!;
  return options.commandFor?.(result) ?? replayCommandFor(token, subject, program);
}

function valueLines(
  {values, fullName}: FunctionToFix, {failures: [told]}: Problem, look: Look,
): readonly string[] {
  const lines: string[] = [];
  if (values !== undefined) {
    lines.push('', paintFor(look).bold('Values in problem 1:'));
    lines.push(...values(look));
  }
  if (fullName === undefined) return lines;
  const {token, subject} = told.shown.failure!;
  const command = `${replayCommandFor(token, subject)} --values ${fullName}`;
  return [...lines, tidy(`  All calls: ${command}`, look)];
}

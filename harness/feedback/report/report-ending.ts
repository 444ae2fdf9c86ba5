/**
 * The end of a report: its problems, tests skipped, type errors, points, and the sum.
 *
 * While the search for suspects is still to come, only the part up to the first problem is written.
 * Promises: what to do comes last; the wall clock appears in one line only, 'Took 0.8 s'.
 * Read next: load-report.ts; problem-lines.ts.
 */
import {courseLines, isCourseCopy} from '../../scenario/course/course';
import {canLoseData, capAtHome} from '../../scenario/course/home-score';
import {failedToLoad, headingOf} from '../../scenario/outcome';
import type {LabName, ScenarioResult} from '../../scenario/outcome';
import type {CodeQuote} from '../failure/code-quote';
import type {LabReportOptions} from './lab-report';
import {paintFor, tidy, USUAL_TERMINAL_ROWS} from './look';
import type {PlainTest} from './plain-test';
import {pointLines, stepGainLines} from './point-lines';
import type {ExplainedProblems} from './problem-lines';
import type {QuotingLook} from '../failure/report-quotes';
import type {ScreenRoom} from './screen-sections';
import {sinceLastRun} from './since-last-run';
import type {Verdicts} from './since-last-run';
import {counted, cutAtWord, wrap} from '../../world/text-layout';

/** One screen. */
export const REPORT_LINES_MAX = 45;
/** The first part of a brief report leaves this many lines for the suspects. */
export const SUSPECT_LINES = 5;
const WIDTH = 100;
/** A brief report lists this many type errors beside a problem. */
const TYPE_ERRORS_MAX = 2;

interface Fitting {
  readonly isFitted: boolean;
  readonly typeErrorsMax?: number;
}

export interface TypeErrorLine {
  readonly file: string;
  readonly line: number;
  readonly column: number;
  readonly text: string;
  /** Indented lines that give the cause. */
  readonly more?: readonly string[];
  readonly hint?: string | undefined;
  /** The site's page keeps the code with the error, because the student goes on typing. */
  readonly quote?: CodeQuote | undefined;
}

export interface ReportEnd {
  readonly typeErrors?: readonly TypeErrorLine[];
  /** Wall-clock time of the whole run; the caller measures it. */
  readonly tookMs?: number;
  /** Verdicts of the run before, if somebody watches. */
  readonly before?: Verdicts | undefined;
  /** The default is the problems as the results show them, without further runs. */
  readonly explained?: ExplainedProblems | undefined;
  /** These say how far the student is, and what comes next. */
  readonly nextLines?: readonly string[] | undefined;
}

/** A scenario that was left out, because others ended in a loop or several took long. */
export interface NotRun extends LabName {
  readonly title: string;
  readonly points: number;
  /** The place of the loop, if there is one: 'receive (skeleton/framing.ts:40)'. */
  readonly loop?: string;
  /** True for a long direct test after an endless loop. */
  readonly isAfterLoop?: true;
  readonly needsNode?: true;
}

/** These tests were chosen, but the run stopped before their turn. */
export interface UnreachedTests {
  readonly scenarios: readonly NotRun[];
  readonly plainCount: number;
}

export interface Ending {
  readonly results: readonly ScenarioResult[];
  readonly plainTests: readonly PlainTest[];
  readonly notRun: readonly NotRun[];
  readonly unreached?: UnreachedTests;
  readonly end: ReportEnd;
  readonly options: LabReportOptions & QuotingLook;
  /** True if each lab has had one line with its points, in place of the lines of its tests. */
  readonly hasLabLines: boolean;
  readonly linesUsed: number;
  /** In a run of several tests, this line says that some of them printed. */
  readonly printNotes?: readonly string[];
  /** These lines about a broken step have been printed above the tests. */
  readonly notice?: readonly string[] | undefined;
  /** Set if the first part has been printed, with these problems. Only the rest is then written. */
  readonly told?: ExplainedProblems | undefined;
}

export function endingLines(ending: Ending): string[] {
  const room = findShortRoom(ending.options);
  if (room === undefined) return usualLines(ending);
  const {shortEndingLines} = require('./short-ending') as typeof import('./short-ending');
  return shortEndingLines(ending, room, usualLines);
}

/** Returns undefined unless the report has a last screen, and the terminal is too small for it. */
export function findShortRoom({screen, size}: LabReportOptions): ScreenRoom | undefined {
  if (screen === undefined || size === undefined) return undefined;
  const missingRows = Math.max(0, USUAL_TERMINAL_ROWS - size.rows);
  if (missingRows === 0 && size.columns >= WIDTH) return undefined;
  // The sum takes the report's last row.
  return {rowsMax: screen.rows - missingRows - 1, columns: size.columns};
}

/** The first part has the load errors and the failed unit tests, unless it came early. */
function hasToldOtherFailures({told}: Ending): boolean {
  return told !== undefined && told.isEarly !== true;
}

/** Code that does not load comes first. Its failures and its type errors are not told again. */
function usualLines(ending: Ending): string[] {
  const {results, end, options} = ending;
  const hasStoppedTests = results.some(({shown}) => failedToLoad(shown));
  if (!hasStoppedTests && (end.typeErrors ?? []).length === 0) return linesOfLoadedCode(ending);

  const {findLoadErrors, listOtherTypeErrors, loadReportLines} =
    require('./load-report') as typeof import('./load-report');
  const errors = findLoadErrors(results, end.typeErrors, options.testedSubject);
  const lines = hasToldOtherFailures(ending) ? []
    : loadReportLines(errors, options.readCode ?? (() => undefined), options);
  // A brief report shows only the first few, so the one in the failing code leads.
  const leading = end.explained?.advice?.typeError;
  const typeErrors = listOtherTypeErrors(end.typeErrors ?? [], errors)
    .toSorted((a, b) => Number(b === leading) - Number(a === leading));
  let rest = {...end, typeErrors};
  // The usual lines would only tell the consequences of the broken file.
  if (hasStoppedTests) rest = {...rest, before: undefined, nextLines: reloadLines(ending)};
  const linesUsed = ending.linesUsed + lines.length;
  return [...lines, ...linesOfLoadedCode({...ending, end: rest, linesUsed})];
}

/** Another problem's screen has the command, and so has the ending for a short terminal. */
function reloadLines({results, options}: Ending): readonly string[] {
  if (options.screen === undefined || findShortRoom(options) !== undefined) return [];
  if (results.some(({verdict, shown}) => verdict === 'failed' && !failedToLoad(shown))) return [];
  const {retryLines} = require('./problem-lines') as typeof import('./problem-lines');
  return retryLines('fix the code that does not load', options);
}

function linesOfLoadedCode(ending: Ending): string[] {
  const {end, options, linesUsed} = ending;
  const results = ending.results.filter(({shown}) => !failedToLoad(shown));
  const hasProblems = results.some(({verdict}) => verdict === 'failed');
  if (!hasProblems && (end.typeErrors ?? []).length === 0) return linesWithoutProblems(ending);

  // A run without failures need not wait for these modules.
  const {findProblems} = require('./problems') as typeof import('./problems');
  const {quotingLooks} = require('../failure/report-quotes') as
    typeof import('../failure/report-quotes');
  const explained = end.explained ?? {problems: findProblems(results)};
  // Problem 1 explains the mistake better than an example does, and needs the room.
  const plainTests = ending.plainTests
    .filter(({exampleFile}) => exampleFile === undefined || options.brief !== true);
  const plainFailures = hasToldOtherFailures(ending) ? []
    : spaced(plainFailureBlocks({...ending, plainTests}));
  let lines: string[] = [];
  for (const look of quotingLooks({...explained, typeErrors: end.typeErrors ?? []}, options)) {
    const quoting = {...ending, options: {...options, ...look}};
    if (!hasProblems) return linesWithoutProblems(quoting);
    if (options.screen !== undefined) {
      return [...plainFailures, ...linesForScreen(quoting, explained, options.screen.rows)];
    }
    const {written, countToCome} = linesWithProblems(quoting, explained);
    lines = written.map(line => line.trimEnd());
    if (options.brief !== true || linesUsed + lines.length + countToCome <= REPORT_LINES_MAX) break;
  }
  return [...plainFailures, ...lines];
}

function linesWithoutProblems(ending: Ending): string[] {
  const fitting = {isFitted: false};
  return spaced([
    ...plainFailureBlocks(ending), firstUnwrittenLab(ending), noteLines(ending, fitting),
    ending.end.nextLines ?? [], sumLines(ending, fitting),
  ]);
}

/** `countToCome` estimates the lines of the second part, if only the first is written. */
function linesWithProblems(
  ending: Ending, explained: ExplainedProblems, typeErrorsMax = TYPE_ERRORS_MAX,
): {readonly written: readonly string[]; readonly countToCome: number} {
  const texts = require('./problem-lines') as typeof import('./problem-lines');
  const {end, options, told} = ending;
  const isFitted = options.brief === true;
  const last = spaced([
    [...noteLines(ending, {isFitted, typeErrorsMax}), ...end.nextLines ?? []],
    [...texts.nextStepLines(explained, options), ...sumLines(ending, {isFitted})],
  ]);
  const room = REPORT_LINES_MAX - ending.linesUsed - last.length;
  if (explained.isSearching === true) {
    const written = texts.firstProblemLines(explained, options, room - SUSPECT_LINES);
    const othersRoom = room - SUSPECT_LINES - written.length;
    const others = texts.otherProblemLines(texts.withoutRepaired(explained), othersRoom, options);
    return {written, countToCome: others.length + last.length};
  }
  let problems: readonly string[];
  if (told !== undefined) problems = texts.laterProblemLines({told, explained}, options, room);
  else if (isFitted) problems = texts.briefProblemLines(explained, options, room);
  else problems = texts.allProblemLines(explained, options);
  // A first part that is printed already can give up no line, but the list of type errors can.
  if (told !== undefined && problems.length > room && typeErrorsMax > 1) {
    return linesWithProblems(ending, explained, 1);
  }
  return {written: [...problems, ...last], countToCome: 0};
}

function linesForScreen(ending: Ending, explained: ExplainedProblems, rows: number): string[] {
  const {layOutLastScreen} = require('./last-screen') as typeof import('./last-screen');
  const {end, options} = ending;
  const fitting = {isFitted: true};
  const sums = sumLines(ending, fitting);
  const sum = sums.pop()!;
  const {typeErrors = []} = end;
  // The screen has that error. If there are others, the list counts and shows it too.
  const listed = typeErrors.every(error => error === explained.advice?.typeError) ? [] : typeErrors;
  // A small terminal's last rows go to code that does not load.
  const hasStoppedTests = ending.results.some(({shown}) => failedToLoad(shown));
  const {above, screen} = layOutLastScreen(explained, options, {
    rowsMax: rows - 1, typeErrorsAbove: listed.length, sum,
    shortRoom: hasStoppedTests ? undefined : findShortRoom(options),
  });
  const notes = noteLines({...ending, end: {...end, typeErrors: []}}, fitting);
  return [
    ...spaced([
      [...notes, ...end.nextLines ?? []], sums, typeErrorLines(listed, options, {isFitted: false}),
    ]),
    ...above.map(line => line.trimEnd()),
    ...spaced([screen]),
  ];
}

function noteLines(ending: Ending, fitting: Fitting): string[] {
  const {results, end, options} = ending;
  return [
    ...skippedNotes(ending),
    ...typeErrorLines(end.typeErrors ?? [], options, fitting),
    ...notRunNotes(ending),
    ...unreachedLines(ending),
    ...postponedNotes(options, fitting),
    ...remarkLines(ending),
    ...ending.printNotes ?? [],
    ...sinceLastRun(results, end.before, options, {isComplete: countUnreached(ending) === 0}),
  ];
}

export function postponedNotes(
  options: Omit<LabReportOptions, 'write'>, fitting: {readonly isFitted: boolean},
): readonly string[] {
  const {postponed = []} = options;
  if (postponed.length === 0) return [];
  const {postponedLines} = require('./postponed-lines') as typeof import('./postponed-lines');
  return postponedLines(postponed, fitting).map(line => tidy(line, options));
}

/** @param waiting results of one lab or part. */
export function unwrittenLines(
  waiting: readonly ScenarioResult[], options: LabReportOptions,
): readonly string[] {
  const {notWrittenLines} = require('./not-written') as typeof import('./not-written');
  return notWrittenLines(waiting, options.labNames ?? new Map())
    .map(line => tidy(`  ${line}`, options));
}

function firstUnwrittenLab({results, hasLabLines, options}: Ending): readonly string[] {
  const waiting = results.filter(({verdict}) => verdict === 'not written');
  if (!hasLabLines || waiting.length === 0) return [];
  if (results.some(({lab, shown}) => failedToLoad(shown) && lab <= waiting[0]!.lab)) return [];
  const heading = headingOf(waiting[0]!);
  const ofLab = waiting.filter(result => headingOf(result) === heading);
  return [paintFor(options).bold(tidy(heading, options)), '', ...unwrittenLines(ofLab, options)];
}

/** A test may pass with a remark, which must not get lost with its line. */
function remarkLines({results, hasLabLines, options}: Ending): readonly string[] {
  const [first, ...others] =
    results.filter(({verdict, shown}) => verdict === 'passed' && shown.remark !== undefined);
  if (!hasLabLines || first === undefined) return [];
  const more = others.length === 0 ? '' : ` (and ${others.length} more)`;
  return wrap(tidy(`Passed with a note: ${first.name}${more}. ${first.shown.remark}`, options),
    WIDTH);
}

/** Tests that are no scenarios have no rule to group them by, so each is told in full. */
function plainFailureBlocks({plainTests, options}: Ending): readonly (readonly string[])[] {
  const failed = plainTests.filter(({state}) => state === 'failed');
  if (failed.length === 0) return [];
  const {plainFailureLines} = require('./plain-test') as typeof import('./plain-test');
  return failed.map((test, position) => plainFailureLines(test, position + 1, options));
}

function spaced(blocks: readonly (readonly string[])[]): string[] {
  return blocks.filter(block => block.length > 0).flatMap(block => ['', ...block])
    .map(line => line.trimEnd());
}

function skippedNotes({plainTests, options}: Ending): readonly string[] {
  const skipped = plainTests.filter(test => test.state === 'skipped');
  if (skipped.length === 0) return [];
  const {skippedLines} = require('./not-run-lines') as typeof import('./not-run-lines');
  return skippedLines(skipped).map(line => tidy(line, options));
}

function notRunNotes({notRun, options}: Ending): readonly string[] {
  if (notRun.length === 0) return [];
  const {notRunLines} = require('./not-run-lines') as typeof import('./not-run-lines');
  return notRunLines(notRun, options.verboseCommand).map(line => tidy(line, options));
}

/** A run of picked tests, or one that --bail has cut short, does not know a lab's score. */
export function knowsScore(run: Pick<Ending, 'options' | 'unreached'>): boolean {
  const hasBailed = run.options.bails === true && countUnreached(run) > 0;
  return !hasBailed && run.options.isSelection !== true;
}

function countUnreached({unreached}: Pick<Ending, 'unreached'>): number {
  return unreached === undefined ? 0 : unreached.scenarios.length + unreached.plainCount;
}

function unreachedLines(ending: Ending): readonly string[] {
  const count = countUnreached(ending);
  if (count === 0) return [];
  const reason = ending.options.bails === true
    ? '--bail stops after the first failure' : 'a unit test or a hook has stopped the run';
  return [`${counted(count, 'test')} did not run, because ${reason}.`];
}

export function typeErrorLines(
  errors: readonly TypeErrorLine[], look: QuotingLook,
  {isFitted, typeErrorsMax = TYPE_ERRORS_MAX}: Fitting,
): string[] {
  if (errors.length === 0) return [];
  const shown = isFitted ? errors.slice(0, typeErrorsMax) : errors;
  const hidden = shown.length < errors.length ? `, ${errors.length - shown.length} not shown` : '';
  const heading = `${counted(errors.length, 'type error')} (the tests ran anyway)${hidden}:`;
  const lines = [paintFor(look).bold(heading)];
  const {paintQuote} = require('../failure/report-quotes') as
    typeof import('../failure/report-quotes');
  for (const error of shown) {
    const {file, line, column, text, more = []} = error;
    lines.push(`  ${file}:${line}:${column}  ${tidy(text, look)}`);
    if (!isFitted) lines.push(...more.map(cause => `    ${tidy(cause, look)}`));
    lines.push(...paintQuote(look.quotes?.ofTypeErrors.get(error), look, {indent: 4}));
  }
  for (const hint of new Set(shown.map(error => error.hint))) {
    if (hint) lines.push(tidy(`  Hint    ${hint} See docs/typescript.md.`, look));
  }
  return lines;
}

function sumLines(ending: Ending, {isFitted}: {readonly isFitted: boolean}): string[] {
  const paint = paintFor(ending.options);
  const {results, plainTests, notRun, end, options: {postponed = []}} = ending;
  const later = postponed.length === 0 ? '' : `, ${postponed.length} postponed`;
  const passed = results.filter(result => result.verdict === 'passed').length
    + plainTests.filter(test => test.state === 'passed').length;
  const skippedTests = plainTests.filter(test => test.state === 'skipped').length;
  const skipped = skippedTests + notRun.length + countUnreached(ending);
  const failed = results.length + plainTests.length - passed - skippedTests;
  const sum = `${passed} passed, ${failed} failed${skipped === 0 ? '' : `, ${skipped} skipped`}`;
  const waiting = results.filter(({verdict}) => verdict === 'not written').length;
  let colour = failed === waiting ? paint.yellow : paint.red;
  if (failed === 0) colour = paint.green;
  let counts = [...unwrittenLine(ending, failed), paint.bold(colour(sum + later))];
  // Scripts read the last line of a run of all labs, or with --verbose, so that keeps its form.
  const isOnlyWaiting = waiting > 0 && waiting === failed && countUnreached(ending) === 0;
  if (isOnlyWaiting && ending.options.brief && !ending.options.isSummary) {
    counts = [paint.bold(`${passed} passed, ${waiting} to go${later}`)];
  }
  const withoutVerdict = [...notRun, ...ending.unreached?.scenarios ?? [], ...postponed];
  const earned = knowsScore(ending) ? pointLines(results, withoutVerdict, plainTests) : [];
  const gains = knowsScore(ending) ? stepGainLines([...results, ...withoutVerdict]) : [];
  const reasons = [...gains, ...courseCapLines(results)];
  const labs = results.filter(({verdict}) => !isFitted || verdict === 'failed').map(({lab}) => lab);
  // Beside a problem there is room for one due date, and none for the rule about late work.
  const dates = courseLines([...new Set(labs)]).slice(0, isFitted ? 1 : undefined);
  return [
    ...[...ending.hasLabLines ? earned.slice(-1) : earned, ...reasons, ...dates]
      .map(line => tidy(line, ending.options)),
    ...end.tookMs === undefined ? [] : [`Took ${(end.tookMs / 1000).toFixed(1)} s`],
    ...counts,
  ];
}

function courseCapLines(results: readonly ScenarioResult[]): readonly string[] {
  const capped = results.filter(({lab, points}) => points > 0 && capAtHome(lab) !== undefined);
  const hasCourse = isCourseCopy();
  // Without a course there is no grading to prepare for, so the cap shows only when it applies.
  if (capped.length === 0 || (!hasCourse && !capped.some(canLoseData))) return [];
  const {capLines} = require('./cap-lines') as typeof import('./cap-lines');
  return capLines(capped, capAtHome(capped[0]!.lab)!, {hasCourse});
}

function unwrittenLine({results, options}: Ending, failed: number): string[] {
  const names = results.flatMap(({shown}) => shown.notWritten?.functionName ?? []);
  const unwritten = names.length;
  if (unwritten === 0) return [];
  if (unwritten === failed) {
    const who = ['', 'The one failed test waits', 'Both failed tests wait'][unwritten]
      ?? `All ${failed} failed tests wait`;
    return [`${who} for functions not written yet.`];
  }
  const text = `${unwritten} of the ${failed} failed tests wait for functions not written ` +
    `yet: ${[...new Set(names)].join(', ')}`;
  return [cutAtWord(tidy(text, options), WIDTH, tidy('…', options))];
}

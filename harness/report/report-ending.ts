/**
 * The end of a report: failures in full, tests skipped, type errors, points, and the sum.
 *
 * Promises: what to do comes last; the wall clock appears in one line only, 'Took 0.8 s'.
 * Read next: told-failures.ts.
 */
import {capInCourse, courseLines} from '../scenario/course';
import type {FixFirst} from '../scenario/fix-first';
import {allLabs} from '../scenario/labs';
import {headingOf} from '../scenario/outcome';
import type {LabName, ScenarioResult} from '../scenario/outcome';
import type {NumberedFailure} from './failures-alike';
import type {LabReportOptions} from './lab-report';
import type {Look, Paint} from './look';
import {paintFor, tidy} from './look';
import type {PlainTest} from './plain-test';
import {sinceLastRun} from './since-last-run';
import type {Verdicts} from './since-last-run';
import {alignColumns, counted} from '../world/text-layout';

export interface TypeErrorLine {
  readonly file: string;
  readonly line: number;
  readonly column: number;
  readonly text: string;
  /** Indented lines that give the cause. */
  readonly more?: readonly string[];
}

export interface ReportEnd {
  readonly typeErrors?: readonly TypeErrorLine[];
  /** Wall-clock time of the whole run; the caller measures it. */
  readonly tookMs?: number;
  /** Verdicts of the run before, if somebody watches. */
  readonly before?: Verdicts | undefined;
  /** The function or lab to mend before all else, if it is known. */
  readonly fixFirst?: FixFirst | undefined;
}

/** A scenario that was left out, because three others ended in one loop or several took long. */
export interface NotRun extends LabName {
  readonly title: string;
  readonly points: number;
  /** The place of the loop, if there is one: 'receive (skeleton/framing.ts:40)'. */
  readonly loop?: string;
}

interface Ending {
  readonly results: readonly ScenarioResult[];
  readonly plainTests: readonly PlainTest[];
  readonly notRun: readonly NotRun[];
  readonly end: ReportEnd;
  readonly options: LabReportOptions;
}

/** Loads the text of failures: a run without any need not wait for it. */
export function failureTexts(): typeof import('./told-failures') {
  return require('./told-failures') as typeof import('./told-failures');
}

export function failuresInFull(
  failures: readonly NumberedFailure[], options: LabReportOptions, fixFirst?: FixFirst,
): string[] {
  return failures.length === 0 ? []
    : spaced(failureTexts().toldFailures(failures, options, fixFirst));
}

/** A failure again, in few steps. */
export function inShortLines(
  {number, result}: NumberedFailure, lines: readonly string[], look: Look,
): string[] {
  const title = tidy(result?.title ?? '', look);
  return spaced([[`  ${number}) ${title}:`, ...lines.map(line => `     ${line}`)]]);
}

export function endingLines(ending: Ending): string[] {
  const paint = paintFor(ending.options);
  return spaced([
    skippedLines(ending.plainTests).map(line => tidy(line, ending.options)),
    typeErrorLines(ending.end.typeErrors ?? [], ending.options, paint),
    notRunLines(ending.notRun).map(line => tidy(line, ending.options)),
    sinceLastRun(ending.results, ending.end.before, ending.options),
    ending.end.fixFirst === undefined ? []
      : failureTexts().fixFirstLines(ending.end.fixFirst, ending.options),
    sumLines(ending, paint),
  ]);
}

function spaced(blocks: readonly (readonly string[])[]): string[] {
  return blocks.filter(block => block.length > 0).flatMap(block => ['', ...block])
    .map(line => line.trimEnd());
}

function skippedLines(tests: readonly PlainTest[]): string[] {
  const skipped = tests.filter(test => test.state === 'skipped');
  if (skipped.length === 0) return [];
  const reasons = new Set(skipped.map(({reason}) => reason));
  return ['Skipped:', ...alignColumns([...reasons].flatMap(reason => {
    const names = skipped.filter(test => test.reason === reason)
      .map(({path, title}) => [...path, title].join(' · '));
    const isCounted = reason !== undefined && names.length > 3;
    return (isCounted ? [`${names.length} tests`] : names)
      .map(name => ['', name, reason ?? 'no reason given']);
  }))];
}

function notRunLines(notRun: readonly NotRun[]): readonly string[] {
  return [...new Set(notRun.map(({loop}) => loop))].flatMap(loop => {
    const alike = notRun.filter(one => one.loop === loop);
    if (loop !== undefined) {
      return `${counted(alike.length, 'scenario')} did not run: three others were stopped at the ` +
        `same line, in ${loop}.`;
    }
    const worth = points(alike.reduce((sum, one) => sum + one.points, 0));
    return [
      `${counted(alike.length, 'long test')} for ${worth} of the points did not run, because ` +
        'several failures were slow or had to be stopped.',
      'To run all tests, add --verbose.',
    ];
  });
}

function typeErrorLines(
  errors: readonly TypeErrorLine[], look: Look, paint: Paint,
): string[] {
  if (errors.length === 0) return [];
  return [
    paint.bold(`${counted(errors.length, 'type error')} (the tests ran anyway):`),
    ...errors.flatMap(({file, line, column, text, more = []}) => [
      `  ${file}:${line}:${column}  ${tidy(text, look)}`,
      ...more.map(cause => `    ${tidy(cause, look)}`),
    ]),
  ];
}

function sumLines(ending: Ending, paint: Paint): string[] {
  const {results, plainTests, notRun, end} = ending;
  const passed = results.filter(result => result.verdict === 'passed').length
    + plainTests.filter(test => test.state === 'passed').length;
  const skippedTests = plainTests.filter(test => test.state === 'skipped').length;
  const skipped = skippedTests + notRun.length;
  const failed = results.length + plainTests.length - passed - skippedTests;
  const unwritten = results.filter(result => result.verdict === 'not written').length;
  const sum = `${passed} passed, ${failed} failed${skipped === 0 ? '' : `, ${skipped} skipped`}`;
  const earned = pointLines(results, notRun);
  // A summary has given the points of each lab already, unless a lab has failed.
  const isTold = ending.options.isSummary === true && failed === 0;
  return [
    ...[...isTold ? earned.slice(-1) : earned, ...courseCapLines(results),
      ...courseLines([...new Set(results.map(({lab}) => lab))])]
      .map(line => tidy(line, ending.options)),
    ...end.tookMs === undefined ? [] : [`Took ${(end.tookMs / 1000).toFixed(1)} s`],
    ...unwrittenLine(unwritten, failed),
    paint.bold(failed === 0 ? paint.green(sum) : paint.red(sum)),
  ];
}

function courseCapLines(results: readonly ScenarioResult[]): readonly string[] {
  const capped = results.filter(({lab, points}) => points > 0 && capInCourse(lab) !== undefined);
  if (capped.length === 0) return [];
  const {capLines} = require('./cap-lines') as typeof import('./cap-lines');
  return capLines(capped, capInCourse(capped[0]!.lab)!);
}

function unwrittenLine(unwritten: number, failed: number): string[] {
  if (unwritten === 0) return [];
  if (unwritten === failed) {
    const who = ['', 'The one failed scenario waits', 'Both failed scenarios wait'][unwritten]
      ?? `All ${failed} failed scenarios wait`;
    return [`${who} for functions not written yet.`];
  }
  return [`${unwritten} of the ${failed} failed scenarios wait for functions not written yet.`];
}

/** Points of each lab, and their sum if there are several. Electives have a sum of their own. */
function pointLines(
  results: readonly ScenarioResult[], notRun: readonly NotRun[],
): string[] {
  const electives = new Set(allLabs().filter(({elective}) => elective !== undefined)
    .map(({number}) => number));
  const labs = new Map<string, {got: number; of: number; isElective: boolean}>();
  const scenarios: readonly (NotRun | ScenarioResult)[] = [...results, ...notRun];
  for (const result of scenarios.filter(({isHidden}) => isHidden !== true)) {
    const sum = labs.get(headingOf(result)) ??
      {got: 0, of: 0, isElective: electives.has(result.lab)};
    sum.of += result.points;
    if ('verdict' in result && result.verdict === 'passed') sum.got += result.points;
    labs.set(headingOf(result), sum);
  }
  const rows = [...labs].filter(([, {of}]) => of > 0);
  const sums = [false, true].flatMap(which => {
    const some = rows.filter(([, {isElective}]) => isElective === which);
    if (some.length === 0) return [];
    const [got, of] = (['got', 'of'] as const).map(part =>
      points(some.reduce((sum, [, lab]) => sum + lab[part], 0)));
    return [`${got} of ${of}`];
  });
  if (sums.length === 0) return [];
  const all = sums.length === 1 ? `${sums[0]} points` : `${sums[0]} points, electives ${sums[1]}`;
  if (rows.length === 1) return [all];
  return [...alignColumns(rows.map(([lab, {got, of}]) => (
    [lab, points(got), 'of', points(of)]
  )), ['left', 'right', 'left', 'right']), all];
}

/** Points may be halves; sums of them must not show what binary fractions do. */
function points(count: number): string {
  return String(Math.round(count * 100) / 100);
}

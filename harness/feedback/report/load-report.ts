/**
 * The short report on code that does not load: the place, the code there, and what to do.
 *
 * No test has anything to do with such a failure, so the report has no title, state or replay.
 * Promises: each broken file is told once, however many tests it has stopped.
 * Read next: scenario/errors/broken-file.ts, which finds the texts; report-ending.ts.
 */
import type {ScenarioResult} from '../../scenario/outcome';
import type {Subject} from '../../scenario/subject';
import type {BrokenFile, FailureParts} from '../../world/lab-failure';
import {counted, wrap} from '../../world/text-layout';
import type {CodeQuote, CodeReader} from '../failure/code-quote';
import {paintFor, tidy} from './look';
import type {Look} from './look';
import {paintQuote, quoteBrokenFile} from '../failure/report-quotes';

const WIDTH = 95;
const HINT_LABEL = 'Hint    ';

export interface LoadError extends Pick<FailureParts, 'claim' | 'hint'> {
  readonly brokenFile: BrokenFile;
  /** The number of tests that it has stopped. */
  readonly testCount: number;
}

/**
 * A box stops at the first broken file, so the type check adds the others that do not parse.
 *
 * @param suspected the files with type errors.
 */
export function findLoadErrors(
  results: readonly ScenarioResult[], suspected: readonly {readonly file: string}[] = [],
  subject?: Subject,
): readonly LoadError[] {
  const stopped = results.flatMap(({shown}) => shown.failure?.parts ?? [])
    .filter(({brokenFile}) => brokenFile !== undefined);
  const errors = [...Map.groupBy(stopped, loadErrorKey).values()].map((alike): LoadError => {
    const {claim, hint, brokenFile} = alike[0]!;
    return {claim, ...hint && {hint}, brokenFile: brokenFile!, testCount: alike.length};
  });
  for (const file of new Set(suspected.map(error => error.file))) {
    if (subject === undefined || isReported(file, errors)) continue;
    // Graded pages use this file too, and never get here.
    const {explainUnparsedFile} =
      require('../../scenario/errors/broken-file') as
        typeof import('../../scenario/errors/broken-file');
    const texts = explainUnparsedFile(file, subject);
    if (texts !== undefined) errors.push({...texts, testCount: 0});
  }
  return errors;
}

/** Claims may differ for one mistake: each test misses another export of an empty file. */
function loadErrorKey({claim, hint, brokenFile}: FailureParts): string {
  return JSON.stringify([brokenFile?.file, brokenFile?.line, hint ?? claim]);
}

/** After a test has been stopped, type errors are mostly the consequences of the broken file. */
export function listOtherTypeErrors<Item extends {readonly file: string}>(
  typeErrors: readonly Item[], errors: readonly LoadError[],
): readonly Item[] {
  if (errors.some(({testCount}) => testCount > 0)) return [];
  return typeErrors.filter(({file}) => !isReported(file, errors));
}

function isReported(file: string, errors: readonly LoadError[]): boolean {
  return errors.some(({brokenFile}) => brokenFile.file === file);
}

export function loadErrorLines(
  {claim, hint}: Pick<FailureParts, 'claim' | 'hint'>, quote: CodeQuote | undefined, look: Look,
): string[] {
  const paint = paintFor(look);
  const claimLines = wrap(tidy(claim, look), WIDTH).map(line => paint.bold(paint.red(line)));
  const hintLines = hint === undefined ? [] : wrap(tidy(hint, look), WIDTH - HINT_LABEL.length);
  return [
    ...claimLines, ...paintQuote(quote, look, {indent: 2, width: WIDTH}),
    ...hintLines.map((line, position) =>
      (position === 0 ? paint.bold(HINT_LABEL) : ' '.repeat(HINT_LABEL.length)) + line),
  ];
}

/** Puts a quote into a report that was written without one. */
export function withLoadQuote(text: string, quote: CodeQuote | undefined, look: Look): string {
  const lines = text.split('\n');
  const hintAt = lines.findIndex(line => line.startsWith(HINT_LABEL));
  const rows = paintQuote(quote, look, {indent: 2, width: WIDTH});
  return lines.toSpliced(hintAt === -1 ? lines.length : hintAt, 0, ...rows).join('\n');
}

/** Returns no sentence if no test of this run needed the file. */
export function describeStoppedTests(testCount: number): readonly string[] {
  return testCount === 0 ? [] : [`${counted(testCount, 'test')} cannot pass until this is fixed.`];
}

/** Each report follows an empty line. */
export function loadReportLines(
  errors: readonly LoadError[], read: CodeReader, look: Look,
): string[] {
  return errors.flatMap(error => [
    '', ...loadErrorLines(error, quoteBrokenFile(error.brokenFile, read), look),
    ...describeStoppedTests(error.testCount),
  ]);
}

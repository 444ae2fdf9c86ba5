/**
 * Tests that are no scenarios: the kit's own and the students'. One line each, a short failure.
 *
 * Promises: a failure says what differs and where, and shows only frames of the project's files.
 * Read next: lab-report.ts.
 */
import {isOfPackage} from '../../host/of-package';
import {isStackLine, withoutCompilerHelpers} from '../../host/stack-frames';
import {path} from '../../host/surroundings';
import {LabFailure} from '../../world/lab-failure';
import {findQuote} from '../failure/code-quote';
import type {CodeReader} from '../failure/code-quote';
import type {Look} from './look';
import {paintFor, tidy} from './look';
import {renderParts, withQuote} from '../failure/render-failure';
import {paintQuote} from '../failure/report-quotes';
import {wrap} from '../../world/text-layout';

const FRAMES_SHOWN = 5;
const MESSAGE_LINES = 12;
const WIDTH = 95;

export interface PlainTest {
  /** The names of the suites around it, outermost first. */
  readonly path: readonly string[];
  readonly title: string;
  readonly state: 'passed' | 'failed' | 'skipped';
  readonly error?: unknown;
  /** A failed test has the path of its file here, if mocha knows it. */
  readonly file?: string;
  /** Why it was skipped. */
  readonly reason?: string;
  /** The name of the kit's part that it tests. */
  readonly part?: string;
  /** A lab's example has its file here: 'tests/4-commit/commit.test.ts'. */
  readonly exampleFile?: string;
}

export function plainFailureLines(
  test: PlainTest, number: number, look: Look & {readonly readCode?: CodeReader},
): readonly string[] {
  return [
    `  ${number}) ${tidy(test.path.join(', '), look)}`,
    `       ${paintFor(look).bold(tidy(test.title, look))}:`,
    ...renderError(test.error, look, look.readCode).map(line => `     ${line}`),
  ];
}

/** The lines of a failed test, not indented. */
export function renderError(error: unknown, look: Look, read?: CodeReader): string[] {
  if (!(error instanceof Error)) return [tidy(`thrown: ${String(error)}`, look)];
  const stack = error.stack ?? '';
  const quote = read && findQuote(projectFrames(stack, {...look, plain: false}), read);
  const frames = withQuote(projectFrames(stack, look), quote, look);
  if (error instanceof LabFailure) return [...renderParts(error.parts, look), ...frames];
  const message = error.message === '' ? error.name : error.message;
  const lines = message.split('\n').slice(0, MESSAGE_LINES)
    .flatMap(line => wrap(tidy(line, look), WIDTH));
  return [...lines, ...difference(error, look), ...frames];
}

/** Mocha's own reporters print a stack as it is, so the quote goes below its frame. */
export function stackWithQuote(stack: string, look: Look, read: CodeReader): string {
  const lines = withoutCompilerHelpers(stack.split('\n'));
  for (const [position, line] of lines.entries()) {
    const quote = isStackLine(line) ? findQuote([line], read) : undefined;
    if (quote === undefined) continue;
    const rows = paintQuote(quote, look, {indent: 6, width: WIDTH});
    return lines.toSpliced(position + 1, 0, ...rows).join('\n');
  }
  return stack;
}

/** The first line where two long texts differ: what a reader of a golden file looks for. */
function difference(error: Error, look: Look): string[] {
  const {actual, expected} = error as {readonly actual?: unknown; readonly expected?: unknown};
  const [got, wanted] = [textOf(actual), textOf(expected)];
  if (got === wanted || !`${got}${wanted}`.includes('\n')) return [];
  const gotLines = got.split('\n');
  const wantedLines = wanted.split('\n');
  const at = wantedLines.findIndex((line, position) => line !== gotLines[position]);
  const first = at === -1 ? wantedLines.length : at;
  return [
    `The first difference is in line ${first + 1}:`,
    `  wanted  ${shownLine(wantedLines[first], look)}`,
    `  got     ${shownLine(gotLines[first], look)}`,
  ];
}

function shownLine(line: string | undefined, look: Look): string {
  return line === undefined ? '(the end)' : tidy(line, look);
}

function textOf(value: unknown): string {
  return typeof value === 'string' ? value : JSON.stringify(value, null, 2) ?? '';
}

/** Frames outside packages and Node.js, with paths from the project's folder. */
export function projectFrames(stack: string, look: Look): string[] {
  const root = `${path.resolve()}/`;
  return withoutCompilerHelpers(stack.split('\n'))
    .filter(isStackLine)
    .filter(line => !isOfPackage(line) && !/node:|[( ]<anonymous>|\(native\)/.test(line))
    .slice(0, FRAMES_SHOWN)
    .map(line => ` ${tidy(line.trim(), look).replace('file://', '').replace(root, '')}`);
}

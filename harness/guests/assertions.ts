/**
 * Reads a failed assertion of chai, sinon or Node.js, and writes compared values for a diff.
 *
 * Promises: it loads none of those packages, and runs in a box too.
 * Read next: scenario/failed-assertion.ts; direct/direct-guest.ts; scenario/mocha-bridge.ts.
 */
import {isOfPackage} from '../host/of-package';
import {path, root, scripts} from '../host/surroundings';

/** Sinon's error has the second name. */
const ERROR_NAMES = ['AssertionError', 'AssertError'];
/** This captures the file and the line in '    at body (/kit/tests/my.spec.ts:12:5)'. */
const FRAME = /^\s+at (?:async )?(?:[^/\\]*? \()?((?:\/|[A-Za-z]:\\).*):(\d+):\d+\)?$/;
const HARNESS = path.join(root, 'harness', path.sep);
/** Sinon colours the arguments in its messages. */
const COLOUR = /\u001b\[[\d;]*m/g;
const MESSAGE_LENGTH_MAX = 400;
const DEPTH_MAX = 12;

/** Mocha shows a diff only for two values of one type, so both are texts. */
export interface ComparedTexts {
  readonly actual: string;
  readonly expected: string;
}

export interface FailedAssertion {
  /** The message on one line, without a full stop. */
  readonly message: string;
  readonly compared?: ComparedTexts | undefined;
}

interface AssertionError extends Error {
  readonly actual?: unknown;
  readonly expected?: unknown;
  readonly showDiff?: boolean;
}

export function isAssertionError(error: unknown): error is AssertionError {
  return error instanceof Error && ERROR_NAMES.includes(error.name);
}

export function readAssertion(error: AssertionError): FailedAssertion {
  const line = error.message.replace(COLOUR, '').replace(/\s*\n\s*/g, ' ').trim();
  const message = line.length > MESSAGE_LENGTH_MAX
    ? `${line.slice(0, MESSAGE_LENGTH_MAX)}…` : line.replace(/\.$/, '');
  const {actual, expected, showDiff} = error;
  if (showDiff === false) return {message};
  return {message, compared: textsForDiff({actual, expected})};
}

/** Finds the innermost line of an error's stack that is neither a package's nor the harness's. */
export function findAssertingLine({stack = ''}: Error): {file: string; line: number} | undefined {
  for (const frame of scripts.mapStack(stack).split('\n')) {
    const [, file, line] = FRAME.exec(frame) ?? [];
    if (file === undefined || isOfPackage(file) || file.startsWith(HARNESS)) continue;
    return {file, line: Number(line)};
  }
  return undefined;
}

/** Two strings stay as they are. The result is undefined if a diff would show nothing. */
export function textsForDiff(
  {actual, expected}: {readonly actual: unknown; readonly expected: unknown},
): ComparedTexts | undefined {
  const texts = typeof actual === 'string' && typeof expected === 'string'
    ? {actual, expected} : {actual: writeValue(actual, []), expected: writeValue(expected, [])};
  return texts.actual === texts.expected ? undefined : texts;
}

/** Writes one member on each line, with sorted keys. JSON would hide NaN, undefined and a Set. */
function writeValue(value: unknown, outer: readonly object[]): string {
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value === 'function') return `[Function ${value.name}]`;
  if (typeof value !== 'object' || value === null) return String(value);
  if (value instanceof Error || value instanceof RegExp) return String(value);
  if (value instanceof Date) return `Date(${value.getTime()})`;
  if (outer.includes(value)) return '[Circular]';
  if (outer.length === DEPTH_MAX) return '…';
  const write = (member: unknown): string => writeValue(member, [...outer, value]);
  if (Symbol.iterator in value) {
    const kind = Array.isArray(value) ? '' : `${value.constructor.name} `;
    return `${kind}[${writeLines(Array.from(value as Iterable<unknown>, write))}]`;
  }
  const fields = Object.keys(value).sort()
    .map(key => `${JSON.stringify(key)}: ${write(Reflect.get(value, key))}`);
  return `{${writeLines(fields)}}`;
}

function writeLines(members: readonly string[]): string {
  if (members.length === 0) return '';
  return `\n${members.join('\n').replace(/^/gm, '  ')}\n`;
}

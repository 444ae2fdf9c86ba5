/**
 * Reads a failed assertion of chai, sinon or Node.js, and writes compared values for a diff.
 *
 * Promises: it loads none of those packages, and runs in a box too. A message has no frame of a
 * stack and no source of a test, and it is the same on every version of Node.js.
 * Read next: scenario/errors/failed-assertion.ts; direct/direct-guest.ts; scenario/mocha-bridge.ts.
 */
import {isOfPackage} from '../host/of-package';
import {parseStack} from '../host/stack-frames';
import {path, root, scripts} from '../host/surroundings';
import type {Comparison, Fact} from '../world/lab-failure';

/** Sinon's error has the second name. */
const ERROR_NAMES = ['AssertionError', 'AssertError'];
const HARNESS = path.join(root, 'harness', path.sep);
/** Sinon colours the arguments in its messages. */
const COLOUR = /\u001b\[[\d;]*m/g;
const PLACE = String.raw`(?:(?:file:|node:|/|\\\\|[A-Za-z]:\\).*?|\S+\.[cm]?[jt]s):\d+:\d+`;
const NAMED_PLACE = String.raw`\S+ (?:\[as \S+\] )?\((?:${PLACE}|<anonymous>|index \d+)\)`;
/** Sinon adds the caller's frame to each call that it lists, and the stack to each error. */
const FRAME_IN_MESSAGE =
  new RegExp(String.raw`\s+at (?:async |new )?(?:${NAMED_PLACE}|${PLACE})`, 'g');
/** Chai writes a large value as '{ a: 1, …(2) }', '{ Object (a, b) }' or '[ Array(9) ]'. */
const SHORTENED_VALUE = /…|Object \(|Array\(/;
/** Chai and Node.js give these names to a check that two values are equal. */
const EQUALITY = /^(==|strictEqual|deepEqual|deepStrictEqual)$/;
const VERBS_BY_OPERATOR: Readonly<Record<string, string>> = {
  '==': 'equal', 'strictEqual': 'equal', '!=': 'not equal', 'notStrictEqual': 'not equal',
  'deepEqual': 'deeply equal', 'deepStrictEqual': 'deeply equal',
  'notDeepEqual': 'not deeply equal', 'notDeepStrictEqual': 'not deeply equal',
  'match': 'match', 'doesNotMatch': 'not match',
};
const MESSAGE_LENGTH_MAX = 400;
/** Chai's messages have the same limit. */
const VALUE_IN_MESSAGE_LENGTH_MAX = 40;
const DIFFERENCE_LENGTH_MAX = 160;
/** Two long texts are shown from this many characters before their first difference. */
const CONTEXT_LENGTH = 20;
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
  /** These show the first difference, if the message has shortened the values. */
  readonly facts: readonly Fact[];
}

interface AssertionError extends Error {
  readonly actual?: unknown;
  readonly expected?: unknown;
  readonly showDiff?: boolean;
  readonly operator?: string;
  /** Only Node's error has this field. */
  readonly generatedMessage?: boolean;
}

export function isAssertionError(error: unknown): error is AssertionError {
  return error instanceof Error && ERROR_NAMES.includes(error.name);
}

export function readAssertion(error: AssertionError): FailedAssertion {
  const text = error.generatedMessage === undefined ? error.message : rewriteNodesMessage(error);
  const line = onOneLine(text.replace(COLOUR, '').replace(FRAME_IN_MESSAGE, ''));
  const message = line.length > MESSAGE_LENGTH_MAX
    ? `${line.slice(0, MESSAGE_LENGTH_MAX)}…` : line.replace(/\.$/, '');
  const {actual, expected, showDiff, operator = ''} = error;
  const compared = showDiff === false ? undefined : textsForDiff({actual, expected});
  const needsFacts =
    compared !== undefined && EQUALITY.test(operator) && SHORTENED_VALUE.test(message);
  return {message, compared, facts: needsFacts ? showDifference(actual, expected, []) : []};
}

/** Node's own text may quote the test's source, and it changes from version to version. */
function rewriteNodesMessage(error: AssertionError): string {
  const {actual, expected, operator = '', generatedMessage} = error;
  const [got, wanted] =
    [actual, expected].map(value => writeInline(value, VALUE_IN_MESSAGE_LENGTH_MAX));
  const isOk = operator === '==' && expected === true && !actual;
  const verb = VERBS_BY_OPERATOR[operator];
  const finding = verb && `expected ${got} to ${isOk ? 'be truthy' : `${verb} ${wanted}`}`;
  const thrown = actual instanceof Error ? `, because the error was ${String(actual)}` : '';
  if (generatedMessage === true) return finding ?? `assert.${operator}() failed${thrown}`;
  // Newer versions add a diff below the test's own message.
  const [label = ''] = error.message.split('\n');
  return finding === undefined ? label : `${label}: ${finding}`;
}

/** @param keys lead from the whole values to these two. */
function showDifference(actual: unknown, expected: unknown, keys: readonly string[]): Fact[] {
  if (keys.length < DEPTH_MAX && isObject(actual) && isObject(expected)) {
    const membersAt = (key: string): Comparison =>
      ({actual: Reflect.get(actual, key), expected: Reflect.get(expected, key)});
    const key = [...Object.keys(expected), ...Object.keys(actual)]
      .find(one => textsForDiff(membersAt(one)) !== undefined);
    if (key !== undefined && Array.isArray(actual) === Array.isArray(expected)) {
      const members = membersAt(key);
      return showDifference(members.actual, members.expected, [...keys, key]);
    }
  }
  const name = `value${keys.map(writeKey).join('')}`;
  const got = writeInline(actual);
  const wanted = writeInline(expected);
  const isLong = Math.max(got.length, wanted.length) > DIFFERENCE_LENGTH_MAX;
  const start = isLong ? got.split('').findIndex((unit, at) => unit !== wanted[at]) : 0;
  const show = (text: string): string => {
    const rest = start > CONTEXT_LENGTH ? `…${text.slice(start - CONTEXT_LENGTH)}` : text;
    return shorten(rest, DIFFERENCE_LENGTH_MAX);
  };
  return [
    {who: 'Expected', what: `${name} is ${show(wanted)}`},
    {who: 'Got', what: `${name} is ${show(got)}`},
  ];
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}

function writeKey(key: string): string {
  if (/^\d+$/.test(key)) return `[${key}]`;
  return /^\w+$/.test(key) ? `.${key}` : `[${JSON.stringify(key)}]`;
}

function writeInline(value: unknown, lengthMax = Infinity): string {
  const text = writeValue(value, []).replace(/(?<=[[{])\n *|\n *(?=[\]}])/g, '');
  return shorten(text.replace(/\n */g, ', '), lengthMax);
}

function shorten(text: string, lengthMax: number): string {
  return text.length > lengthMax ? `${text.slice(0, lengthMax)}…` : text;
}

function onOneLine(text: string): string {
  return text.replace(/\s*\n\s*/g, ' ').trim();
}

/** Finds the innermost line of an error's stack that is neither a package's nor the harness's. */
export function findAssertingLine({stack = ''}: Error): {file: string; line: number} | undefined {
  for (const {file, line} of parseStack(scripts.mapStack(stack))) {
    if (!isOfPackage(file) && !file.startsWith(HARNESS)) return {file, line};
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

/**
 * Compares a value with the one that a direct test expects, and writes both as code.
 *
 * Promises: an object may have more keys than the expected one, unless that is empty.
 * Read next: case-run.ts.
 */
import {Choice} from './direct-test';

export interface Difference {
  /** The path to the wrong value: 'results.term'. */
  readonly name: string;
  readonly expected: unknown;
  readonly actual: unknown;
}

const DEPTH_MAX = 4;
const MEMBERS_MAX = 12;
const STRING_LENGTH_MAX = 400;

/** Finds the first part of `actual` that is not as expected. */
export function findDifference(
  name: string, actual: unknown, expected: unknown,
): Difference | undefined {
  const whole = {name, actual, expected};
  if (expected instanceof Choice) return isAllowed(actual, expected) ? undefined : whole;
  if (!isObject(expected)) return actual === expected ? undefined : whole;
  if (!isObject(actual) || Array.isArray(actual) !== Array.isArray(expected)) return whole;
  const keys = Object.keys(expected);
  const needsSameSize = Array.isArray(expected) || keys.length === 0;
  if (needsSameSize && Object.keys(actual).length !== keys.length) return whole;
  for (const key of keys) {
    const inner = findDifference(`${name}.${key}`, actual[key], expected[key]);
    // An array is easier to compare as a whole.
    if (inner !== undefined) return Array.isArray(expected) ? whole : inner;
  }
  return undefined;
}

/** Finds the first difference inside an array: a wrong member, or else its length. */
export function findDetail({name, actual, expected}: Difference): Difference | undefined {
  if (!Array.isArray(actual) || !Array.isArray(expected)) return undefined;
  const isPath = !name.includes(' ');
  const commonLength = Math.min(actual.length, expected.length);
  for (let position = 0; position < commonLength; position++) {
    const inner = findDifference(`[${position}]`, actual[position], expected[position]);
    if (inner === undefined) continue;
    const found = findDetail(inner) ?? inner;
    return {...found, name: isPath ? `${name}${found.name}` : `${found.name} in ${name}`};
  }
  const length = isPath ? `${name}.length` : `the length of ${name}`;
  return {name: length, actual: actual.length, expected: expected.length};
}

function isAllowed(actual: unknown, {allowed, accepts}: Choice): boolean {
  if (typeof allowed === 'string') return accepts!(actual);
  return allowed.some(value => findDifference('', actual, value) === undefined);
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}

/** Writes a value as a student would type it. JSON would hide NaN, undefined and a Set. */
export function asCode(value: unknown, depth = 0): string {
  if (value instanceof Choice) {
    const {allowed} = value;
    return typeof allowed === 'string' ? allowed : allowed.map(item => asCode(item)).join(' or ');
  }
  if (typeof value === 'string') return quote(value);
  if (typeof value === 'function') return 'a function';
  if (!isObject(value)) return String(value);
  if (value instanceof Promise) return 'a promise';
  if (depth === DEPTH_MAX) return '…';
  if (Symbol.iterator in value) {
    const members = Array.from(value as Iterable<unknown>, member => asCode(member, depth + 1));
    const list = `[${joinMembers(members)}]`;
    return Array.isArray(value) ? list : `new ${value.constructor.name}(${list})`;
  }
  const pairs = Object.entries(value).map(([key, member]) =>
    `${/^[\w$]+$/.test(key) ? key : quote(key)}: ${asCode(member, depth + 1)}`);
  return `{${joinMembers(pairs)}}`;
}

function quote(text: string): string {
  if (text.length > STRING_LENGTH_MAX) {
    return `${quote(text.slice(0, STRING_LENGTH_MAX))}… (${text.length} characters)`;
  }
  const json = JSON.stringify(text);
  return /['"]/.test(text) ? json : `'${json.slice(1, -1)}'`;
}

function joinMembers(members: readonly string[]): string {
  if (members.length <= MEMBERS_MAX) return members.join(', ');
  return `${members.slice(0, MEMBERS_MAX).join(', ')}, and ${members.length - MEMBERS_MAX} more`;
}

/**
 * Compares values that a student's code has built.
 *
 * Promises: the order of an object's fields does not count, and neither does an undefined field.
 * Read next: protocols/raft/cluster/expectations.ts.
 */
import {isDeepStrictEqual} from 'node:util';

export function isSameJson(one: unknown, other: unknown): boolean {
  // The wrapper gives `undefined` a text too.
  const [text, otherText] = [JSON.stringify({value: one}), JSON.stringify({value: other})];
  return text === otherText || isDeepStrictEqual(JSON.parse(text), JSON.parse(otherText));
}

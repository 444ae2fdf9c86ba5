/**
 * Compares values that a student's code has built.
 *
 * Promises: the order of an object's fields does not count, and neither does an undefined field.
 * Read next: protocols/raft/cluster/expectations.ts.
 */
import {isDeepStrictEqual} from '../host/surroundings';

export function isSameJson(one: unknown, other: unknown): boolean {
  if (isIdentical(one, other)) return true;
  // The wrapper gives `undefined` a text too.
  const [text, otherText] = [JSON.stringify({value: one}), JSON.stringify({value: other})];
  return text === otherText || isDeepStrictEqual(JSON.parse(text), JSON.parse(otherText));
}

/** Writing a long log as text takes much longer than this. */
function isIdentical(one: unknown, other: unknown): boolean {
  if (typeof one !== 'object' || typeof other !== 'object' || !one || !other) return one === other;
  const keys = Object.keys(one);
  return Array.isArray(one) === Array.isArray(other) && keys.length === Object.keys(other).length &&
    keys.every(key => key in other && isIdentical(Reflect.get(one, key), Reflect.get(other, key)));
}

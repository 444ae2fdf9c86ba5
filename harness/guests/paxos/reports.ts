/**
 * The state of a Paxos server as others are told it: fields that changed, in a few characters.
 *
 * Given. You need not change this file.
 * Read next: server.ts.
 */
import type {Json} from '#raft';

type Fields = Readonly<Record<string, Json>>;

/** The same value, with the keys of all its objects in the order of the alphabet. */
export function inOrder<T>(value: T): T {
  if (Array.isArray(value)) return value.map(inOrder) as T;
  if (!(value instanceof Object)) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => a < b ? -1 : 1)
    .map(([key, inner]) => [key, inOrder(inner)])) as T;
}

/** @param before what was reported last. */
export function changesOf(
  state: object, before: Fields,
): {readonly changes: Record<string, Json>; readonly reported: Fields} {
  const reported = Object.fromEntries(Object.entries(state).map(([name, value]) =>
    [name, inWords(value as Json)]));
  const changes = Object.entries(reported).filter(([name, value]) =>
    JSON.stringify(value) !== JSON.stringify(before[name]));
  return {changes: Object.fromEntries(changes), reported};
}

/** An empty value would look like a missing one, so it gets quotes. */
export function valueInWords(value: string): string {
  return value === '' ? "''" : value;
}

/** A proposal as `4:tea`. */
function inWords(field: Json): Json {
  if (!(field instanceof Object) || Array.isArray(field)) return field;
  const {ballot, value, ...others} = field as Fields;
  const isProposal = ballot !== undefined && value !== undefined &&
    Object.keys(others).length === 0;
  if (isProposal) return `${String(ballot)}:${valueInWords(String(value))}`;
  return Object.fromEntries(Object.entries(field).map(([name, inner]) => [name, inWords(inner)]));
}

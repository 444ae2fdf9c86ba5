/**
 * Legal values that code tends to get wrong. Every lab takes its awkward commands, keys and
 * messages from here, so a value that is added here is tried everywhere.
 *
 * Promises: all values are plain JSON, and no two are equal.
 * Read next: scenario/variation.ts, which deals them out to random worlds.
 */
import type {Json} from '../raft/messages';

export const AWKWARD_TEXTS: readonly string[] = [
  // Falsy, blank, or equal after trimming, lower-casing or normalizing
  '', ' ', 'k', 'K', 'k ', '\u00e9', 'e\u0301',
  // The text of another type, or of the same number
  '0', '1', '01', '-1', '1e3', 'null', 'undefined', 'false', '[]', '{"a":1}',
  '2024-02-29T12:00:00.000Z',
  // Names that every object has, or that the language looks for
  '__proto__', 'constructor', 'toString', 'hasOwnProperty', 'length', 'toJSON', 'then',
  // Separators, escapes and patterns
  'a:b,c;d=e|f/g.h#i-j k', 'one\ntwo\r\n\t', '"\\\'', '\u0000', '$& %s',
  // Beyond ASCII, half a surrogate pair, a line separator, a byte order mark, and a long one
  '\ud83d\ude80', '\ud83d', '\u2028', '\ufeffk', 'long '.repeat(60),
];

export const AWKWARD_VALUES: readonly Json[] = [
  null, false, true, 0, 1, -1.5, 0.1 + 0.2, 1e21, Number.MAX_SAFE_INTEGER,
  [], {}, [null, [[]], {}], {a: null, b: false, c: 0, d: ''}, {length: 1, 0: 'not an array'},
  {put: {key: 'k', values: [1, {deep: [{deeper: [{deepest: ['here']}]}]}]}},
  // These look like entries, messages and records.
  {term: 9, command: 'not an entry'}, {type: 'AppendEntries', entries: []},
  {currentTerm: 9, votedFor: 'S9'}, {from: 1, entries: [], snapshot: {}},
  {type: 'Buffer', data: [1]},
  // Object.fromEntries defines fields, so '__proto__' is a key like any other.
  Object.fromEntries(AWKWARD_TEXTS.slice(0, -1).map((key, n) => [key, n])),
  Object.fromEntries([['__proto__', {inner: [1]}]]),
  ...AWKWARD_TEXTS,
];

/** A way from a value to an array or object inside it. The empty way leads to the value itself. */
export type Path = readonly (string | number)[];

/** A caller holds a value, has frozen parts of it, and changes a part that is not frozen. */
export interface Meddling {
  readonly frozen: readonly Path[];
  /** The field that is set. It is new, or the first of an array. */
  readonly changed: Path;
}

/**
 * Each array and object in a value is changed: with nothing frozen, with only the top frozen, and
 * with everything around it frozen.
 */
export function meddlingsWith(value: Json): readonly Meddling[] {
  return containersIn(value).flatMap(({path, field}) => {
    const around = path.map((_, depth) => path.slice(0, depth));
    const depths = new Set([0, Math.min(1, around.length), around.length]);
    return [...depths].map(depth => ({frozen: around.slice(0, depth), changed: [...path, field]}));
  });
}

function containersIn(
  value: Json, path: Path = [],
): readonly {readonly path: Path; readonly field: string | number}[] {
  if (typeof value !== 'object' || value === null) return [];
  const isList = Array.isArray(value);
  const inner = Object.entries(value)
    .flatMap(([key, part]) => containersIn(part, [...path, isList ? Number(key) : key]));
  return [{path, field: isList ? 0 : 'added'}, ...inner];
}

/**
 * Legal values that code tends to get wrong. Every lab takes its awkward commands, keys and
 * messages from here. A value that is added to the AWKWARD lists is tried in every table. The DEALT
 * lists are the part that seeded worlds draw from, so a change there gives old tokens other worlds.
 *
 * Promises: all values are plain JSON, and no two are equal.
 * Read next: scenario/variation.ts, which deals them out to random worlds.
 */
import type {Json} from '../raft/messages';

/** An assignment to this key creates no field, so a hand-written copy tends to lose it. */
export const PROTO_KEY = '__proto__';

export const DEALT_TEXTS: readonly string[] = [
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

/** These are few enough for a test that copies and changes each part of each value. */
export const VALUES_TO_COPY: readonly Json[] = [
  null, false, true, 0, 1, -1.5, 0.1 + 0.2, 1e21, Number.MAX_SAFE_INTEGER,
  [], {}, [null, [[]], {}], {a: null, b: false, c: 0, d: ''}, {length: 1, 0: 'not an array'},
  {put: {key: 'k', values: [1, {deep: [{deeper: [{deepest: ['here']}]}]}]}},
  // These look like entries, messages and records.
  {term: 9, command: 'not an entry'}, {type: 'AppendEntries', entries: []},
  {currentTerm: 9, votedFor: 'S9'}, {from: 1, entries: [], snapshot: {}},
  {type: 'Buffer', data: [1]},
  // Object.fromEntries defines fields, so '__proto__' is a key like any other.
  Object.fromEntries(DEALT_TEXTS.slice(0, -1).map((key, n) => [key, n])),
  Object.fromEntries([['__proto__', {inner: [1]}]]),
  ...DEALT_TEXTS,
];

/** A seeded world could not tell a lost key named __proto__ from real harm, so it has none. */
export const DEALT_VALUES: readonly Json[] = VALUES_TO_COPY.map(withProtoKeyRenamed);

/** Decoders and parsers treat these characters specially, but each is legal in a JSON string. */
const SPECIAL_TEXTS: readonly string[] = [
  // A lenient decoder puts this character in place of broken bytes, but a sender may use it too.
  '\ufffd',
  // A byte order mark, NUL, other controls and line ends, and noncharacters, all inside a text
  'a\ufeff\u0000\u001b\u001e\u007f\u0085\u2028\u2029\ufdd0\ufffe\uffff\u{10ffff}z',
  // The end of one JSON text and the start of another, escapes as plain text, and an empty frame
  '"}]\n[{"\\u0000\\ud83d\\n\u0000\u0000\u0000\u0000',
];

/** Each of these is data, but looks like something that a protocol sends or stores for itself. */
const CONTROL_LOOKALIKES: readonly Json[] = [
  // Introductions of the sender, the receiver and a third server; a packet; a broken frame
  {from: 'S1'}, {from: 'S2'}, {from: 'S3'}, {from: 'S3', to: 'S1', message: 'inner'},
  {error: {reason: 'not JSON', bytes: 1}},
  // A message, an effect and a result
  {type: 'RequestVote', term: 99, candidateId: 'S3', lastLogIndex: 99, lastLogTerm: 99},
  {kind: 'sync'}, {ok: false, leaderHint: 'S3'},
  // A record of the log, and one of a snapshot
  {from: 1, entries: [{term: 9, command: null}]},
  {snapshot: {lastIncludedIndex: 99, lastIncludedTerm: 9, data: null}},
  // Common spellings of a no-op
  {type: 'noop', kind: 'noop', op: 'noop', noop: true},
];

/** Where only texts travel, these look like a no-op and a record. */
const CONTROL_TEXTS: readonly string[] = ['noop', '{"currentTerm":9,"votedFor":"S3"}'];

export const AWKWARD_TEXTS: readonly string[] =
  [...DEALT_TEXTS, ...SPECIAL_TEXTS, ...CONTROL_TEXTS];

export const AWKWARD_VALUES: readonly Json[] =
  [...VALUES_TO_COPY, ...SPECIAL_TEXTS, ...CONTROL_TEXTS, ...CONTROL_LOOKALIKES];

/** Gives every key named __proto__ an ordinary name of the same length. */
export function withProtoKeyRenamed(value: Json): Json {
  const text = JSON.stringify(value);
  const key = `"${PROTO_KEY}":`;
  return text.includes(key) ? JSON.parse(text.replaceAll(key, '"__plain__":')) as Json : value;
}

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

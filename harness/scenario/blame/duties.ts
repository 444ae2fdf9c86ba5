/**
 * Finds the functions that one failure holds responsible.
 *
 * A rule is the task of functions that every student has. Their helpers share the duty, whatever
 * they are called.
 * Promises: if a failure has an origin, the function that only stumbled is left out.
 * Read next: keywords.ts; clues.ts.
 */
import {holderOf, matchesName, ranIn} from './evidence';
import type {Evidence, FailedRun} from './evidence';
import type {SourceFunction} from './functions';
import {keywordsOfRule} from './keywords';

export interface Duty {
  readonly hasOrigin: boolean;
  /** The functions that the failure or its rule names, the most likely first. */
  readonly named: readonly SourceFunction[];
  readonly onStack: readonly SourceFunction[];
  /** Whether the stack is that of an endless loop. */
  readonly isLoop: boolean;
  /** The functions of both lists, and all that they call. Empty if it may be any. */
  readonly responsible: ReadonlySet<SourceFunction>;
  readonly keywords: readonly string[];
  /** The names from code that the claim, the cause and the hint contain. */
  readonly mentions: readonly string[];
  /** One of these that is a setting or `random`, and that no function of the lab uses. */
  readonly unusedSetting: string | undefined;
}

/** Calls in a claim, and a function that begins it. */
const CALLED = /\w+(?=\()|^[a-z]+[A-Z]\w+/g;
/** Names in a text: `leaderHint`, `close()`, the `read` of `raft.read`, and a field that grew. */
const CODE_NAMES = /\b[a-z]+[A-Z]\w+|\w+(?=\()|(?<=\w\.)[a-z]\w+|(?<=The field )\w+/g;
/** These names need the source text, where code-that-ran.ts has looked them up. */
const TIMER_CALLBACK = '.>';
const COMPARER_OR_DELEGATE = /\.[<~](?:\w+\.)?(\w+)$/;
const SETTING = /(?:Timeout|Interval|reconnect)Ms$|^snapshotBytes$|BytesMax$|^random$/;

export function dutyInFailure({parts, tasks, ran}: FailedRun, evidence: Evidence): Duty {
  const {functions, isOfLab} = evidence;
  const {origin, claim, form = '', code = [], stack = [], places = []} = parts;
  const hasOrigin = origin !== undefined && origin.functions.length > 0;
  const names = hasOrigin ? origin.functions : [
    ...claim.match(CALLED) ?? [], ...form.match(CALLED) ?? [],
    ...code.findLast(line => !line.startsWith('//'))?.match(/(?<=\.)\w+/g) ?? [], ...tasks,
  ];
  // A name such as '@sync' matches several functions. The one under "Code" goes first.
  const shown = holderOf(places[0] ?? '', functions);
  const isMeant = (one: SourceFunction, name: string): boolean => {
    if (name.includes(TIMER_CALLBACK)) return one === shown;
    const [, word] = COMPARER_OR_DELEGATE.exec(name) ?? [];
    return word === undefined ? matchesName(one, name)
      : one.words.has(word) && places.some(place => holderOf(place, functions) === one);
  };
  const named = names.flatMap(name => functions.filter(one => isMeant(one, name))
    .filter(one => isOfLab(one.file) && ranIn(one, ran))
    .sort((a, b) => Number(b === shown) - Number(a === shown)));
  const onStack = hasOrigin ? []
    : stack.flatMap(frame => holderOf(frame, functions) ?? []).filter(({file}) => isOfLab(file));
  const text = [claim, origin?.text, origin?.hint ?? parts.hint].join(' ');
  const mentions = [...new Set(text.match(CODE_NAMES))];
  const isUsed = (word: string): boolean =>
    functions.some(({file, words}) => isOfLab(file) && words.has(word));
  return {
    hasOrigin, named, onStack, responsible: withCallees([...named, ...onStack]),
    isLoop: parts.rule === 'finishes-each-input',
    keywords: keywordsOfRule(parts.rule), mentions,
    unusedSetting: mentions.find(word => SETTING.test(word) && !isUsed(word)),
  };
}

export function withCallees(callers: readonly SourceFunction[]): ReadonlySet<SourceFunction> {
  const all = new Set(callers);
  for (const {callees} of all) for (const callee of callees) all.add(callee);
  return all;
}

/**
 * Lab 1: a log of some terms, and requests that a leader could send it.
 *
 * Promises: all requests are pieces of logs that other servers could hold at the same time, so two
 * entries with one index and term are the same entry (Log Matching, Figure 3).
 * Paper: §5.3; Figure 2, "AppendEntries RPC".
 * Read next: drawn-logs.ts; harness/tutor/quiz/ask-call.ts.
 */
import type {Answer, Operation} from '../../../guests/scripted/script';
import type {AskedCall, AskedObject} from '../../../scenario/asked-object';
import type {Chance} from '../../../world/chance';
import {drawLogs} from './drawn-logs';

const SERVERS = ['S1', 'S2', 'S3', 'S4', 'S5'];
const CALLS = 8;
const ENTRIES_MOST = 3;
/** Shorter ones leave little to ask. */
const HELD_LEAST = 2;

const READ_LOG: Operation = {call: 'entriesFrom', on: 'log', arguments: [1]};

interface Request {
  readonly prev: number;
  /** The terms of the leader's log up to the last entry that it sends. */
  readonly terms: readonly number[];
}

/** @param focus the requests that questions are about. */
export function askedLog(chance: Chance, focus: 'accepted' | 'refused'): AskedObject {
  const logs = Object.values(drawLogs(chance, SERVERS)).map(log => log.split(' ').map(Number));
  const long = logs.filter(({length}) => length >= HELD_LEAST);
  const held = chance.pick(long.length > 0 ? long : logs);
  const requests = new Map(logs.flatMap(requestsFrom).map(one => [textOf(one), one]));
  const drawn = chance.shuffle([...requests]).slice(0, CALLS);
  return {
    module: 'log', picture: [`The log holds ${held.join(' ')}`],
    before: [{construct: 'RaftLog', as: 'log'}, ...held.map((term, n): Operation =>
      ({call: 'append', on: 'log', arguments: [entry(n + 1, term)]})), READ_LOG],
    fitsPicture: answers => termsIn(answers.at(-1)) === held.join(' '),
    asksWhich: 'One of these requests comes next. For which one does the change affect the result?',
    asksWhichGives: answer =>
      `After one of these requests, appendEntries returns ${answer}. Which request is it?`,
    calls: drawn.map(([text, request]): AskedCall => ({
      isAboutIdea: (held[request.prev - 1] === request.terms[request.prev - 1]) ===
        (focus === 'accepted'),
      guesses: [resultText(false, held), resultText(true, request.terms), resultText(true, held)],
      text, told, operations: operationsOf(request),
      asks: `The next request is ${text}. What does appendEntries return, and what does the log ` +
        'hold then?',
      near: drawn.filter(([other]) => other !== text).map(([otherText, other]) => ({
        operations: operationsOf(other), because: `Your choice fits another request: ${otherText}.`,
      })),
    })),
  };
}

/** Every piece of a leader's log that can be sent, with what comes before it. */
function requestsFrom(log: readonly number[]): readonly Request[] {
  return log.flatMap((_, prev) => Array.from({length: ENTRIES_MOST}, (_one, n) => prev + n + 1)
    .filter(end => end <= log.length).map(end => ({prev, terms: log.slice(0, end)})));
}

function textOf({prev, terms}: Request): string {
  const sent = terms.slice(prev).map((term, n) => `${prev + n + 1}/${term}`);
  return `prev=${prev}/${terms[prev - 1] ?? 0} entries=[${sent.join(' ')}]`;
}

function operationsOf({prev, terms}: Request): readonly Operation[] {
  const entries = terms.slice(prev).map((term, n) => entry(prev + n + 1, term));
  return [
    {call: 'appendEntries', on: 'log', arguments: [prev, terms[prev - 1] ?? 0, entries]},
    READ_LOG,
  ];
}

function entry(index: number, term: number): {readonly term: number; readonly command: string} {
  return {term, command: `${index}/${term}`};
}

function told([returned, held]: readonly Answer[]): string | undefined {
  const terms = termsIn(held);
  if (returned === undefined || !('value' in returned) || terms === undefined) return undefined;
  return resultText(returned.value, [terms]);
}

function resultText(returned: unknown, terms: readonly (number | string)[]): string {
  return `${JSON.stringify(returned)}, and the log holds ${terms.join(' ') || 'nothing'}`;
}

/** '1 1 2'; undefined if the answer is no list of entries. */
function termsIn(held: Answer | undefined): string | undefined {
  if (held === undefined || !('value' in held) || !Array.isArray(held.value)) return undefined;
  return held.value.map(one => String((Object(one) as {readonly term?: unknown}).term)).join(' ');
}

/**
 * What a test expects a server to hold, and what it says if the server holds something else.
 *
 * Promises: a failure tells both: what the server holds, and what the rule asks for.
 * Read next: cluster.ts.
 */
import type {LogEntry, ServerId} from '../../../raft/messages';
import {patternOf} from '../../../world/broken-rule';
import {LabFailure} from '../../../world/lab-failure';
import type {CodeName, Fact, FailureParts} from '../../../world/lab-failure';
import {isSameJson} from '../../../world/same-json';
import {drawLogEnd} from './server-view';
import type {ServerView} from './server-view';

/** Why an expectation must hold: printed as 'Why it matters'. */
export interface Because {
  readonly source: string;
  readonly text: string;
  /** Functions to look at: 'election.requestVoteFor'. Absent: those that set the field. */
  readonly functions?: readonly CodeName[];
}

interface Held {
  readonly server: ServerId;
  /** 'commitIndex'. */
  readonly what: string;
  readonly found: unknown;
  readonly wanted: unknown;
  /** `wanted` is the server's own earlier value, which need not have been right. */
  readonly isEarlier?: boolean;
  /** True for a leader that has won its term, and for a missing vote that was never given. */
  readonly isRightful?: boolean;
  /** These replace the usual texts, if the caller knows how the value came about. */
  readonly story?: Pick<FailureParts, 'claim' | 'facts'>;
}

/** Compares as JSON. @throws LabFailure 'contract' */
export function expectHeld(
  {server, what, found, wanted, isEarlier, isRightful, story}: Held, atMs: number,
  because: Because | undefined,
): void {
  if (isSameJson(found, wanted)) return;
  const {functions, ...why} = because ?? {};
  throw new LabFailure({
    kind: 'contract', rule: 'holds-what-it-must', field: what,
    found: patternOf(`${what} ${show(found)}${isRightful === true ? ' by right' : ''}`),
    form: patternOf(show(wanted)),
    claim: isEarlier === true
      ? `${server} changed ${what} from ${show(wanted)} to ${show(found)} — it must not change ` +
        'here.'
      : `${server} has ${what} ${show(found)} — it must be ${show(wanted)}.`,
    facts: [{who: server, what: `${what} ${show(found)}`, atMs}],
    compared: {actual: found, expected: wanted},
    ...story,
    ...because === undefined ? {} : {why: why as Because},
    ...functions === undefined ? {} : {functions},
  });
}

/** @throws LabFailure 'contract' if a server has not won that had the votes of a majority. */
export function expectElected(
  {id, state}: ServerView,
  {termBefore, facts}: {readonly termBefore: number; readonly facts: readonly Fact[]},
  because: Because = WINNER,
): void {
  if (state.role === 'leader') return;
  const outcome = state.currentTerm === termBefore
    ? `was told to stand for election, but is still in term ${termBefore}`
    : 'stood for election and did not become leader';
  const claim = `${id} ${outcome} — it must win, because a majority could vote for it.`;
  throw new LabFailure({
    kind: 'contract', rule: 'candidate-wins-with-a-majority', claim, facts, why: because,
    compared: {actual: state.role, expected: 'leader'},
  });
}

const WINNER: Because = {
  source: '§5.2',
  text: 'A candidate becomes leader as soon as a majority of the servers has voted for it.',
};

/** @throws LabFailure 'contract' if a follower's log is not the leader's. */
export function expectSameLog(
  leader: ServerView, follower: ServerView, atMs: number, because: Because = ONE_LOG,
): void {
  if (isSameJson(follower.log, leader.log)) return;
  const index = firstDifference(leader.log, follower.log);
  throw new LabFailure({
    kind: 'contract', rule: 'all-logs-become-equal',
    claim: `The logs of ${leader.id} and ${follower.id} differ from index ${index} on — they ` +
      'must be equal, because all messages have arrived.',
    facts: [leader, follower].map(({id, log}) => ({who: id, what: describeLog(log, index), atMs})),
    compared: {actual: follower.log, expected: leader.log},
    why: because,
  });
}

const ONE_LOG: Because = {
  source: '§5.3',
  text: 'The leader sends its entries again until all followers store them. Once no message is ' +
    'on its way and no server is cut off, the logs are equal.',
};

/** The first index at which two logs hold different entries, or only one holds any. */
function firstDifference(one: readonly LogEntry[], other: readonly LogEntry[]): number {
  let n = 0;
  while (n < one.length && isSameJson(one[n], other[n])) n++;
  return n + 1;
}

function describeLog(log: readonly LogEntry[], index: number): string {
  const entry = log[index - 1];
  const there = entry === undefined
    ? 'nothing' : `${index}/${entry.term} ${JSON.stringify(entry.command)}`;
  return `log ${drawLogEnd(log) || 'empty'}; at index ${index} it has ${there.slice(0, 60)}`;
}

function show(value: unknown): string {
  if (typeof value === 'string' && value !== '') return value;
  return value === '' ? 'empty' : JSON.stringify(value);
}

/**
 * Direct tests of the methods that read the log. Each case asks one method, in a log of its own.
 *
 * A method comes before those that usually call it, so that its own failure is told first.
 * Paper: §5.3.
 */
import type {Log} from '#raft';
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {directCase, directTest} from '../../../harness/guests/direct/direct-test';
import type {DirectTest} from '../../../harness/guests/direct/direct-test';

const FIRST = {term: 2, command: 'a'};
const SECOND = {term: 4, command: 'b'};
const THIRD = {term: 5, command: 'c'};

interface Reader {
  readonly method: 'lastIndex' | 'entryAt' | 'entriesFrom' | 'termAt' | 'lastTerm';
  /** The rule, without the method's name. */
  readonly rule: string;
  readonly why: string;
  /** A getter takes no index. The first row is also asked twice. */
  readonly rows: readonly {readonly index?: number; readonly result: unknown}[];
}

const READERS: readonly Reader[] = [
  {
    method: 'lastIndex', rule: 'is the index of the last entry',
    why: 'Indexes start at 1, so a log of three entries ends at index 3.',
    rows: [{result: 3}],
  },
  {
    method: 'entryAt', rule: 'returns the entry at an index, or undefined if there is none',
    why: 'The indexes of a log start at 1, and those of an array start at 0.',
    rows: [
      {index: 1, result: FIRST}, {index: 2, result: SECOND}, {index: 3, result: THIRD},
      {index: 4, result: undefined}, {index: 0, result: undefined},
    ],
  },
  {
    method: 'entriesFrom', rule: 'returns the entries from an index to the end',
    why: 'A leader sends these entries to a follower. Past the end, there are none to send.',
    rows: [
      {index: 1, result: [FIRST, SECOND, THIRD]}, {index: 2, result: [SECOND, THIRD]},
      {index: 3, result: [THIRD]}, {index: 4, result: []}, {index: 5, result: []},
    ],
  },
  {
    method: 'termAt',
    rule: 'returns the term at an index, 0 at index 0, and undefined past the end',
    why: 'The consistency check compares this term with prevLogTerm. The first entry has index 1.',
    rows: [
      {index: 1, result: 2}, {index: 2, result: 4}, {index: 3, result: 5},
      {index: 4, result: undefined}, {index: 0, result: 0},
    ],
  },
  {
    method: 'lastTerm', rule: 'is the term of the last entry',
    why: 'Voters compare logs by this term.',
    rows: [{result: 5}],
  },
];

function logOfThreeEntries(run: CaseRun): Log {
  run.given('a new log');
  const {RaftLog} = run.load<{RaftLog: new () => Log}>('log');
  const log = new RaftLog();
  for (const entry of [FIRST, SECOND, THIRD]) run.call(log, 'append', {...entry});
  return log;
}

function ask(run: CaseRun, log: Log, method: Reader['method'], index = 0): unknown {
  if (method === 'lastIndex' || method === 'lastTerm') {
    return run.act(`log.${method}`, () => log[method]);
  }
  return run.call(log, method, index);
}

function testsOf({method, rule, why, rows}: Reader): readonly DirectTest[] {
  const name = `direct-${method.toLowerCase()}`;
  const calls = `log.${method}`;
  return [
    directTest({
      step: 2, name, calls, alsoCalls: ['log.append'], title: `${method} ${rule}`, why,
    }, rows, (run, {index, result}) => {
      run.expect('result', ask(run, logOfThreeEntries(run), method, index), result);
    }),

    directCase({
      step: 2, name: `${name}-twice`, calls,
      title: `${method} changes nothing, so it gives the same result twice`,
      why: 'Reading must not change the log. splice, pop, shift and reverse change their array. ' +
        'slice and at do not.',
    }, run => {
      const log = logOfThreeEntries(run);
      const {index} = rows[0]!;
      const firstText = JSON.stringify(ask(run, log, method, index));
      const firstResult: unknown = firstText === undefined ? undefined : JSON.parse(firstText);
      const secondResult = ask(run, log, method, index);
      if (JSON.stringify(secondResult) === firstText) return;
      run.expect('the second result', secondResult, firstResult);
    }),
  ];
}

export const tests = READERS.flatMap(testsOf);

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

const FROM_ONE = 'The indexes of a log start at 1, and those of an array start at 0.';
const PAST_END = 'This log ends at index 3, so it has no entry at a later index.';
const TO_THE_END = 'The result begins with the entry at this index, and indexes start at 1.';
const NONE_LEFT = 'This log ends at index 3, so there are no entries from this index on.';

interface Row {
  readonly index?: number;
  readonly result: unknown;
  readonly why: string;
}

interface Reader {
  readonly method: 'lastIndex' | 'entryAt' | 'entriesFrom' | 'termAt' | 'lastTerm';
  /** The rule, without the method's name. */
  readonly rule: string;
  /** A getter takes no index. The first row is also asked twice. */
  readonly rows: readonly Row[];
}

const READERS: readonly Reader[] = [
  {
    method: 'lastIndex', rule: 'is the index of the last entry',
    rows: [{result: 3, why: 'Indexes start at 1, so a log of three entries ends at index 3.'}],
  },
  {
    method: 'entryAt', rule: 'returns the entry at an index, or undefined if there is none',
    rows: [
      {index: 1, result: FIRST, why: FROM_ONE},
      {index: 2, result: SECOND, why: FROM_ONE},
      {index: 3, result: THIRD, why: FROM_ONE},
      {index: 4, result: undefined, why: PAST_END},
      {index: 0, result: undefined, why: 'Index 0 is before the first entry, so it has none.'},
    ],
  },
  {
    method: 'entriesFrom', rule: 'returns the entries from an index to the end',
    rows: [
      {index: 1, result: [FIRST, SECOND, THIRD], why: TO_THE_END},
      {index: 2, result: [SECOND, THIRD], why: TO_THE_END},
      {index: 3, result: [THIRD], why: TO_THE_END},
      {index: 4, result: [], why: NONE_LEFT},
      {index: 5, result: [], why: NONE_LEFT},
    ],
  },
  {
    method: 'termAt',
    rule: 'returns the term at an index, 0 at index 0, and undefined past the end',
    rows: [
      {index: 1, result: 2, why: FROM_ONE},
      {index: 2, result: 4, why: FROM_ONE},
      {index: 3, result: 5, why: FROM_ONE},
      {index: 4, result: undefined, why: PAST_END},
      {index: 0, result: 0, why: 'Index 0 counts as term 0, so that all logs match there.'},
    ],
  },
  {
    method: 'lastTerm', rule: 'is the term of the last entry',
    rows: [{result: 5, why: 'lastTerm is the term of the entry that was appended last.'}],
  },
];

function logOfThreeEntries(run: CaseRun): Log {
  run.given('a new log');
  const {RaftLog} = run.load<{RaftLog: new () => Log}>('log');
  const log = new RaftLog();
  run.setUp('a log with three entries', () => {
    for (const entry of [FIRST, SECOND, THIRD]) run.call(log, 'append', {...entry});
  });
  return log;
}

function ask(run: CaseRun, log: Log, method: Reader['method'], index = 0): unknown {
  if (method === 'lastIndex' || method === 'lastTerm') {
    return run.act(`log.${method}`, () => log[method], method);
  }
  return run.call(log, method, index);
}

function testsOf({method, rule, rows}: Reader): readonly DirectTest[] {
  const name = `direct-${method.toLowerCase()}`;
  const calls = `log.${method}`;
  return [
    directTest({
      step: 2, name, calls, alsoCalls: ['log.append'], title: `${method} ${rule}`,
    }, rows, (run, {index, result, why}) => {
      run.expect('result', ask(run, logOfThreeEntries(run), method, index), result, why);
    }),

    directCase({
      step: 2, name: `${name}-twice`, calls,
      title: `${method} changes nothing, so it gives the same result twice`,
    }, run => {
      const log = logOfThreeEntries(run);
      const {index} = rows[0]!;
      const firstText = JSON.stringify(ask(run, log, method, index));
      const firstResult: unknown = firstText === undefined ? undefined : JSON.parse(firstText);
      const secondResult = ask(run, log, method, index);
      if (JSON.stringify(secondResult) === firstText) return;
      run.expect('the second result', secondResult, firstResult,
        'Reading must not change the log. splice, pop, shift and reverse change their array. ' +
          'slice and at do not.');
    }),
  ];
}

export const tests = READERS.flatMap(testsOf);

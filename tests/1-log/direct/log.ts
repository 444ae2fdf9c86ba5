/**
 * Direct tests of the log.
 *
 * Paper: §5.3.
 */
import type {Log, LogEntry} from '#raft';
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {directCase, directTest} from '../../../harness/guests/direct/direct-test';

/** This many arguments are too many for one call. */
const LONG_REQUEST_COUNT = 150_000;
const LONG_REQUEST = `a request with ${LONG_REQUEST_COUNT} entries`;
/** A graded request of step 5 repeats this many entries too. */
const REPEATED_COUNT = 1_021;

const MATCHES = 'The log has prevLogTerm at prevLogIndex, so it accepts. Index 0 has term 0.';
const ADDS = 'The new entries follow the one at prevLogIndex, in their order.';
const NO_CONFLICT = 'No new entry has a different term from the old one at its index. So nothing ' +
  'conflicts, and every old entry stays.';
const CONFLICT = 'A new entry has a different term from the old one at its index. The old ' +
  'entries from there on are replaced, and the earlier ones stay.';

/** These lists have the terms of entries. */
interface Request {
  readonly before: readonly number[];
  readonly prevLogIndex: number;
  readonly sent: readonly number[];
  readonly after: readonly number[];
}

function newLog(run: CaseRun): Log {
  run.given('a new log');
  return createLog(run);
}

function createLog(run: CaseRun): Log {
  const {RaftLog} = run.load<{RaftLog: new () => Log}>('log');
  return new RaftLog();
}

function logWithTerms(run: CaseRun, terms: readonly number[]): Log {
  run.given(terms.length === 0 ? 'a new log' : `a log with the terms ${terms.join(' ')}`);
  const log = createLog(run);
  run.setUp('a log with these terms', () => {
    run.act('append(entry), once for each term', () => {
      for (const term of terms) log.append({term, command: 'x'});
    });
    run.expect('the list of terms', readTerms(log), terms);
  });
  return log;
}

function readTerms(log: Log): readonly number[] {
  return log.entriesFrom(1).map(({term}) => term);
}

/** Sends a request that matches. `explain` gets the terms that the log has afterwards. */
function expectTerms(
  run: CaseRun, request: Request, explain: (terms: readonly number[]) => string,
): void {
  const {before, prevLogIndex, sent, after} = request;
  const log = logWithTerms(run, before);
  const entries = sent.map(term => ({term, command: 'x'}));
  const prevLogTerm = before[prevLogIndex - 1] ?? 0;
  const isAccepted = run.call(log, 'appendEntries', prevLogIndex, prevLogTerm, entries);
  run.expect('result', isAccepted, true, MATCHES);
  const terms = readTerms(log);
  // A small screen has no room for the state and the call.
  const situation = `The log had the terms [${before.join(', ')}], and got [${sent.join(', ')}] ` +
    `from index ${prevLogIndex + 1} on.`;
  run.expect('the list of terms', terms, after, `${situation} ${explain(terms)}`);
}

function explainRepeat({before, prevLogIndex, sent}: Request, terms: readonly number[]): string {
  const endsWithSent = terms.slice(-sent.length).join() === sent.join();
  if (endsWithSent && terms.length > prevLogIndex + sent.length) {
    return 'Entries that it already had were added again. Skip those, and add only the rest.';
  }
  if (terms.length < before.length) return NO_CONFLICT;
  return 'It keeps the entries that it already has, and adds only the rest.';
}

/** Sends very many entries of term 2, which follow the entry 1/1. */
function sendLongRequest(run: CaseRun, log: Log): void {
  run.skipIfLogCopiesItself();
  run.beginLongWork?.();
  const entries = new Array<LogEntry>(LONG_REQUEST_COUNT).fill({term: 2, command: 0});
  run.named(`${LONG_REQUEST_COUNT} entries of term 2`, entries);
  run.expect('result', run.call(log, 'appendEntries', 1, 1, entries), true, MATCHES);
  run.expect('lastIndex', log.lastIndex, LONG_REQUEST_COUNT + 1,
    'The log must hold the entry at prevLogIndex, and after it exactly the new entries.');
}

export const tests = [
  directCase({
    step: 2, name: 'first-lastindex', calls: 'log.lastIndex', isFirst: true,
    title: 'lastIndex is 0 in a new log',
  }, run => {
    const log = newLog(run);
    run.expect('result', run.act('log.lastIndex', () => log.lastIndex, 'lastIndex'), 0,
      'The first entry will have index 1, so an empty log ends at index 0.');
  }),

  directCase({
    step: 2, name: 'first-append', calls: 'log.append', isFirst: true,
    title: 'append returns 1 for the first entry',
  }, run => {
    run.expect('result', run.call(newLog(run), 'append', {term: 1, command: 'x'}), 1,
      'append returns the index of the new entry, and indexes start at 1.');
  }),

  directTest({
    step: 3, name: 'direct-adds-entries', calls: 'log.appendEntries',
    title: 'appendEntries adds entries at the end of a log that matches',
  }, [
    {before: [1], prevLogIndex: 1, sent: [2, 3], after: [1, 2, 3]},
    {before: [], prevLogIndex: 0, sent: [1], after: [1]},
  ], (run, request) => expectTerms(run, request, () => ADDS)),

  directCase({
    step: 3, name: 'direct-long-request', calls: 'log.appendEntries',
    title: `appendEntries adds ${LONG_REQUEST_COUNT} entries at once`,
    work: LONG_REQUEST,
  }, run => sendLongRequest(run, logWithTerms(run, [1]))),

  directTest({
    step: 4, name: 'direct-repeated-entries', calls: 'log.appendEntries',
    title: 'appendEntries changes nothing about the entries that the log already has',
  }, [
    {before: [1, 2, 3, 3], prevLogIndex: 0, sent: [1, 2], after: [1, 2, 3, 3]},
    {before: [1, 2, 3, 3], prevLogIndex: 1, sent: [2, 3], after: [1, 2, 3, 3]},
    {before: [1, 2, 3], prevLogIndex: 1, sent: [2, 3, 4], after: [1, 2, 3, 4]},
  ], (run, request) => expectTerms(run, request, terms => explainRepeat(request, terms))),

  directTest({
    step: 4, name: 'direct-several-terms', calls: 'log.appendEntries',
    title: 'appendEntries compares each new entry with the old one at the same index',
  }, [
    {before: [1, 2, 2], prevLogIndex: 0, sent: [1, 1], after: [1, 1]},
    {before: [1, 2, 3, 3], prevLogIndex: 1, sent: [2, 2], after: [1, 2, 2]},
  ], (run, request) => expectTerms(run, request, () => CONFLICT)),

  directTest({
    step: 4, name: 'direct-checks-first', calls: 'log.appendEntries',
    title: 'appendEntries makes the consistency check before it removes a conflicting entry',
  }, [[3], [2, 3], [2, 2, 2]], (run, sent) => {
    const log = logWithTerms(run, [1, 1, 2, 2]);
    const entries = sent.map(term => ({term, command: 'x'}));
    run.expect('result', run.call(log, 'appendEntries', 2, 2, entries), false,
      'The entry at index 2 has term 1, and prevLogTerm is 2. So the log refuses.');
    run.expect('the list of terms', readTerms(log), [1, 1, 2, 2],
      'A request that is refused leaves the log as it was.');
  }),

  directCase({
    step: 4, name: 'direct-long-replacement', calls: 'log.appendEntries',
    title: `appendEntries replaces a conflicting entry with ${LONG_REQUEST_COUNT} new ones`,
    work: LONG_REQUEST,
  }, run => sendLongRequest(run, logWithTerms(run, [1, 1]))),

  directCase({
    step: 4, name: 'direct-long-tail', calls: 'log.appendEntries',
    title: 'appendEntries keeps every entry of a long log, or removes all after a conflict',
    work: LONG_REQUEST,
  }, run => {
    const log = logWithTerms(run, [1]);
    run.setUp('a long log', () => sendLongRequest(run, log));
    const repeated = new Array<LogEntry>(REPEATED_COUNT).fill({term: 2, command: 0});
    run.call(log, 'appendEntries', 1, 1, run.named(`the first ${REPEATED_COUNT} again`, repeated));
    run.expect('lastIndex', log.lastIndex, LONG_REQUEST_COUNT + 1, NO_CONFLICT);
    run.call(log, 'appendEntries', 1, 1, [{term: 3, command: 'x'}]);
    run.expect('lastIndex', log.lastIndex, 2, CONFLICT);
  }),
];

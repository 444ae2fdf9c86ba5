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

function newLog(run: CaseRun): Log {
  run.given('a new log');
  return createLog(run);
}

function createLog(run: CaseRun): Log {
  const {RaftLog} = run.load<{RaftLog: new () => Log}>('log');
  return new RaftLog();
}

function logWithTerms(run: CaseRun, terms: readonly number[]): Log {
  run.given(`a log with the terms ${terms.join(' ')}`);
  const log = createLog(run);
  for (const term of terms) log.append({term, command: 'x'});
  return log;
}

/** Sends very many entries of term 2, which follow the entry 1/1. */
function sendLongRequest(run: CaseRun, log: Log): void {
  run.beginLongWork?.();
  const entries = new Array<LogEntry>(LONG_REQUEST_COUNT).fill({term: 2, command: 0});
  run.named(`${LONG_REQUEST_COUNT} entries of term 2`, entries);
  run.expect('result', run.call(log, 'appendEntries', 1, 1, entries), true);
  run.expect('lastIndex', log.lastIndex, LONG_REQUEST_COUNT + 1);
}

export const tests = [
  directCase({
    step: 2, name: 'first-lastindex', calls: 'log.lastIndex', isFirst: true,
    title: 'lastIndex is 0 in a new log',
  }, run => {
    const log = newLog(run);
    run.expect('result', run.act('log.lastIndex', () => log.lastIndex), 0);
  }),

  directCase({
    step: 2, name: 'first-append', calls: 'log.append', isFirst: true,
    title: 'append returns 1 for the first entry',
  }, run => {
    run.expect('result', run.call(newLog(run), 'append', {term: 1, command: 'x'}), 1);
  }),

  directCase({
    step: 3, name: 'direct-long-request', calls: 'log.appendEntries',
    title: `appendEntries adds ${LONG_REQUEST_COUNT} entries at once`,
    why: 'A follower that was away gets all its missing entries at once. push(...entries) fails ' +
      'with that many, so use a loop.',
  }, run => sendLongRequest(run, logWithTerms(run, [1]))),

  directTest({
    step: 4, name: 'direct-several-terms', calls: 'log.appendEntries',
    title: 'appendEntries compares each new entry with the old one at the same index',
    why: 'Only the first entry whose term differs is a conflict. Without one, every entry stays.',
  }, [
    {before: [1, 2, 3, 3], prevLogIndex: 0, sent: [1, 2], after: [1, 2, 3, 3]},
    {before: [1, 2, 3, 3], prevLogIndex: 1, sent: [2, 3], after: [1, 2, 3, 3]},
    {before: [1, 2, 2], prevLogIndex: 0, sent: [1, 1], after: [1, 1]},
    {before: [1, 2, 3, 3], prevLogIndex: 1, sent: [2, 2], after: [1, 2, 2]},
    {before: [1, 2, 3], prevLogIndex: 1, sent: [2, 3, 4], after: [1, 2, 3, 4]},
  ], (run, {before, prevLogIndex, sent, after}) => {
    const log = logWithTerms(run, before);
    const entries = sent.map(term => ({term, command: 'x'}));
    const prevLogTerm = before[prevLogIndex - 1] ?? 0;
    run.expect('result', run.call(log, 'appendEntries', prevLogIndex, prevLogTerm, entries), true);
    run.expect('the list of terms', log.entriesFrom(1).map(({term}) => term), after);
  }),

  directCase({
    step: 4, name: 'direct-long-replacement', calls: 'log.appendEntries',
    title: `appendEntries replaces a conflicting entry with ${LONG_REQUEST_COUNT} new ones`,
    why: 'splice(start, count, ...entries) fails with that many entries, just as push does.',
  }, run => sendLongRequest(run, logWithTerms(run, [1, 1]))),
];

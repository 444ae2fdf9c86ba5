/**
 * Direct tests of the log.
 *
 * Paper: §5.3.
 */
import type {Log} from '#raft';
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {directCase} from '../../../harness/guests/direct/direct-test';

function newLog(run: CaseRun): Log {
  run.given('a new log');
  const {RaftLog} = run.load<{RaftLog: new () => Log}>('log');
  return new RaftLog();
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
];

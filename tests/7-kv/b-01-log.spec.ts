/**
 * Tables: a log whose beginning a snapshot has replaced, alone, without a server.
 *
 * Paper: §7, Figure 12; Figure 13, steps 6 and 7.
 */
import {lab, section, table} from '../../harness/scenario';
import {append, discard, expectLog, mayNotDiscard, request, reset} from './b-log';
import type {LogCase} from './b-log';
import type {Past, Scene} from '../../harness/scenario';

const discarding: LogCase[] = [
  {log: '1 1 3 3', does: [discard(2)], then: '[2/1] 3 3',
    because: 'later entries stay, and keep their indexes'},
  {log: '1 1 3 3', does: [discard(1)], then: '[1/1] 1 3 3',
    because: 'it can discard a single entry'},
  {log: '1 1 3 3', does: [discard(4)], then: '[4/3]',
    because: 'lastIndex and lastTerm stay when no entry is left'},
  {log: '1 1 3 3', does: [discard(2), discard(3)], then: '[3/3] 3',
    because: 'a second call also takes a log index, not a position'},
  {log: '1 1 3 3', does: [discard(3), discard(2)], then: '[3/3] 3',
    because: 'an index below lastIncludedIndex changes nothing'},
  {log: '1 1 3 3', does: [discard(3), discard(3)], then: '[3/3] 3',
    because: 'the same index a second time changes nothing'},
  {log: '1 1 3 3', does: [mayNotDiscard(5)], then: '[0/0] 1 1 3 3',
    because: 'an index above lastIndex throws an error'},
  {log: '1 1 3 3', does: [discard(4), append('5/3'), append('6/4')], then: '[4/3] 3 4',
    because: 'append continues at the next index when no entry is left'},
];

const resetting: LogCase[] = [
  {log: '', does: [reset('4/3')], then: '[4/3]',
    because: 'the log was empty'},
  {log: '1 1 2 2 2 2', does: [reset('4/3')], then: '[4/3]',
    because: 'the log was longer than the snapshot'},
  {log: '1 1 2', does: [discard(2), reset('7/3')], then: '[7/3]',
    because: 'the log already had an earlier snapshot'},
  {log: '', does: [reset('4/3'), append('5/3'), discard(5)], then: '[5/3]',
    because: 'append and discardThrough work afterwards'},
];

// Before each request the log is [4/3] 3 3: entries 5/3 and 6/3 are left.
const behind: LogCase[] = [
  {does: [request('4/3', '3 3 4', true)],     then: '[4/3] 3 3 4',
    because: 'prevLogIndex is the snapshot\'s last index'},
  {does: [request('4/3', '', true)],          then: '[4/3] 3 3',
    because: 'a heartbeat\'s prevLogIndex is the snapshot\'s last index'},
  {does: [request('4/3', '4', true)],         then: '[4/3] 4',
    because: 'the first entry after the snapshot conflicts'},
  {does: [request('5/3', '4 4', true)],       then: '[4/3] 3 4 4',
    because: 'the second entry after the snapshot conflicts'},
  {does: [request('2/1', '3 3', true)],       then: '[4/3] 3 3',
    because: 'the snapshot covers all entries of the request'},
  {does: [request('2/1', '3 3 3 3 4', true)], then: '[4/3] 3 3 4',
    because: 'the request\'s entries start inside the snapshot and end after the log'},
  {does: [request('3/3', '3 4 4', true)],     then: '[4/3] 4 4',
    because: 'the snapshot covers one entry, and the next one conflicts'},
  {does: [request('0/0', '1 1 3', true)],     then: '[4/3] 3 3',
    because: 'an old request starts at index 1'},
  {does: [request('1/1', '', true)],          then: '[4/3] 3 3',
    because: 'an old heartbeat\'s prevLogIndex is inside the snapshot'},
  {does: [request('6/4', '4', false)],        then: '[4/3] 3 3',
    because: 'it refuses a prevLogTerm that does not match'},
  {does: [request('7/3', '3', false)],        then: '[4/3] 3 3',
    because: 'it refuses a prevLogIndex above lastIndex'},
].map(row => ({log: '1 1 3 3 3 3', ...row, does: [discard(4), ...row.does]}));

/** The rows of `behind` begin with discard(4). These come to the same log in other ways. */
function pastsBefore(row: LogCase): readonly Past<Scene, LogCase>[] {
  const then = row.does.slice(1);
  return [
    {
      told: 'discardThrough had been called twice',
      row: {...row, does: [discard(1), discard(4), ...then]},
    },
    {
      told: 'a snapshot had replaced another, longer log',
      row: {
        ...row, log: '1 1 2 2 2 2 2', does: [reset('4/3'), append('5/3'), append('6/3'), ...then],
      },
    },
  ];
}

lab('7b', 'snapshots', () => {
  section('Figure 12', 'the log after a snapshot', () => {
    const inLog = {module: 'log'};

    table('discardThrough removes the entries up to an index',
      {...inLog, name: 'discard', points: 0.3},
      discarding, ({object}, row) => expectLog(object, row));

    table('resetTo makes the log start after a snapshot', {...inLog, name: 'reset', points: 0.15},
      resetting, ({object}, row) => expectLog(object, row));

    table('appendEntries works on a log that starts after a snapshot',
      {...inLog, name: 'behind', points: 0.4, pastsBefore},
      behind, ({object}, row) => expectLog(object, row));
  });
});

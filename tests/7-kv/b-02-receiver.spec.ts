/**
 * Tables: a follower is sent a snapshot.
 *
 * S1 leads term 3 with the log 1 1 3 3 3 3, all of it committed and applied. S3 holds what a row
 * says, and is sent a snapshot of S1's log.
 * Paper: §7; Figure 13, receiver.
 */
import {lab, section, table} from '../../harness/scenario';
import {expectHeard, expectInstalled, installPasts} from './b-receiver';
import type {InstallCase, SenderCase} from './b-receiver';
import {WHEN_ASKED} from './b-scene';

const news: Omit<InstallCase, 'restores'>[] = [
  {log: '',              commitIndex: 0, snapshot: '4/3', keeps: '',
    because: 'its log is empty'},
  {log: '',              commitIndex: 0, snapshot: '1/1', keeps: '',
    because: 'the snapshot covers a single entry'},
  {log: '',              commitIndex: 0, snapshot: '6/3', keeps: '',
    because: 'the snapshot covers the leader\'s whole log'},
  {log: '1 1',           commitIndex: 2, snapshot: '4/3', keeps: '',
    because: 'its log ends before the snapshot does'},
  {log: '1 1 3',         commitIndex: 2, snapshot: '4/3', keeps: '',
    because: 'its log ends one entry before the snapshot does'},
  {log: '1 1 2 2',       commitIndex: 2, snapshot: '4/3', keeps: '',
    because: 'its entry at lastIncludedIndex has a different term'},
  {log: '1 1 2 2 2',     commitIndex: 2, snapshot: '4/3', keeps: '',
    because: 'the entries after a conflict at lastIncludedIndex go too'},
  {log: '1 2 2 2 2 2 2', commitIndex: 1, snapshot: '6/3', keeps: '',
    because: 'a long log that conflicts with the snapshot is discarded'},
];

const held: Omit<InstallCase, 'restores'>[] = [
  {log: '1 1 3 3',       commitIndex: 2, snapshot: '4/3', keeps: '',
    because: 'its log ends where the snapshot does'},
  {log: '1 1 3 3 3',     commitIndex: 2, snapshot: '4/3', keeps: '3',
    because: 'it has the snapshot\'s last entry, so later entries stay'},
  {log: '1 1 3 3 3 3',   commitIndex: 3, snapshot: '4/3', keeps: '3 3',
    because: 'the snapshot ends one entry after its commitIndex'},
  {log: '1 1 2 2',       commitIndex: 1, snapshot: '2/1', keeps: '2 2',
    because: 'an old leader\'s entries stay if the snapshot\'s last entry matches'},
];

const known: Omit<InstallCase, 'restores'>[] = [
  {log: '1 1 3 3',       commitIndex: 4, snapshot: '4/3', keeps: '',
    because: 'it has applied exactly the entries that the snapshot covers'},
  {log: '1 1 3 3 3 3',   commitIndex: 4, snapshot: '4/3', keeps: '3 3',
    because: 'it has applied the snapshot\'s entries, and has later ones'},
  {log: '1 1 3 3 3',     commitIndex: 5, snapshot: '4/3', keeps: '3',
    because: 'it has applied one entry more than the snapshot covers'},
  {log: '1 1 3 3 3 3',   commitIndex: 6, snapshot: '2/1', keeps: '3 3 3 3',
    because: 'the snapshot was sent long ago'},
];

const installing: InstallCase[] = [
  ...news.map(row => ({...row, restores: 'must' as const})),
  ...held.map(row => ({...row, restores: 'may' as const})),
  ...known.map(row => ({...row, restores: 'never' as const})),
  {log: '1 2 2', commitIndex: 1, snapshot: '2/1', keeps: '', restores: 'must',
    because: 'its entry at lastIncludedIndex has a later term'},
];

const senders: SenderCase[] = [
  {role: 'follower',  currentTerm: 3, term: 3, sender: 'leader',   snapshot: '4/3',
    because: 'a follower gets one from the current leader'},
  {role: 'follower',  currentTerm: 3, term: 3, sender: 'leader',   snapshot: '2/1',
    because: 'a follower gets one that it does not need'},
  {role: 'follower',  currentTerm: 3, term: 5, sender: 'leader',   snapshot: '4/3',
    because: 'a follower gets one from the leader of a later term'},
  {role: 'candidate', currentTerm: 4, term: 4, sender: 'leader',   snapshot: '4/3',
    because: 'a candidate gets one from the leader of the same term'},
  {role: 'candidate', currentTerm: 4, term: 5, sender: 'leader',   snapshot: '4/3',
    because: 'a candidate gets one from the leader of a later term'},
  {role: 'leader',    currentTerm: 4, term: 5, sender: 'leader',   snapshot: '4/3',
    because: 'a leader gets one from the leader of a later term'},
  {role: 'follower',  currentTerm: 3, term: 2, sender: 'replaced', snapshot: '4/3',
    because: 'a follower does not accept one of an earlier term'},
  {role: 'candidate', currentTerm: 4, term: 3, sender: 'replaced', snapshot: '4/3',
    because: 'a candidate does not accept one of an earlier term'},
  {role: 'leader',    currentTerm: 4, term: 3, sender: 'replaced', snapshot: '4/3',
    because: 'a leader does not accept one of an earlier term'},
  {role: 'candidate', currentTerm: 4, term: 4, sender: 'leader',   snapshot: '6/3',
    because: 'a candidate gets one whose lastIncludedIndex is above its term'},
];

lab('7b', 'snapshots', () => {
  section('Figure 13', 'a follower is sent a snapshot', () => {
    table('a follower discards only what a snapshot replaces', {
      ...WHEN_ASKED, name: 'install', points: 0.65, servers: 3, pastsBefore: installPasts,
      about: ['never-goes-back'],
    }, installing, (scene, row) => expectInstalled(scene, row));

    table('a snapshot counts as a message from the leader', {
      ...WHEN_ASKED, name: 'sender', points: 0.35, servers: 3,
      about: ['sends-its-current-term'],
    }, senders, (scene, row) => expectHeard(scene, row));
  });
});

/**
 * Hints and cases that several rows of raft.ts share.
 *
 * Read next: ../row.ts, which explains the columns.
 */
import type {RuleCase} from '../row';
import {RESTORED_STATE} from './shared';

export const LATE_SNAPSHOT = 'The service may hand over a snapshot long after its last entry. ' +
  'Does takeSnapshot leave commitIndex and lastApplied as they are?';
export const LAST_TERM = 'If no entry follows the snapshot, what do your log\'s lastIndex and ' +
  'lastTerm return?';
export const INSTALL_TERM = 'Does handleInstallSnapshot check the term first, exactly as ' +
  'handleAppendEntries does?';
export const WINNING = 'Does a candidate count each voter once, only in its own term, and ' +
  'against all servers of the cluster?';
export const STORING: readonly RuleCase[] = [
  {
    situation: 'restart',
    hint: 'Does restore let a later record replace the entries of earlier records, from that ' +
      'record\'s first index on?',
  },
  {
    situation: 'install',
    hint: 'Which entries does handleInstallSnapshot keep if the log has the snapshot\'s last ' +
      'entry, and which if it does not?',
  },
  {
    situation: 'requestInSnapshot',
    hint: 'What does your log\'s appendEntries do with a request that starts inside the ' +
      'snapshot? It must skip exactly the entries that the snapshot covers.',
  },
  {
    situation: 'timers',
    hint: 'Which entries does the request carry, and which does your log remove or add for it? ' +
      'Only a conflict removes anything.',
  },
];
export const APPLYING: readonly RuleCase[] = [
  {situation: 'take', hint: LATE_SNAPSHOT},
  {
    situation: 'snapshot',
    functions: ['compaction.handleInstallSnapshot', 'persistence.restore'],
    hint: 'When a server installs or restores a snapshot, do you set state.snapshot, commitIndex ' +
      'and lastApplied, all three?',
  },
  {situation: 'restarted', hint: RESTORED_STATE},
  {
    situation: 'timers',
    hint: 'Does takeCommitted return the entry right after lastApplied, and only up to ' +
      'commitIndex?',
  },
];
export const ONLY_SNAPSHOT: RuleCase = {situation: 'onlySnapshot', hint: LAST_TERM};
export const RESTARTED: RuleCase = {
  situation: 'restarted', hint: 'Does restore bring back the term, the vote and the whole log?',
};
export const GRANTING: RuleCase = {
  situation: 'timers',
  hint: 'Does handleRequestVote check both votedFor and whether the candidate\'s log is up to ' +
    'date?',
};
export const VOTING = [ONLY_SNAPSHOT, RESTARTED, GRANTING];
/** Servers can disagree although each follower has stored its requests correctly. */
export const DISAGREEING = STORING.filter(({situation}) => situation !== 'timers');
export const MESSAGE_MAKERS: readonly RuleCase[] = [
  {form: /^AppendEntries$/, functions: ['replication.appendEntriesFor']},
  {form: /^AppendEntriesResults$/, functions: ['replication.handleAppendEntries']},
  {form: /^RequestVote$/, functions: ['election.requestVoteFor']},
  {form: /^RequestVoteResults$/, functions: ['election.handleRequestVote']},
  {form: /^InstallSnapshot$/, functions: ['compaction.installSnapshotFor']},
];
export const SNAPSHOT_SENDER: RuleCase = {
  form: /^InstallSnapshot$/,
  hint: 'Does installSnapshotFor send state.currentTerm and server.self? If it spreads ' +
    'state.snapshot over them, has handleInstallSnapshot stored a whole request there?',
};
export const TERMS: readonly RuleCase[] = [
  {situation: 'install', hint: INSTALL_TERM},
  {
    situation: 'installResults',
    hint: 'Does receiveInstallSnapshotResults call observeTerm before anything else?',
  },
  {
    situation: 'timers',
    hint: 'Does the function that handles this message call observeTerm first, and then turn ' +
      'down an earlier term?',
  },
];
export const FIELD_WRITERS: readonly RuleCase[] = [
  {
    field: 'currentTerm',
    functions: ['terms.becomeFollower', 'terms.observeTerm', 'election.becomeCandidate'],
  },
  {
    field: 'votedFor',
    functions: ['terms.becomeFollower', 'election.becomeCandidate', 'election.handleRequestVote'],
  },
  {
    field: 'leaderId',
    functions: [
      'terms.becomeFollower', 'replication.handleAppendEntries', 'election.becomeCandidate',
      'election.becomeLeader',
    ],
  },
  {
    field: 'role',
    functions: [
      'election.becomeCandidate', 'election.becomeLeader', 'replication.handleAppendEntries',
      'replication.receiveAppendEntriesResults', 'election.handleRequestVote',
      'election.receiveRequestVoteResults', 'terms.observeTerm', 'terms.becomeFollower',
    ],
  },
  {
    field: 'nextIndex',
    functions: [
      'replication.initializeLeader', 'replication.receiveAppendEntriesResults',
      'terms.becomeFollower',
    ],
  },
  {
    field: 'matchIndex',
    functions: [
      'replication.initializeLeader', 'replication.receiveAppendEntriesResults',
      'terms.becomeFollower',
    ],
  },
  {
    field: 'votesGranted',
    functions: [
      'election.becomeCandidate', 'election.receiveRequestVoteResults', 'election.becomeLeader',
      'terms.becomeFollower',
    ],
  },
  {field: 'log', functions: ['replication.handleAppendEntries']},
  {field: 'commitIndex', functions: ['commit.advanceCommitIndex', 'commit.learnCommitIndex']},
  {field: 'lastApplied', functions: ['commit.takeCommitted']},
  {field: 'applied', functions: ['commit.takeCommitted']},
];
export const FRESH_MESSAGE: RuleCase = {
  situation: 'timers',
  hint: 'Do you build this message from server.state as it is now, at the time of sending?',
};
export const SENDING: readonly RuleCase[] = [
  {
    situation: 'snapshot',
    hint: 'Is nextIndex still within your log after a snapshot was sent? Do termAt and ' +
      'entriesFrom allow for the entries that the snapshot has replaced?',
  },
  FRESH_MESSAGE,
];

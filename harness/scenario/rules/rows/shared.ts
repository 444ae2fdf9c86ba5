/**
 * Cells that rows in several files of the rule table share.
 *
 * Read next: ../row.ts, which explains the columns.
 */
import {userOf} from '../../../world/lab-failure';
import type {RuleCase} from '../row';

export const FOLLOWER = ['replication.handleAppendEntries'];
export const RESTORED_STATE = 'What does restore set besides currentTerm, votedFor and the log? ' +
  'A server starts as a follower, and does not know which entries of its log are committed.';
export const VOTE_COUNTERS = [
  'election.receiveRequestVoteResults', 'election.becomeCandidate', 'election.becomeLeader',
];
export const PROGRESS_WRITERS = [
  'replication.initializeLeader', 'replication.receiveAppendEntriesResults',
];
export const TERM_OBSERVERS = [
  'replication.handleAppendEntries', 'replication.receiveAppendEntriesResults',
  'election.handleRequestVote', 'election.receiveRequestVoteResults', 'terms.observeTerm',
  'terms.becomeFollower',
];
export const OLD = 'What does handleInstallSnapshot do with a snapshot that ends at or before ' +
  'commitIndex?';
export const TRAFFIC = 'Does a follower stay busy until it has answered the request with ' +
  'entries, or rpcTimeoutMs has passed?';
export const STALLED: readonly RuleCase[] = [
  {
    situation: 'timers', form: /^candidacy/,
    functions: [userOf('timing', 'startElection'), 'timing.electionTimerReset', 'timing.start'],
    why: {source: '§5.2', text: 'A server that hears from no leader starts an election.'},
    hint: 'Do both start and electionTimerReset leave the election timer running, for at most 2T ' +
      'from now? Does that timer call server.startElection()?',
  },
  {
    situation: 'noLeader',
    hint: 'No server leads. Whose election timer should have run out? Do the timeouts differ?',
  },
  {
    situation: 'behindSnapshot',
    hint: 'Does the follower need entries that are only in the leader\'s snapshot? If so, does ' +
      'installSnapshotFor return that snapshot? Do its results move nextIndex, and does the ' +
      'leader then send the later entries?',
  },
  {
    situation: 'timers',
    why: {
      source: '§2, §5.3',
      text: 'While a majority of the servers reach each other in both directions, and the rest ' +
        'do not disturb them, they elect a leader. Each of them gets all entries and applies them.',
    },
  },
  {
    situation: 'logsDiffer',
    hint: 'Does the leader send the missing entries as soon as a follower is not busy? Does the ' +
      'follower stop being busy when its nextIndex moves, or after rpcTimeoutMs?',
  },
];
export const COMMITTING: readonly RuleCase[] = [
  {situation: 'restart', hint: RESTORED_STATE},
  {
    situation: 'timers',
    hint: 'Which servers does advanceCommitIndex count, and for entries of which term? How far ' +
      'may learnCommitIndex go?',
  },
];
export const MATCHING: readonly RuleCase[] = [
  {
    situation: 'installResults',
    hint: 'Does receiveInstallSnapshotResults take matchIndex from results.lastIncludedIndex, ' +
      'only as the leader of that term, and never lower it?',
  },
  {
    situation: 'timers',
    hint: 'Do you set matchIndex only from a success of this term, and never lower it?',
  },
];

/**
 * The rules that Raft's checks watch in every lab from 3 on.
 *
 * Read next: ../row.ts, which explains the columns.
 */
import type {RuleCase, RuleRows} from '../row';
import {
  COMMITTING, FOLLOWER, MATCHING, OLD, PROGRESS_WRITERS, RESTORED_STATE, STALLED, TERM_OBSERVERS,
  TRAFFIC, VOTE_COUNTERS,
} from './shared';

const LATE_SNAPSHOT = 'The service may hand over a snapshot long after its last entry. Does ' +
  'takeSnapshot leave commitIndex and lastApplied as they are?';
const LAST_TERM = 'If no entry follows the snapshot, what do your log\'s lastIndex and lastTerm ' +
  'return?';
const INSTALL_TERM = 'Does handleInstallSnapshot check the term first, exactly as ' +
  'handleAppendEntries does?';
const WINNING = 'Does a candidate count each voter once, only in its own term, and against all ' +
  'servers of the cluster?';
const STORING: readonly RuleCase[] = [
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
const APPLYING: readonly RuleCase[] = [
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
const ONLY_SNAPSHOT: RuleCase = {situation: 'onlySnapshot', hint: LAST_TERM};
const RESTARTED: RuleCase = {
  situation: 'restarted', hint: 'Does restore bring back the term, the vote and the whole log?',
};
const GRANTING: RuleCase = {
  situation: 'timers',
  hint: 'Does handleRequestVote check both votedFor and whether the candidate\'s log is up to ' +
    'date?',
};
const VOTING = [ONLY_SNAPSHOT, RESTARTED, GRANTING];
/** Servers can disagree although each follower has stored its requests correctly. */
const DISAGREEING = STORING.filter(({situation}) => situation !== 'timers');
const MESSAGE_MAKERS: readonly RuleCase[] = [
  {form: /^AppendEntries$/, functions: ['replication.appendEntriesFor']},
  {form: /^AppendEntriesResults$/, functions: ['replication.handleAppendEntries']},
  {form: /^RequestVote$/, functions: ['election.requestVoteFor']},
  {form: /^RequestVoteResults$/, functions: ['election.handleRequestVote']},
  {form: /^InstallSnapshot$/, functions: ['compaction.installSnapshotFor']},
];
const SNAPSHOT_SENDER: RuleCase = {
  form: /^InstallSnapshot$/,
  hint: 'Does installSnapshotFor send state.currentTerm and server.self? If it spreads ' +
    'state.snapshot over them, has handleInstallSnapshot stored a whole request there?',
};
const TERMS: readonly RuleCase[] = [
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
const FIELD_WRITERS: readonly RuleCase[] = [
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
const FRESH_MESSAGE: RuleCase = {
  situation: 'timers',
  hint: 'Do you build this message from server.state as it is now, at the time of sending?',
};
const SENDING: readonly RuleCase[] = [
  {
    situation: 'snapshot',
    hint: 'Is nextIndex still within your log after a snapshot was sent? Do termAt and ' +
      'entriesFrom allow for the entries that the snapshot has replaced?',
  },
  FRESH_MESSAGE,
];

export const RAFT_RULES = {
  'agreement-in-time': {harm: 'progress', causes: ['timer', 'entry'], cases: STALLED},
  'all-logs-become-equal': {harm: 'progress', causes: ['timer', 'entry'], cases: STALLED},
  'answers-end-an-exchange': {harm: 'progress'},
  'appends-after-a-match': {harm: 'data', functions: FOLLOWER, cases: STORING},
  'applies-its-log': {harm: 'data', functions: ['commit.takeCommitted'], cases: APPLYING},
  'applies-once-in-order': {harm: 'data', functions: ['commit.takeCommitted'], cases: APPLYING},
  'applies-what-is-committed': {harm: 'data', functions: ['commit.takeCommitted'], cases: APPLYING},
  'candidate-enters-a-new-term': {
    harm: 'data', functions: ['election.becomeCandidate'],
    cases: [
      {
        situation: 'timers',
        hint: 'Does your code call sendRequestVote only while it is a candidate, and ' +
          'startElection for each new election?',
      },
    ],
  },
  'candidate-wins-with-a-majority': {
    harm: 'progress',
    cases: [ONLY_SNAPSHOT, RESTARTED, {situation: 'timers', hint: WINNING}],
    functions: [...VOTE_COUNTERS, 'election.handleRequestVote', 'election.requestVoteFor'],
  },
  'commits-by-majority': {
    harm: 'data', functions: ['commit.advanceCommitIndex'], cases: COMMITTING,
  },
  'commits-what-it-has': {
    harm: 'data',
    functions: ['commit.learnCommitIndex', 'commit.advanceCommitIndex'],
    cases: COMMITTING,
  },
  'commits-what-the-leader-committed': {
    harm: 'data', functions: ['commit.learnCommitIndex'], cases: COMMITTING,
  },
  'confirmed-match-index': {harm: 'data', functions: PROGRESS_WRITERS, cases: MATCHING},
  'confirms-what-it-has': {harm: 'data', cases: [...MESSAGE_MAKERS, ...STORING]},
  'confirms-what-was-sent': {harm: 'data', functions: FOLLOWER, cases: STORING},
  'counts-its-own-term': {
    harm: 'data', functions: ['commit.advanceCommitIndex'],
    cases: [
      {form: /^stored on all$/, harm: 'nothing', when: 'every server stores the entry'},
      ...COMMITTING,
    ],
  },
  'enters-later-terms': {harm: 'data', functions: TERM_OBSERVERS, cases: TERMS},
  'entries-stay-as-they-are': {
    harm: 'data', functions: FOLLOWER,
    cases: [
      {
        situation: 'timers',
        hint: 'Does any of your code change a command or an entry after it has gone into the log?',
      },
    ],
  },
  'gets-there-in-time': {
    harm: 'progress', causes: ['timer', 'entry'],
    cases: [
      ...STALLED,
      {
        lab: 11, form: /lock|write of/,
        hint: 'Does acquire take over when a lease has ended, and recognise its own id after a ' +
          'write that seemed to fail? Do acquire and release name the version that they have ' +
          'just read?',
      },
      {
        lab: 11, form: /configuration|serves shard/,
        hint: 'If the register names a next configuration, does changeTo finish that move ' +
          'itself? Does it read the register in every round, and does each write name the ' +
          'version of that read?',
      },
      {
        lab: 11,
        why: {
          source: 'labs/11-shards/README.md, "Rules"',
          text: 'Messages get lost and others crash, but everybody who keeps trying gets through.',
        },
        hint: 'Does perform() read the configuration again after a refusal or a timeout? Does it ' +
          'accept null and false as outcomes?',
      },
    ],
  },
  'holds-what-it-must': {
    harm: 'progress',
    cases: [
      {
        found: /^(?:role leader|votedFor null)$/, harm: 'data',
        when: 'a server leads although it must not, or has forgotten its vote',
      },
      {
        situation: 'restarted', field: 'applied',
        functions: ['persistence.answer', 'persistence.restore'],
        hint: 'Servers have restarted in this run. Is every new entry synced when answer() ' +
          'returns?',
      },
      ...FIELD_WRITERS,
      {situation: 'restart', hint: RESTORED_STATE},
      {
        situation: 'installResults',
        hint: 'What should receiveInstallSnapshotResults do with these results? Does it call ' +
          'observeTerm, and then set both matchIndex and nextIndex?',
      },
      {situation: 'onlySnapshot', field: 'votedFor', hint: LAST_TERM},
    ],
  },
  'ignores-earlier-leaders': {harm: 'data', functions: FOLLOWER, cases: TERMS},
  'keeps-acknowledged-entries': {harm: 'data', functions: FOLLOWER, cases: STORING},
  'keeps-committed-entries': {harm: 'data', isDamage: true, functions: FOLLOWER, cases: STORING},
  'known-shapes': {
    harm: 'progress',
    hint: 'Compare that value with its type, field by field. Which field differs?',
  },
  'last-applied-up-to-commit-index': {
    harm: 'data',
    functions: ['commit.takeCommitted', 'commit.learnCommitIndex', 'commit.advanceCommitIndex'],
    cases: APPLYING,
  },
  'leader-commits-first': {
    harm: 'data',
    functions: ['commit.learnCommitIndex', 'commit.advanceCommitIndex'],
    cases: COMMITTING,
  },
  'leader-completeness': {harm: 'data', isDamage: true, causes: ['restoredVote'], cases: VOTING},
  'leader-only-appends': {
    harm: 'data', functions: FOLLOWER,
    cases: [
      {
        situation: 'take',
        hint: 'Does takeSnapshot keep the entries after its index? resetTo removes them, and ' +
          'discardThrough must not.',
      },
      {
        situation: 'snapshot',
        hint: 'Does takeSnapshot keep the entries after its index? After a snapshot, an entry\'s ' +
          'position in your array is no longer its index. Does every function of log.ts allow ' +
          'for that, even after a second snapshot?',
      },
      {
        situation: 'timers',
        hint: 'Which of your functions changes a leader\'s log, other than by appending to it?',
      },
    ],
  },
  'leader-takes-commands': {
    harm: 'progress',
    cases: [
      {
        situation: 'timers',
        why: {source: '§5.2', text: 'A leader stays the leader until it sees a later term.'},
        hint: 'Who started the election that ended this leadership, and why did its timer run ' +
          'out? Does a busy follower get sendHeartbeat?',
      },
    ],
  },
  'leads-by-majority': {
    harm: 'data', functions: VOTE_COUNTERS, cases: [{situation: 'timers', hint: WINNING}],
  },
  'log-changes-by-the-leader': {harm: 'data', functions: FOLLOWER, cases: STORING},
  'log-matching': {
    harm: 'data',
    functions: ['replication.handleAppendEntries', 'replication.appendEntriesFor'],
    cases: STORING,
  },
  'long-logs-are-replicated': {harm: 'progress', causes: ['entry']},
  'match-index-rises': {
    harm: 'nothing', functions: ['replication.receiveAppendEntriesResults'], cases: MATCHING,
  },
  'names-its-last-entry': {harm: 'data', cases: [...MESSAGE_MAKERS, ONLY_SNAPSHOT, FRESH_MESSAGE]},
  'names-itself': {
    harm: 'progress',
    cases: [
      ...MESSAGE_MAKERS, SNAPSHOT_SENDER,
      {
        situation: 'timers',
        hint: 'Does the function that builds this message put server.self into that field?',
      },
    ],
  },
  'names-the-previous-entry': {harm: 'data', cases: [...MESSAGE_MAKERS, ...SENDING]},
  'never-goes-back': {
    harm: 'data',
    cases: [
      {form: /^commitIndex$/, harm: 'nothing', when: 'only commitIndex decreases'},
      ...FIELD_WRITERS,
      {situation: 'install', field: 'currentTerm', hint: INSTALL_TERM},
      {situation: 'install', hint: OLD},
      {situation: 'take', hint: LATE_SNAPSHOT},
      {
        situation: 'timers',
        hint: 'Which line assigns that field without comparing it with its old value?',
      },
    ],
  },
  'next-index-beyond-match-index': {
    harm: 'nothing', functions: PROGRESS_WRITERS,
    cases: [
      {
        situation: 'installResults',
        hint: 'The next entry to send is the one after results.lastIncludedIndex. And what if ' +
          'the results are late, and nextIndex is already higher?',
      },
      {situation: 'timers', hint: 'Can a late refusal move nextIndex back to matchIndex or below?'},
    ],
  },
  'no-leader-without-a-majority': {
    harm: 'data', functions: VOTE_COUNTERS, cases: [{situation: 'timers', hint: WINNING}],
  },
  'no-storm-of-messages': {harm: 'progress', causes: ['traffic'], hint: TRAFFIC},
  'one-leader': {
    harm: 'data', isDamage: true, causes: ['restoredVote'],
    cases: [{situation: 'timers', hint: WINNING}],
  },
  'one-term-among-connected': {harm: 'progress', cases: TERMS},
  'one-vote': {
    harm: 'data', functions: ['election.handleRequestVote'],
    cases: [
      {
        form: /^leader$/, harm: 'nothing',
        when: 'the server only records a vote for the leader that it already follows',
      },
      RESTARTED, GRANTING,
    ],
  },
  'refuses-earlier-terms': {
    harm: 'data',
    functions: ['election.handleRequestVote', 'replication.handleAppendEntries'],
    cases: TERMS,
  },
  'remembers-the-vote-it-tells': {
    harm: 'data', functions: ['election.handleRequestVote'],
    cases: [
      {form: /^RequestVote$/, functions: ['election.becomeCandidate']},
      {situation: 'timers', hint: 'Does your code set votedFor before this message leaves?'},
    ],
  },
  'removes-only-conflicts': {harm: 'data', functions: FOLLOWER, cases: STORING},
  'same-command-at-an-index': {harm: 'data', isDamage: true, cases: DISAGREEING},
  'same-command-everywhere': {harm: 'data', isDamage: true, cases: DISAGREEING},
  'sends-its-commit-index': {harm: 'data', cases: [...MESSAGE_MAKERS, FRESH_MESSAGE]},
  'sends-its-current-term': {
    harm: 'progress',
    cases: [
      {form: /Results$/, harm: 'nothing', when: 'the message is an answer'},
      ...MESSAGE_MAKERS, SNAPSHOT_SENDER,
      {situation: 'install', hint: INSTALL_TERM},
      {
        situation: 'timers',
        hint: 'Is the term of the message state.currentTerm, read at the moment of sending?',
      },
    ],
  },
  'sends-nothing-to-itself': {harm: 'progress'},
  'sends-the-entries-that-follow': {harm: 'data', cases: [...MESSAGE_MAKERS, ...SENDING]},
  'sends-what-its-role-sends': {harm: 'progress', cases: [...MESSAGE_MAKERS, FRESH_MESSAGE]},
  'servers-come-to-rest': {
    harm: 'progress',
    why: {
      source: '§5.3',
      text: 'Messages that trigger each other endlessly keep the servers busy for nothing.',
    },
    hint: 'Which answer makes your code send again, although nothing is left to send?',
  },
  'state-is-well-formed': {
    harm: 'progress',
    cases: [
      {
        form: /^votesGranted$| at a restart$/, harm: 'data',
        when: 'a candidate counts votes that nobody gave, or a server restores nonsense',
      },
    ],
  },
  'stores-what-was-sent': {harm: 'data', functions: FOLLOWER, cases: STORING},
  'success-means-equal-logs': {harm: 'data', functions: FOLLOWER, cases: STORING},
  'true-match-index': {harm: 'data', functions: PROGRESS_WRITERS, cases: MATCHING},
  'votes-for-up-to-date-logs': {
    harm: 'data', functions: ['election.handleRequestVote'], cases: VOTING,
  },
} satisfies RuleRows;

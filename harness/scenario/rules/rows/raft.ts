/**
 * The rules that Raft's checks watch in every lab from 3 on.
 *
 * Read next: ../row.ts, which explains the columns.
 */
import type {RuleRows} from '../row';
import {
  APPLYING, DISAGREEING, FIELD_WRITERS, FRESH_MESSAGE, GRANTING, INSTALL_TERM, LAST_TERM,
  LATE_SNAPSHOT, MESSAGE_MAKERS, ONLY_SNAPSHOT, RESTARTED, SENDING, SNAPSHOT_SENDER, STORING, TERMS,
  VOTING, WINNING,
} from './raft-cases';
import {
  COMMITTING, FOLLOWER, MATCHING, OLD, PROGRESS_WRITERS, RESTORED_STATE, STALLED, TERM_OBSERVERS,
  VOTE_COUNTERS,
} from './shared';

export const RAFT_RULES = {
  'agreement-in-time': {
    title: 'The servers do not agree on a command in time',
    harm: 'progress', causes: ['timer', 'entry'], cases: STALLED,
  },
  'all-logs-become-equal': {
    title: 'The logs still differ after all messages have arrived',
    harm: 'progress', causes: ['timer', 'entry'], cases: STALLED,
  },
  'answers-end-an-exchange': {
    title: 'The leader reacts to every answer with another request',
    harm: 'progress',
  },
  'appends-after-a-match': {
    title: 'A follower appends entries although the consistency check fails',
    harm: 'data', functions: FOLLOWER, cases: STORING,
  },
  'applies-its-log': {
    title: 'A server applies an entry that differs from the one in its log',
    harm: 'data', functions: ['commit.takeCommitted'], cases: APPLYING,
  },
  'applies-once-in-order': {
    title: 'A server skips or repeats an index when it applies entries',
    harm: 'data', functions: ['commit.takeCommitted'], cases: APPLYING,
  },
  'applies-what-is-committed': {
    title: 'A server applies an entry that is not committed',
    harm: 'data', functions: ['commit.takeCommitted'], cases: APPLYING,
  },
  'candidate-enters-a-new-term': {
    title: 'A candidate asks for votes without starting a new term',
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
    title: 'A candidate does not win although a majority could vote for it',
    harm: 'progress',
    cases: [ONLY_SNAPSHOT, RESTARTED, {situation: 'timers', hint: WINNING}],
    functions: [...VOTE_COUNTERS, 'election.handleRequestVote', 'election.requestVoteFor'],
  },
  'commits-by-majority': {
    title: 'The leader commits an entry without a majority',
    harm: 'data', functions: ['commit.advanceCommitIndex'], cases: COMMITTING,
  },
  'commits-what-it-has': {
    title: 'A server commits past the end of its log',
    harm: 'data',
    functions: ['commit.learnCommitIndex', 'commit.advanceCommitIndex'],
    cases: COMMITTING,
  },
  'commits-what-the-leader-committed': {
    title: 'A server commits a different entry than the leader did',
    harm: 'data', functions: ['commit.learnCommitIndex'], cases: COMMITTING,
  },
  'confirmed-match-index': {
    title: 'The leader\'s matchIndex is higher than the follower has confirmed',
    harm: 'data', functions: PROGRESS_WRITERS, cases: MATCHING,
  },
  'confirms-what-it-has': {
    title: 'A follower confirms entries that it does not have',
    harm: 'data', cases: [...MESSAGE_MAKERS, ...STORING],
  },
  'confirms-what-was-sent': {
    title: 'A follower confirms more entries than the request covers',
    harm: 'data', functions: FOLLOWER, cases: STORING,
  },
  'counts-its-own-term': {
    title: 'The leader commits an entry from an earlier term by counting replicas',
    harm: 'data', functions: ['commit.advanceCommitIndex'],
    cases: [
      {form: /^stored on all$/, harm: 'nothing', when: 'every server stores the entry'},
      ...COMMITTING,
    ],
  },
  'enters-later-terms': {
    title: 'A server hears of a later term but does not become a follower in it',
    harm: 'data', functions: TERM_OBSERVERS, cases: TERMS,
  },
  'entries-stay-as-they-are': {
    title: 'An entry changes after it was appended',
    harm: 'data', functions: FOLLOWER,
    cases: [
      {
        situation: 'timers',
        hint: 'Does any of your code change a command or an entry after it has gone into the log?',
      },
    ],
  },
  'gets-there-in-time': {
    title: 'The servers do not make the expected progress in time',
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
    title: 'A server\'s state is not what the test expects',
    isBroad: true,
    harm: 'progress',
    cases: [
      {
        found: /^(?:role leader|votedFor null)$/, harm: 'data',
        when: 'a server leads a term that it has not won, or has forgotten its vote',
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
  'ignores-earlier-leaders': {
    title: 'A follower changes its log for the leader of an earlier term',
    harm: 'data', functions: FOLLOWER, cases: TERMS,
  },
  'keeps-acknowledged-entries': {
    title: 'A follower removes entries that it acknowledged in the same term',
    harm: 'data', functions: FOLLOWER, cases: STORING,
  },
  'keeps-committed-entries': {
    title: 'A server removes a committed entry from its log',
    harm: 'data', isDamage: true, functions: FOLLOWER, cases: STORING,
  },
  'keeps-its-vote': {
    title: 'A server clears its vote within a term',
    harm: 'data',
    hint: 'Where does your code set votedFor to null? Does that happen only when currentTerm ' +
      'goes up?',
  },
  'known-shapes': {
    title: 'The code produces a malformed message or value',
    harm: 'progress',
    hint: 'Compare that value with its type, field by field. Which field differs?',
  },
  'last-applied-up-to-commit-index': {
    title: 'A server\'s lastApplied gets ahead of its commitIndex',
    harm: 'data',
    functions: ['commit.takeCommitted', 'commit.learnCommitIndex', 'commit.advanceCommitIndex'],
    cases: APPLYING,
  },
  'leader-commits-first': {
    title: 'A server commits an entry that no leader has committed',
    harm: 'data',
    functions: ['commit.learnCommitIndex', 'commit.advanceCommitIndex'],
    cases: COMMITTING,
  },
  'leader-completeness': {
    title: 'A new leader lacks a committed entry',
    harm: 'data', isDamage: true, causes: ['restoredVote'], cases: VOTING,
  },
  'leader-only-appends': {
    title: 'The leader removes or overwrites entries in its own log',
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
    title: 'A server that should be the leader refuses a command',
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
  'leadership-ends-in-time': {
    title: 'An elected leader still leads where the test expects no leader',
    harm: 'progress', functions: TERM_OBSERVERS,
  },
  'leads-by-majority': {
    title: 'A candidate becomes leader without a majority of the votes',
    harm: 'data', functions: VOTE_COUNTERS, cases: [{situation: 'timers', hint: WINNING}],
  },
  'log-changes-by-the-leader': {
    title: 'A server changes its log although no leader told it to',
    harm: 'data', functions: FOLLOWER, cases: STORING,
  },
  'log-matching': {
    title: 'Two logs share an index and term but differ up to that entry',
    harm: 'data',
    functions: ['replication.handleAppendEntries', 'replication.appendEntriesFor'],
    cases: STORING,
  },
  'long-logs-are-replicated': {
    title: 'A follower does not catch up with a long log',
    harm: 'progress', causes: ['entry'],
  },
  'match-index-rises': {
    title: 'The leader lowers a follower\'s matchIndex within a term',
    harm: 'nothing', functions: ['replication.receiveAppendEntriesResults'], cases: MATCHING,
  },
  'names-its-last-entry': {
    title: 'A candidate misreports the last entry of its log',
    harm: 'data',
    cases: [
      {
        form: /^understated$/, harm: 'progress', functions: ['election.requestVoteFor'],
        when: 'the candidate claims a log that is less up to date than its own',
      },
      ...MESSAGE_MAKERS, ONLY_SNAPSHOT, FRESH_MESSAGE,
    ],
  },
  'names-itself': {
    title: 'A server names another server as the sender of its request',
    harm: 'progress',
    cases: [
      ...MESSAGE_MAKERS, SNAPSHOT_SENDER,
      {
        situation: 'timers',
        hint: 'Does the function that builds this message put server.self into that field?',
      },
    ],
  },
  'names-the-previous-entry': {
    title: 'The leader sends a prevLogIndex or prevLogTerm that is not in its log',
    harm: 'data',
    cases: [
      {
        form: /^past the end$/, harm: 'progress', functions: ['replication.appendEntriesFor'],
        when: 'the request names term 0 past the log\'s end, so all followers refuse it',
      },
      {
        form: /^no last term$/, harm: 'progress',
        when: 'the request names term 0 for the last entry of the leader\'s snapshot',
      },
      ...MESSAGE_MAKERS, ...SENDING,
    ],
  },
  'never-goes-back': {
    title: 'A server\'s currentTerm, commitIndex or lastApplied decreases',
    isBroad: true,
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
    title: 'The leader\'s nextIndex points at an entry that is already confirmed',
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
    title: 'A server leads although it cannot reach a majority',
    harm: 'data', functions: VOTE_COUNTERS, cases: [{situation: 'timers', hint: WINNING}],
  },
  'no-storm-of-messages': {
    title: 'The servers flood the network with messages',
    harm: 'progress', reports: 'limit', causes: ['traffic'],
  },
  'one-leader': {
    title: 'Two servers lead the same term',
    harm: 'data', isDamage: true, causes: ['restoredVote'],
    cases: [{situation: 'timers', hint: WINNING}],
  },
  'one-term-among-connected': {
    title: 'Connected servers stay in different terms',
    harm: 'progress', cases: TERMS,
  },
  'one-vote': {
    title: 'A server votes for two candidates in one term',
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
    title: 'A server accepts a request from an earlier term',
    harm: 'data',
    functions: ['election.handleRequestVote', 'replication.handleAppendEntries'],
    cases: TERMS,
  },
  'remembers-the-vote-it-tells': {
    title: 'A server casts a vote that votedFor does not record',
    harm: 'data', functions: ['election.handleRequestVote'],
    cases: [
      {form: /^RequestVote$/, functions: ['election.becomeCandidate']},
      {situation: 'timers', hint: 'Does your code set votedFor before this message leaves?'},
    ],
  },
  'removes-only-conflicts': {
    title: 'A follower removes entries that do not conflict with the leader\'s',
    harm: 'data', functions: FOLLOWER, cases: STORING,
  },
  'same-command-at-an-index': {
    title: 'Two servers apply different commands at the same index',
    harm: 'data', isDamage: true, cases: DISAGREEING,
  },
  'same-command-everywhere': {
    title: 'The servers disagree about the command applied at an index',
    harm: 'data', isDamage: true, cases: DISAGREEING,
  },
  'sends-its-commit-index': {
    title: 'The leader sends a leaderCommit above its own commitIndex',
    harm: 'data', cases: [...MESSAGE_MAKERS, FRESH_MESSAGE],
  },
  'sends-its-current-term': {
    title: 'A server sends a message with a term other than its currentTerm',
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
  'sends-nothing-to-itself': {
    title: 'A server sends a message to itself',
    harm: 'progress',
  },
  'sends-the-entries-that-follow': {
    title: 'The leader sends entries that do not follow prevLogIndex in its log',
    harm: 'data', cases: [...MESSAGE_MAKERS, ...SENDING],
  },
  'sends-what-its-role-sends': {
    title: 'A server sends a request that its role does not allow',
    harm: 'progress', cases: [...MESSAGE_MAKERS, FRESH_MESSAGE],
  },
  'servers-come-to-rest': {
    title: 'The servers never stop sending messages',
    harm: 'progress', reports: 'limit',
    why: {
      source: '§5.3',
      text: 'Messages that trigger each other endlessly keep the servers busy for nothing.',
    },
    hint: 'Which answer makes your code send again, although nothing is left to send?',
  },
  'state-is-well-formed': {
    title: 'A function leaves an invalid value in the server\'s state',
    isBroad: true,
    harm: 'progress',
    cases: [
      {
        form: /^votesGranted$| at a restart$/, harm: 'data',
        when: 'a candidate counts votes that nobody gave, or a server restores nonsense',
      },
    ],
  },
  'stores-what-was-sent': {
    title: 'A follower stores an entry that the leader did not send for that index',
    harm: 'data', functions: FOLLOWER, cases: STORING,
  },
  'success-means-equal-logs': {
    title: 'A follower reports success although its log does not match',
    harm: 'data', functions: FOLLOWER, cases: STORING,
  },
  'true-match-index': {
    title: 'The leader\'s matchIndex covers entries that the two logs do not share',
    harm: 'data', functions: PROGRESS_WRITERS, cases: MATCHING,
  },
  'votes-for-up-to-date-logs': {
    title: 'A server votes for a candidate whose log is less up to date',
    harm: 'data', functions: ['election.handleRequestVote'], cases: VOTING,
  },
} satisfies RuleRows;

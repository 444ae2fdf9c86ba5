/** Harmless variants of labs 7a and 7b, and of the earlier handlers that their tests rely on. */
import {ALWAYS, MEMORIES, ROLES, compareTerms} from '../conditions';
import type {Cases} from '../variants';

const BOTH = ['7a', '7b'];
const SNAPSHOTS = {
  'after a first one': 'state.snapshot !== null',
  'within its log': 'lastIncludedIndex <= state.log.lastIndex',
};

export const cases: Cases = {
  handlers: {
    answer: {
      units: ['7a'], file: 'persistence.ts', before: '    if (this.areOwnEntries(changes)) return',
      omissions: {'sends nothing': 'outgoing = [];'},
      conditions: {
        'after a new term or vote': 'changes.vote',
        'after new entries': 'changes.log !== undefined',
        'as leader': 'this.server.state.role === "leader"',
        'as candidate': 'this.server.state.role === "candidate"',
      },
    },
    'handleAppendEntries of lab 7': {
      units: BOTH, file: 'replication.ts', before: '  observeTerm(server, term);\n',
      omissions: {drops: 'return undefined;'},
      conditions: {
        'in a later term': 'term > state.currentTerm',
        'a heartbeat': 'entries.length === 0',
        'unless follower': ROLES['unless follower']!,
      },
    },
    'a follower of lab 7': {
      units: BOTH, file: 'replication.ts', before: '  if (state.log.appendEntries(',
      omissions: {refuses: 'return {term, success: false, prevLogIndex};'},
      conditions: {
        entries: 'entries.length > 0',
        'to overwrite': 'entries.length > 0 && prevLogIndex < state.log.lastIndex',
        'entries of two terms': 'entries[0]?.term !== entries.at(-1)?.term',
      },
    },
    learnCommitIndex: {
      units: ['7b'], file: 'commit.ts', before: '  state.commitIndex = Math.max(',
      omissions: {waits: 'return;'},
      conditions: {'for a later request': 'state.commitIndex === 0 && lastNewIndex > 3'},
    },
    'handleRequestVote of lab 7': {
      units: BOTH, file: 'election.ts', before: '  observeTerm(server, term);\n',
      omissions: {drops: 'return undefined;'},
      conditions: {
        'with a known leader': MEMORIES['with a known leader']!,
        'after a vote': MEMORIES['after a vote']!,
      },
    },
    'receiveRequestVoteResults of lab 7': {
      units: BOTH, file: 'election.ts', before: '  observeTerm(server, results.term);\n',
      omissions: {drops: 'return;'},
      conditions: {'a refusal': '!results.voteGranted'},
    },
    takeSnapshot: {
      units: ['7b'], file: 'compaction.ts', before: '  state.log.discardThrough(index);\n',
      omissions: {'does nothing': 'return;'},
      conditions: {
        ...ALWAYS,
        'as leader': ROLES['as leader']!,
        'unless leader': ROLES['unless leader']!,
        'after a first one': SNAPSHOTS['after a first one'],
        'below lastApplied': 'index < state.lastApplied',
        'for the whole log': 'index === state.log.lastIndex',
      },
    },
    handleInstallSnapshot: {
      units: ['7b'], file: 'compaction.ts', before: '  observeTerm(server, term);\n',
      omissions: {drops: 'return undefined;'},
      conditions: {
        ...ALWAYS,
        ...compareTerms('term'),
        ...SNAPSHOTS,
        'unless follower': ROLES['unless follower']!,
        'one that it does not need': 'lastIncludedIndex <= state.commitIndex',
      },
    },
    'the receiver of a snapshot': {
      units: ['7b'], file: 'compaction.ts', before: '  if (lastIncludedIndex > state.commitIndex)',
      omissions: {refuses: 'return {term, lastIncludedIndex: 0};'},
      conditions: {...ALWAYS, ...SNAPSHOTS},
    },
    receiveInstallSnapshotResults: {
      units: ['7b'], file: 'compaction.ts', before: '  observeTerm(server, results.term);\n',
      omissions: {drops: 'return;'},
      conditions: {
        ...ALWAYS,
        'in a later term': 'results.term > state.currentTerm',
        'unless leader': ROLES['unless leader']!,
      },
    },
  },
  slips: {
    'a follower installs a snapshot in silence': {
      units: ['7b'], file: 'compaction.ts',
      edits: [['  return {term, lastIncludedIndex};', '  return undefined;']],
    },
    'a follower answers with its commitIndex': {
      units: ['7b'], file: 'compaction.ts',
      edits: [[
        '  return {term, lastIncludedIndex};',
        '  return {term, lastIncludedIndex: state.commitIndex};',
      ]],
    },
    'the log has no term for its snapshot': {
      units: ['7b'], file: 'log.ts',
      edits: [['    if (index === this.lastIncludedIndex) return this.lastIncludedTerm;\n', '']],
    },
    'a server restarts with an old vote': {
      units: ['7a'], file: 'persistence.ts',
      edits: [['= record.votedFor;', '= record.votedFor ?? state.votedFor;']],
    },
  },
  samples: [
    {
      variant: 'a follower answers with its commitIndex', unit: '7b',
      test: 'an-older-snapshot-that-arrives-behind-a',
      wasMarkedBy: 'confirms-an-installed-snapshot', says: /results repeat the lastIncludedIndex/,
    },
    {
      variant: 'the log has no term for its snapshot', unit: '7b', test: 'discard-1',
      wasMarkedBy: 'log-goes-on-behind-a-snapshot', says: /returned undefined for termAt\(2\)/,
    },
    {
      variant: 'the log has no term for its snapshot', unit: '7b', test: 'needs-1',
      wasMarkedBy: 'names-the-previous-entry', says: /AppendEntries with prev=\d\/0/,
    },
    {
      variant: 'a server restarts with an old vote', unit: '7a', test: 'restored-5', seed: 2,
      wasMarkedBy: 'state-survives-restarts', says: /votedFor S1 — it must be null/,
    },
    {
      variant: 'a follower of lab 7 refuses entries', unit: '7a', test: 'restored-8',
      wasMarkedBy: 'state-survives-restarts', says: /^S1 has log \(terms\) empty/,
    },
    {
      variant: 'takeSnapshot does nothing always', unit: '7b', test: 'none-one-all-behind', seed: 3,
      wasMarkedBy: 'restarts-behind-its-snapshot', says: /^S1 has no snapshot, but must have/,
    },
    {
      variant: 'handleInstallSnapshot drops in a later term', unit: '7b', test: 'sender-3',
      wasMarkedBy: 'enters-the-term-of-a-snapshot', says: /^S3 stayed in term 3/,
    },
    {
      variant: 'a follower of lab 7 refuses entries of two terms', unit: '7b', test: 'install-10',
      wasMarkedBy: 'keeps-what-follows-the-snapshot', says: /^S3 has log \(terms\) empty/,
    },
    {
      variant: 'a follower of lab 7 refuses entries of two terms', unit: '7b', test: 'sender-6',
      wasMarkedBy: 'leader-completeness', says: /^S3 has log \(terms\) empty/,
    },
    {
      variant: 'handleAppendEntries of lab 7 drops in a later term', unit: '7b',
      test: 'crash-taking-leader', wasMarkedBy: 'one-leader', says: /^S2 has currentTerm 0/,
    },
    {
      variant: 'learnCommitIndex waits for a later request', unit: '7b', test: 'install-13',
      wasMarkedBy: 'service-never-goes-back', says: /^S3 has commitIndex 0 — it must be 4/,
    },
  ],
};

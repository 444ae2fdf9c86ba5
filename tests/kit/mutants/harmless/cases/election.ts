/** Harmless variants of lab 5. */
import {ALWAYS, MEMORIES, ROLES, compareTerms} from '../conditions';
import type {Cases} from '../variants';

const LOGS = {
  'for an equal log': 'lastLogTerm === state.log.lastTerm && lastLogIndex === state.log.lastIndex',
  'for a shorter log': 'lastLogIndex < state.log.lastIndex',
};
const REFUSAL = 'return {term: state.currentTerm, voteGranted: false};';

export const cases: Cases = {
  handlers: {
    handleRequestVote: {
      units: ['5'], file: 'election.ts', before: '  observeTerm(server, term);\n',
      omissions: {drops: 'return undefined;', refuses: REFUSAL},
      conditions: {...ALWAYS, ...compareTerms('term'), ...ROLES, ...MEMORIES, ...LOGS},
    },
    'a voter': {
      units: ['5'], file: 'election.ts', before: '  const isUpToDate =',
      omissions: {'stays silent': 'return undefined;', refuses: REFUSAL},
      conditions: {...ALWAYS, ...LOGS, 'after a vote': MEMORIES['after a vote']!},
    },
    receiveRequestVoteResults: {
      units: ['5'], file: 'election.ts', before: '  observeTerm(server, results.term);\n',
      omissions: {drops: 'return;'},
      conditions: {
        ...ALWAYS,
        ...compareTerms('results.term'),
        ...ROLES,
        'a vote': 'results.voteGranted',
        'a refusal': '!results.voteGranted',
      },
    },
    becomeCandidate: {
      units: ['5'], file: 'election.ts', before: '  state.currentTerm++;\n',
      omissions: {waits: 'return;'},
      conditions: {
        ...ALWAYS,
        ...MEMORIES,
        'as candidate': ROLES['as candidate']!,
        'when alone': 'servers.length === 1',
      },
    },
    requestVoteFor: {
      units: ['5'], file: 'election.ts', before: '  if (role !== \'candidate\' || votesGranted',
      omissions: {'asks nobody': 'return undefined;'},
      conditions: {...ALWAYS, 'with an empty log': 'log.lastIndex === 0'},
    },
    'handleAppendEntries of lab 5': {
      units: ['5'], file: 'replication.ts', before: '  observeTerm(server, term);\n',
      omissions: {drops: 'return undefined;'},
      conditions: {
        'as candidate': ROLES['as candidate']!,
        'as leader': ROLES['as leader']!,
        'in a later term': 'term > state.currentTerm',
        'for a heartbeat': 'entries.length === 0',
        'for entries': 'entries.length > 0',
      },
    },
  },
  slips: {
    'a candidate claims one entry less': {
      units: ['5'], file: 'election.ts',
      edits: [['lastLogIndex: log.lastIndex,', 'lastLogIndex: log.lastIndex - 1,']],
    },
    'a candidate claims an empty log': {
      units: ['5'], file: 'election.ts',
      edits: [
        ['lastLogIndex: log.lastIndex,', 'lastLogIndex: 0,'],
        ['lastLogTerm: log.lastTerm,', 'lastLogTerm: 0,'],
      ],
    },
    'a candidate waits for all votes': {
      units: ['5'], file: 'election.ts',
      edits: [['size > server.servers.length / 2', 'size === server.servers.length']],
    },
    'a lone candidate waits for a vote': {
      units: ['5'], file: 'election.ts',
      edits: [['  if (servers.length === 1) becomeLeader(server);\n', '']],
    },
    'observeTerm spares a leader': {
      units: ['3', '5'], file: 'terms.ts',
      edits: [['currentTerm) becomeF', 'currentTerm && server.state.role !== "leader") becomeF']],
    },
  },
  samples: [
    {
      variant: 'handleAppendEntries of lab 5 drops for entries',
      unit: '5', test: 'complete', wasMarkedBy: 'no-leader-without-a-majority',
      says: /^S2 has commands \[\] — it must be/,
    },
    {
      variant: 'handleRequestVote drops always',
      unit: '5', test: 'vote-and-crash', wasMarkedBy: 'holds-what-it-must',
      says: /^S3 has votedFor null — it must be S1/,
    },
    {
      variant: 'becomeCandidate waits after a vote',
      unit: '5', test: 'fresh-votes', wasMarkedBy: 'holds-what-it-must',
      says: /^S1 has currentTerm 1 — it must be 2/,
    },
    {
      variant: 'handleRequestVote drops with a known leader',
      unit: '5', test: 'old-log', wasMarkedBy: 'no-leader-without-a-majority',
      says: /^S1 is still leader of term 1, though S\d has reached term/,
    },
    {
      variant: 'becomeCandidate waits always',
      unit: '5', test: 'rival-1', wasMarkedBy: 'keeps-its-vote-for-itself',
      says: /^S1 has currentTerm 3 — it must be 4/,
    },
    {
      variant: 'a candidate claims one entry less',
      unit: '5', test: 'candidate-2', wasMarkedBy: 'names-its-last-entry',
      says: /with last=2\/2, but its last entry is 3\/2/,
    },
  ],
};

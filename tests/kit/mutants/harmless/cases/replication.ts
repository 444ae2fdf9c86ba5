/** Harmless variants of labs 3 and 4. */
import {ALWAYS, MEMORIES, ROLES, compareTerms} from '../conditions';
import type {Cases} from '../variants';

const REQUESTS = {
  ...ALWAYS,
  ...compareTerms('term'),
  'as leader': 'state.role === "leader"',
  'unless follower': 'state.role !== "follower"',
  'from another leader': 'state.leaderId !== null && state.leaderId !== request.leaderId',
  'for a heartbeat': 'entries.length === 0',
  'for entries': 'entries.length > 0',
  'for several entries': 'entries.length > 1',
  'at the start of the log': 'prevLogIndex === 0',
  'inside its log': 'prevLogIndex < state.log.lastIndex',
  'beyond its log': 'prevLogIndex > state.log.lastIndex',
};
const REFUSAL = 'return {term: state.currentTerm, success: false, prevLogIndex};';

export const cases: Cases = {
  handlers: {
    handleAppendEntries: {
      units: ['3'], file: 'replication.ts', before: '  observeTerm(server, term);\n',
      omissions: {drops: 'return undefined;', refuses: REFUSAL},
      conditions: {...REQUESTS, ...MEMORIES},
    },
    'a follower': {
      units: ['3', '4'], file: 'replication.ts', before: '  if (state.log.appendEntries(',
      omissions: {'stays silent': 'return undefined;', refuses: REFUSAL},
      conditions: {
        'for a heartbeat': REQUESTS['for a heartbeat'],
        'for entries': REQUESTS['for entries'],
        'inside its log': REQUESTS['inside its log'],
      },
    },
    receiveAppendEntriesResults: {
      units: ['3', '4'], file: 'replication.ts', before: '  observeTerm(server, results.term);\n',
      omissions: {drops: 'return;'},
      conditions: {
        ...ALWAYS,
        ...compareTerms('results.term'),
        'as leader': ROLES['as leader']!,
        'unless leader': ROLES['unless leader']!,
        'a success': 'results.success',
        'a refusal': '!results.success',
      },
    },
    advanceCommitIndex: {
      units: ['4'], file: 'commit.ts', before: '  if (index > state.commitIndex &&',
      omissions: {waits: 'return;'},
      conditions: {
        ...ALWAYS,
        'for all servers': 'replicated.at(-1)! < index',
        'for the whole log': 'index < state.log.lastIndex',
        'when alone': 'servers.length === 1',
        'after a jump': 'index > state.commitIndex + 1',
      },
    },
    learnCommitIndex: {
      units: ['4'], file: 'commit.ts', before: '  state.commitIndex = Math.max(',
      omissions: {waits: 'return;'},
      conditions: {
        ...ALWAYS,
        'while behind': 'leaderCommit > lastNewIndex',
        'while ahead': 'leaderCommit < lastNewIndex',
      },
    },
    takeCommitted: {
      units: ['4'], file: 'commit.ts', before: '  const index = state.lastApplied + 1;\n',
      omissions: {waits: 'return undefined;'},
      conditions: {
        ...ALWAYS,
        'as leader': ROLES['as leader']!,
        'unless leader': ROLES['unless leader']!,
        'at the last entry': 'state.lastApplied + 1 === state.commitIndex',
      },
    },
  },
  slips: {
    'matchIndex starts at -1': {
      units: ['3', '4'], file: 'replication.ts',
      edits: [['state.matchIndex[follower] = 0;', 'state.matchIndex[follower] = -1;']],
    },
    'a leader sends one entry at a time': {
      units: ['3', '4'], file: 'replication.ts',
      edits: [['log.entriesFrom(firstIndex),', 'log.entriesFrom(firstIndex).slice(0, 1),']],
    },
    'a leader sends no entries': {
      units: ['3', '4'], file: 'replication.ts',
      edits: [['log.entriesFrom(firstIndex),', '[],']],
    },
    'nextIndex moves one too far': {
      units: ['3'], file: 'replication.ts',
      edits: [['results.matchIndex + 1);', 'results.matchIndex + 2);']],
    },
    'a leader keeps its commitIndex to itself': {
      units: ['4'], file: 'replication.ts',
      edits: [['leaderCommit: commitIndex,', 'leaderCommit: 0,']],
    },
    'a follower confirms one entry less': {
      units: ['3', '4'], file: 'replication.ts',
      edits: [['+ entries.length}', '+ Math.max(entries.length - 1, 0)}']],
    },
    'a leader commits one entry at a time': {
      units: ['4'], file: 'commit.ts',
      edits: [['    state.commitIndex = index;', '    state.commitIndex++;']],
    },
  },
  samples: [
    {
      variant: 'receiveAppendEntriesResults drops unless leader',
      unit: '3', test: 'many-leaders', wasMarkedBy: 'enters-later-terms',
    },
    {
      variant: 'receiveAppendEntriesResults drops in a later term',
      unit: '4', test: 'replaced', wasMarkedBy: 'enters-later-terms',
    },
    {
      variant: 'a follower refuses for entries',
      unit: '3', test: 'results-3', wasMarkedBy: 'true-match-index',
      says: /^S2 has log \(terms\) .* — it must be/,
    },
    {
      variant: 'matchIndex starts at -1',
      unit: '3', test: 'a-command-reaches-every-follower', wasMarkedBy: 'true-match-index',
    },
    {
      variant: 'nextIndex moves one too far',
      unit: '3', test: 'one-leader', wasMarkedBy: 'names-the-previous-entry',
      says: /but its log ends at index/,
    },
    {
      variant: 'a leader commits one entry at a time',
      unit: '4', test: 'own-term-4', wasMarkedBy: 'counts-its-own-term',
    },
  ],
};

/**
 * Freedoms of labs 1 to 5: copies, chance, answers, hints, counting, and where state is kept.
 *
 * Read next: timing.ts.
 */
import type {Freedom} from './freedom';

const REPLICATION_RULES = 'labs/3-replication/README.md';

export const freedoms: readonly Freedom[] = [
  {
    id: 'plain-errors', change: 'a log refuses arguments with a plain Error',
    edits: {'log.ts': [
      ['new TypeError(`${argument} must be a number', 'new Error(`${argument} must be a number'],
      ['new RangeError(`${argument} must be whole', 'new Error(`${argument} must be whole'],
    ]},
    allowedBy: {
      page: 'skeleton/log.ts', says: 'You can use any class of Error',
    },
  },
  {
    id: 'new-copies', change: 'a log hands out new copies of its entries each time',
    edits: {'log.ts': [
      ['    return this.entries.slice(this.positionOf(index));',
        '    return structuredClone(this.entries.slice(this.positionOf(index)));'],
      ['    return this.entries[this.positionOf(index)];',
        '    return structuredClone(this.entries[this.positionOf(index)]);'],
    ]},
  },
  {
    id: 'spaces-in-frames', change: 'the JSON of a frame has spaces and breaks',
    edits: {'framing.ts': [[
      'JSON.stringify(message) as', 'JSON.stringify(message, null, 1) as',
    ]]},
  },
  {
    id: 'draws-in-another-order', change: 'a delay is drawn after what holds it back',
    edits: {'network.ts': [[
      `    const delayMs = this.drawFrom(this.delay);
    const heldBack = this.happens(this.reordering.reorderProbability);`,
      `    const heldBack = this.happens(this.reordering.reorderProbability);
    const delayMs = this.drawFrom(this.delay);`,
    ]]},
  },
  {
    id: 'draws-more', change: 'a network draws twice for each question, and takes the second',
    edits: {'network.ts': [[
      '    return this.options.random() < probability;',
      '    this.options.random();\n    return this.options.random() < probability;',
    ]]},
  },
  {
    id: 'refuses-without-hint', change: 'a refusal of AppendEntries carries no hint',
    hides: ['term-from-the-end'],
    edits: {'replication.ts': [[
      `  const conflictTerm = state.log.termAt(prevLogIndex);
  if (conflictTerm === undefined) {
    return {term, success: false, prevLogIndex, conflictIndex: state.log.lastIndex + 1};
  }`, `  if (state.log.lastIndex >= 0) return {term, success: false, prevLogIndex};
  const conflictTerm = state.log.termAt(prevLogIndex);`,
    ]]},
  },
  {
    id: 'ignores-earlier-terms', change: 'a request of an earlier term gets no answer',
    edits: {
      'replication.ts': [[
        'if (term < state.currentTerm) return {term: state.currentTerm, success: false, ' +
        'prevLogIndex};', 'if (term < state.currentTerm) return undefined;',
      ]],
      'election.ts': [[
        '  observeTerm(server, term);\n  const isUpToDate',
        '  observeTerm(server, term);\n  if (term < state.currentTerm) return undefined;\n' +
        '  const isUpToDate',
      ]],
      'compaction.ts': [[
        'if (term < state.currentTerm) return {term: state.currentTerm, lastIncludedIndex: 0};',
        'if (term < state.currentTerm) return undefined;',
      ]],
    },
  },
  {
    id: 'term-from-the-end', change: 'the leader looks for conflictTerm from the end of its log',
    edits: {'replication.ts': [[
      'let last = prevLogIndex - 1;\n' +
      '  while (last >= conflictIndex && state.log.termAt(last) !== conflictTerm) last--;',
      'let last = state.log.lastIndex;\n' +
      '  while (last >= conflictIndex && state.log.termAt(last) !== conflictTerm) last--;\n' +
      '  last = Math.min(last, prevLogIndex - 1);',
    ]]},
  },
  {
    id: 'tells-what-matches', change: 'leaderCommit is no more than the follower has confirmed',
    edits: {'replication.ts': [[
      'leaderCommit: commitIndex,',
      'leaderCommit: Math.min(commitIndex, server.state.matchIndex[follower] ?? 0),',
    ]]},
  },
  {
    id: 'batches-of-3', change: 'an AppendEntries carries three entries at most',
    edits: {'replication.ts': [[
      'entries: log.entriesFrom(firstIndex),', 'entries: log.entriesFrom(firstIndex).slice(0, 3),',
    ]]},
    forbiddenBy: {
      page: REPLICATION_RULES, says: 'The request carries all entries from `nextIndex` on',
    },
  },
  {
    id: 'state-in-new-objects', change: 'nextIndex, matchIndex and votesGranted are never mutated',
    edits: {
      'replication.ts': [
        ['state.matchIndex[from] = Math.max(matchIndex, results.matchIndex);',
          'state.matchIndex = {\n      ...state.matchIndex, ' +
          '[from]: Math.max(matchIndex, results.matchIndex),\n    };'],
        ['state.nextIndex[from] = Math.max(nextIndex, results.matchIndex + 1);',
          'state.nextIndex = {\n      ...state.nextIndex, ' +
          '[from]: Math.max(nextIndex, results.matchIndex + 1),\n    };'],
        ['state.nextIndex[from] = Math.max(last, matchIndex) + 1;',
          'state.nextIndex = {...state.nextIndex, [from]: Math.max(last, matchIndex) + 1};'],
      ],
      'election.ts': [[
        'state.votesGranted.add(from);',
        'state.votesGranted = new Set([from, ...state.votesGranted]);',
      ]],
    },
  },
  {
    id: 'resets-twice', change: 'the election timer is reset twice in a row',
    edits: {
      'replication.ts': [[
        'server.resetElectionTimer();', 'server.resetElectionTimer();\n' +
        '  server.resetElectionTimer();',
      ]],
      'election.ts': [[
        'server.resetElectionTimer();\n  if (servers.length === 1)',
        'server.resetElectionTimer();\n  server.resetElectionTimer();\n' +
        '  if (servers.length === 1)',
      ]],
    },
  },
  {
    id: 'fields-in-another-order', change: 'messages have their fields in another order',
    edits: {
      'replication.ts': [[
        'return {term, success: true, matchIndex: prevLogIndex + entries.length};',
        'return {matchIndex: prevLogIndex + entries.length, success: true, term};',
      ]],
      'election.ts': [[
        'return {term: state.currentTerm, voteGranted};',
        'return {voteGranted, term: state.currentTerm};',
      ]],
    },
  },
  {
    id: 'commits-one-by-one', change: 'commitIndex rises in a loop, one entry at a time',
    edits: {'commit.ts': [[
      '    state.commitIndex = index;',
      '    while (state.commitIndex < index) state.commitIndex++;',
    ]]},
  },
  {
    id: 'takes-copies', change: 'the state machine gets a copy of each entry',
    edits: {'commit.ts': [['return {index, entry};', 'return {entry: {...entry}, index};']]},
  },
  {
    id: 'asks-everybody', change: 'a candidate also asks for votes that it has',
    edits: {'election.ts': [
      ['role, votesGranted} = server.state', 'role} = server.state'],
      ['voter: ServerId', '_voter: ServerId'],
      [' || votesGranted.has(voter)', ''],
    ]},
    allowedBy: {page: 'skeleton/election.ts', says: 'You may return undefined if there is nothing'},
  },
];

/**
 * The smallest literal edits for the offers of labs 1 to 5.
 *
 * Read next: offers.ts, which says which offer each of them takes.
 */
import type {Freedom} from './freedom';

const STEPS_BACK =
  '  while (last >= conflictIndex && state.log.termAt(last) !== conflictTerm) last--;\n';
const STANDS = '  state.votesGranted = new Set([self]);\n';

export const freedoms: readonly Freedom[] = [
  {
    id: 'tests-import-everything', change: 'the own tests use every module that the page names',
    edits: {'tests/log.test.ts': [['import {RaftLog} from \'#solution/log\';\n', `
import {describe, it} from 'mocha';
import sinon from 'sinon';
import * as raft from '#raft';
import * as testing from '#testing';
import {RaftLog} from '#solution/log';

sinon.spy()(raft, testing);
`]]},
  },
  {
    id: 'clears-leader-id', change: 'becomeFollower clears leaderId in the same term, too',
    edits: {'terms.ts': [['    state.leaderId = null;\n  }\n', '  }\n  state.leaderId = null;\n']]},
  },
  {
    id: 'resets-as-it-steps-down', change: 'becomeFollower resets the timer wherever it may',
    edits: {'terms.ts': [['  const {state} = server;\n', `  const {state} = server;
  if (state.role !== 'follower' || term <= state.currentTerm) server.resetElectionTimer();
`]]},
  },
  {
    id: 'halves-next-index', change: 'a refusal without conflict fields halves nextIndex',
    edits: {'replication.ts': [[
      'conflictIndex = prevLogIndex} = results',
      'conflictIndex = Math.ceil(prevLogIndex / 2)} = results',
    ]]},
  },
  {
    id: 'ignores-conflict-term', change: 'the leader moves to conflictIndex, whatever its terms',
    hides: ['refuses-without-hint'],
    edits: {'replication.ts': [[STEPS_BACK, '  last = Math.min(last, conflictIndex - 1);\n']]},
  },
  {
    id: 'skips-later-terms', change: 'the leader skips its entries of terms after conflictTerm',
    hides: ['refuses-without-hint'],
    edits: {'replication.ts': [[STEPS_BACK, `
  if (conflictTerm === undefined) last = Math.min(last, conflictIndex - 1);
  else while ((state.log.termAt(last) ?? 0) > conflictTerm) last--;
`]]},
  },
  {
    id: 'leader-has-own-keys', change: 'a leader is in its own matchIndex and nextIndex',
    edits: {'commit.ts': [['  const replicated =', `  state.matchIndex[self] = state.log.lastIndex;
  state.nextIndex[self] = state.log.lastIndex + 1;
  const replicated =`]]},
  },
  {
    id: 'commits-all-alone', change: 'a cluster of one commits entries of any term',
    edits: {'commit.ts': [[
      '  replicated.sort(',
      '  if (servers.length === 1) state.commitIndex = state.log.lastIndex;\n  replicated.sort(',
    ]]},
  },
  {
    id: 'candidate-fills-indexes', change: 'a candidate already has nextIndex and matchIndex',
    edits: {'election.ts': [[STANDS, `${STANDS}  initializeLeader(server);\n`]]},
  },
  {
    id: 'resets-more-often', change: 'a vote, a victory and a leader\'s results reset the timer',
    edits: {
      'election.ts': [
        ['  if (!results.voteGranted) return;\n',
          '  if (!results.voteGranted) return;\n  server.resetElectionTimer();\n'],
        ['  state.role = \'leader\';\n',
          '  state.role = \'leader\';\n  server.resetElectionTimer();\n'],
      ],
      'replication.ts': [[
        '  const nextIndex = state.nextIndex[from] ?? 1;\n',
        '  server.resetElectionTimer();\n  const nextIndex = state.nextIndex[from] ?? 1;\n',
      ]],
    },
  },
  {
    id: 'never-says-no', change: 'a request that gets no vote gets no answer',
    excludes: {
      id: 'deaf-beside-a-leader', page: 'labs/5-election/README.md',
      says: 'once you have observed its term',
    },
    edits: {'election.ts': [[
      '  if (voteGranted) {\n', '  if (!voteGranted) return undefined;\n  if (voteGranted) {\n',
    ]]},
  },
];

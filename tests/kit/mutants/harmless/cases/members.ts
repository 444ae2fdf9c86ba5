/** Harmless variants of lab 13. */
import {ALWAYS, ROLES} from '../conditions';
import type {Cases} from '../variants';

const QUORUM = {units: ['13a'], file: 'members/quorum.ts'};
const PRE_VOTE = {units: ['13a'], file: 'members/pre-vote.ts'};
const CHECK_QUORUM = {units: ['13a'], file: 'members/check-quorum.ts'};
const TRANSFER = {units: ['13b'], file: 'members/transfer.ts'};
const A_REFUSAL = {'a refusal': '!results.voteGranted'};

export const cases: Cases = {
  handlers: {
    receiveRequestVoteResults: {
      ...QUORUM, before: '  observeTerm(server, results.term);\n',
      omissions: {drops: 'return;'},
      conditions: {...A_REFUSAL, 'unless candidate': ROLES['unless candidate']!},
    },
    advanceCommitIndex: {
      ...QUORUM, before: '  for (const index of ends) {\n',
      omissions: {waits: 'return;'},
      conditions: {
        'for all voters': 'server.configuration.voters.some(id => ' +
          'id !== self && (state.matchIndex[id] ?? 0) < state.log.lastIndex)',
      },
    },
    handlePreVote: {
      ...PRE_VOTE, before: '    const voteGranted = nextTerm',
      omissions: {refuses: 'return {term: currentTerm, nextTerm, voteGranted: false};'},
      conditions: {
        'as candidate': 'role === "candidate"',
        'once it has heard a leader': 'this.leaderHeardAtMs > -Infinity',
      },
    },
    receivePreVoteResults: {
      ...PRE_VOTE, before: '    observeTerm(server, results.term);\n',
      omissions: {drops: 'return;'},
      conditions: {...A_REFUSAL, 'after the trial': 'supporters === undefined'},
    },
    check: {
      ...CHECK_QUORUM, before: '    if (!isQuorum(server, [server.self',
      omissions: {'does nothing': 'return;'},
      conditions: ALWAYS,
    },
    followerAnswered: {
      ...CHECK_QUORUM, before: '    this.answered.add(from);\n',
      omissions: {drops: 'return;'},
      conditions: ALWAYS,
    },
    handleTimeoutNow: {
      ...TRANSFER, before: '    if (request.term === this.server',
      omissions: {drops: 'return;'},
      conditions: ALWAYS,
    },
    transferTo: {
      ...TRANSFER, before: '    this.target = target;\n',
      omissions: {refuses: 'return false;'},
      conditions: ALWAYS,
    },
    changeFor: {
      units: ['13b'], file: 'members/configuration.ts', before: '  const isMember = voters',
      omissions: {refuses: 'return "busy";'},
      conditions: {
        'to add': 'kind === "add"',
        'to promote': 'kind === "promote"',
        'to remove': 'kind === "remove"',
        'to leave': 'id === server.self',
      },
    },
  },
  slips: {},
  samples: [],
};

/**
 * Made mutants of lab 5 that nobody can see.
 *
 * Read next: ../listed.ts.
 */
import type {Group} from '../listed';

const NOTHING_TO_ASK = 'if (role !== \'candidate\' || votesGranted.has(voter)) return…';

export const groups: readonly Group[] = [
  {
    file: 'election.ts', reason: 'guarded',
    because: 'A server that is no candidate asks for no votes.',
    guard: {
      file: 'harness/raft/given/given-server.ts',
      text: 'if (this.state.role !== \'candidate\') return;',
    },
    survivors: {
      requestVoteFor: [
        [
          'without role !== \'candidate\'',
          'if (role !== \'candidate\' || votesGranted.has(voter)) return…',
        ],
      ],
    },
  },
  {
    file: 'election.ts', reason: 'allowed',
    because: 'A candidate may ask for a vote that it has.',
    sentence: {file: 'skeleton/election.ts', text: 'You may return undefined if there is nothing'},
    survivors: {
      requestVoteFor: [
        ['left out', NOTHING_TO_ASK],
        ['without votesGranted.has(voter)', NOTHING_TO_ASK],
        ['role for voter', NOTHING_TO_ASK],
      ],
    },
  },
];

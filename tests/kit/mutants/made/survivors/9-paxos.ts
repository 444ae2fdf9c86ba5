/**
 * Made mutants of lab 9 that nobody can see.
 *
 * Read next: ../listed.ts.
 */
import type {Group} from '../listed';

export const groups: readonly Group[] = [
  {
    file: 'paxos/paxos.ts', reason: 'guarded',
    because: 'A server promises itself to its own ballot before anything else happens.',
    guard: {
      file: 'harness/guests/paxos/server.ts',
      text: 'What a server sends to all reaches the server itself at once',
    },
    survivors: {
      startBallot: [
        ['promised for ballot', 'const latest = Math.max(state.ballot, state.promised, state…'],
        ['refusedFor for ballot', 'const latest = Math.max(state.ballot, state.promised, state…'],
      ],
    },
  },
  {
    file: 'paxos/paxos.ts', reason: 'allowed',
    because: 'It refuses the second of two equal requests.',
    sentence: {
      file: 'skeleton/paxos/paxos.ts',
      text: 'The second time, promise again or refuse, as you like.',
    },
    survivors: {
      handlePrepare: [
        ['< to <=', 'if (ballot < state.promised) return {type: \'Refused\', ballo…'],
      ],
    },
  },
  {
    file: 'paxos/paxos.ts', reason: 'no difference',
    because: 'A ballot has one value, so reports of one ballot are equal.',
    survivors: {
      receivePromised: [
        ['< to <=', 'const latest = promises.reduce((a, b) => (a?.ballot ?? 0) <…'],
      ],
    },
  },
  {
    file: 'paxos/paxos.ts', reason: 'guarded',
    because: 'A proposer that has a ballot wants something.',
    guard: {
      file: 'harness/guests/paxos/server.ts',
      text: 'this.server.state.wanted = value;',
    },
    survivors: {
      receivePromised: [
        ['always false', 'return state.value === null ? undefined : {type: \'Accept\', …'],
      ],
    },
  },
  {
    file: 'paxos/paxos.ts', reason: 'no difference',
    because: 'The same proposal is accepted again, and the same record written.',
    survivors: {
      handleAccept: [
        ['always true', 'if (state.accepted?.ballot !== ballot)'],
      ],
    },
  },
  {
    file: 'paxos/paxos.ts', reason: 'allowed',
    because: 'It returns the Learn again.',
    sentence: {
      file: 'skeleton/paxos/paxos.ts',
      text: 'When more of them come later, return the Learn again or undefined, as you like.',
    },
    survivors: {
      receiveAccepted: [
        [
          'without state.learned !== null',
          'if (ballot !== state.ballot || state.value === null || stat…',
        ],
      ],
    },
  },
  {
    file: 'paxos/paxos.ts', reason: 'no difference',
    because: 'An acceptor accepts only what the proposer has sent, and by then the ballot has ' +
      'its value.',
    survivors: {
      receiveAccepted: [
        [
          'without state.value === null',
          'if (ballot !== state.ballot || state.value === null || stat…',
        ],
      ],
    },
  },
  {
    file: 'paxos/paxos.ts', reason: 'allowed',
    because: 'A proposer whose own acceptor has promised a later ballot gives its own ballot up.',
    sentence: {
      file: 'skeleton/paxos/paxos.ts',
      text: 'The proposer may go on, because the others may be enough, or it may give the ballot',
    },
    survivors: {
      receiveAccepted: [
        ['promised for ballot', 'if (ballot !== state.ballot || state.value === null || stat…'],
      ],
    },
  },
  {
    file: 'paxos/paxos.ts', reason: 'allowed',
    because: 'Without chance the time of a ballot grows all the same.',
    sentence: {
      file: 'skeleton/paxos/paxos.ts',
      text: 'Only this function may use randomness',
    },
    survivors: {
      retryAfterMs: [
        [
          'without + Math.random() * longestMs / 2',
          'return longestMs / 2 + Math.random() * longestMs / 2;',
        ],
        ['attempt for longestMs (2)', 'return longestMs / 2 + Math.random() * longestMs / 2;'],
      ],
    },
  },
];

/**
 * Generated mutants of lab 9 that pass their own step.
 *
 * Read next: ../late-mutants.ts.
 */
import type {LateGroup} from '../late-mutants';

export const groups: readonly LateGroup[] = [
  {
    file: 'paxos/paxos.ts', kind: 'needs later code',
    because: 'Without crashes, this only gives up a ballot that its own acceptor refuses, which ' +
      'is allowed. It is wrong once restore brings back the promise and not the ballot.',
    mutants: {
      receivePromised: [
        ['promised for ballot', 'if (ballot !== state.ballot || state.value !== null) return…'],
      ],
    },
  },
];

/**
 * Other ways to the rows of the acceptor's tables: it has proposed itself, or heard things twice.
 *
 * Read next: harness/scenario/past.ts.
 */
import type {PaxosCluster} from '../../harness/protocols/paxos/paxos-cluster';
import type {Past} from '../../harness/scenario';
import {SkippedPast} from '../../harness/scenario/past';
import type {Conversation} from './messages';
import {latestBallot} from './proposer';

export function acceptorPasts(
  row: Conversation,
): readonly Past<{readonly paxos: PaxosCluster}, Conversation>[] {
  const {heard} = row;
  return [
    {
      told: 'S1 had started ballot 1 itself',
      play: async ({paxos}) => {
        await paxos.propose('S1', 'tea');
        // A proposer may begin with any of its numbers, and the rows begin with ballot 2.
        if (latestBallot(paxos) !== 1) throw new SkippedPast('S1 did not start ballot 1');
      },
    },
    ...heard.length === 0 ? [] : [{
      told: 'late copies of all earlier messages had reached S1, the newest first',
      row: {...row, heard: [...heard, ...heard.toReversed()]},
    }],
  ];
}

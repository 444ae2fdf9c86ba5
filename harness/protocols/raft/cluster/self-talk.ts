/**
 * A server sends nothing to itself: from lab 6 on it chooses by itself whom it sends to.
 *
 * Paper: Figure 2, "Rules for Servers": requests go to each of the other servers.
 * Read next: timed-cluster.ts.
 */
import {LabFailure, userOf} from '../../../world/lab-failure';
import type {RaftCheck} from './raft-watch';

export const selfTalk: RaftCheck = {
  sent({id}, to, message, atMs) {
    if (to !== id) return;
    const {type} = message;
    const hasRound = 'round' in message;
    throw new LabFailure({
      kind: 'contract', rule: 'sends-nothing-to-itself', form: type,
      claim: `${id} sent ${type} to itself — requests go to the other servers.`,
      facts: [{who: id, what: `sent ${type} to ${to}`, atMs}],
      why: {
        source: '§5.2, Figure 2 "Rules for Servers"',
        text: 'A server knows its own log and its own vote. A leader that receives AppendEntries ' +
          'of its own term would become its own follower.',
      },
      hint: 'Does `servers` include this server too?',
      functions: [hasRound ? userOf('reads', 'sendHeartbeat') : userOf('timing', 'servers'),
        'timing.leadershipBegan', 'timing.entriesAppended', 'reads.read'],
    });
  },
};

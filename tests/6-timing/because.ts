/**
 * Why the expectations of this lab's stories must hold.
 *
 * Paper: §5.2, §5.3, §5.6, §8.
 * Read next: 03-leaders.spec.ts.
 */
import type {Because} from '../../harness/scenario';

export const STAYS: Because = {
  source: '§5.2, §5.6',
  text: 'A leader that everybody can hear stays the leader. Every needless election stops the ' +
    'cluster for a moment.',
};

export const TOLD: Because = {
  source: '§5.2',
  text: 'A new leader sends AppendEntries to everybody at once, so that nobody else starts an ' +
    'election: the other servers\' timers may be about to run out.',
};

export const RETURNS: Because = {
  source: '§5.1, §5.2',
  text: 'A server that was away may be terms ahead, and may or may not make the leader step ' +
    'down. But then the servers agree on one term and one leader again.',
};

export const SPARE: Because = {
  source: '§5.2, §5.6',
  text: 'Heartbeats reset the election timers of the others, which last many intervals. More ' +
    'heartbeats make nothing safer, and every server has to handle each of them.',
};

export const IDLE_LOG: Because = {
  source: '§5.2, §8',
  text: 'A leader needs one entry of its own per term, and a heartbeat needs none. Every server ' +
    'has to store each further entry.',
};

export const ASKS_AGAIN: Because = {
  source: '§5.1, §5.2',
  text: 'A candidate may repeat a request that got lost. Before rpcTimeoutMs has passed, the ' +
    'answer may still be on its way.',
};

export const QUICK: Because = {
  source: '§5.3',
  text: 'A client waits for each command. If a follower has answered its last request, the ' +
    'leader has no reason to hold the next entry back.',
};

export const GATHER: Because = {
  source: '§5.3',
  text: 'Only results move nextIndex, so each further request to a follower that has not ' +
    'answered carries the same entries again. While a request is in flight, let new entries ' +
    'gather; then send them together.',
};

export const REPEAT: Because = {
  source: '§5.3, §5.5',
  text: 'Messages get lost. The leader keeps resending AppendEntries until all followers store ' +
    'all entries; rpcTimeoutMs is how long it waits for results.',
};

export const SLOW_ONE: Because = {
  source: '§5.3',
  text: 'A command is complete as soon as a majority has answered. One slow server need not hold ' +
    'up the others: the leader deals with each follower separately.',
};

export const NO_ENTRY: Because = {
  source: '§8',
  text: 'A read changes nothing, so it needs no entry in the log. It is enough to know that this ' +
    'server still leads.',
};

export const SHARED: Because = {
  source: '§8',
  text: 'One round of heartbeats shows that a majority follows this leader. It is enough for all ' +
    'reads that were waiting when the round was sent.',
};

export const ALONE: Because = {
  source: '§5.2, §5.3',
  text: 'One server is a majority of one: its own vote elects it, what it stores is committed, ' +
    'and there is nobody to ask.',
};

export const DRIFT: Because = {
  source: '§5.6',
  text: 'Safety does not depend on timing. Progress only needs heartbeats to be about ten times ' +
    'as frequent as timeouts, so a clock that is 10% off does no harm.',
};

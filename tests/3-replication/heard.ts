/**
 * Whether an AppendEntries restarts the follower's election timer: S1 leads, S2 is the follower.
 *
 * Promises: asks only whether resetElectionTimer was called, never how often.
 * Read next: 01-receiver.spec.ts; ../5-election/timer-event.ts, for all other messages.
 */
import type {Cluster} from '../../harness/protocols/raft/cluster/cluster';
import {LabFailure} from '../../harness/scenario';
import type {Row} from '../../harness/scenario';
import {inWords, requestOf} from './notation';
import type {DrawnRequest} from './notation';

export interface HeardCase extends Row {
  /** The log of S2. */
  readonly log: string;
  /** 2 by default. */
  readonly currentTerm?: number;
  readonly request: DrawnRequest;
  readonly restarts: boolean;
  /** The row also tries every request of such a sender: see every-request.ts. */
  readonly sender?: 'same term' | 'later term';
}

const LEADER = 'S1';
const FOLLOWER = 'S2';

export const HEARS_ITS_LEADER = {
  rule: 'hears-from-its-leader', source: '§5.2',
  text: 'A follower that hears from the leader of its term has no reason to stand for election. ' +
    'If it does not reset its timer, it will keep starting elections in lab 6.',
} as const;

export async function expectHeard(cluster: Cluster, row: HeardCase): Promise<void> {
  const request = requestOf(row.request, LEADER);
  const before = cluster.view(FOLLOWER).state.electionTimerResets;
  await cluster.receive(FOLLOWER, LEADER, request);
  const restarted = cluster.view(FOLLOWER).state.electionTimerResets > before;
  if (restarted === row.restarts) return;
  const {rule, ...why} = HEARS_ITS_LEADER;
  throw new LabFailure({
    kind: 'contract',
    rule, form: restarted ? 'too often' : 'too seldom', isOfRow: true,
    claim: restarted
      ? `${FOLLOWER} reset its election timer — it must not reset it, because ${row.because}.`
      : `${FOLLOWER} did not reset its election timer — it must reset it, because ${row.because}.`,
    facts: [
      {who: FOLLOWER, what: `follower in term ${row.currentTerm ?? 2}`},
      {who: LEADER, what: `sent ${inWords(request, LEADER)}`, atMs: cluster.nowMs},
    ],
    why,
    hint: 'Where in handleAppendEntries is it certain that the sender leads this term? Call ' +
      'server.resetElectionTimer() there.',
    functions: ['replication.handleAppendEntries'],
  });
}

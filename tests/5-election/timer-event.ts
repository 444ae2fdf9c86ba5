/**
 * A message to a follower, and whether it restarts the follower's election timer.
 *
 * Paper: §5.2; Figure 2, "Rules for Servers".
 * Promises: asks only whether the timer was started, never how often: twice is as good as once.
 * Read next: 03-election-timer.spec.ts.
 */
import type {Cluster} from '../../harness/protocols/raft/cluster/cluster';
import {LabFailure} from '../../harness/scenario';
import type {Row} from '../../harness/scenario';
import type {RaftMessage} from '../../harness/raft/messages';
import {requestVote} from './played-messages';

export {
  heartbeat as appendEntries, noVote, refusal, requestVote, success, vote,
} from './played-messages';

export interface TimerEvent extends Row {
  readonly event: RaftMessage;
  /** Its vote of term 3 is given already. */
  readonly votedFor?: 'S3';
  readonly resets: boolean;
  /** After a past all terms are so much later. */
  readonly termsLater?: number;
  /** The message has come once before. */
  readonly isRepeated?: boolean;
}

const SELF = 'S1';
const OTHER = 'S2';

/** Brings S1 into term 3, in which S3 asked for its vote and got it or not; then the message. */
export async function expectTimer(cluster: Cluster, row: TimerEvent): Promise<void> {
  await cluster.startElection(SELF);
  const term = 3 + (row.termsLater ?? 0);
  const log = row.votedFor === undefined ? '' : '1 1';
  await cluster.receive(SELF, 'S3', {...requestVote(term, log), candidateId: 'S3'});
  if (row.isRepeated === true) await cluster.receive(SELF, OTHER, row.event);
  const before = cluster.view(SELF).state.electionTimerResets;
  await cluster.receive(SELF, OTHER, row.event);
  const started = cluster.view(SELF).state.electionTimerResets > before;
  if (started === row.resets) return;
  const {type, ...fields} = row.event;
  throw new LabFailure({
    kind: 'contract',
    rule: 'resets-its-election-timer', isOfRow: true,
    found: started ? 'timer was reset' : 'timer ran on',
    claim: started
      ? `${SELF} reset its election timer — it must not, because it neither granted a vote nor ` +
        'heard from the leader of its term.'
      : `${SELF} did not reset its election timer — it must reset it whenever it grants a vote ` +
        'or hears from the leader of its term.',
    facts: [
      {who: SELF, what: `follower in term ${term}, log 1 1, votedFor ` +
        `${row.votedFor ?? 'nobody'}, before the message`},
      {who: OTHER, what: `sent ${type} ${inWords(fields)}`, atMs: cluster.nowMs},
    ],
    why: started ? TOO_OFTEN : TOO_SELDOM,
    hint: 'Where does S1 call resetElectionTimer? It should do so in only three cases: when it ' +
      'grants a vote, hears from the leader of its term, or stands for election.',
  });
}

/** 'term=4 lastLogIndex=1 lastLogTerm=1': who sent it is said already. */
function inWords(fields: object): string {
  return Object.entries(fields)
    .filter(([name]) => !['candidateId', 'leaderId', 'entries', 'leaderCommit'].includes(name))
    .map(([name, value]) => `${name}=${String(value)}`).join(' ');
}

const TOO_OFTEN = {
  source: '§5.2, Figure 2 "Followers"',
  text: 'A server whose log is too old to win may ask again and again. If its requests reset the ' +
    'timers of the others, the servers that could win never start an election, and there is no ' +
    'leader.',
};
const TOO_SELDOM = {
  source: '§5.2, Figure 2 "Followers"',
  text: 'A follower must reset its timer when it hears from its leader or grants a vote. ' +
    'Otherwise it soon stands for election itself, and forces a good leader to step down.',
};

export function starts(rows: readonly Omit<TimerEvent, 'resets'>[]): readonly TimerEvent[] {
  return rows.map(row => ({...row, resets: true}));
}

export function runs(rows: readonly Omit<TimerEvent, 'resets'>[]): readonly TimerEvent[] {
  return rows.map(row => ({...row, resets: false}));
}

/**
 * A message that reaches a follower just before its election timer runs out: what it may change.
 *
 * Paper: §5.2; Figure 2, "Rules for Servers", followers.
 * Promises: each rule is tried in two worlds of the same seed. In the first, nothing arrives, and
 * S1 stands at some time c. In the second a message arrives at c − 1 ms: either S1 stands at c all
 * the same, or it waits for T to 2T from then on. What is judged is when it asks for votes.
 * Read next: 01-timers.spec.ts.
 */
import type {TimedCluster} from '../../harness/protocols/raft/cluster/timed-cluster';
import type {RaftMessage, ServerId} from '../../harness/raft/messages';
import {LabFailure} from '../../harness/scenario';
import type {Because, Row, Scene} from '../../harness/scenario';
import type {FailureParts} from '../../harness/world/lab-failure';
import {Candidacies, SLACK_MS} from './candidacies';
import type {Candidacy} from './candidacies';

export interface TimerRule extends Row {
  readonly message: RaftMessage;
  /** Its vote of term 3 is given already. */
  readonly votedFor?: ServerId;
  readonly startsAfresh: boolean;
}

const SELF = 'S1';
const OTHER = 'S2';
/** The others never speak: the test speaks for one of them. */
const SILENT = ['S2', 'S3'];

export async function expectRule({cluster, again}: Scene, rule: TimerRule): Promise<void> {
  cluster.crash(...SILENT);
  const undisturbed = await new Candidacies(cluster).next(SELF);
  await again(async ({cluster: same}) => {
    same.crash(...SILENT);
    const candidacies = new Candidacies(same);
    await same.runFor(undisturbed.atMs - 1);
    const resets = same.view(SELF).state.electionTimerResets;
    await same.receive(SELF, OTHER, rule.message);
    const wasReset = same.view(SELF).state.electionTimerResets > resets;
    const next = await candidacies.next(SELF);
    expectInTime(same, {rule, undisturbed, next, wasReset});
  });
}

interface Observed {
  readonly rule: TimerRule;
  readonly undisturbed: Candidacy;
  readonly next: Candidacy;
  /** The handler of the message called server.resetElectionTimer(). */
  readonly wasReset: boolean;
}

function expectInTime(cluster: TimedCluster, observed: Observed): void {
  const {rule, undisturbed, next} = observed;
  const {electionTimeoutMs} = cluster.settings;
  const arrivedAtMs = undisturbed.atMs - 1;
  const isAfresh = next.atMs >= arrivedAtMs + electionTimeoutMs;
  if (rule.startsAfresh ? isAfresh : next.atMs <= undisturbed.atMs + SLACK_MS) return;
  const {type, ...fields} = rule.message;
  const afterMs = next.atMs - arrivedAtMs;
  throw new LabFailure({
    kind: 'contract',
    rule: 'election-timer-starts-afresh', isOfRow: true,
    form: rule.startsAfresh ? 'too early' : 'too late',
    claim: rule.startsAfresh
      ? `${SELF} stood for election ${afterMs}ms after a message that must reset its election ` +
        `timer — it must wait at least ${electionTimeoutMs}ms after it grants a vote or ` +
        'hears from its leader.'
      : `${SELF} postponed its election by ${afterMs - 1}ms — its timer must keep running, ` +
        'because this message must not reset it.',
    facts: [
      {who: OTHER, what: `sent ${SELF} ${type} ${inWords(fields)}`, atMs: arrivedAtMs},
      {who: SELF, what: `stood for election in term ${next.term}`, atMs: next.atMs},
      {who: SELF, what: 'was due to time out before that message came', atMs: undisturbed.atMs},
    ],
    why: rule.startsAfresh ? TOO_EARLY : TOO_LATE,
    ...adviceFor(observed, electionTimeoutMs),
  });
}

function adviceFor(
  {rule, undisturbed, next, wasReset}: Observed, electionTimeoutMs: number,
): Pick<FailureParts, 'hint' | 'functions'> {
  const handler = HANDLED_BY[rule.message.type] ?? '';
  if (!rule.startsAfresh) {
    return {
      hint: 'What else resets the election timer, besides electionTimerReset()?',
      functions: ['timing.electionTimerReset', handler],
    };
  }
  return wasReset ? {
    hint: tooEarlyHint(undisturbed, next, electionTimeoutMs),
    functions: ['timing.electionTimerReset', 'timing.start'],
  } : {
    hint: 'Nothing called server.resetElectionTimer() for this message. Which path does it take ' +
      'through its handler?',
    functions: [handler],
  };
}

function tooEarlyHint(undisturbed: Candidacy, next: Candidacy, electionTimeoutMs: number): string {
  const oldTimer = 'Does a reset stop the running timer? Is the handle of every timer stored, ' +
    'including the one that start() sets?';
  const range = 'Is each timeout at least server.settings.electionTimeoutMs?';
  if (undisturbed.atMs < electionTimeoutMs) return `The first timeout was too short too. ${range}`;
  return next.atMs > undisturbed.atMs + SLACK_MS ? `${range} ${oldTimer}`
    : `electionTimerReset() was called, but ${SELF} started an election anyway. ${oldTimer}`;
}

/** 'term=4 lastLogIndex=1 lastLogTerm=1': who sent it is said already. */
function inWords(fields: object): string {
  return Object.entries(fields)
    .filter(([name]) => !['candidateId', 'leaderId', 'entries', 'leaderCommit'].includes(name))
    .map(([name, value]) => `${name}=${String(value)}`).join(' ');
}

/** The rules of labs 3 and 5, which say when the timer restarts. */
const HANDLED_BY: Readonly<Record<string, string>> = {
  AppendEntries: 'replication.handleAppendEntries',
  AppendEntriesResults: 'replication.receiveAppendEntriesResults',
  RequestVote: 'election.handleRequestVote',
  RequestVoteResults: 'election.receiveRequestVoteResults',
};

const TOO_EARLY: Because = {
  source: '§5.2, Figure 2 "Followers"',
  text: 'A follower must reset its timer when it hears from its leader or grants a vote. ' +
    'Otherwise it soon stands for election itself, and keeps forcing good leaders to step down.',
};
const TOO_LATE: Because = {
  source: '§5.2, Figure 2 "Followers"',
  text: 'A server whose log is too old to win may ask again and again. If its requests reset the ' +
    'timers of the others, the servers that could win never start an election, and there is no ' +
    'leader.',
};

export function afresh(rows: readonly Omit<TimerRule, 'startsAfresh'>[]): readonly TimerRule[] {
  return rows.map(row => ({...row, startsAfresh: true}));
}

export function runsOn(rows: readonly Omit<TimerRule, 'startsAfresh'>[]): readonly TimerRule[] {
  return rows.map(row => ({...row, startsAfresh: false}));
}

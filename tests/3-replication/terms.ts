/**
 * How a row of the table of terms is judged: S1 is in term 2 and hears something.
 *
 * Read next: 02-terms.spec.ts.
 */
import type {Cluster} from '../../harness/protocols/raft/cluster/cluster';
import type {ReportedState, ServerView} from '../../harness/protocols/raft/cluster/server-view';
import type {RaftMessage, ServerId} from '../../harness/raft/messages';
import type {Role} from '../../harness/raft/state';
import {LabFailure} from '../../harness/scenario';
import type {Row, ScenarioOptions} from '../../harness/scenario';
import {observedText, patternOf} from '../../harness/world/broken-rule';
import type {Observation} from '../../harness/world/broken-rule';
import type {FailureParts, RuleId} from '../../harness/world/lab-failure';
import {inWords, requestOf} from './notation';
import type {Drawn, DrawnRequest} from './notation';

export interface TermCase extends Row {
  /** What S1 is in term 2. */
  readonly role: Role;
  /** After a past the term is a later one than 2. */
  readonly term?: number;
  /** Who speaks: S2 if absent. */
  readonly from?: ServerId;
  readonly hears: DrawnRequest | Drawn;
  readonly then: ClassGrades;
}

type ClassGrades = Pick<ReportedState, 'role' | 'currentTerm' | 'votedFor' | 'leaderId'>;
type Why = NonNullable<FailureParts['why']> & {readonly rule: RuleId};

const SERVER = 'S1';
const TERM = 2;

export const WHY: Readonly<Record<keyof ClassGrades, Why>> = {
  currentTerm: {
    rule: 'adopts-later-terms', source: '§5.1',
    text: 'A server adopts every later term that it hears of, and never goes back. Its term ' +
      'tells it which messages are out of date.',
  },
  role: {
    rule: 'follows-in-a-later-term', source: '§5.1, §5.2',
    text: 'A candidate or leader that learns of a later term is out of date and becomes a ' +
      'follower at once. So does a candidate that hears from a leader of its own term.',
  },
  votedFor: {
    rule: 'one-vote-for-each-term', source: '§5.2; Figure 2, State',
    text: 'votedFor is the vote in currentTerm: one vote in each term. A server that keeps it in ' +
      'a later term blocks an election. One that forgets it within the term may vote twice.',
  },
  leaderId: {
    rule: 'remembers-the-leader-of-its-term', source: 'Figure 2, AppendEntries RPC',
    text: 'A follower remembers the leader of currentTerm, so that it can send clients there. It ' +
      'learns the leader only from an AppendEntries of currentTerm, and forgets it when the term ' +
      'changes.',
  },
};

const STAYS: Why = {
  rule: 'stays-what-it-is', source: '§5.1, §5.2',
  text: 'Only a later term, or the leader of its own term, makes a candidate or leader a ' +
    'follower. A server that steps down for any other reason leaves the cluster without a leader.',
};

const EMPTIED: Why = {
  rule: 'forgets-what-belongs-to-a-term', source: '§5.3; Figure 2, State',
  text: 'A leader’s nextIndex and matchIndex and a candidate’s votes belong to one term. A ' +
    'server that keeps them would use them in a later term, where they are wrong.',
};

/** A follower of term 2 has voted in it already; others enter it when they stand. */
export function disksBefore({role}: TermCase): ScenarioOptions['initial'] {
  const vote = role === 'follower' ? {currentTerm: TERM, votedFor: 'S3'} : {currentTerm: 1};
  return {[SERVER]: {log: '1', ...vote}, S2: {log: '1'}};
}

export async function stand(cluster: Cluster, {role, term = TERM}: TermCase): Promise<void> {
  cluster.hold({});
  if (role === 'leader') await cluster.appoint(SERVER, {term});
  if (role === 'candidate') await cluster.nominate(SERVER, {term});
}

export async function hear(cluster: Cluster, row: TermCase): Promise<void> {
  await cluster.receive(SERVER, row.from ?? 'S2', messageOf(row));
}

export function expectStanding(cluster: Cluster, row: TermCase): void {
  const {state} = cluster.view(SERVER);
  for (const field of ['currentTerm', 'role', 'votedFor', 'leaderId'] as const) {
    if (state[field] === row.then[field]) continue;
    const isDeposed = field === 'role' && state.role === 'follower';
    const compared = {actual: state[field], expected: row.then[field]};
    complain(cluster, row, {...isDeposed ? STAYS : WHY[field], compared}, {
      text: `has ${field} ${show(state[field])}, but it must be ${show(row.then[field])}`,
      storedAs: `must have ${field} ${show(row.then[field])} now, and has ${show(state[field])}`,
    },
      hintFor(field, state, row));
  }
  const left = leftOver(cluster.view(SERVER));
  if (left !== undefined) complain(cluster, row, EMPTIED, `still has ${left} as a ${state.role}`);
}

function messageOf({hears, from = 'S2', term = TERM}: TermCase): RaftMessage {
  return typeof hears === 'function' ? hears(term) : requestOf(hears, from);
}

/** What only candidates and leaders keep, on a server that is neither any more. */
function leftOver({state}: ServerView): string | undefined {
  const {role, votesGranted, nextIndex, matchIndex} = state;
  if (role !== 'candidate' && votesGranted.length > 0) {
    return `votesGranted ${votesGranted.join(' ')}`;
  }
  if (role === 'leader') return undefined;
  if (Object.keys(nextIndex).length > 0) return `nextIndex ${JSON.stringify(nextIndex)}`;
  if (Object.keys(matchIndex).length > 0) return `matchIndex ${JSON.stringify(matchIndex)}`;
  return undefined;
}

function complain(
  cluster: Cluster, row: TermCase,
  {rule, compared, ...why}: Why & Pick<FailureParts, 'compared'>, what: Observation,
  hint: string | undefined = undefined,
): never {
  throw new LabFailure({
    kind: 'contract', rule, form: patternOf(what), isOfRow: true,
    claim: `${SERVER} ${observedText(what)} — ${describeEvent(row)}.`, why, compared,
    facts: [
      {who: SERVER, what: `was a ${row.role} of term ${row.term ?? TERM}${voteOf(row)}`},
      {who: row.from ?? 'S2', what: `sent ${inWords(messageOf(row), row.from ?? 'S2')}`},
      {who: SERVER, what: standing(cluster.view(SERVER).state), atMs: cluster.nowMs},
    ],
    ...hint === undefined ? {} : {hint},
  });
}

function describeEvent(row: TermCase): string {
  const {type, term} = messageOf(row);
  return `it was a ${row.role} of term ${row.term ?? TERM}, and got ${type} of term ${term}`;
}

function standing({role, currentTerm, votedFor, leaderId}: ClassGrades): string {
  return `is a ${role} of term ${currentTerm}, votedFor ${show(votedFor)}, ` +
    `leaderId ${show(leaderId)}`;
}

function voteOf({role}: TermCase): string {
  return ` that had voted for ${role === 'follower' ? 'S3' : SERVER}`;
}

function hintFor(field: keyof ClassGrades, state: ClassGrades, row: TermCase): string | undefined {
  if (field === 'votedFor' && state.votedFor === null) {
    return 'Does your code reset votedFor whenever a server becomes a follower, or only when its ' +
      'term changes?';
  }
  if (field === 'currentTerm' && state.currentTerm < row.then.currentTerm) {
    return 'Do you call observeTerm before you decide anything else, and for this kind of ' +
      'message too?';
  }
  return undefined;
}

function show(value: string | number | null): string {
  return value === null ? 'null' : String(value);
}

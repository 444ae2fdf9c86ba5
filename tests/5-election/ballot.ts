/**
 * One request for a vote: who asks whom, with what, and what must come of it.
 *
 * Paper: §5.2, §5.4.1; Figure 2, "RequestVote RPC", receiver.
 * Promises: a voter may refuse or say nothing where it must not grant; both are right.
 * Read next: 01-votes.spec.ts.
 */
import type {Cluster} from '../../harness/protocols/raft/cluster/cluster';
import {LabFailure, entriesOf} from '../../harness/scenario';
import type {Because, Row, ScenarioOptions} from '../../harness/scenario';
import type {RequestVoteArguments, RequestVoteResults, ServerId} from '../../harness/raft/messages';
import {patternOf} from '../../harness/world/broken-rule';

export const VOTER = 'S1';
export const CANDIDATE = 'S2';

/** A voter, a candidate, their logs as Figure 7 draws them. */
export interface Ballot extends Row {
  readonly voter: string;
  /** Of the voter; the term of its last entry if absent. */
  readonly currentTerm?: number;
  /** Of the voter, in its currentTerm. */
  readonly votedFor?: ServerId;
  /** A drawn log, or the last entry of one that is too long to draw: '10000000/1'. */
  readonly candidate: string;
  /** Of the request; one that neither of them has seen if absent. */
  readonly term?: number;
  readonly granted: boolean;
}

export function granted(rows: readonly Omit<Ballot, 'granted'>[]): readonly Ballot[] {
  return rows.map(row => ({...row, granted: true}));
}

export function refused(rows: readonly Omit<Ballot, 'granted'>[]): readonly Ballot[] {
  return rows.map(row => ({...row, granted: false}));
}

/** What the voter's disk holds before it boots. */
export function voterOf(row: Ballot): NonNullable<ScenarioOptions['initial']> {
  const votedFor = row.votedFor ?? null;
  return {[VOTER]: {log: row.voter, currentTerm: currentTermOf(row), votedFor}};
}

/** Gives the voter the request, and holds its answer and its state against the row. */
export async function expectBallot(
  cluster: Cluster, row: Ballot, {why, hint}: {readonly why: Because; readonly hint: string},
): Promise<void> {
  const request = requestOf(row);
  const before = currentTermOf(row);
  const {votedFor} = cluster.view(VOTER).state;
  const facts = [
    {who: VOTER, what: `log ${row.voter || 'empty'}, currentTerm ${before}, votedFor ` +
      `${votedFor ?? 'nobody'}, before the request`},
    {who: CANDIDATE, what: `log ${drawnCandidate(row)}, asks in term ${request.term} with ` +
      `last entry ${request.lastLogIndex}/${request.lastLogTerm}`},
  ];
  const answers = (await cluster.receive(VOTER, CANDIDATE, {type: 'RequestVote', ...request}))
    .filter(({to}) => to === CANDIDATE).map(({message}) => message);
  const results = answers.find(message => message.type === 'RequestVoteResults');
  const isGranted = results?.type === 'RequestVoteResults' && results.voteGranted;
  if (isGranted !== row.granted) {
    const isTrueVote = isGranted && votedFor === CANDIDATE && results.term === before;
    const did = isTrueVote ? 'repeated a later vote for' : describeAnswer(results);
    const must = row.granted ? 'must grant its vote' : 'must refuse';
    throw new LabFailure({
      kind: 'contract', rule: 'voter-answers-by-the-rules', form: patternOf(did), isOfRow: true,
      compared: {actual: {voteGranted: isGranted}, expected: {voteGranted: row.granted}},
      claim: `${VOTER} ${did} ${CANDIDATE} in term ${request.term} — it ${must}, because ` +
        `${reasonForVote(row)}.`,
      facts, why, hint: isDecidedAsText(row) ? AS_TEXT : hint,
      ...isTrueVote ? REPEATED_VOTE : otherCause(cluster, row, request.term),
    });
  }
  const isLater = request.term > before;
  const currentTerm = Math.max(before, request.term);
  cluster.expectTerm(VOTER, currentTerm, SEES_TERMS);
  if (results !== undefined) {
    cluster.expectSame(VOTER, 'answered with term', results.term, currentTerm, TELLS_TERM);
  }
  const kept = isLater ? null : row.votedFor ?? null;
  cluster.expectVotedFor(VOTER, row.granted ? CANDIDATE : kept, REMEMBERS);
  cluster.expectSame(VOTER, 'leaderId', cluster.view(VOTER).state.leaderId, null, NOT_A_LEADER);
}

function describeAnswer(results: RequestVoteResults | undefined): string {
  if (results === undefined) return 'did not answer';
  return results.voteGranted ? 'voted for' : 'refused';
}

/** The rule of Figure 2 that decides this ballot. A row's title is too short to say it. */
function reasonForVote(row: Ballot): string {
  const {term, lastLogIndex, lastLogTerm} = requestOf(row);
  if (term < currentTermOf(row)) return 'the request is from an earlier term';
  if (term === currentTermOf(row) && row.votedFor !== undefined) {
    return `it has already voted for ${row.votedFor} in this term`;
  }

  const own = lastEntryOf(row.voter);
  if (lastLogTerm < own.lastLogTerm) return `${CANDIDATE}'s log ends in an earlier term`;
  const noVoteYet = 'it has not voted in this term';
  if (lastLogTerm > own.lastLogTerm) {
    return `${noVoteYet}, and ${CANDIDATE}'s log ends in a later term`;
  }
  if (lastLogIndex < own.lastLogIndex) {
    return `both logs end in the same term, and ${CANDIDATE}'s is shorter`;
  }
  return `${noVoteYet}, and ${CANDIDATE}'s log is at least as up to date`;
}

/** True if comparing the last entries as text gives the wrong answer for this row. */
function isDecidedAsText(row: Ballot): boolean {
  const [theirs, own] = [lastEntryOf(row.candidate), lastEntryOf(row.voter)];
  const field = theirs.lastLogTerm === own.lastLogTerm ? 'lastLogIndex' : 'lastLogTerm';
  return theirs[field] >= own[field] !== String(theirs[field]) >= String(own[field]);
}

/** The cause of a refusal, if it is not what the table is about. */
function otherCause(
  cluster: Cluster, row: Ballot, term: number,
): {readonly why?: Because; readonly hint?: string} {
  if (!row.granted) return {};
  const {currentTerm} = cluster.view(VOTER).state;
  if (currentTerm < term) {
    return {
      why: SEES_TERMS,
      hint: `${VOTER} is still in term ${currentTerm}. When does it learn of the request's term?`,
    };
  }
  return row.votedFor === CANDIDATE && row.term === row.currentTerm ? ASKED_AGAIN : {};
}

export function currentTermOf(row: Ballot): number {
  return row.currentTerm ?? entriesOf(row.voter).at(-1)?.term ?? 0;
}

export function requestOf(row: Ballot): RequestVoteArguments {
  const {lastLogIndex, lastLogTerm} = lastEntryOf(row.candidate);
  const term = row.term ?? Math.max(currentTermOf(row), lastLogTerm) + 1;
  return {term, candidateId: CANDIDATE, lastLogIndex, lastLogTerm};
}

function drawnCandidate({candidate}: Ballot): string {
  if (candidate.includes('/')) return `of ${candidate.split('/')[0]} entries`;
  return candidate === '' ? 'empty' : candidate;
}

function lastEntryOf(
  candidate: string,
): Pick<RequestVoteArguments, 'lastLogIndex' | 'lastLogTerm'> {
  const [lastLogIndex = 0, lastLogTerm] = candidate.split('/').map(Number);
  if (lastLogTerm !== undefined) return {lastLogIndex, lastLogTerm};
  const entries = entriesOf(candidate);
  return {lastLogIndex: entries.length, lastLogTerm: entries.at(-1)?.term ?? 0};
}

const AS_TEXT = `Does ${VOTER} vote correctly while all numbers have one digit? Then it may ` +
  'compare them as text, where "10" comes before "9". JavaScript does that for arrays too, as in ' +
  '[term, index] >= […]. Compare one number at a time.';
const SEES_TERMS: Because = {
  source: '§5.1',
  text: 'A server that sees a later term enters it, whether or not the candidate gets its vote. ' +
    'It never goes back to an earlier term.',
};
const ASKED_AGAIN = {
  why: {
    source: '§5.2, Figure 2 "RequestVote RPC"',
    text: 'Messages get lost. A candidate that has heard no answer asks again, and needs the ' +
      'vote that it has been given.',
  },
  hint: `${CANDIDATE} has this vote already. Does your check of votedFor allow the same ` +
    'candidate to ask again?',
};
const REPEATED_VOTE = {
  why: {
    source: '§5.1, Figure 2 "RequestVote RPC"',
    text: 'A server refuses or ignores every request of an earlier term. This answer does no ' +
      'harm, because the candidate really has the vote of the later term.',
  },
  hint: 'Is voteGranted your decision about this request, or does it only say whether votedFor ' +
    'is this candidate?',
};
const TELLS_TERM: Because = {
  source: '§5.1, Figure 2 "RequestVote RPC"',
  text: 'Results carry the currentTerm of the voter, so that a candidate that is behind learns ' +
    'of it and can try again in a later term.',
};
const REMEMBERS: Because = {
  source: '§5.2, Figure 2 "State"',
  text: 'votedFor is the candidate that got the vote in currentTerm, or null. A server that ' +
    'forgets a vote may vote twice. A server that remembers a vote it never gave has wasted that ' +
    'vote.',
};
const NOT_A_LEADER: Because = {
  source: '§5.2',
  text: 'A candidate is not a leader: it may lose. leaderId is set by an AppendEntries only.',
};

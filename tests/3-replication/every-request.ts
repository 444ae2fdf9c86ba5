/**
 * A request from a current leader has the same effects, whatever its shape and the receiver's past.
 *
 * Promises: every combination can occur in Raft. An effect that is missing for a follower's plain
 * heartbeat too is left to the other tables, which explain it better.
 * Read next: harness/guests/long-life/request-effects.ts.
 */
import type {Hearing, RequestEffects} from '../../harness/guests/long-life/request-effects';
import type {AppendEntriesArguments, LogEntry} from '../../harness/raft/messages';
import {LabFailure} from '../../harness/scenario';
import type {AnyScene} from '../../harness/scenario/definition';
import {HEARS_ITS_LEADER} from './heard';
import {WHY} from './terms';

const BOX = 'a server in every role';
const TERM = 3;
const LOG = toEntries([1, 1, 2, 2]);
/** A leader has all committed entries, so the second log needs a commitIndex of at most 2. */
const LEADERS = [
  {log: toEntries([1, 1, 2, 2, 3, 3]), commitIndexes: [0, 2, 4]},
  {log: toEntries([1, 1, 3, 3, 3, 3]), commitIndexes: [0, 2]},
];
const REASONS = {...WHY, hasResetTimer: HEARS_ITS_LEADER};
const EFFECTS = ['currentTerm', 'role', 'hasResetTimer', 'votedFor', 'leaderId'] as const;
const BY_REQUEST = {
  hint: 'Your code gets this right when a follower receives a plain heartbeat. Which early ' +
    'return or condition in handleAppendEntries skips that code here?',
  functions: ['replication.handleAppendEntries'],
};
/** Even a plain heartbeat goes wrong, so the rule decides which function is responsible. */
const BY_PAST = {
  hint: 'The same heartbeat works for a follower that has not voted and has committed nothing. ' +
    'Which condition treats this server differently?',
};

/** @param sender says whether S2 leads the receiver's term or the next one. @throws LabFailure */
export async function expectEffectsOfEveryRequest(
  {world, addBox}: Pick<AnyScene, 'world' | 'addBox'>, sender: 'same term' | 'later term',
): Promise<void> {
  const hearings = listHearings(sender === 'same term' ? TERM : TERM + 1);
  addBox('longServer', BOX, [BOX]);
  const answer = world.call(BOX, 'hearEach', {hearings});
  await world.run(world.nowMs);
  const found = JSON.parse(answer.value ?? 'null') as {effects: RequestEffects[]} | null;
  if (found === null) return;
  for (const effect of EFFECTS) {
    const position = hearings.findIndex((hearing, n) =>
      found.effects[n]?.[effect] !== wantedEffects(hearing)[effect]);
    if (position > 0) throw describeMissing(effect, hearings[position]!, found.effects[position]);
  }
}

function toEntries(terms: readonly number[]): readonly LogEntry[] {
  return terms.map(term => ({term, command: term}));
}

function listHearings(term: number): readonly Hearing[] {
  const leaderId = term === TERM ? 'S2' : 'S3';
  const standings = [
    {role: 'follower', votedFor: null, leaderId: null},
    {role: 'follower', votedFor: leaderId, leaderId},
    {role: 'candidate', votedFor: 'S1', leaderId: null},
    ...term > TERM ? [{role: 'leader', votedFor: 'S1', leaderId: 'S1'} as const] : [],
  ] as const;
  return standings.flatMap(standing => LEADERS.flatMap(({log, commitIndexes}) =>
    commitIndexes.flatMap(commitIndex => listRequests(term, log, commitIndex).map(request => (
      {past: {...standing, currentTerm: TERM, commitIndex}, log: LOG, request})))));
}

/** The entries begin before, at and behind both the commit index and the end of the log. */
function listRequests(
  term: number, log: readonly LogEntry[], leaderCommit: number,
): readonly AppendEntriesArguments[] {
  return [0, 2, 4, 5].flatMap(prevLogIndex => [0, 1, 2, 5]
    .filter(count => prevLogIndex + count <= log.length)
    .map(count => ({
      term, leaderId: 'S2', prevLogIndex, prevLogTerm: log[prevLogIndex - 1]?.term ?? 0,
      entries: log.slice(prevLogIndex, prevLogIndex + count), leaderCommit,
    })));
}

function wantedEffects({past, request: {term, leaderId}}: Hearing): RequestEffects {
  const votedFor = term === past.currentTerm ? past.votedFor : null;
  return {currentTerm: term, role: 'follower', votedFor, leaderId, hasResetTimer: true};
}

function describeMissing(
  effect: keyof RequestEffects, hearing: Hearing, found: RequestEffects | undefined,
): LabFailure {
  const {past, request: {term, prevLogIndex, prevLogTerm, entries}} = hearing;
  const {rule, ...why} = REASONS[effect];
  const mistake = effect === 'hasResetTimer' ? 'did not reset its election timer'
    : `has ${effect} ${found?.[effect]}, but it must be ${wantedEffects(hearing)[effect]}`;
  const isHeartbeat = prevLogIndex === 0 && entries.length === 0;
  const terms = entries.map(entry => entry.term).join(' ');
  return new LabFailure({
    kind: 'contract', rule, form: `${effect} after any request`, why, code: [],
    claim: `A server ${mistake} — the leader of term ${term} sent it a request.`,
    facts: [{
      who: 'it',
      what: `was a ${past.role} of term ${TERM} with log 1 1 2 2, commitIndex ${past.commitIndex}`,
    }, {
      who: 'its leader',
      what: `sent AppendEntries with prev=${prevLogIndex}/${prevLogTerm} and entries [${terms}]`,
    }, {who: 'the test', what: 'tried this on a new server, outside the cluster'}],
    ...isHeartbeat && effect !== 'hasResetTimer' ? BY_PAST : BY_REQUEST,
  });
}

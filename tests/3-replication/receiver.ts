/**
 * How a row of the receiver's tables is judged: S1 leads, S2 is the follower.
 *
 * Promises: what the contract leaves open passes either way. A request of an earlier term may be
 * refused or ignored, and a refusal may carry a hint or none.
 * Read next: 01-receiver.spec.ts.
 */
import type {Cluster} from '../../harness/protocols/raft/cluster/cluster';
import {drawLog} from '../../harness/protocols/raft/cluster/server-view';
import type {Fact, FailureParts, RuleId} from '../../harness/world/lab-failure';
import {LabFailure} from '../../harness/scenario';
import type {Row} from '../../harness/scenario';
import {observedText, patternOf} from '../../harness/world/broken-rule';
import type {Observation} from '../../harness/world/broken-rule';
import {inWords, requestOf, showLog, termsOf} from './notation';
import type {DrawnRequest, Hint, Request, Results} from './notation';

export interface ReceiverCase extends Row {
  /** What S2 holds before. */
  readonly log: string;
  /** Defaults to the term of S2's last entry. */
  readonly currentTerm?: number;
  readonly request: DrawnRequest;
  /** 'success' with matchIndex, 'refused', or 'stale': refused or ignored. */
  readonly answer: `success ${number}` | 'refused' | 'stale';
  /** What S2 holds afterwards. */
  readonly then: string;
}

export interface HintCase extends Row {
  readonly log: string;
  /** The request's; 5 by default. */
  readonly term?: number;
  readonly prev: string;
  readonly hint: Hint;
}

/** A request and what came back; no results if the follower ignored it. */
export interface Exchange {
  readonly request: Request;
  readonly results: Results | undefined;
}

type Why = NonNullable<FailureParts['why']>;
/** The demand is the rule in one clause. It ends the failure's first sentence. */
type Requirement = Why & {readonly demand: string};

const CONFIRMS: RuleId = 'confirms-what-the-request-named';
const LEADER = 'S1';
const FOLLOWER = 'S2';

const CHECK: Why = {
  source: '§5.3',
  text: 'If a follower\'s entry at prevLogIndex matches, its log equals the leader\'s up to that ' +
    'entry. So one check is enough for a log of any length, and every request needs it.',
};
const MUST_REFUSE: Requirement = {
  ...CHECK, demand: 'it must refuse, because its log has no such entry',
};
const MUST_ACCEPT: Requirement = {
  ...CHECK, demand: 'a follower accepts its leader\'s request if the logs match at prevLogIndex',
};
const LOG_AFTERWARDS: Requirement = {
  demand: 'a follower adds the entries that it accepts, and cuts its log only at a conflict',
  source: '§5.3; Figure 2, AppendEntries RPC',
  text: 'A follower removes entries only from the first conflict on. Requests may arrive late or ' +
    'twice, and the entries that they do not mention may have been acknowledged already.',
};
const CONFIRMED: Requirement = {
  demand: 'matchIndex is prevLogIndex plus the number of entries in the request',
  source: '§5.3',
  text: 'matchIndex tells the leader how far the two logs are known to match: up to the last ' +
    'entry that this request covers. The leader counts these entries as replicated.',
};
const STALE: Requirement = {
  demand: 'a server refuses requests of earlier terms',
  source: '§5.1',
  text: 'Another leader has been elected since, and this server may already store its entries. ' +
    'So it refuses the requests of earlier leaders.',
};
const HINTS: Why = {
  source: 'end of §5.3',
  text: 'conflictTerm is the term of the follower\'s entry at prevLogIndex, if it has one there. ' +
    'conflictIndex is the first index it stores for that term, or lastIndex + 1. The leader uses ' +
    'them to skip back.',
};

/** S1 sends S2 a request; its results are kept from S1. */
export async function giveRequest(cluster: Cluster, row: DrawnRequest): Promise<Exchange> {
  const request = requestOf(row, LEADER);
  cluster.hold({from: FOLLOWER});
  const sent = await cluster.receive(FOLLOWER, LEADER, request);
  const answers = sent.map(({message}) => message)
    .filter((message): message is Results => message.type === 'AppendEntriesResults');
  return {request, results: answers[0]};
}

export function expectAnswer(cluster: Cluster, row: ReceiverCase, exchange: Exchange): void {
  const complain: Complain = (rule, what, {demand, compared, ...why}, hint) => {
    throw new LabFailure({
      kind: 'contract', rule, isOfRow: true,
      ...rule === CONFIRMS ? wrongMatchIndex(exchange) : {form: patternOf(what)},
      claim: `${FOLLOWER} ${observedText(what)} — ${demand}.`, why, compared,
      facts: factsOf(cluster, row, exchange), ...hint === undefined ? {} : {hint},
    });
  };
  expectVerdict(row, exchange, complain);
  const held = drawLog(cluster.view(FOLLOWER).log);
  if (held !== row.then) {
    complain('holds-what-the-leader-sent', {
      text: `holds ${showLog(held)}, but must hold ${showLog(row.then)}`,
      storedAs: `must hold ${showLog(row.then)} now, and holds ${showLog(held)}`,
    }, {...LOG_AFTERWARDS, compared: {actual: held, expected: row.then}},
      hintOnLog(row, held));
  }
  expectFields(row, exchange, complain);
}

function wrongMatchIndex({request, results}: Exchange): Pick<FailureParts, 'form' | 'found'> {
  const covered = request.prevLogIndex + request.entries.length;
  if (results?.success === true && results.matchIndex < covered) return {form: 'too low'};
  // A check of every event finds this, too.
  return {found: 'matchIndex beyond the request'};
}

type Complain = (
  rule: RuleId, what: Observation, why: Requirement & Pick<FailureParts, 'compared'>, hint?: string,
) => never;

function expectVerdict(row: ReceiverCase, {request, results}: Exchange, complain: Complain): void {
  if (results === undefined) {
    if (row.answer === 'stale') return;
    return complain('answers-its-leader', 'did not answer an AppendEntries of its leader', {
      demand: 'it must answer with a success or a refusal',
      source: 'Figure 2, AppendEntries RPC',
      text: 'Only a request of an earlier term may be ignored. The leader needs an answer to ' +
        'every other request, or it never learns what the follower holds.',
    });
  }
  const isHeartbeat = request.entries.length === 0;
  const compared = {actual: {success: results.success}, expected: {success: !results.success}};
  if (results.success && row.answer === 'stale') {
    complain('refuses-an-earlier-leader',
      `accepted an AppendEntries of term ${request.term} in term ${row.currentTerm}`,
      {...STALE, compared});
  }
  if (results.success && row.answer === 'refused') {
    if (!isHeartbeat) complain('refuses-entries-without-a-match',
      withPrev('accepted entries', row), {...MUST_REFUSE, compared});
    complain('refuses-heartbeats-without-a-match',
      withPrev('accepted a heartbeat', row), {...MUST_REFUSE, compared},
      'Does a request without entries pass the same check as any other (§5.3)?');
  }
  if (!results.success && row.answer.startsWith('success')) {
    const {prev} = row.request;
    const what = isHeartbeat ? 'a heartbeat' : 'entries';
    if (prev !== '0/0') complain('accepts-what-matches', {
      text: `refused ${what} with prev=${prev}, although it has that entry`,
      storedAs: `refused ${what} after ${prev}, which it has`,
    }, {...MUST_ACCEPT, compared});
    complain('accepts-from-the-beginning',
      `refused ${what} from the very beginning (${prev})`, {...MUST_ACCEPT, compared},
      'What does the check say when prevLogIndex is 0?');
  }
}

/** Its term, and what it says it answers. */
function withPrev(did: string, {request: {prev}}: ReceiverCase): Observation {
  return {text: `${did} with prev=${prev}`, storedAs: `${did} after ${prev}`};
}

function expectFields(row: ReceiverCase, {request, results}: Exchange, complain: Complain): void {
  if (results === undefined) return;
  const term = Math.max(request.term, row.currentTerm ?? termsOf(row.log).at(-1) ?? 0);
  if (results.term !== term) {
    complain('answers-in-its-term',
      `answered in term ${results.term} while currentTerm is ${term}`, {
      compared: {actual: results.term, expected: term},
      demand: 'results carry the term of the server that sends them',
      source: '§5.1',
      text: 'Results carry currentTerm, so that a leader that is behind learns of it.',
    });
  }
  if (!results.success) {
    if (results.prevLogIndex === request.prevLogIndex) return;
    complain('names-what-it-refuses',
      `refused prevLogIndex ${results.prevLogIndex}, but was asked about ` +
      `${request.prevLogIndex}`, {
      compared: {actual: results.prevLogIndex, expected: request.prevLogIndex},
      demand: 'a refusal repeats the prevLogIndex of its request',
      source: '§5.3',
      text: 'Results may arrive late. A refusal must say what it refuses, or the leader cannot ' +
        'tell which of its requests is meant.',
    });
    return;
  }
  const wanted = request.prevLogIndex + request.entries.length;
  if (results.matchIndex === wanted) return;
  const {length} = termsOf(row.then);
  const said = `answered matchIndex ${results.matchIndex}`;
  const extent = results.matchIndex > wanted ? 'only' : 'everything';
  complain(CONFIRMS,
    `${said}, but the request confirms ${extent} up to ${wanted}`,
    {...CONFIRMED, compared: {actual: results.matchIndex, expected: wanted}},
    results.matchIndex === length
      ? `Is matchIndex the end of what this request confirms, or of ${FOLLOWER}'s log (§5.3)?`
      : undefined);
}

/** No hint is a hint too; one that is there must be true. */
export function expectHint(cluster: Cluster, row: HintCase, exchange: Exchange): void {
  const {results} = exchange;
  if (results === undefined || results.success) {
    throw new LabFailure({
      kind: 'contract', rule: 'hints-only-with-a-refusal', isOfRow: true,
      claim: `${FOLLOWER} did not refuse a request with prev=${row.prev} — ${MUST_REFUSE.demand}.`,
      facts: factsOf(cluster, row, exchange), why: CHECK,
    });
  }
  for (const field of ['conflictTerm', 'conflictIndex'] as const) {
    const found = results[field];
    const wanted = row.hint[field];
    if (found === undefined || found === wanted) continue;
    throw new LabFailure({
      kind: 'contract', isOfRow: true,
      rule: 'hints-are-true', form: `${field} ${wanted === undefined ? 'nothing' : 'other'}`,
      compared: {actual: found, expected: wanted},
      claim: `${FOLLOWER} refused prev=${row.prev} with ${field} ${found} — ` +
        `${wanted === undefined ? 'it has no entry there' : `it must be ${wanted}`}.`,
      facts: factsOf(cluster, row, exchange), why: HINTS,
    });
  }
}

function factsOf(
  cluster: Cluster, row: {readonly log: string}, {request, results}: Exchange,
): readonly Fact[] {
  const atMs = cluster.nowMs;
  const held = drawLog(cluster.view(FOLLOWER).log);
  return [
    {who: FOLLOWER, what: `held ${showLog(row.log)}`},
    {who: LEADER, what: `sent ${inWords(request, LEADER)}`},
    {who: FOLLOWER, what: results === undefined ? 'answered nothing'
      : `answered ${inWords(results, FOLLOWER)}`, atMs},
    {who: FOLLOWER, what: `now holds ${showLog(held)}`, atMs},
  ];
}

function hintOnLog({log, answer}: ReceiverCase, held: string): string | undefined {
  if (answer.startsWith('success') && held.length < log.length && log.startsWith(held)) {
    return 'Which entries may a request remove: all that come after its own, or only those that ' +
      'conflict (§5.3)?';
  }
  return undefined;
}

/**
 * Finds out why a client waits although the servers agree: its request is sent, submitted and
 * applied, the answer is sent, and the client takes it.
 *
 * Paper: §8.
 * Read next: missing-link.ts, which comes first.
 */
import type {KvCommand, KvRequest} from '../../../raft/kv-messages';
import type {Origin} from '../../../world/lab-failure';
import type {Step} from '../../../world/trace';
import type {ServerView} from '../cluster/server-view';
import {applyStep} from './answer-context';
import type {Passage} from './exchanges';
import type {StuckCluster} from './missing-link';
import {reportedRole} from './missing-round';
import {turnsOf} from './turns';

/** Most clients set their timeout in a helper, whose name is their own choice. */
export const CLIENT_TIMEOUT = 'kv-client.@requestTimeoutMs';
/** The function that moves on to the next server has to know how many there are. */
const NEXT_SERVER = 'kv-client.@length';
/** A client that backs off may pause for seconds, so only a longer silence is reported. */
const SILENCE_MS_MIN = 5_000;
/** A client that gets no further has this many of its last requests and results shown. */
const PASSAGES_SHOWN = 4;
const PATH_SHOWN = 6;
/** A pause of this length is far above the requestTimeoutMs of the tests with played servers. */
const PAUSE_MS_MAX = 500;

/** Undefined if the client is still asking, and may get its answer yet. */
export function missingAnswer(client: string, cluster: StuckCluster): Origin | undefined {
  const {sent, arrived} = cluster.exchanges;
  const own = [...sent.filter(({from}) => from === client),
    ...arrived.filter(({to}) => to === client)];
  const steps = own.map(({sequence}) => sequence).sort((a, b) => a - b).slice(-PASSAGES_SHOWN);
  const origin = findMissingStep(client, cluster);
  return origin && {steps, ...origin};
}

function findMissingStep(client: string, cluster: StuckCluster): Origin | undefined {
  const {exchanges: {sent, arrived}, steps, views} = cluster;
  const asked = steps.findLast(step =>
    step.kind === 'input' && step.box === client && step.input.kind === 'call');
  const isNew = ({sequence}: Passage): boolean => sequence > (asked?.sequence ?? -1);
  const requests = sent.filter(one => one.from === client && isNew(one));
  const request = requests.at(-1)?.message;
  if (request?.type !== 'KvRequest') {
    return asked === undefined ? silentClient(client, steps[0]?.atMs, cluster)
      : missingRequest(client, steps);
  }
  const isAbout = ({message}: Passage): boolean => 'serial' in message &&
    message.serial === request.serial && message.clientId === request.clientId;
  const isDone = (one: Passage): boolean => isAbout(one) && 'ok' in one.message && one.message.ok;
  const answer = arrived.find(one => one.to === client && isDone(one));
  if (answer !== undefined) return ignoredAnswer(answer);
  if (asked !== undefined && !requests.every(isAbout)) return changedSession(requests);
  const [leader] = views.filter(({state}) => state.role === 'leader')
    .sort((one, other) => other.state.currentTerm - one.state.currentTerm);
  const silence = silentClient(client, requests.at(-1)?.atMs, cluster);
  if (views.length === 0) return silence ?? refusedInVain(requests, cluster);
  if (leader === undefined || sent.some(isDone)) return silence;
  // A server that has refused the request owes nothing until it is asked again.
  const refusal = sent.findLast(one => one.from === leader.id && isAbout(one));
  const isOpen = (one: Passage): boolean =>
    one.to === leader.id && isAbout(one) && one.sequence > (refusal?.sequence ?? -1);
  if (arrived.some(isOpen)) return unanswered(leader, request, {isRetry: false});
  if (silence !== undefined || requests.some(isOpen)) return silence;
  const since = asked === undefined ? ` since t=${steps[0]?.atMs}ms` : '';
  return {
    text: refusal === undefined
      ? `${client} has not sent the request${since} to ${leader.id}, which leads.`
      : `${leader.id} refused the request at t=${refusal.atMs}ms. It leads now, but ${client} ` +
        'has not asked it again.',
    hint: 'Does the client move on to the next server after a timeout as well as after a refusal?',
    functions: retryingFunctions(client, steps),
  };
}

/** Finds a client that has sent nothing for its current operation. */
export function missingRequest(client: string, steps: readonly Step[]): Origin | undefined {
  const turns = turnsOf(steps).filter(({box}) => box === client);
  const called = turns.findLastIndex(({input}) => input.kind === 'call');
  const {input, atMs} = turns[called] ?? {};
  const hasSent = turns.slice(called).some(({effects}) => effects.some(one => one.kind === 'send'));
  return input?.kind !== 'call' || hasSent ? undefined : {
    text: `${client} sent no request for the ${input.method} that began at t=${atMs}ms.`,
    hint: 'Does a new operation call side.send? If the code that sends looks for an open ' +
      'operation, have you stored it by then?',
    functions: ['kv-client.@Promise', 'kv-client.@send', `kv-client.${input.method}`],
  };
}

function ignoredAnswer({to, atMs, message, sequence}: Passage): Origin {
  const isFalsy = 'outcome' in message && !message.outcome;
  return {
    text: `The answer reached ${to} at t=${atMs}ms, and its promise did not resolve.`,
    hint: 'Does receive compare the results with the same clientId and serial that were sent? ' +
      (isFalsy ? 'Does it decide by results.ok, or by whether the outcome is truthy? ' : '') +
      'Does it call the `resolve` of this operation?',
    functions: ['kv-client.receive', 'kv-client.@send', 'kv-client.@Promise'], steps: [sequence],
  };
}

/** Takes the requests of one operation, which differ in their serial or clientId. */
function changedSession(requests: readonly Passage[]): Origin {
  const serials = new Set(requests.map(({message}) => (message as KvRequest).serial));
  return {
    text: `${requests[0]?.from} sent ${requests.length} requests during this operation, and they ` +
      `do not all have the same ${serials.size > 1 ? 'serial' : 'clientId'}.`,
    hint: 'Does the serial change only when an operation begins, and the clientId never? Can a ' +
      'timer of an earlier operation still send?',
    functions: ['kv-client.@send', 'kv-client.receive', 'kv-client.@Promise'],
  };
}

/** Takes the requests to servers that the test plays. Undefined unless those refuse. */
function refusedInVain(
  requests: readonly Passage[], {exchanges}: StuckCluster,
): Origin | undefined {
  const last = requests.at(-1)!;
  const refusal =
    exchanges.arrived.findLast(({to, sequence}) => to === last.from && sequence < last.sequence);
  if (refusal === undefined || refusal.sequence < requests[0]!.sequence) return undefined;
  const pauseMs = last.atMs - refusal.atMs;
  const path = requests.slice(-PATH_SHOWN).map(({to}) => to).join(', ');
  const text = `${last.from} last asked ${path}. It sent the last request ${pauseMs}ms after a ` +
    'refusal.';
  return pauseMs > PAUSE_MS_MAX ? {
    text, functions: ['kv-client.@leaderHint', 'kv-client.receive'],
    hint: 'How long is your pause after a refusal? A quarter of side.requestTimeoutMs is enough.',
  } : {
    text, functions: ['kv-client.receive', NEXT_SERVER],
    hint: 'Does the client move on to the next server after a refusal that names nobody, so that ' +
      'every server gets its turn?',
  };
}

/** The trace of a long wait may have lost the client's last request, and an answer to it. */
function silentClient(
  client: string, sinceMs: number | undefined, {nowMs}: StuckCluster,
): Origin | undefined {
  return sinceMs === undefined || nowMs - sinceMs < SILENCE_MS_MIN ? undefined : {
    text: `${client} still waits, but it has sent no request since t=${sinceMs}ms.`,
    hint: 'Does every request set a timer, including a retry and one that follows a leaderHint? ' +
      'Can receive stop the timer, and then neither set a new one nor resolve the promise?',
    functions: ['kv-client.receive', CLIENT_TIMEOUT],
  };
}

/** Undefined unless the last request of a client that the test plays is stuck at the leader. */
export function missingOutcome(
  client: string, {exchanges, views, steps}: StuckCluster,
): Origin | undefined {
  const last = exchanges.arrived.findLast(({from}) => from === client);
  const leader = views.find(({id, state}) => id === last?.to && state.role === 'leader');
  if (last?.message.type !== 'KvRequest' || leader === undefined) return undefined;
  const results = exchanges.sent.find(({from, to, sequence}) =>
    from === leader.id && to === last.from && sequence > last.sequence);
  const index = entryOf(leader, last.message);
  const [applied = Infinity] = applyStep(index, steps, leader.id);
  if (results === undefined) {
    return unanswered(leader, last.message, {isRetry: applied < last.sequence});
  }
  const hasLedSince = !steps.some(step => step.sequence > last.sequence &&
    reportedRole(step, leader.id) !== undefined);
  const isRefusal = 'ok' in results.message && !results.message.ok;
  if (!hasLedSince || !isRefusal) return undefined;
  const isAtOnce = results.atMs === last.atMs;
  const text = `${leader.id} refused the request${isAtOnce ? ' as soon as it arrived' : ''}, ` +
    'although it was the leader.';
  if (last.sequence < applied && applied < results.sequence) {
    // A single server applies an entry in the input that submits it, so either may have refused.
    const functions = ['kv-server.handleRequest', 'kv-server.apply'];
    return {
      text: `${text} It had submitted the request, and applied its entry at index ${index}.`,
      hint: 'Does handleRequest keep the term that raft.submit returned? Does apply refuse only ' +
        'if the entry has another term, and handleRequest only if raft.submit returns null?',
      functions: isAtOnce ? functions : functions.toReversed(), steps: [applied, results.sequence],
    };
  }
  return !isAtOnce ? undefined : {
    text,
    hint: 'Does handleRequest refuse only if raft.submit returns null, or raft.read() resolves ' +
      'to false?',
    functions: ['kv-server.handleRequest'], steps: [last.sequence, results.sequence],
  };
}

/** The functions that may have chosen the server for a client's last request, likeliest first. */
export function retryingFunctions(client: string, steps: readonly Step[]): readonly string[] {
  const inputs = turnsOf(steps).filter(({box}) => box === client).map(({input}) => input);
  const called = inputs.findLastIndex(({kind}) => kind === 'call');
  const call = inputs[called];
  // The trace of a long wait no longer has the call.
  const own = [NEXT_SERVER, ...call?.kind === 'call' ? [`kv-client.${call.method}`] : []];
  const heard = inputs.findLastIndex(({kind}) => kind === 'receive');
  if (heard < called) return [CLIENT_TIMEOUT, ...own];
  // The first timer after a refusal may be a pause that receive has set.
  return heard < 0 || inputs.length - heard > 2 ? [CLIENT_TIMEOUT, 'kv-client.receive', ...own]
    : ['kv-client.receive', CLIENT_TIMEOUT, ...own];
}

/** The index of the first entry with this request, or 0. */
function entryOf({log}: ServerView, {clientId, serial}: KvRequest): number {
  return log.findIndex(({command}) => {
    const session = (command as Partial<KvCommand> | null)?.session;
    return session?.clientId === clientId && session.serial === serial;
  }) + 1;
}

function unanswered(
  leader: ServerView, request: KvRequest, {isRetry}: {readonly isRetry: boolean},
): Origin | undefined {
  const {id, state: {lastApplied}} = leader;
  const index = entryOf(leader, request);
  if (index > lastApplied) return undefined;
  if (isRetry) {
    return {
      text: `${id} had already applied this operation at index ${index} when the retry arrived. ` +
        'It did not answer the retry.',
      hint: 'Does handleRequest call `respond` if the outcome is known? If it submits the retry ' +
        'instead, does apply answer a duplicate too?',
      functions: ['kv-server.handleRequest', 'kv-server.apply'],
    };
  }
  return index === 0 ? {
    text: `The request reached ${id}, which leads. It is in no entry, and it was not answered.`,
    functions: ['kv-server.handleRequest'],
  } : {
    text: `The request was applied on ${id} at index ${index}, but it was not answered.`,
    hint: 'Does handleRequest keep `respond` under the index of the new entry? Does apply look ' +
      'it up under that index, and call it on every path?',
    functions: ['kv-server.apply', 'kv-server.handleRequest'],
  };
}

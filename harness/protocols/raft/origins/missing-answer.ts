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
import type {Passage} from './exchanges';
import type {StuckCluster} from './missing-link';
import {reportedRole} from './missing-round';
import {turnsOf} from './turns';

/** Most clients set their timeout in a helper, whose name is their own choice. */
export const CLIENT_TIMEOUT = 'kv-client.@requestTimeoutMs';
/** A client that backs off may pause for seconds, so only a longer silence is reported. */
const SILENCE_MS_MIN = 5_000;

/** Undefined if the client is still asking, and may get its answer yet. */
export function missingAnswer(client: string, cluster: StuckCluster): Origin | undefined {
  const {exchanges: {sent, arrived}, steps, views} = cluster;
  const asked = steps.findLast(step =>
    step.kind === 'input' && step.box === client && step.input.kind === 'call');
  const isNew = ({sequence}: Passage): boolean => sequence > (asked?.sequence ?? -1);
  const requests = sent.filter(one => one.from === client && isNew(one));
  const request = requests.at(-1)?.message;
  if (request?.type !== 'KvRequest') {
    return asked === undefined ? silentClient(client, steps[0]?.atMs, cluster)
      : {text: `${client} sent no request.`, functions: []};
  }
  const isAbout = ({message}: Passage): boolean => 'serial' in message &&
    message.serial === request.serial && message.clientId === request.clientId;
  const isDone = (one: Passage): boolean => isAbout(one) && 'ok' in one.message && one.message.ok;
  const answer = arrived.find(one => one.to === client && isDone(one));
  if (answer !== undefined) {
    return {
      text: `The answer reached ${client} at t=${answer.atMs}ms, and its promise did not resolve.`,
      functions: ['kv-client.receive'],
    };
  }
  const [leader] = views.filter(({state}) => state.role === 'leader')
    .sort((one, other) => other.state.currentTerm - one.state.currentTerm);
  const silence = silentClient(client, requests.at(-1)?.atMs, cluster);
  if (leader === undefined || sent.some(isDone)) return silence;
  // A server that has refused the request owes nothing until it is asked again.
  const refusal = sent.findLast(one => one.from === leader.id && isAbout(one));
  const isOpen = (one: Passage): boolean =>
    one.to === leader.id && isAbout(one) && one.sequence > (refusal?.sequence ?? -1);
  if (arrived.some(isOpen)) return unanswered(leader, request);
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
  if (results === undefined) return unanswered(leader, last.message);
  const hasLedSince = !steps.some(step => step.sequence > last.sequence &&
    reportedRole(step, leader.id) !== undefined);
  const isRefusal = 'ok' in results.message && !results.message.ok;
  return !hasLedSince || !isRefusal || results.atMs > last.atMs ? undefined : {
    text: `${leader.id} refused the request as soon as it arrived, although it was the leader.`,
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
  const own = call?.kind === 'call' ? [`kv-client.${call.method}`] : [];
  const heard = inputs.findLastIndex(({kind}) => kind === 'receive');
  if (heard < called) return [CLIENT_TIMEOUT, ...own];
  // The first timer after a refusal may be a pause that receive has set.
  return heard < 0 || inputs.length - heard > 2 ? [CLIENT_TIMEOUT, 'kv-client.receive', ...own]
    : ['kv-client.receive', CLIENT_TIMEOUT, ...own];
}

function unanswered(leader: ServerView, {clientId, serial}: KvRequest): Origin | undefined {
  const {id, log, state: {lastApplied}} = leader;
  const index = log.findIndex(({command}) => {
    const session = (command as Partial<KvCommand> | null)?.session;
    return session?.clientId === clientId && session.serial === serial;
  }) + 1;
  if (index > lastApplied) return undefined;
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

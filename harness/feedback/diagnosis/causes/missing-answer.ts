/**
 * Finds the first missing link of a client's request: it is sent to the leader, submitted and
 * applied, the answer is sent, and the client takes it.
 *
 * Paper: §8.
 * Read next: missing-link.ts, which follows the entry in between.
 */
import type {ServerView} from '../../../protocols/raft/cluster/server-view';
import type {KvCommand, KvRequest} from '../../../raft/kv-messages';
import {userOf} from '../../../world/lab-failure';
import type {Origin} from '../../../world/lab-failure';
import type {Passage} from './exchanges';
import type {FailedCluster} from './failed-cluster';
import {findLostAlarm, hasEffect} from './turns';
import type {Turn} from './turns';

const RECEIVE = 'kv-client.receive';
const SENDING = userOf('kv-client', 'send');
const WAITING = userOf('kv-client', 'requestTimeoutMs');

export function missingAnswer(cluster: FailedCluster): Origin | undefined {
  const lastCall = cluster.turns.findLast(({input}) => input.kind === 'call');
  const client = cluster.parts.instance ?? lastCall?.box ?? '';
  const life = cluster.currentLife(client);
  const called = life.findLastIndex(({input}) => input.kind === 'call');
  // A client that the test plays has no calls, and cannot be at fault.
  const ofClient = called === -1 ? undefined : stuckClient(life.slice(called), cluster);
  return ofClient ?? stuckAtLeader(client, cluster);
}

/** @param turns those of the client's current operation. */
function stuckClient(turns: readonly Turn[], {exchanges}: FailedCluster): Origin | undefined {
  const {box: client, atMs, sequence} = turns[0]!;
  if (turns.some(turn => hasEffect(turn, 'result'))) return undefined;
  const request = exchanges.sent.findLast(sent => sent.from === client && sent.sequence > sequence);
  if (request?.message.type !== 'KvRequest') {
    return {
      text: `${client} sent no request for the operation that began at t=${atMs}ms.`,
      hint: 'Does a new operation call side.send? Have you stored the operation by then?',
      functions: [userOf('kv-client', 'new Promise'), SENDING],
    };
  }
  const answer = concerning(request.message, exchanges.arrived).find(isOutcome);
  if (answer !== undefined) {
    return {
      text: `The answer reached ${client} at t=${answer.atMs}ms, but its promise did not resolve.`,
      hint: 'Does receive() compare the results with the clientId and serial that were sent? ' +
        'Does it check results.ok, whatever the outcome is, and then resolve the promise?',
      functions: [RECEIVE, SENDING], steps: [answer.sequence],
    };
  }
  const hadAlarm = turns.some(turn => hasEffect(turn, 'arm'));
  const since = hadAlarm || turns.length > 1 ? findLostAlarm(turns) : turns[0];
  return since && {
    text: `${client} is still waiting, but it has set no timer since t=${since.atMs}ms.`,
    hint: 'Does every request set a timer, a retry too? Does that timer send the request again?',
    functions: since.input.kind === 'receive' ? [RECEIVE, WAITING] : [SENDING, WAITING, RECEIVE],
    steps: [since.sequence],
  };
}

function stuckAtLeader(client: string, {exchanges, leader}: FailedCluster): Origin | undefined {
  const request = exchanges.arrived.findLast(({from}) => from === client)?.message;
  if (request?.type !== 'KvRequest' || leader === undefined) return undefined;
  const arrival = concerning(request, exchanges.arrived).findLast(({to}) => to === leader.id);
  if (arrival === undefined) return undefined;
  const isAnswered = concerning(request, exchanges.sent)
    .some(({from, sequence}) => from === leader.id && sequence > arrival.sequence);
  const index = findEntry(leader, request);
  if (isAnswered || index > leader.state.lastApplied) return undefined;
  if (index === 0) {
    return {
      text: `The request reached ${leader.id}, which leads. It was not added to the log, and it ` +
        'was not answered.',
      hint: 'Does every path through handleRequest either submit the request or answer it?',
      functions: ['kv-server.handleRequest'], steps: [arrival.sequence],
    };
  }
  return {
    text: `The request was applied on ${leader.id} at index ${index}, but it was not answered.`,
    hint: 'Does handleRequest keep `respond` under the index of the new entry? Does apply look ' +
      'it up under that index, and call it on every path? Is a retry answered too?',
    functions: ['kv-server.apply', 'kv-server.handleRequest'], steps: [arrival.sequence],
  };
}

/** Keeps the copies of a request, and their results. */
function concerning({clientId, serial}: KvRequest, passages: readonly Passage[]): Passage[] {
  return passages.filter(({message}) =>
    'serial' in message && message.serial === serial && message.clientId === clientId);
}

function isOutcome({message}: Passage): boolean {
  return message.type === 'KvResults' && message.ok;
}

/** Returns the index of the last entry with this request, or 0. */
function findEntry({log}: ServerView, {clientId, serial}: KvRequest): number {
  return 1 + log.findLastIndex(({command}) => {
    const session = (command as Partial<KvCommand> | null)?.session;
    return session?.clientId === clientId && session.serial === serial;
  });
}

/**
 * Finds out why a client waits although the servers agree: its request is sent, submitted and
 * applied, the answer is sent, and the client takes it.
 *
 * Paper: §8.
 * Read next: missing-link.ts, which comes first.
 */
import type {KvCommand, KvRequest} from '../../../raft/kv-messages';
import type {Origin} from '../../../world/lab-failure';
import type {ServerView} from '../cluster/server-view';
import type {Passage} from './exchanges';
import type {StuckCluster} from './missing-link';

/** Undefined if the client is still asking, and may get its answer yet. */
export function missingAnswer(client: string, cluster: StuckCluster): Origin | undefined {
  const {exchanges: {sent, arrived}, steps, views} = cluster;
  const asked = steps.findLast(step =>
    step.kind === 'input' && step.box === client && step.input.kind === 'call');
  const isNew = ({sequence}: Passage): boolean => sequence > (asked?.sequence ?? -1);
  const requests = sent.filter(one => one.from === client && isNew(one));
  const request = requests.at(-1)?.message;
  if (request?.type !== 'KvRequest') {
    return asked === undefined ? undefined : {text: `${client} sent no request.`, functions: []};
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
  const leader = views.find(({state}) => state.role === 'leader');
  if (leader === undefined || sent.some(isDone)) return undefined;
  if (arrived.some(one => one.to === leader.id && isAbout(one))) return unanswered(leader, request);
  return requests.some(({to}) => to === leader.id) ? undefined : {
    text: `The request was never sent to ${leader.id}, which leads.`,
    functions: ['kv-client.receive'],
  };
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
    functions: ['kv-server.apply', 'kv-server.handleRequest'],
  };
}

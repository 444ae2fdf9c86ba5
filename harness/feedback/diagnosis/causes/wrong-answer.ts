/**
 * Follows a wrong outcome back to the client or the server that made it.
 *
 * A client must give each operation one session, and pass its outcome on. A server must answer
 * what a model store computes from the log.
 * Paper: §7, §8.
 * Read next: model-store.ts.
 */
import {kvModel} from '../../../linearizability/kv-model';
import type {KvRequest, KvResults} from '../../../raft/kv-messages';
import {userOf} from '../../../world/lab-failure';
import type {Origin} from '../../../world/lab-failure';
import type {Passage} from './exchanges';
import {firstFound} from './failed-cluster';
import type {FailedCluster} from './failed-cluster';
import {ModelStore, sessionName} from './model-store';

type RequestPassage = Passage & {readonly message: KvRequest};

const SNAPSHOT_HINT = 'Is a snapshot a copy of all values and all sessions, as they were right ' +
  'after its index? Does restore replace everything in the store?';
const RESTORING = ['kv-store.snapshot', 'kv-store.restore', 'kv-server.restore'];

export function wrongAnswer(cluster: FailedCluster): Origin | undefined {
  const store = ModelStore.afterLogs(cluster.views);
  return wrongSession(cluster) ?? misreadResults(cluster) ??
    (store && firstFound(cluster.exchanges.sent, sent => wrongOutcome(sent, store, cluster))) ??
    forgottenSession(cluster);
}

function isRequest(passage: Passage): passage is RequestPassage {
  return passage.message.type === 'KvRequest';
}

function wrongSession({exchanges, turns}: FailedCluster): Origin | undefined {
  const calls = turns.filter(({input}) => input.kind === 'call');
  const callsBySession = new Map<string, number>();
  const sessionsByCall = new Map<number, string>();
  for (const {from, message, sequence, atMs} of exchanges.sent.filter(isRequest)) {
    const call = calls.findLast(turn => turn.box === from && turn.sequence < sequence)?.sequence;
    if (call === undefined) continue;
    const session = sessionName(message);
    const isReused = (callsBySession.get(session) ?? call) !== call;
    const isChanged = (sessionsByCall.get(call) ?? session) !== session;
    callsBySession.set(session, call);
    sessionsByCall.set(call, session);
    if (!isReused && !isChanged) continue;
    const deed = isReused ? 'used the clientId and serial of an earlier operation'
      : 'sent a retry with a new serial or clientId';
    return {
      text: `At t=${atMs}ms, ${from} ${deed}.`,
      hint: 'Does each client draw its own clientId, once? Does each operation get a new serial, ' +
        'which all its retries keep?',
      functions: [
        userOf('kv-client', 'new Promise'), 'kv-client.constructor', userOf('kv-client', 'send'),
      ],
      steps: [sequence],
    };
  }
  return undefined;
}

function misreadResults({exchanges, turns}: FailedCluster): Origin | undefined {
  return firstFound(turns, ({box, input, effects, sequence, atMs}) => {
    const resolved = effects.find(effect => effect.kind === 'result');
    if (resolved === undefined || input.kind !== 'receive') return undefined;
    const request = exchanges.sent.findLast(sent => sent.from === box && sent.sequence < sequence);
    if (request === undefined || !isRequest(request)) return undefined;
    const results = JSON.parse(input.message) as KvResults;
    const isOwn = sessionName(results) === sessionName(request.message);
    if (isOwn && results.ok && JSON.stringify(results.outcome) === resolved.value) return undefined;
    const deed = isOwn ? 'returned something other than the outcome in its results'
      : 'accepted results that belong to a different request';
    return {
      text: `At t=${atMs}ms, ${box} ${deed}.`,
      hint: 'Does receive() compare both the serial and the clientId with those of the open ' +
        'request? Does the outcome reach the caller unchanged?',
      functions: ['kv-client.receive', `kv-client.${request.message.operation.op}`],
      steps: [sequence],
    };
  });
}

/** This cause reads only messages, so it also works if the log has commands of another form. */
function forgottenSession({exchanges, steps}: FailedCluster): Origin | undefined {
  const writes = exchanges.arrived.filter(isRequest)
    .filter(({message}) => message.operation.op !== 'get');
  const writeSessions = new Set(writes.map(({message}) => sessionName(message)));
  const outcomesBySession = new Map<string, string>();
  for (const {from, message, sequence, atMs} of exchanges.sent) {
    // A late copy of a write may be answered null.
    if (message.type !== 'KvResults' || !message.ok || message.outcome === null) continue;
    const session = sessionName(message);
    const outcome = JSON.stringify(message.outcome);
    const first = outcomesBySession.get(session) ?? outcome;
    outcomesBySession.set(session, first);
    if (first === outcome || !writeSessions.has(session)) continue;
    const hasRestored = steps.some(step => step.kind === 'effect' &&
      step.effect.kind === 'restore' && step.box === from && step.sequence < sequence);
    if (!hasRestored) return undefined;
    return {
      text: `At t=${atMs}ms, ${from} answered a retry with ${outcome}, but the first answer was ` +
        `${first}. ${from} had restored a snapshot before.`,
      hint: SNAPSHOT_HINT, functions: RESTORING, steps: [sequence],
    };
  }
  return undefined;
}

function wrongOutcome(
  answer: Passage, store: ModelStore, {exchanges, steps}: FailedCluster,
): Origin | undefined {
  const {from: server, message: results, atMs, sequence} = answer;
  if (results.type !== 'KvResults' || !results.ok) return undefined;
  const request = exchanges.arrived.filter(isRequest)
    .find(({message}) => sessionName(message) === sessionName(results));
  if (request === undefined) return undefined;
  let committed = 0;
  let hasRestored = false;
  for (const step of steps) {
    if (step.kind !== 'effect' || step.sequence > sequence) continue;
    const {effect, box} = step;
    if (effect.kind === 'apply' && step.sequence < request.sequence) {
      committed = Math.max(committed, effect.index);
    }
    hasRestored ||= effect.kind === 'restore' && box === server;
  }
  const possible = store.possibleOutcomes(request.message, committed);
  if (possible.length === 0 || possible.includes(results.outcome)) return undefined;
  const {operation} = request.message;
  const text = `At t=${atMs}ms, ${server} answered ${kvModel.describeInput(operation)} with ` +
    `${JSON.stringify(results.outcome)}, but according to the log the answer is ` +
    `${JSON.stringify(possible[0])}.`;
  const applying = ['kv-store.apply', 'kv-server.apply', 'kv-server.handleRequest'];
  if (hasRestored) {
    return {
      text: `${text} ${server} had restored a snapshot before.`,
      hint: SNAPSHOT_HINT,
      functions: [...RESTORING, ...applying],
      steps: [sequence],
    };
  }
  return {
    text, steps: [sequence], fitsAnyGuess: true,
    hint: 'Does every entry reach the store? Does the store perform each request only once? Does ' +
      'it treat "", 0, false and null like any other value? Does a get look at the store after ' +
      'raft.read()?',
    functions: [
      'kv-store.apply', userOf('kv-store', 'op'),
      operation.op === 'get' ? 'kv-store.read' : 'kv-store.outcomeOf', ...applying,
    ],
  };
}

/**
 * Explains a wrong or missing outcome of lab 7c by the requests and results in the trace.
 *
 * The messages tell whether the client or the server is wrong, and whether a retry, a snapshot or a
 * new leader was involved.
 * Read next: service-hints.ts.
 */
import type {BoxId} from '../../../host/box';
import type {KvMessage} from '../../../raft/kv-messages';
import type {Advice, FailedRun} from '../../../scenario/advice';
import type {Step} from '../../../world/trace';
import {kvMessage} from '../origins/kv-answers';
import type {FailedRaftRun} from './raft-run';
import {delayAdvice} from './sending-advice';

type Request = Extract<KvMessage, {type: 'KvRequest'}>;
type Results = Extract<KvMessage, {type: 'KvResults'}>;

const ANSWERED = {
  source: '§8',
  text: 'A client waits until it gets an outcome. A server answers each request that waits for ' +
    'an entry, or refuses it, so that the client can try again.',
};

export function outcomeAdvice(run: FailedRun): string | Advice {
  return clientAdvice(run.steps) ?? storeAdvice(run);
}

export function unansweredAdvice(run: FailedRaftRun): Advice {
  const ignored = ignoredOutcome(run.steps);
  if (ignored !== undefined) return ignored;
  const [leader] = run.servers.filter(({role}) => role === 'leader')
    .sort((one, other) => (other.currentTerm ?? 0) - (one.currentTerm ?? 0));
  const wasAsked = run.steps.some(step =>
    step.kind === 'input' && step.box === leader?.id && receivedRequest(step) !== undefined);
  const hint = run.parts.rule === 'client-gets-an-answer' && !wasAsked
    ? 'Does the client keep asking until it reaches the leader? Does it move on to the next ' +
      'server after a timeout or a refusal?'
    : 'Does each request that reaches the leader get its own entry and its own answer? Can a ' +
      'request that still waits, or whose entry was overwritten, block a later one?';
  return delayAdvice(run) ?? {why: ANSWERED, hint};
}

/** Follows each client through its operations, and finds one that it handled wrongly. */
function clientAdvice(steps: readonly Step[]): Advice | undefined {
  const requests = new Map<BoxId, Request>();
  const results = new Map<BoxId, Results | undefined>();
  const usersBySession = new Map<string, User>();
  const bootsByBox = new Map<BoxId, number>();
  for (const step of steps) {
    if (step.kind === 'input') {
      const {box, input} = step;
      const message = input.kind === 'receive' ? kvMessage(input.message) : undefined;
      results.set(box, message?.type === 'KvResults' ? message : undefined);
      if (input.kind === 'call' || input.kind === 'boot') requests.delete(box);
      if (input.kind === 'boot') bootsByBox.set(box, step.sequence);
    }
    if (step.kind !== 'effect') continue;
    const {box, effect, atMs} = step;
    const open = requests.get(box);
    if (effect.kind === 'send') {
      const request = kvMessage(effect.message);
      if (request?.type !== 'KvRequest') continue;
      if (open !== undefined && !isSameOperation(open, request)) {
        return renumbered(box, atMs, request);
      }
      const session = `${request.clientId} ${request.serial}`;
      const user = {box, atMs, boot: bootsByBox.get(box)};
      const former = usersBySession.get(session);
      if (open === undefined && former !== undefined) return reused(user, former, request);
      usersBySession.set(session, user);
      requests.set(box, request);
    } else if (effect.kind === 'result' && open !== undefined) {
      const advice = misread(open, results.get(box), {box, atMs, value: effect.value});
      if (advice !== undefined) return advice;
    }
  }
  return undefined;
}

function renumbered(client: BoxId, atMs: number, {operation}: Request): Advice {
  return {
    why: {
      source: '§8',
      text: 'A server recognises a retry by its clientId and serial. If either is different, it ' +
        'performs the operation a second time.',
    },
    hint: 'Does a retry keep its clientId and serial, after a refusal as well as after a timeout?',
    functions: ['kv-client.receive', `kv-client.${operation.op}`],
    evidence: {who: client, atMs, what: 'sent a retry with a new serial or clientId'},
  };
}

/** The client that sent a request. */
interface User {
  readonly box: BoxId;
  readonly atMs: number;
  /** The sequence number of its last start. */
  readonly boot: number | undefined;
}

function reused({box, atMs, boot}: User, former: User, request: Request): Advice {
  const {clientId, serial, operation} = request;
  const isSameClient = former.box === box && former.boot === boot;
  const as = isSameClient ? 'for an earlier operation'
    : former.box === box ? 'before its restart' : `${former.box} did`;
  return {
    why: {
      source: '§8',
      text: 'A server takes a request with a known clientId and serial for a retry. It repeats ' +
        'the old outcome, and does not perform the operation.',
    },
    ...isSameClient ? {
      hint: 'Does each operation get a new serial?',
      functions: ['kv-client.@Promise', `kv-client.${operation.op}`],
    } : {
      hint: 'Where does the clientId come from? Does it differ between two clients, even if they ' +
        'have the same name or start in the same millisecond?',
      functions: ['kv-client.constructor'],
    },
    evidence: {
      who: box, atMs,
      what: `used clientId ${JSON.stringify(clientId)} with serial ${serial}, as ${as}`,
    },
  };
}

interface Resolved {
  readonly box: BoxId;
  readonly atMs: number;
  /** JSON text of the value to which the client's promise resolved. */
  readonly value: string;
}

function misread(
  request: Request, results: Results | undefined, {box, atMs, value}: Resolved,
): Advice | undefined {
  if (results === undefined) return undefined;
  if (!isSameOperation(request, results)) {
    return {
      why: {
        source: '§8',
        text: 'Results may arrive late or twice. Results of an earlier operation, or from before ' +
          'the client restarted, say nothing about the current one.',
      },
      hint: 'Does receive compare both the serial and the clientId with those of the open request?',
      functions: ['kv-client.receive'],
      evidence: {who: box, atMs, what: 'accepted results that belong to a different request'},
    };
  }
  if (!results.ok || JSON.stringify(results.outcome) === value) return undefined;
  return {
    why: {source: '§8', text: 'The server decides the outcome. A client only passes it on.'},
    hint: `What does your client's ${request.operation.op} do with the outcome in the results?`,
    functions: [`kv-client.${request.operation.op}`, 'kv-client.receive'],
    evidence: {
      who: box, atMs,
      what: `was answered ${JSON.stringify(results.outcome)}, but resolved to ${value}`,
    },
  };
}

/** A client got the outcome of its open request, and kept asking. */
function ignoredOutcome(steps: readonly Step[]): Advice | undefined {
  const outcomes = new Map<BoxId, Results>();
  for (const step of steps) {
    if (step.kind === 'input' && step.input.kind === 'receive') {
      const results = kvMessage(step.input.message);
      if (results?.type === 'KvResults' && results.ok) outcomes.set(step.box, results);
    }
    if (step.kind !== 'effect' || step.effect.kind !== 'send') continue;
    const request = kvMessage(step.effect.message);
    const results = outcomes.get(step.box);
    if (request?.type !== 'KvRequest' || results?.ok !== true) continue;
    if (!isSameOperation(request, results)) continue;
    const outcome = JSON.stringify(results.outcome);
    return {
      ...results.outcome ? {
        why: {source: '§8', text: 'An outcome ends the operation, whichever server sends it.'},
        hint: 'Does receive accept that outcome, and stop the timer?',
      } : {
        why: {source: '§8', text: 'null, false, 0 and "" are outcomes like any other.'},
        hint: 'Does receive decide by results.ok, or by whether the outcome is truthy? Does it ' +
          'stop the timer when the outcome arrives?',
      },
      functions: ['kv-client.receive'],
      evidence: {who: step.box, atMs: step.atMs, what: `was answered ${outcome}, and asked again`},
    };
  }
  return undefined;
}

/** The client is right, so the hint is about the hardest thing that the servers went through. */
function storeAdvice({steps, parts: {claim}}: FailedRun): string | Advice {
  const requests = steps.flatMap(step => receivedRequest(step) ?? []);
  const writes = requests.filter(({operation}) => operation.op !== 'get');
  const sessions = new Set(writes.map(({clientId, serial}) => `${clientId} ${serial}`));
  const hasRetry = sessions.size < writes.length;
  if (steps.some(step => step.kind === 'effect' && step.effect.kind === 'restore')) {
    return {
      hint: 'A server has restored a snapshot. Is it a copy of all values and all sessions, as ' +
        'they were right after its index? Does restore replace everything in the store? Does ' +
        'KvServer.apply give every entry to the store, even if nobody waits for it?',
      functions: ['kv-store.snapshot', 'kv-store.restore', 'kv-server.restore', 'kv-server.apply'],
    };
  }
  if (hasRetry) {
    return 'A request arrived twice. Does KvStore.apply know the last serial and outcome of ' +
      'every clientId, even if that outcome is null, false or 0? Does it skip earlier serials?';
  }
  if (requests.length === 0) {
    return {
      hint: 'Does every server apply every command exactly once, even if it has no session and ' +
        'nobody waits for it? Does handleRequest leave every write to apply?',
      functions: ['kv-store.apply', 'kv-server.apply', 'kv-server.handleRequest'],
    };
  }
  // Copies of earlier tests write "asked for get".
  const isAboutGet = /(?:outcome of|for) get /.test(claim);
  const sharesSerials = new Set(writes.map(({serial}) => serial)).size < sessions.size;
  if (sharesSerials && !isAboutGet) {
    return 'Two clients have used the same serial. Does the store keep one session for each ' +
      'clientId, and does each client have its own clientId?';
  }
  const leaders = new Set(steps.flatMap(step => step.kind === 'effect' &&
    step.effect.kind === 'changed' && step.effect.fields.includes('"leader"') ? [step.box] : []));
  if (leaders.size > 1) {
    return {
      hint: 'The leader has changed. Does every server apply every entry at once? Does a read ' +
        'look at the store only after raft.read() has resolved to true?',
      functions: ['kv-server.apply', 'kv-server.handleRequest'],
    };
  }
  const hint = 'Compare your KvStore with the outcomes in kv-messages.ts. Does it tell an absent ' +
    'key from "", and treat every string as a key? Does a get always read the current value?';
  return isAboutGet
    ? {hint, functions: ['kv-store.read', 'kv-store.apply', 'kv-server.handleRequest']} : hint;
}

function receivedRequest(step: Step): Request | undefined {
  if (step.kind !== 'input' || step.input.kind !== 'receive') return undefined;
  const request = kvMessage(step.input.message);
  return request?.type === 'KvRequest' ? request : undefined;
}

function isSameOperation(request: Request, other: Request | Results): boolean {
  return request.clientId === other.clientId && request.serial === other.serial;
}

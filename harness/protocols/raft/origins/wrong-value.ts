/**
 * Finds where a value came from over which the service or a client has stopped.
 *
 * The stack of such a failure shows the function that used the value, which is often right.
 * Paper: §8.
 * Read next: index.ts.
 */
import {kvModel} from '../../../linearizability/kv-model';
import type {KvRequest} from '../../../raft/kv-messages';
import type {FailureParts, Origin} from '../../../world/lab-failure';
import type {Step} from '../../../world/trace';
import {Exchanges} from './exchanges';
import {kvMessage} from './kv-answers';
import {CLIENT_TIMEOUT} from './missing-answer';
import {isKvCommand} from './model-store';
import {turnsOf} from './turns';
import type {Turn} from './turns';

const PATH_SHOWN = 5;
const SNAPSHOT_CHARACTERS_SHOWN = 60;

export function wrongValue(parts: FailureParts, steps: readonly Step[]): Origin | undefined {
  const {rule, claim} = parts;
  if (rule !== 'survives-every-input' && rule !== 'keeps-the-contract') return undefined;
  const turns = turnsOf(steps);
  const last = turns.at(-1);
  if (last === undefined) return undefined;
  if (rule === 'survives-every-input') {
    return nullCommand(parts, last) ?? foreignCommand(parts, last) ??
      unreadableSnapshot(parts, last) ?? restoredField(parts, turns);
  }
  if (claim.includes('not plain JSON')) return snapshotWithoutJson(parts, last);
  if (claim.includes(' resolved to ')) return changedOutcome(last, turns);
  if (claim.includes(' answered {"ok":true}:')) return undefinedOutcome(last, steps);
  return claim.includes(', which is no server') ? unchosenServer(last, turns, parts) : undefined;
}

function nullCommand({claim, stack = []}: FailureParts, {box, effects}: Turn): Origin | undefined {
  const applied = effects.findLast(one => one.kind === 'apply');
  const isInApply = stack.some(frame => /\bapply \(.*kv-server\.ts/.test(frame));
  if (applied?.command !== 'null' || !isInApply || !/\bnull\b/.test(claim)) return undefined;
  return {
    text: `${box} was applying the entry at index ${applied.index}, whose command is null.`,
    hint: 'Each new leader appends such an entry. Does KvServer.apply check for null before it ' +
      'looks into the command, or gives it to the store?',
    functions: ['kv-server.apply'],
  };
}

function foreignCommand({stack = []}: FailureParts, {box, effects}: Turn): Origin | undefined {
  const applied = effects.findLast(one => one.kind === 'apply');
  if (applied === undefined || !stack.some(frame => /\bapply \(.*kv-store\.ts/.test(frame)) ||
    applied.command === 'null' || isKvCommand(JSON.parse(applied.command))) return undefined;
  return {
    text: `${box} was applying the entry at index ${applied.index}, whose command does not have ` +
      'the form {session, operation}.',
    hint: 'What does handleRequest pass to raft.submit? Does apply expect the same form?',
    functions: ['kv-server.@submit', 'kv-server.apply', 'kv-store.apply'],
  };
}

function unreadableSnapshot({stack = []}: FailureParts, {box, effects}: Turn): Origin | undefined {
  const {snapshot} = effects.findLast(one => one.kind === 'restore') ?? {};
  const readers = stack.flatMap(frame => /\brestore \(.*(kv-\w+)\.ts/.exec(frame)?.[1] ?? []);
  if (snapshot === undefined || readers.length === 0) return undefined;
  const start = snapshot.slice(0, SNAPSHOT_CHARACTERS_SHOWN);
  return {
    text: `${box} was restoring this snapshot: ${start}${start === snapshot ? '' : '…'}`,
    hint: '`data` is the value that you passed to raft.takeSnapshot. Is that what you meant to ' +
      'save? Does restore expect the same form?',
    functions: [
      ...readers.map(file => `${file}.restore`), 'kv-store.snapshot', 'kv-server.@takeSnapshot',
    ],
  };
}

/** Undefined unless a store threw a TypeError some time after it was restored. */
function restoredField(
  {claim, stack = []}: FailureParts, turns: readonly Turn[],
): Origin | undefined {
  if (!claim.includes('TypeError') || stack[0]?.includes('kv-store.ts') !== true) return undefined;
  const restoring = turns.findLast(({box, effects}) =>
    box === turns.at(-1)?.box && effects.some(({kind}) => kind === 'restore'));
  return restoring && {
    text: `${restoring.box} had restored its store from a snapshot at t=${restoring.atMs}ms.`,
    hint: 'Does restore give each field the type that it has in a new store? A snapshot holds ' +
      'only plain JSON, so a Map must be built again. Does restore use the same names as snapshot?',
    functions: ['kv-store.restore', 'kv-store.snapshot'],
  };
}

/** The disk is the first to look into a snapshot, so the stack shows only persistence.ts. */
function snapshotWithoutJson({claim}: FailureParts, {box, effects}: Turn): Origin | undefined {
  const hasStore = effects.some(one => one.kind === 'apply' && one.command.includes('"operation"'));
  return !hasStore || !/\.(?:data|snapshot)\b/.test(claim) ? undefined : {
    text: `${box} was saving the state that its service had passed to raft.takeSnapshot.`,
    hint: 'Does KvStore.snapshot return only plain JSON, without a Map, a Set or undefined? Does ' +
      'raft.takeSnapshot get that result?',
    functions: ['kv-store.snapshot', 'kv-server.@takeSnapshot'],
  };
}

function changedOutcome({box, input}: Turn, turns: readonly Turn[]): Origin | undefined {
  const results = input.kind === 'receive' ? kvMessage(input.message) : undefined;
  const own = turns.filter(one => one.box === box);
  const call = own.map(one => one.input).findLast(one => one.kind === 'call');
  const sent = own.flatMap(({effects}) => effects).findLast(one => one.kind === 'send');
  const request = kvMessage(sent?.message ?? '');
  if (results?.type !== 'KvResults' || request?.type !== 'KvRequest' || call === undefined) {
    return undefined;
  }
  const method = `kv-client.${call.method}`;
  const text = `${box} had sent ${kvModel.describeInput(request.operation)} with serial ` +
    `${request.serial}. It got ${results.ok ? JSON.stringify(results.outcome) : 'a refusal'} ` +
    `for serial ${results.serial}.`;
  return request.operation.op === call.method ? {text, functions: ['kv-client.receive', method]}
    : {text, hint: `Which \`op\` does your ${call.method} send?`, functions: [method]};
}

/** Undefined unless exactly one request was open at the server. */
function undefinedOutcome(turn: Turn, steps: readonly Step[]): Origin | undefined {
  const [request, ...others] = openRequests(turn.box, steps);
  if (request === undefined || others.length > 0) return undefined;
  const text = `${turn.box} was answering ${kvModel.describeInput(request.operation)}, and the ` +
    'outcome was missing or undefined.';
  if (request.operation.op === 'get') {
    return {
      text, functions: ['kv-store.read', 'kv-server.handleRequest'],
      hint: 'Does KvStore.read return null for an absent key? Does handleRequest answer with ' +
        'that result?',
    };
  }
  return turn.effects.some(({kind}) => kind === 'apply') ? {
    text, functions: ['kv-store.apply', 'kv-server.apply'],
    hint: 'Does KvStore.apply return an outcome on every path, and null for a set? Does ' +
      'KvServer.apply answer with that result?',
  } : {
    text: `${text} It applied no entry in that input.`,
    hint: 'Does handleRequest answer a write at once only if the store knows its outcome?',
    functions: ['kv-server.handleRequest'],
  };
}

/** Empty if the test has also called the service directly. */
function openRequests(server: string, steps: readonly Step[]): readonly KvRequest[] {
  const isCalled = steps.some(step =>
    step.kind === 'input' && step.input.kind === 'call' && step.input.method === 'request');
  if (isCalled) return [];
  const {sent, arrived} = new Exchanges(steps);
  const open = new Map<string, KvRequest>();
  const passages = [...arrived.filter(({to}) => to === server),
    ...sent.filter(({from}) => from === server)].sort((a, b) => a.sequence - b.sequence);
  for (const {message} of passages) {
    if (message.type === 'KvRequest') open.set(`${message.serial} ${message.clientId}`, message);
    if (message.type === 'KvResults') open.delete(`${message.serial} ${message.clientId}`);
  }
  return [...open.values()];
}

function unchosenServer(
  turn: Turn, turns: readonly Turn[], parts: FailureParts,
): Origin | undefined {
  const {box, input} = turn;
  const own = turns.filter(one => one.box === box);
  if (input.kind !== 'call') return unchosenForRetry(turn, own, parts);
  return own.at(-2)?.input.kind !== 'boot' ? undefined : {
    text: `This was the first request of ${box} since it started, so no answer or timeout had ` +
      'chosen a server yet.',
    hint: 'Which server does a new client ask first? Is that a name from side.servers?',
    functions: ['kv-client.constructor', 'kv-client.@send'],
  };
}

/** @param own the client's turns, up to the one in which it asked no server. */
function unchosenForRetry(
  {box}: Turn, own: readonly Turn[], {stack = []}: FailureParts,
): Origin | undefined {
  const asked = own.slice(0, -1).flatMap(({effects}) => effects).filter(one => one.kind === 'send');
  const previous = asked.at(-1)?.to;
  if (previous === undefined) return undefined;
  const since = own.slice(own.findLastIndex(({effects}) => effects.includes(asked.at(-1)!)) + 1);
  const isRefused = since.some(({input}) => input.kind === 'receive');
  if (isRefused && asked.length === 1) {
    return {
      text: `${box} had asked only ${previous}, which refused. So this was its first change of ` +
        'server.',
      hint: 'Which server does the client ask after a refusal? Does it use leaderHint only if ' +
        'that is not null, and take the next name from side.servers otherwise? If it turns ' +
        'a name into a position, is that the position in side.servers?',
      functions: ['kv-client.@leaderHint', 'kv-client.@servers'],
    };
  }
  const hasNoHint = since.some(({input}) =>
    input.kind === 'receive' && input.message.includes('"leaderHint":null'));
  // A frame without a name is the timeout's callback, which has chosen the server or had it chosen.
  const choosers = isRefused || stack[1]?.includes(' (') ? ['kv-client.@servers']
    : ['kv-client.>requestTimeoutMs', CLIENT_TIMEOUT];
  const path = asked.slice(-PATH_SHOWN).map(({to}) => to).join(', ');
  return {
    text: `${box} had last asked ${path}. It was choosing the server to ask after ${previous}, ` +
      `which ${isRefused ? 'had refused' : 'had not answered'}.`,
    hint: `Which code chooses the next server after a ${isRefused ? 'refusal' : 'timeout'}? Does ` +
      'the position in side.servers go back to 0 after the last one?' +
      (hasNoHint ? ' Is a leaderHint of null skipped?' : ''),
    functions: [...choosers, ...isRefused ? ['kv-client.@leaderHint'] : []],
  };
}

/**
 * Checks the fields of a client's request, and that a retry repeats them.
 *
 * Paper: §8.
 * Read next: c-04-client.spec.ts.
 */
import type {KvOperation} from '../../harness/raft/kv-messages';
import {LabFailure} from '../../harness/scenario';
import {patternOf} from '../../harness/world/broken-rule';
import {userOf} from '../../harness/world/lab-failure';
import type {Origin} from '../../harness/world/lab-failure';
import {isSameJson} from '../../harness/world/same-json';
import {FOLLOWS_HINTS, SAME_NUMBER} from './c-because';
import {inWords} from './c-operations';
import type {Heard, PlayedServers} from './c-played-servers';

/** All requests so far are one question of one client: the same number, the same operation. */
export function expectOneQuestion(servers: PlayedServers): void {
  const [first, ...others] = servers.heard;
  if (first === undefined) throw new Error('nobody has asked for anything');
  for (const heard of others) {
    for (const field of ['clientId', 'serial', 'operation'] as const) {
      expectSame(heard, {
        what: field, wanted: first.request[field], found: heard.request[field],
        ...field === 'serial' ? {origin: changedSerial(first, heard, servers)} : {},
      });
    }
  }
}

function changedSerial(
  {client, request, atMs}: Heard, retry: Heard, {firstAnswerAtMs}: PlayedServers,
): Origin {
  const afterRefusal = firstAnswerAtMs <= retry.atMs ? ['kv-client.receive'] : [];
  return {
    text: `${client} sent this operation with serial ${request.serial} at t=${atMs}ms, and ` +
      `changed the serial when it repeated the request at t=${retry.atMs}ms.`,
    functions: [...afterRefusal, userOf('kv-client', 'send'), userOf('kv-client', 'serial')],
  };
}

export function expectOperation(heard: Heard, wanted: KvOperation): void {
  const found = heard.request.operation;
  const origin = {
    text: `The test called ${wanted.op}, and the request carried ${JSON.stringify(found)}.`,
    functions: [`kv-client.${wanted.op}`, userOf('kv-client', 'send')],
  };
  expectSame(heard, {what: 'operation', wanted, found, origin});
}

/** Takes the first request of a client's n-th operation. */
export function expectSerial(heard: Heard, n: number): void {
  const {client, request: {serial}} = heard;
  const origin = n === 1 ? {
    text: `This was the first request of ${client}.`,
    hint: 'With which value does your counter start, and does it go up before or after you use it?',
    functions: [
      'kv-client.constructor', userOf('kv-client', 'new Promise'), userOf('kv-client', 'send'),
    ],
  } : {
    text: `The previous operation of ${client} had serial ${n - 1}, and was answered at once.`,
    functions: [
      userOf('kv-client', 'new Promise'), 'kv-client.receive', userOf('kv-client', 'send'),
    ],
  };
  const form = serial > n ? {form: 'skips'} : {};
  expectSame(heard, {what: 'serial', wanted: n, found: serial, origin, ...form});
}

export function expectSame({client, to, atMs}: Heard, {what, wanted, found, form, origin}: {
  readonly what: string; readonly wanted: unknown; readonly found: unknown; readonly form?: string;
  readonly origin?: Origin;
}): void {
  if (isSameJson(wanted, found)) return;
  const operation = what === 'operation' ? [wanted, found] as KvOperation[] : [];
  const [must, is] = operation.length > 0 ? operation.map(inWords)
    : [wanted, found].map(value => JSON.stringify(value));
  const isServer = what === 'server';
  throw new LabFailure({
    kind: 'contract', rule: 'client-repeats-its-question', form: form ?? patternOf(`${what} ${is}`),
    compared: {actual: found, expected: wanted},
    claim: isServer ? `${client} asked ${to} — the refusal named ${String(wanted)} as leader.`
      : `${client} sent a request with ${what} ${is} — it must be ${must}.`,
    facts: [{who: client, what: `asked ${to}${isServer ? '' : ` with ${what} ${is}`}`, atMs}],
    why: isServer ? FOLLOWS_HINTS : SAME_NUMBER, ...origin === undefined ? {} : {origin},
  });
}

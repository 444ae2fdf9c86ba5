/**
 * Checks that a client still has a timer running after a refusal, and after late results.
 *
 * Paper: §8.
 * Read next: c-04-client.spec.ts.
 */
import {LabFailure} from '../../harness/scenario';
import type {Scene} from '../../harness/scenario';
import {ASKS_ON, TIMES_OUT} from './c-because';
import {get} from './c-operations';
import {PlayedServers} from './c-played-servers';
import type {Heard} from './c-played-servers';

export const TIMEOUT_MS = 200;
/** A client may wait longer after each silence or refusal. */
export const PATIENCE_MS = 15 * TIMEOUT_MS;
export const LATE_ANSWERS = [{ok: true, outcome: 'old'}, {ok: false, leaderHint: null}] as const;

const NO_RETRY = {
  kind: 'progress', rule: 'each-request-times-out', why: TIMES_OUT,
  functions: ['kv-client.receive'],
} as const;

export async function expectRetryAfterLateResults(scene: Scene): Promise<void> {
  const withinMs = PATIENCE_MS;
  const {clients, world, seed} = scene;
  const servers = new PlayedServers(scene);
  clients.begin('C1', get('x'));
  const first = await servers.next({withinMs, because: ASKS_ON});
  servers.answer(first, {ok: true, outcome: 'old'});
  await clients.finish();

  // Two retries show that the timer works as long as nothing arrives.
  const asked = clients.begin('C1', get('x'));
  for (let n = 0; n < 2; n++) await servers.next({withinMs, because: ASKS_ON});
  const {to, atMs, request} = await servers.next({withinMs, because: ASKS_ON});
  const before = servers.heard.length;
  servers.answer(first, LATE_ANSWERS[seed - 1]!);

  // Another test fails a client that takes those results for its answer.
  if (await world.run(atMs + withinMs, () => asked.isOver || servers.heard.length > before)) return;
  throw new LabFailure({
    ...NO_RETRY, form: 'late results',
    claim: `No retry within ${withinMs}ms of virtual time: C1 stopped asking when results of its ` +
      'previous operation arrived.',
    facts: [
      {who: 'C1', what: `asked ${to} with serial ${request.serial}, and got no answer`, atMs},
      {who: first.to, what: `answered serial ${first.request.serial} a second time`, atMs},
    ],
    hint: 'Does receive check the serial and the clientId before it stops the timer or changes ' +
      'anything else?',
  });
}

/** Any request counts, whichever server it goes to. */
export async function expectRetry(
  {world}: Scene, {heard}: PlayedServers,
  {first, leaderHint, second}: {
    readonly first: Heard; readonly leaderHint: string | null; readonly second: Heard;
  },
): Promise<void> {
  const before = heard.length;
  await world.run(world.nowMs + PATIENCE_MS, () => heard.length > before);
  if (heard.length > before) return;
  const {client, to, atMs} = second;
  const refusal = `refused, and named ${leaderHint ?? 'no server'} as the leader`;
  throw new LabFailure({
    ...NO_RETRY, form: leaderHint === null ? 'pause' : 'hint',
    claim: `No retry within ${PATIENCE_MS}ms of virtual time: ${client} asked ${to} after a ` +
      `refusal, and is still waiting for the answer. Its requestTimeoutMs is ${TIMEOUT_MS}ms.`,
    facts: [
      {who: first.to, what: refusal, atMs: first.atMs},
      {who: client, what: `asked ${to}, which never answers`, atMs},
    ],
    hint: `When your client asks ${leaderHint === null ? 'the next server after a pause'
      : 'the leader that a refusal names'}, does it set a timer, as it does for its first request?`,
  });
}

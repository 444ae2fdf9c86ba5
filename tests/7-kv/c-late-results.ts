/**
 * Checks that results of a finished operation leave the timer of the open one running.
 *
 * Paper: §8.
 * Read next: c-04-client.spec.ts.
 */
import {LabFailure} from '../../harness/scenario';
import type {Scene} from '../../harness/scenario';
import {ASKS_ON, TIMES_OUT} from './c-because';
import {get} from './c-operations';
import {PlayedServers} from './c-played-servers';

export const LATE_ANSWERS = [{ok: true, outcome: 'old'}, {ok: false, leaderHint: null}] as const;

export async function expectRetryAfterLateResults(scene: Scene, withinMs: number): Promise<void> {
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
    kind: 'progress', rule: 'each-request-times-out', form: 'late results',
    claim: `No retry within ${withinMs}ms of virtual time: C1 stopped asking when results of its ` +
      'previous operation arrived.',
    facts: [
      {who: 'C1', what: `asked ${to}, #${request.serial}, which never answers`, atMs},
      {who: first.to, what: `answered #${first.request.serial} once more`, atMs},
    ],
    why: TIMES_OUT,
    hint: 'Does receive check the serial and the clientId before it stops the timer or changes ' +
      'anything else?',
    functions: ['kv-client.receive'],
  });
}

/**
 * Two clients in one process each get their own write. In all other tests, each has its own module.
 *
 * Paper: §8.
 * Read next: c-04-client.spec.ts; harness/guests/two-clients-guest.ts, which makes the clients.
 */
import {LabFailure} from '../../harness/scenario';
import type {Scene} from '../../harness/scenario';
import type {Call} from '../../harness/world/calls';
import type {Fact} from '../../harness/world/lab-failure';
import {ASKS_ON, SAME_NUMBER} from './c-because';
import {append, expectOutcome, inWords} from './c-operations';
import {PlayedServers} from './c-played-servers';
import type {Heard} from './c-played-servers';
import {PATIENCE_MS} from './c-request-timers';

const BOX = 'the process';
/** The keys are new, so each outcome is the length of its value. */
const WRITES = [{client: 'C2', key: 'y', value: 'b'}, {client: 'C3', key: 'z', value: 'cc'}];
const MADE: Fact = {who: 'the test', what: 'made C2 and C3 from one loaded copy of your file'};

/** The first request of each client is lost, so that each needs its own timer too. */
export async function expectOwnWrites(scene: Scene): Promise<void> {
  const {world, cluster, addBox} = scene;
  const servers = new PlayedServers(scene);
  await expectWriteAlone(scene, servers);

  addBox('twoClients', BOX, [...cluster.servers]);
  world.call(BOX, 'create', {names: WRITES.map(({client}) => client)});
  const calls = WRITES.map(write => {
    const operation = append(write.key, write.value);
    world.act(`${write.client}: ${inWords(operation)}`, {kind: 'ask', boxes: [BOX], operation});
    return world.call(BOX, 'append', write);
  });
  const firstRequests = (): readonly Heard[] => WRITES.flatMap(({key}) =>
    servers.heard.find(({request}) => request.operation.key === key) ?? []);
  await world.run(world.nowMs + PATIENCE_MS, () => firstRequests().length === WRITES.length);
  expectDifferentIds(firstRequests());

  servers.always = ({request: {operation}}) =>
    ({ok: true, outcome: 'value' in operation ? operation.value.length : null});
  await world.run(world.nowMs + PATIENCE_MS, () => calls.every(({done}) => done));
  expectOwnOutcomes(calls);
}

/** A client that cannot do this alone has another mistake than shared state. */
async function expectWriteAlone({clients, world}: Scene, servers: PlayedServers): Promise<void> {
  const operation = append('x', 'a');
  const asked = clients.begin('C1', operation);
  await servers.next({withinMs: PATIENCE_MS, because: ASKS_ON});
  const retry = await servers.next({withinMs: PATIENCE_MS, because: ASKS_ON});
  servers.answer(retry, {ok: true, outcome: 1});
  await clients.finish({}, [asked]);
  const outcome = asked.outcome ?? null;
  expectOutcome({who: 'C1', operation, outcome, atMs: world.nowMs}, 1, SAME_NUMBER);
}

function expectDifferentIds(heard: readonly Heard[]): void {
  const [one, other] = heard.map(({request}) => request.clientId);
  if (other === undefined || one !== other) return;
  throw new LabFailure({
    kind: 'contract', rule: 'client-id-for-each-object',
    claim: `C2 and C3 both have the clientId ${JSON.stringify(one)} — each client needs its own, ` +
      'even in one process.',
    facts: [MADE, ...heard.map(({request: {operation, serial}, atMs}, position) => ({
      who: WRITES[position]!.client, what: `sent ${inWords(operation)} with serial ${serial}`, atMs,
    }))],
    why: {
      source: '§8',
      text: 'A server keeps one session for each clientId. It takes the write of one client for ' +
        'a retry or a late copy of the other\'s, and never performs it.',
    },
  });
}

function expectOwnOutcomes(calls: readonly Call[]): void {
  const ends = WRITES.map((write, position) => ({...write, outcome: calls[position]!.value}));
  const wrong = ends.find(({value, outcome}) => outcome !== String(value.length));
  if (wrong === undefined) return;
  throw new LabFailure({
    kind: 'contract', rule: 'clients-share-nothing',
    claim: `${wrong.client} did not get its own outcome while another client ran in the same ` +
      'process — two clients must not share an operation or a timer.',
    facts: [
      {who: 'C1', what: 'got its outcome while it was alone'},
      MADE,
      {who: 'the servers', what: 'ignored the first request of each, and answered all later ones'},
      ...ends.map(({client, value, outcome}) => ({
        who: client,
        what: outcome === undefined ? `had no outcome after ${PATIENCE_MS}ms`
          : `got the outcome ${outcome}, and the servers had sent it ${value.length}`,
      })),
    ],
    why: {
      source: '§8',
      text: 'A client does one operation at a time, so a program that needs several at once ' +
        'makes several clients.',
    },
  });
}

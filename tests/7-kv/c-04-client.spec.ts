/**
 * A client alone: whom it asks, what it takes for an answer, and that it never gives up.
 *
 * Paper: §8.
 */
import type {KvOperation, KvOutcome} from '../../harness/raft/kv-messages';
import {LabFailure, SCALES, lab, scenario, section, table} from '../../harness/scenario';
import type {Row, Scene} from '../../harness/scenario';
import {
  ASKS_ON, FOLLOWS_HINTS, LATE_IS_GOOD, NO_FLOOD, OF_ANOTHER, OWN_ID, SAME_NUMBER, STAYS,
} from './c-because';
import {userOf} from '../../harness/world/lab-failure';
import {expectOnlyLeaderAsked} from './c-known-leader';
import {append, compareAndSet, expectOutcome, get, remove, set} from './c-operations';
import {PlayedServers} from './c-played-servers';
import type {Heard} from './c-played-servers';
import {
  LATE_ANSWERS, PATIENCE_MS, TIMEOUT_MS, expectRetry, expectRetryAfterLateResults,
} from './c-request-timers';
import {expectOneQuestion, expectOperation, expectSame, expectSerial} from './c-same-request';
import {expectOwnWrites} from './c-two-clients';

const ONE = {
  servers: 3, serversPlayed: true, clients: 1, requestTimeoutMs: TIMEOUT_MS,
} as const;
const REFUSED = {ok: false, leaderHint: null} as const;
/** So many draws from a hundred ids repeat one, and those from a million almost never do. */
const LIVES = 40;

interface OutcomeRow extends Row {
  readonly operation: KvOperation;
  readonly outcome: KvOutcome;
}

const OUTCOMES: readonly OutcomeRow[] = [
  {because: 'get returns null for an absent key', operation: get('x'), outcome: null},
  {because: 'get returns an empty string, not null', operation: get('x'), outcome: ''},
  {because: 'get returns "0" as a string', operation: get('x'), outcome: '0'},
  {because: 'set returns nothing', operation: set('x', ''), outcome: null},
  {because: 'delete returns true', operation: remove(''), outcome: true},
  {because: 'delete returns false', operation: remove('x'), outcome: false},
  {because: 'append returns 0', operation: append('x', ''), outcome: 0},
  {because: 'append returns the new length', operation: append('__proto__', 'ab'), outcome: 5},
  {
    because: 'compareAndSet returns false', outcome: false,
    operation: compareAndSet('x', {expected: '', value: 'a'}),
  },
  {
    because: 'compareAndSet returns true', outcome: true,
    operation: compareAndSet('x', {expected: null, value: 'a'}),
  },
];

const REFUSALS: readonly (Row & {readonly namesLeader: boolean})[] = [
  {because: 'the server in leaderHint is down', namesLeader: true},
  {because: 'there is no leaderHint, and the next server is down', namesLeader: false},
];

lab('7c', 'service', () => {
  section('§8', 'a client, with the test as its servers', () => {
    table('a client sends the operation it was given, and returns the outcome', {
      ...ONE, name: 'outcomes', points: 0.2, about: ['keeps-the-contract'],
    }, OUTCOMES, async (scene, {operation, outcome}) => {
      const servers = new PlayedServers(scene);
      const asked = scene.clients.begin('C1', operation);
      const heard = await servers.next({withinMs: 1_000, because: ASKS_ON});
      expectOperation(heard, operation);

      servers.answer(heard, {ok: true, outcome});
      await scene.clients.finish({}, [asked]);
      const found = asked.outcome ?? null;
      expectOutcome({who: 'C1', operation, outcome: found, atMs: heard.atMs}, outcome, SAME_NUMBER);
    });

    scenario('a client that hears nothing asks every server in turn, again and again', {
      ...ONE, servers: 5, points: 0.07, name: 'hears-nothing',
    }, async scene => {
      const servers = new PlayedServers(scene);
      scene.clients.begin('C1', append('x', 'a'));

      for (const server of [...scene.cluster.servers, ...scene.cluster.servers].reverse()) {
        await servers.next({to: server, withinMs: PATIENCE_MS, because: ASKS_ON});
      }
      expectOneQuestion(servers);
    });

    scenario('a client never gives up, however often it has asked', {
      servers: 1, clients: 1, requestTimeoutMs: 20, points: 0.03, name: 'never-gives-up',
    }, async ({cluster, clients}) => {
      const outageMs = (SCALES[0]!.count + 10) * 20;
      cluster.crash('S1');
      clients.begin('C1', {op: 'append', key: 'x', value: 'a'});
      await cluster.runFor(outageMs);

      await cluster.restart('S1');

      // A client may wait longer after each silence.
      await clients.finish({withinMs: 2 * outageMs});
    });

    scenario('after a refusal a client sends the same request again', {
      ...ONE, points: 0.1, name: 'refused',
    }, async scene => {
      const servers = new PlayedServers(scene);
      const asked = scene.clients.begin('C1', append('x', 'a'));
      servers.always = ({to}) => to === 'S3' && servers.heard.length > 6
        ? {ok: true, outcome: 1} : REFUSED;

      await scene.clients.finish({withinMs: 5_000}, [asked]);
      expectOneQuestion(servers);
    });

    scenario('each new operation gets the next serial', {
      ...ONE, points: 0.1, name: 'next-number',
    }, async scene => {
      const servers = new PlayedServers(scene);
      for (const [n, operation] of [append('x', 'a'), get('x'), set('x', 'b')].entries()) {
        const asked = scene.clients.begin('C1', operation);
        const heard = await servers.next({withinMs: 1_000, because: ASKS_ON});
        expectSerial(heard, n + 1);
        servers.answer(heard, {ok: true, outcome: n === 0 ? 1 : null});
        await scene.clients.finish({}, [asked]);
      }
    });

    scenario('late results of a finished operation do not answer the next one', {
      ...ONE, points: 0.07, name: 'over-is-over',
    }, async scene => {
      const servers = new PlayedServers(scene);
      scene.clients.begin('C1', get('x'));
      const first = await servers.next({withinMs: 1_000, because: ASKS_ON});
      servers.answer(first, {ok: true, outcome: 'old'});
      await scene.clients.finish();

      const asked = scene.clients.begin('C1', get('x'));
      const second = await servers.next({withinMs: 1_000, because: ASKS_ON});
      servers.answer(first, {ok: true, outcome: 'old'});
      servers.answer(first, REFUSED);
      await scene.cluster.runFor(20);
      servers.answer(second, {ok: true, outcome: 'new'});
      await scene.clients.finish();

      expectOutcome({
        who: 'C1', operation: get('x'), outcome: asked.outcome ?? null, atMs: scene.world.nowMs,
      }, 'new', OF_ANOTHER);
    });

    scenario('late results of a finished operation do not stop the timer of the next one', {
      ...ONE, points: 0.03, name: 'silence-after-late-results', cases: LATE_ANSWERS.length,
    }, expectRetryAfterLateResults);

    scenario('a restarted client ignores results for requests from before its restart', {
      ...ONE, points: 0.1, name: 'former-life',
    }, async scene => {
      const servers = new PlayedServers(scene);
      const {clients} = scene;
      clients.begin('C1', get('x'));
      const former = await servers.next({withinMs: 1_000, because: ASKS_ON});
      clients.crash('C1');
      await clients.restart('C1');

      const asked = clients.begin('C1', get('y'));
      const heard = await servers.next({withinMs: 1_000, because: ASKS_ON});
      servers.answer(former, {ok: true, outcome: 'of x'});
      await scene.cluster.runFor(20);
      servers.answer(heard, {ok: true, outcome: 'of y'});
      await clients.finish();

      expectOutcome({
        who: 'C1', operation: get('y'), outcome: asked.outcome ?? null, atMs: scene.world.nowMs,
      }, 'of y', OF_ANOTHER);
    });

    scenario('a late answer is accepted, even if another server was asked since', {
      ...ONE, points: 0.1, name: 'late-answer',
    }, async scene => {
      const servers = new PlayedServers(scene);
      const asked = scene.clients.begin('C1', get('x'));
      const first = await servers.next({withinMs: 1_000, because: ASKS_ON});
      await servers.next({withinMs: 5 * TIMEOUT_MS, because: ASKS_ON});

      servers.answer(first, {ok: true, outcome: 'a'});
      await scene.cluster.runFor(20);
      if (asked.isOver) return;
      // A client that has changed its serial is right to ignore that answer.
      expectOneQuestion(servers);
      throw new LabFailure({
        kind: 'contract', rule: 'late-answers-count',
        claim: 'C1 ignored an answer that came after it had asked another server — a late answer ' +
          'to the current operation still counts.',
        facts: [{who: first.to, what: 'answered serial 1', atMs: scene.world.nowMs}],
        why: LATE_IS_GOOD,
      });
    });
  });

  section('§8', 'finding the leader', () => {
    scenario('a client follows leaderHint, and tries other servers if that one fails', {
      ...ONE, servers: 5, points: 0.06, name: 'follows-hints',
    }, async scene => {
      const servers = new PlayedServers(scene);
      scene.clients.begin('C1', append('x', 'a'));
      const first = await servers.next({withinMs: 1_000, because: ASKS_ON});
      const path = [...scene.cluster.others(first.to)].reverse().slice(0, 3);

      let heard = first;
      for (const server of path) {
        servers.answer(heard, {ok: false, leaderHint: server});
        // Only the first hint is binding. After that, a client may pause and ask anybody.
        const isBinding = heard === first;
        const withinMs = isBinding ? TIMEOUT_MS : PATIENCE_MS;
        heard = await servers.next({withinMs, because: isBinding ? FOLLOWS_HINTS : ASKS_ON});
        if (isBinding) expectSame(heard, {what: 'server', wanted: server, found: heard.to});
      }
      // The last one is down: it takes a timeout to find out, and then somebody else is asked.
      const other = await servers.next({withinMs: 3 * TIMEOUT_MS, because: ASKS_ON});
      if (other.to === heard.to) {
        await servers.next({to: first.to, withinMs: 3_000, because: ASKS_ON});
      }
      expectOneQuestion(servers);
    });

    table('a client asks again if the request after a refusal gets no results', {
      ...ONE, points: 0.04, name: 'silence-after-refusal',
    }, REFUSALS, async (scene, {namesLeader}) => {
      const servers = new PlayedServers(scene);
      scene.clients.begin('C1', append('x', 'a'));
      const first = await servers.next({withinMs: 1_000, because: ASKS_ON});
      const [other = ''] = scene.cluster.others(first.to);
      const leaderHint = namesLeader ? other : null;

      servers.answer(first, {ok: false, leaderHint});
      const second = await servers.next({withinMs: PATIENCE_MS, because: ASKS_ON});

      await expectRetry(scene, servers, {first, leaderHint, second});
    });

    scenario('a client stays with the leader it has found', {
      ...ONE, points: 0.1, name: 'stays',
    }, async scene => {
      const servers = new PlayedServers(scene);
      servers.always = ({to}) => to === 'S3' ? {ok: true, outcome: null} : REFUSED;
      await scene.clients.set('C1', 'x', 'a');

      const before = servers.heard.length;
      for (const value of ['b', 'c', 'd']) await scene.clients.set('C1', 'x', value);
      expectOnlyLeaderAsked(servers.heard.slice(before), {leader: 'S3', operations: 3});
    });

    scenario('a client still follows leaderHint at once after many operations', {
      ...ONE, points: 0.05, name: 'hints-again',
    }, async scene => {
      const servers = new PlayedServers(scene);
      for (let n = 1; n <= 10; n++) {
        const asked = scene.clients.begin('C1', set('x', `${n}`));
        const heard = await servers.next({withinMs: 1_000, because: ASKS_ON});
        const [leader = ''] = scene.cluster.others(heard.to);
        const refusedAtMs = scene.world.nowMs;
        servers.answer(heard, {ok: false, leaderHint: leader});
        const next = await servers.next({withinMs: 5 * TIMEOUT_MS, because: FOLLOWS_HINTS});
        expectFollowed(next, {n, leader, refusedAtMs});
        servers.answer(next, {ok: true, outcome: null});
        await scene.clients.finish({}, [asked]);
      }
    });

    scenario('a client starts with the server that last answered, even if it answered late', {
      ...ONE, points: 0.05, name: 'stays-with-the-late',
    }, async scene => {
      const servers = new PlayedServers(scene);
      const asked = scene.clients.begin('C1', set('x', 'a'));
      const first = await servers.next({withinMs: 1_000, because: ASKS_ON});
      await servers.next({withinMs: 5 * TIMEOUT_MS, because: ASKS_ON});
      servers.answer(first, {ok: true, outcome: null});
      await scene.clients.finish({}, [asked]);

      scene.clients.begin('C1', set('x', 'b'));
      const then = await servers.next({withinMs: 1_000, because: ASKS_ON});
      if (then.to === first.to) return;
      throw new LabFailure({
        kind: 'contract', rule: 'client-stays-with-who-answered',
        claim: `C1 asked ${then.to} first, though ${first.to} had answered its last operation — ` +
          'a client must start with the server that last answered.',
        facts: servers.heard.map(({client, to, request, atMs}) =>
          ({who: client, what: `asked ${to} with serial ${request.serial}`, atMs})),
        why: STAYS, hint: 'Which server does your client remember when an answer comes late?',
        functions: ['kv-client.receive'],
      });
    });

    scenario('a client does not flood servers that have no leader', {
      ...ONE, points: 0.1, name: 'no-flood',
    }, async scene => {
      const servers = new PlayedServers(scene);
      scene.clients.begin('C1', set('x', 'a'));
      servers.always = () => REFUSED;
      await scene.cluster.runFor(2_000);
      expectAtMost(scene, servers, {most: 200, refusals: 'a refusal that names nobody'});
    });

    scenario('a client does not flood servers that name each other as the leader', {
      ...ONE, points: 0.1, name: 'no-circles',
    }, async scene => {
      const servers = new PlayedServers(scene);
      scene.clients.begin('C1', set('x', 'a'));
      servers.always = ({to}) =>
        ({ok: false, leaderHint: to === 'S1' ? 'S2' : to === 'S2' ? 'S1' : 'S3'});
      await scene.cluster.runFor(2_000);
      expectAtMost(scene, servers, {most: 400, refusals: 'a few refusals that name a leader'});
      // They have learned better: a circle never lasts.
      servers.always = () => ({ok: false, leaderHint: 'S3'});
      await servers.next({to: 'S3', withinMs: 10 * TIMEOUT_MS, because: ASKS_ON});
    });

    scenario('each client has its own clientId, and a new one after a restart', {
      ...ONE, clients: 3, points: 0.05, name: 'own-ids',
    }, async scene => {
      const servers = new PlayedServers(scene);
      const {clients} = scene;
      for (let life = 0; life < LIVES; life++) {
        const names = life < 3 ? clients.names : ['C1'];
        for (const client of names) clients.begin(client, set('x', 'a'));
        await scene.cluster.runFor(10);
        clients.crash(...names);
        await clients.restart(...names);
      }
      expectOwnIds(servers);
    });

    scenario('two clients in one process each get their own write', {
      ...ONE, points: 0.05, name: 'two-clients',
    }, expectOwnWrites);
  });
});

/** Hint n of a client's life was followed at once; it arrives 1 ms after the refusal. */
function expectFollowed(
  {client, to, atMs}: Heard,
  {n, leader, refusedAtMs}: {
    readonly n: number; readonly leader: string; readonly refusedAtMs: number;
  },
): void {
  const tookMs = atMs - refusedAtMs;
  if (to === leader && tookMs <= 10) return;
  throw new LabFailure({
    kind: 'contract', rule: 'client-follows-each-hint',
    claim: `${client} did not follow leaderHint in operation ${n}: it asked ${to} after ` +
      `${tookMs}ms — a client must ask the named leader at once.`,
    facts: [
      {who: client, what: `was refused, and told that ${leader} leads`, atMs: refusedAtMs + 1},
      {who: client, what: `asked ${to}`, atMs},
      ...n === 1 ? []
        : [{who: '', what: 'each earlier operation was also refused once before it succeeded'}],
    ],
    why: FOLLOWS_HINTS,
    hint: n === 1 && to !== leader ? 'Does receive choose the server in leaderHint? Does ' +
      'anything change that choice before the request is sent?'
      : n === 1 ? 'Does receive ask the server in leaderHint right away, or only after a ' +
        'pause? A pause is for refusals that name nobody, or that keep coming.'
        : 'If your client counts refusals, does the count begin at 0 again for each operation?',
    functions: ['kv-client.receive'],
    ...n === 1 ? {} : {
      origin: {
        text: `${client} followed leaderHint at once in each earlier operation. Perhaps a ` +
          `counter or a flag was not reset when operation ${n} began.`,
        functions: [userOf('kv-client', 'new Promise'), 'kv-client.set', 'kv-client.receive'],
      },
    },
  });
}

function expectAtMost(
  {world}: Scene, servers: PlayedServers, {most, refusals}: {most: number; refusals: string},
): void {
  const {length} = servers.heard;
  if (length <= most) return;
  throw new LabFailure({
    kind: 'cost', rule: 'client-does-not-flood',
    claim: `Too many requests: ${length}, at most ${most} allowed for 1 operation in 2000ms.`,
    facts: [{who: 'C1', what: `has sent ${length} requests`, atMs: world.nowMs}],
    why: NO_FLOOD,
    hint: `Does the client pause after ${refusals}? Does it clear the old timer, so that the ` +
      'next request waits until the pause is over?',
  });
}

function expectOwnIds({heard}: PlayedServers): void {
  const lives = new Map<string, Heard>();
  for (const one of heard) {
    const {clientId} = one.request;
    const other = lives.get(clientId);
    const isSameLife = other?.client === one.client && other.atMs === one.atMs;
    if (other === undefined) lives.set(clientId, one);
    if (other === undefined || isSameLife) continue;
    const shown = JSON.stringify(clientId);
    throw new LabFailure({
      kind: 'contract', rule: 'client-id-for-each-life',
      form: other.client === one.client ? 'former life' : 'other client',
      claim: other.client === one.client
        ? `${one.client} reused its old clientId ${shown} — a client needs a new one after every ` +
          'restart.'
        : `${one.client} and ${other.client} both have the clientId ${shown} — each client needs ` +
          'its own.',
      facts: [other, one].map(({client, atMs}) =>
        ({who: client, what: `asked as ${JSON.stringify(clientId)}`, atMs})),
      why: OWN_ID,
    });
  }
}

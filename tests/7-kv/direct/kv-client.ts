/**
 * Direct tests of the client, with servers that the test plays.
 *
 * Paper: §8.
 * Read next: ../c-04-client.spec.ts, which follows a client for longer.
 */
import type {
  KvAnswer, KvClientRules, KvClientSide, KvMessage, KvRequest, KvSession, ServerId,
} from '#raft';
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {
  ANYTHING, anyValueThat, between, directCase, directTest,
} from '../../../harness/guests/direct/direct-test';
import {append, compareAndSet, get, remove, set} from './kv-commands';

const SERVERS = ['S1', 'S2', 'S3'];
const TIMEOUT_MS = 200;
/** A client with a ticker acts "at once" within this time. */
const AT_ONCE_MS = 10;
/** No case allows more than 200 requests in all. */
const REQUESTS = {
  max: 400, withinMs: 1_000,
  why: 'A client sends one request, and then waits for its results or for a timer. A client that ' +
    'does not pause floods the servers.',
};
const PENDING = Symbol('pending');

const BEFORE_RESULTS = 'No server has answered yet, so the operation may not have happened. Its ' +
  'promise must wait for the results.';
const SAME_REQUEST = 'A retry is the same request. With a new serial, it would be performed again.';

class TestedClient {
  readonly sent: {readonly to: ServerId; readonly request: KvRequest}[] = [];
  readonly client: KvClientRules;
  private result: unknown = PENDING;

  constructor(private readonly run: CaseRun) {
    run.given(`a new client of S1, S2 and S3, whose requestTimeoutMs is ${TIMEOUT_MS}`);
    const {KvClient} = run.load<{KvClient: new (side: KvClientSide) => KvClientRules}>('kv-client');
    this.client = new KvClient({
      self: 'C1', servers: [...SERVERS], requestTimeoutMs: TIMEOUT_MS, log: () => undefined,
      send: (to, message: KvMessage) => {
        run.count('requests', REQUESTS);
        if (!SERVERS.includes(to)) {
          run.noteWrongCall('side.send', [to, message],
            'The first argument must be a name from side.servers.');
        }
        this.sent.push({to, request: structuredClone(message) as KvRequest});
      },
    });
  }

  get last(): {readonly to: ServerId; readonly request: KvRequest} {
    return this.sent.at(-1)!;
  }

  /** @param start calls the client. It is an append of 'a' to x by default. */
  async begin(
    start = (client: KvClientRules): unknown => this.run.call(client, 'append', 'x', 'a'),
  ): Promise<void> {
    const countBefore = this.sent.length;
    this.result = PENDING;
    void Promise.resolve(start(this.client)).then(result => {
      this.result = result;
    });
    await this.run.settle(AT_ONCE_MS);
    this.expectNewRequests(countBefore, 'A new operation begins with a request to a server.');
  }

  /** Begins an append, as a set-up. */
  beginWaiting(): Promise<void> {
    return this.run.setUp('an operation that waits for its results', async () => {
      await this.begin();
      this.expectPending(BEFORE_RESULTS);
    });
  }

  /** @param changes make the results those of another request. */
  async answer(answer: KvAnswer, changes: Partial<KvSession> = {}): Promise<void> {
    const {to, request: {clientId, serial}} = this.last;
    const results = {type: 'KvResults', clientId, serial, ...changes, ...answer};
    this.run.call(this.client, 'receive', to, results);
    await this.run.settle(AT_ONCE_MS);
  }

  waitForTimeouts(): Promise<void> {
    this.run.noteSettings({requestTimeoutMs: TIMEOUT_MS});
    return this.run.wait(3 * TIMEOUT_MS);
  }

  expectNewRequests(countBefore: number, why: string): void {
    const isSome = anyValueThat('at least 1', count => count !== 0);
    this.run.expect('the number of new requests', this.sent.length - countBefore, isSome, why);
  }

  expectResolved(expected: unknown): void {
    if (this.result === PENDING) {
      this.run.failInWords({
        name: 'the promise', actual: 'still pending', expected: 'resolved',
        why: 'These results have ok, and the clientId and serial of the last request. They end ' +
          'the operation, even if the outcome is null, false, 0 or \'\'.',
      });
    }
    this.run.expect('the value of the promise', this.result, expected,
      'An operation resolves to the outcome in its own results.');
  }

  expectPending(why: string): void {
    if (this.result === PENDING) return;
    this.run.failInWords({name: 'the promise', actual: 'resolved', expected: 'still pending', why});
  }
}

export const tests = [
  directCase({
    step: 6, name: 'direct-client-operations', calls: 'kv-client.KvClient',
    title: 'KvClient sends each operation with the next serial, and resolves to its outcome',
    why: {
      'request.serial': 'Serials count from 1. A server takes a request with an old serial for a ' +
        'retry, and does not perform it.',
      'request.clientId': 'A client keeps its clientId until it restarts.',
    },
  }, async run => {
    const tested = new TestedClient(run);
    const {client} = tested;
    const steps = [
      {operation: get('x'), outcome: '', start: () => run.call(client, 'get', 'x')},
      {operation: remove('x'), outcome: false, start: () => run.call(client, 'delete', 'x')},
      {operation: append('x', ''), outcome: 0, start: () => run.call(client, 'append', 'x', '')},
      {
        operation: compareAndSet('x', null, 'a'), outcome: true,
        start: () => run.call(client, 'compareAndSet', 'x', null, 'a'),
      },
      {operation: set('x', 'a'), outcome: null, start: () => run.call(client, 'set', 'x', 'a')},
    ];
    for (const [position, {operation, outcome, start}] of steps.entries()) {
      await tested.begin(start);
      const {clientId} = tested.sent[0]!.request;
      const expected = {type: 'KvRequest', clientId, serial: position + 1, operation};
      run.expect('request', tested.last.request, expected);
      tested.expectPending(BEFORE_RESULTS);
      await tested.answer({ok: true, outcome});
      tested.expectResolved(operation.op === 'set' ? ANYTHING : outcome);
    }
  }),

  directTest({
    step: 6, name: 'direct-client-ignores', calls: 'kv-client.receive',
    alsoCalls: ['kv-client.KvClient'],
    title: 'KvClient.receive ignores results with another serial or another clientId',
  }, [{serial: 1}, {clientId: 'an earlier life'}], async (run, changes) => {
    const tested = new TestedClient(run);
    await tested.beginWaiting();
    await run.setUp('a first operation that is over', async () => {
      await tested.answer({ok: true, outcome: 1});
      tested.expectResolved(1);
    });
    // The network may deliver results twice, also while no operation is open.
    await tested.answer({ok: true, outcome: 1});
    await tested.beginWaiting();
    run.setUp('a second operation with a new serial', () =>
      run.expect('request.serial', tested.last.request.serial, 2));

    await tested.answer({ok: true, outcome: 1}, changes);
    tested.expectPending('serial' in changes ? 'These results answer an operation that is over.'
      : 'These results answer a request from before this client restarted.');
    await tested.answer({ok: true, outcome: 2});
    tested.expectResolved(2);
  }),

  directCase({
    step: 6, name: 'direct-client-hint', calls: 'kv-client.receive',
    alsoCalls: ['kv-client.KvClient'],
    title: 'KvClient.receive asks the named leader at once, and the client stays with it',
  }, async run => {
    const tested = new TestedClient(run);
    await tested.beginWaiting();
    for (const distance of [1, 2]) {
      const first = tested.last;
      const leader = SERVERS[(SERVERS.indexOf(first.to) + distance) % SERVERS.length]!;
      const countBefore = tested.sent.length;
      await tested.answer({ok: false, leaderHint: leader});
      tested.expectPending('A refusal is no outcome. The client asks until it gets one.');
      const isNamed = 'The refusal names the leader, so the client need not wait or search.';
      tested.expectNewRequests(countBefore, isNamed);
      run.expect('the server that is asked', tested.last.to, leader, isNamed);
      run.expect('request', tested.last.request, first.request, SAME_REQUEST);

      await tested.answer({ok: true, outcome: 1});
      await tested.beginWaiting();
      run.expect('the server that is asked', tested.last.to, leader,
        'This server gave the last outcome. Otherwise every operation begins with a refusal.');
    }
  }),

  directCase({
    step: 6, name: 'direct-client-timeout', calls: 'kv-client.KvClient',
    title: 'KvClient sends the same request again if no results come, and stops when they do',
  }, async run => {
    const tested = new TestedClient(run);
    await tested.beginWaiting();
    const {request} = tested.last;
    const countBefore = tested.sent.length;
    await tested.waitForTimeouts();
    tested.expectNewRequests(countBefore, 'Requests and results get lost, and servers crash.');
    run.expect('request', tested.last.request, request, SAME_REQUEST);

    await tested.answer({ok: true, outcome: 1});
    const countAtEnd = tested.sent.length;
    await tested.waitForTimeouts();
    run.expect('the number of new requests', tested.sent.length - countAtEnd, 0,
      'The operation is over, so its timer must not send anything more.');
  }),

  directCase({
    step: 6, name: 'direct-client-pauses', calls: 'kv-client.receive',
    alsoCalls: ['kv-client.KvClient'],
    title: 'KvClient.receive pauses if refusals name no leader, and then asks again',
  }, async run => {
    const tested = new TestedClient(run);
    await tested.beginWaiting();
    run.act('for 2000 ms, each request is refused with leaderHint null', () => {}, 'receive');
    let refusedCount = 0;
    for (let ms = 0; ms < 2_000; ms += 5) {
      for (const {to, request: {clientId, serial}} of tested.sent.slice(refusedCount)) {
        refusedCount++;
        tested.client.receive(to, {clientId, serial, ok: false, leaderHint: null});
      }
      await run.settle(5);
    }
    run.expect('the number of requests', tested.sent.length, between(2, 200),
      tested.sent.length < 2 ? 'An election is under way, so a later request can succeed.'
        : 'An election is under way. A client that does not pause floods the servers.');
  }),
];

/**
 * A direct test for a client that floods the servers because it leaves old timers running.
 *
 * Paper: §8.
 * Promises: it runs before kv-client.ts, whose tests would take that flood for a missing pause.
 * Other mistakes can fail only its set-up, so they are left to those tests.
 */
import type {KvAnswer, KvClientRules, KvClientSide, KvMessage, KvRequest, ServerId} from '#raft';
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {directTest} from '../../../harness/guests/direct/direct-test';

const SERVERS = ['S1', 'S2', 'S3'];
const TIMEOUT_MS = 200;
const SILENCE_MS = 3 * TIMEOUT_MS;
const ANSWER_COUNT = 20;
const ANSWER_INTERVAL_MS = 5;
const REQUESTS = {
  max: 400, withinMs: 1_000,
  why: 'A client sends one request, and then waits for its results or for a timer.',
};

interface Answers {
  /** It can follow "20 requests". */
  readonly told: string;
  readonly answerFrom: (server: ServerId) => KvAnswer;
}

const ANSWERS: readonly Answers[] = [
  {told: 'are refused with leaderHint null', answerFrom: () => ({ok: false, leaderHint: null})},
  {
    told: 'are refused with another server as leaderHint',
    answerFrom: server => ({ok: false, leaderHint: SERVERS.find(other => other !== server)!}),
  },
  {
    told: 'get an outcome, and a new operation follows each',
    answerFrom: () => ({ok: true, outcome: 1}),
  },
];

/** A client that always has an operation open. */
class BusyClient {
  private readonly sent: {readonly to: ServerId; readonly request: KvRequest}[] = [];
  private readonly client: KvClientRules;
  private isIdle = true;

  constructor(private readonly run: CaseRun) {
    const {KvClient} = run.load<{KvClient: new (side: KvClientSide) => KvClientRules}>('kv-client');
    this.client = new KvClient({
      self: 'C1', servers: [...SERVERS], requestTimeoutMs: TIMEOUT_MS, log: () => undefined,
      send: (to, message: KvMessage) => {
        run.count('requests', REQUESTS);
        this.sent.push({to, request: structuredClone(message) as KvRequest});
      },
    });
  }

  beginOperation(): void {
    this.isIdle = false;
    void Promise.resolve(this.client.append('x', 'a')).then(() => {
      this.isIdle = true;
    });
  }

  /** Answers the last request and those that follow. A slow client gets fewer answers. */
  async answerRequests({answerFrom}: Answers): Promise<void> {
    const endMs = this.run.nowMs + ANSWER_COUNT * TIMEOUT_MS;
    let position = this.sent.length - 1;
    const endPosition = position + ANSWER_COUNT;
    while (position < endPosition && this.run.nowMs < endMs) {
      const next = this.sent[position];
      if (next !== undefined) {
        position++;
        const {clientId, serial} = next.request;
        this.client.receive(next.to, {clientId, serial, ...answerFrom(next.to)});
      }
      await this.run.settle(ANSWER_INTERVAL_MS);
      if (this.isIdle) this.beginOperation();
    }
  }

  async countRequestsInSilence(): Promise<number> {
    const countBefore = this.sent.length;
    this.run.noteSettings({requestTimeoutMs: TIMEOUT_MS});
    await this.run.wait(SILENCE_MS);
    return this.sent.length - countBefore;
  }
}

export const tests = [
  directTest({
    step: 6, name: 'direct-client-clears-timers', calls: 'kv-client.receive',
    alsoCalls: ['kv-client.KvClient'],
    title: 'KvClient.receive clears the timer of a request that has been answered',
  }, ANSWERS, async (run, answers) => {
    run.given(`a new client of S1, S2 and S3, whose requestTimeoutMs is ${TIMEOUT_MS}`);
    const situation = `a client that has had ${ANSWER_COUNT} answers`;
    const {countAtFirst, count} = await run.setUp(situation, async () => {
      const client = new BusyClient(run);
      run.act('append(\'x\', \'a\')', () => client.beginOperation());
      const first = await client.countRequestsInSilence();
      run.act(`up to ${ANSWER_COUNT} requests ${answers.told}`, () => {}, 'receive');
      await client.answerRequests(answers);
      return {countAtFirst: first, count: await client.countRequestsInSilence()};
    });
    // After a refusal, a design may ask sooner, or ask all servers at once.
    if (count <= SERVERS.length * (countAtFirst + 5)) return;
    run.failInWords({
      name: 'the number of requests from its timers', actual: String(count),
      expected: `about ${countAtFirst}, as before these answers`,
      why: 'Timers of earlier requests are still running, and each one sends the request again. ' +
        'Clear the old timer before you set a new one, also after a refusal.',
    });
  }),
];

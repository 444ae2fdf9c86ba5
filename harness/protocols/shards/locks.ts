/**
 * The verbs of the tests about the lock: clients take it and give it back.
 *
 * Read next: lock-rules.ts, for what must hold.
 */
import {Boxes} from '../../cluster/boxes';
import {REGISTER} from '../../guests/shards/messages';
import type {Asked, Lease, ShardsMessage} from '../../guests/shards/messages';
import type {BoxId} from '../../host/box';
import type {Call} from '../../world/calls';
import type {Fact} from '../../world/lab-failure';
import type {World} from '../../world/world';
import {LEASE_MS, LockRules} from './lock-rules';
import type {LockWrite} from './lock-rules';
import {AskedCount, expectPatience, OUTAGE} from './patience';
import {WaitingClients} from './waiting';

/** A rival takes the lock again after this time, well before its lease is over. */
const RENEWS_AFTER_MS = LEASE_MS / 2;

export class Locks extends Boxes<ShardsMessage> {
  readonly rules: LockRules;
  private readonly waiting = new Set<BoxId>();
  private readonly asked: AskedCount;
  private readonly silent: WaitingClients;
  /** Writes that clients have sent, by client and id of the question. */
  private readonly writes = new Map<string, LockWrite>();
  private version = 0;
  private isReleaseAwaited = false;
  /** Clients whose last call is `release`. */
  private readonly releasing = new Set<BoxId>();

  constructor(world: World, readonly clients: readonly BoxId[]) {
    super(world, [REGISTER, ...clients]);
    const rules = this.rules = new LockRules(() => world.nowMs);
    this.asked = new AskedCount(world, 'Read');
    this.silent = new WaitingClients(world);
    const {waiting, releasing} = this;
    world.observe({
      input: (box, input) => {
        if (input.kind !== 'call') return;
        if (input.method === 'acquire') {
          waiting.add(box);
          releasing.delete(box);
        } else if (input.method === 'release') {
          rules.lost(box);
          releasing.add(box);
        }
      },
      effect: (box, effect) => {
        if (effect.kind === 'send') this.sent(box, effect.to, effect.message);
        if (effect.kind !== 'result' || !waiting.delete(box)) return;
        rules.acquired(box, (JSON.parse(effect.value) as Lease).leftMs);
      },
      crashed: box => {
        waiting.delete(box);
        releasing.delete(box);
        rules.lost(box);
      },
    });
  }

  private sent(from: BoxId, to: BoxId, text: string): void {
    const message = JSON.parse(text) as ShardsMessage;
    const key = `${from === REGISTER ? to : from} ${message.id}`;
    if (message.type === 'Write' && !this.writes.has(key)) {
      const during = this.waiting.has(from) ? 'acquire' : 'release';
      this.writes.set(key, {client: from, value: message.value, during});
    }
    if (message.type !== 'Written' || !message.isWritten) return;
    this.version++;
    const write = this.writes.get(key);
    if (write !== undefined) this.rules.wrote(write);
  }

  /** The test takes the lock for a client, whatever the student's code would do. */
  private async takeByHand(client: BoxId): Promise<void> {
    const {version} = this;
    const write: Asked = {type: 'Write', value: `${client}-0`, version, id: `test ${version}`};
    this.writes.set(`${client} ${write.id}`, {client, value: write.value, during: 'acquire'});
    this.world.deliver(client, REGISTER, JSON.stringify(write));
    await this.now();
    this.rules.lost(client);
    this.rules.acquired(client, LEASE_MS);
  }

  /**
   * A rival takes the lock again and again, until a client has read the register very often, or for
   * minutes.
   */
  async keepFrom(client: BoxId, {rival}: {readonly rival: BoxId}): Promise<Call> {
    await this.takeByHand(rival);
    const call = this.beginAcquire(client);
    const endMs = this.nowMs + OUTAGE.msMost;
    while (this.nowMs < endMs && this.asked.of(client) < OUTAGE.questions) {
      await this.runFor(RENEWS_AFTER_MS);
      await this.takeByHand(rival);
    }
    return call;
  }

  /** Lets time pass until a write of this client is held back. */
  private async writeIsHeld(client: BoxId): Promise<void> {
    await this.runUntil(() => this.held({type: 'Write', from: client}).length > 0, {
      withinMs: 3 * LEASE_MS, what: {text: `write by ${client}`, storedAs: `write of ${client}`},
    });
  }

  /** A rival takes the lock just before each of a client's next writes arrives. */
  async overtake(
    client: BoxId, {rival, times}: {readonly rival: BoxId; readonly times: number},
  ): Promise<Call> {
    this.hold({type: 'Write', from: client});
    const call = this.beginAcquire(client);
    for (let n = 0; n < times; n++) {
      await this.writeIsHeld(client);
      await this.takeByHand(rival);
      await this.release();
    }
    this.hold();
    return call;
  }

  /** A client begins to wait for the lock. */
  beginAcquire(client: BoxId): Call {
    this.world.act(`${client} wants the lock`, {kind: 'acquire', boxes: [client]});
    return this.world.call(client, 'acquire', {});
  }

  /** The same, until the client has it. */
  async acquire(client: BoxId, {withinMs}: {readonly withinMs: number}): Promise<void> {
    await this.has(this.beginAcquire(client), {withinMs});
  }

  async has(call: Call, {withinMs}: {readonly withinMs: number}): Promise<void> {
    await this.runUntil(() => call.done, {withinMs, what: `lock for ${call.box}`});
  }

  /** A client begins to give the lock back. */
  beginGiveBack(client: BoxId): Call {
    this.world.act(`${client} gives the lock back`, {kind: 'release lock', boxes: [client]});
    return this.world.call(client, 'release', {});
  }

  /** The same, until the client is done with it. */
  async giveBack(client: BoxId): Promise<void> {
    await this.hasGivenBack(this.beginGiveBack(client));
  }

  async hasGivenBack(call: Call): Promise<void> {
    this.isReleaseAwaited = true;
    await this.runUntil(() => call.done, {
      withinMs: 5_000, what: `completed release by ${call.box}`,
    });
    this.isReleaseAwaited = false;
  }

  /** A client that waits for the lock leaves some time between its questions. */
  expectFewQuestions(client: BoxId, {forMs}: {readonly forMs: number}): Promise<void> {
    return expectPatience(this.asked, () => this.runFor(forMs), {
      client, forMs, asks: 'read the register', waitsFor: 'a lock that another client holds',
      function: 'shards/lock.acquire',
    });
  }

  protected override get suspects(): readonly string[] {
    if (this.isReleaseAwaited) return ['shards/lock.release'];
    return [...this.leftBehind.map(() => 'shards/lock.release'), 'shards/lock.acquire'];
  }

  /** The client that has called `release`, if its id is still in the register and counts. */
  private get leftBehind(): readonly BoxId[] {
    return [...this.releasing].filter(client => client === this.rules.leaseHolder);
  }

  whatAllDid(): readonly Fact[] {
    const had = this.clients.map(who => {
      const last = this.rules.holdings.findLast(({client}) => client === who);
      const what = last === undefined ? 'never had the lock'
        : `had the lock until t=${last.untilMs}ms`;
      return {who, what: `${what}${this.waiting.has(who) ? ', and waits for it' : ''}`};
    });
    const left = this.leftBehind.map(who =>
      ({who, what: 'has called release, but its id is still in the register'}));
    return [...had, ...left, ...this.silent.facts];
  }

  get rows() {
    return this.servers.map(id => ({
      id, role: !this.isUp(id) ? 'crashed' : id === REGISTER ? 'register' : 'client',
      ...id === REGISTER ? {} : {cells: {has: this.rules.has(id) ? 'the lock' : ''}},
    }));
  }
}

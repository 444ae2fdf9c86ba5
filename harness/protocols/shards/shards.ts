/**
 * The verbs of the tests about groups: clients ask for something, and movers move shards.
 *
 * Promises: every wait has a limit in virtual time.
 * Read next: cluster/boxes.ts, for what happens to boxes; shards-watch.ts, for what must hold.
 */
import {Boxes} from '../../cluster/boxes';
import {REGISTER} from '../../guests/shards/messages';
import type {ShardsMessage} from '../../guests/shards/messages';
import type {BoxId} from '../../host/box';
import {kvModel} from '../../linearizability/kv-model';
import type {KvOperation} from '../../raft/kv-messages';
import type {Call} from '../../world/calls';
import type {Fact} from '../../world/lab-failure';
import type {World} from '../../world/world';
import type {AskedByHand} from './by-hand';
import {CirclingMovers} from './circling-movers';
import type {GroupServers} from './group-servers';
import type {Ledger, LedgerShard} from './ledger';
import {inWords} from './notation';
import {AskedCount, expectPatience, OUTAGE} from './patience';
import {WaitingClients} from './waiting';

/** Long enough for many messages to be lost. */
const DONE_WITHIN_MS = 5_000;

export interface ShardsBoxes {
  readonly groups: readonly BoxId[];
  readonly movers: readonly BoxId[];
  readonly clients: readonly BoxId[];
}

export interface ShardsParts {
  readonly ledger: Ledger;
  readonly byHand: AskedByHand;
  readonly groupServers: GroupServers;
}

export class Shards extends Boxes<ShardsMessage> {
  readonly groups: readonly BoxId[];
  readonly movers: readonly BoxId[];
  readonly clients: readonly BoxId[];
  /** The function that what is waited for depends on. */
  private mayOwe = '';
  private readonly asked: AskedCount;
  private readonly waiting: WaitingClients;
  private readonly circling: CirclingMovers;
  /** Commands of the test itself. */
  private commands = 0;
  private readonly wantedNumbers = new Map<Call, number>();

  private readonly ledger: Ledger;
  private readonly byHand: AskedByHand;
  private readonly groupServers: GroupServers;

  constructor(world: World, boxes: ShardsBoxes, parts: ShardsParts) {
    super(world, [REGISTER, ...boxes.groups, ...boxes.movers, ...boxes.clients]);
    this.ledger = parts.ledger;
    this.byHand = parts.byHand;
    this.groupServers = parts.groupServers;
    this.groups = boxes.groups;
    this.movers = boxes.movers;
    this.clients = boxes.clients;
    this.asked = new AskedCount(world, 'Do');
    this.waiting = new WaitingClients(world);
    this.circling = new CirclingMovers(world, boxes.movers, DONE_WITHIN_MS);
    world.observe(this.circling);
  }

  /** The configuration that clients go by. */
  get current(): readonly BoxId[] {
    return this.ledger.configurations.current.shards;
  }

  /** A client begins with an operation on a key of this shard. */
  begin(client: BoxId, shard: number, operation: KvOperation): Call {
    const told = kvModel.describeInput(operation);
    this.world.act(`${client}: ${told}, in shard ${shard}`, {
      kind: 'perform', boxes: [client], value: told,
    });
    return this.world.call(client, 'perform', {shard, operation});
  }

  /** The same, and waits until it is done. */
  async perform(client: BoxId, shard: number, operation: KvOperation): Promise<void> {
    const call = this.begin(client, shard, operation);
    await this.ends(call);
  }

  /** The test stands in a client's place, and asks the group that has the shard. */
  async command(shard: number, operation: KvOperation): Promise<void> {
    const holder = (): BoxId | null => this.ledger.shards[shard]!.holder;
    this.mayOwe = 'shards/mover.moveShard';
    await this.runUntil(() => holder() !== null, {
      withinMs: DONE_WITHIN_MS, what: `group that serves shard ${shard}`,
    });
    await this.byHand.command({serial: ++this.commands, shard, at: holder()!},
      operation);
  }

  /** Waits until a client or a mover has done what it was asked for. */
  async ends(call: Call, withinMs = DONE_WITHIN_MS): Promise<void> {
    const {box} = call;
    const isMover = this.movers.includes(box);
    this.mayOwe = isMover ? 'shards/mover.changeTo' : 'shards/shard-client.perform';
    await this.runUntil(() => call.done, {
      withinMs,
      what: isMover ? `configuration ${this.wantedNumbers.get(call)} from ${box}`
        : `answer to ${box}`,
      explain: () => {
        const origin = this.circling.originAt(box);
        return origin === undefined ? {} : {origin};
      },
    });
  }

  protected override get suspects(): readonly string[] {
    return [this.mayOwe];
  }

  /**
   * A mover begins to lead to the configuration after the last that is known. These shards have
   * other groups in it.
   */
  beginMove(mover: BoxId, moves: Readonly<Record<number, BoxId>>): Call {
    const {current, next} = this.ledger.configurations;
    const last = next ?? current;
    const shards = last.shards.map((group, shard) => moves[shard] ?? group);
    const wanted = {number: last.number + 1, shards};
    this.world.act(`${mover} is asked to change to ` +
      `${inWords(wanted)}`, {kind: 'change', boxes: [mover]});
    return this.callMover(mover, 'changeTo', wanted);
  }

  private callMover(mover: BoxId, method: string, given: object): Call {
    const {current, next} = this.ledger.configurations;
    const call = this.world.call(mover, method, given);
    this.wantedNumbers.set(call, (next ?? current).number + 1);
    return call;
  }

  /** The same, and waits until it has been done. */
  async move(mover: BoxId, moves: Readonly<Record<number, BoxId>>): Promise<void> {
    await this.ends(this.beginMove(mover, moves));
  }

  /** A mover begins to spread the shards over these groups, as `place` says. */
  beginSpread(mover: BoxId, groups: readonly BoxId[]): Call {
    this.world.act(`${mover} spreads the shards over ${groups.join(' ')}`, {
      kind: 'spread', boxes: [mover],
    });
    return this.callMover(mover, 'spread', {groups});
  }

  /** The same, and waits until it has been done. */
  async spread(mover: BoxId, groups: readonly BoxId[]): Promise<void> {
    await this.ends(this.beginSpread(mover, groups));
  }

  /** A client that waits for a shard leaves some time between its questions. @throws LabFailure */
  expectFewQuestions(client: BoxId, {forMs}: {readonly forMs: number}): Promise<void> {
    return expectPatience(this.asked, () => this.runFor(forMs), {
      client, forMs, asks: 'asked a group', waitsFor: 'a shard that is on its way',
      function: 'shards/shard-client.perform',
    });
  }

  /** Lets time pass until a group's answer to this client is held back. */
  async answerIsHeld(client: BoxId): Promise<void> {
    this.mayOwe = 'shards/shard-client.perform';
    await this.runUntil(() => this.held({type: 'Done', to: client}).length > 0, {
      withinMs: DONE_WITHIN_MS, what: `request from ${client} to a group`,
    });
  }

  /** Waits for a crash that `crashAfter` has arranged. A wrong mover may never get that far. */
  async moverHasCrashed(mover: BoxId, what: string): Promise<void> {
    this.mayOwe = 'shards/mover.changeTo';
    await this.runUntil(() => !this.isUp(mover), {withinMs: DONE_WITHIN_MS, what});
  }

  /** Lets time pass until an answer to this mover is held back. A wrong mover may never ask. */
  async moverIsKeptWaiting(mover: BoxId): Promise<void> {
    this.mayOwe = 'shards/mover.changeTo';
    await this.runUntil(() => this.held({to: mover}).length > 0, {
      withinMs: DONE_WITHIN_MS, what: `request from ${mover} for the next step of its move`,
    });
  }

  /** Lets time pass until a client has asked very often, or for minutes. Returns the time in ms. */
  async letAskInVain(client: BoxId): Promise<number> {
    const {nowMs: sinceMs, asked} = this;
    const enough = asked.of(client) + OUTAGE.questions;
    await this.world.run(sinceMs + OUTAGE.msMost, () => asked.of(client) >= enough);
    return this.nowMs - sinceMs;
  }

  whatAllDid(): readonly Fact[] {
    const {configurations: {current, next}, shards} = this.ledger;
    const moving = shards.filter(({holder}) => holder === null).map(({shard, from}) =>
      ({who: from ?? '', what: `has frozen shard ${shard}, and nobody has taken it over`}));
    return [
      {
        who: REGISTER,
        what: `holds ${inWords(current)}${next === null ? '' : `, and next ${inWords(next)}`}`,
      },
      ...moving, ...this.waiting.facts, ...this.groupServers.whatAllDid(),
    ];
  }

  /** How a failure draws them. */
  get rows() {
    const {shards, configurations: {current, next}} = this.ledger;
    const some = (which: (one: LedgerShard) => boolean): string =>
      shards.filter(which).map(({shard}) => shard).join(' ') || '-';
    return this.servers.map(id => ({
      id, role: !this.isUp(id) ? 'crashed' : id === REGISTER ? 'register'
        : this.groups.includes(id) ? 'group' : this.movers.includes(id) ? 'mover' : 'client',
      ...id === REGISTER
        ? {cells: {current: inWords(current), next: next === null ? '-' : inWords(next)}} : {},
      ...this.groups.includes(id) ? {cells: {
        serves: some(({holder}) => holder === id),
        'has frozen': some(({from, isKept}) => from === id && isKept),
      }} : {},
    }));
  }
}

/**
 * The test in the place of movers and clients: it asks groups by itself, in any order.
 *
 * What they answer is judged by the rules that hold always.
 * Read next: group-rules.ts.
 */
import type {Answered, Asked, Question} from '../../guests/shards/messages';
import type {BoxId} from '../../host/box';
import type {Json} from '../../host/json';
import type {KvOperation} from '../../raft/kv-messages';
import {LabFailure} from '../../world/lab-failure';
import type {World} from '../../world/world';

/** A shard, a group that is to do something with it, and for which configuration. */
export interface Order {
  readonly shard: number;
  readonly at: BoxId;
  readonly number: number;
}

export class AskedByHand {
  private questions = 0;
  private readonly answers = new Map<string, Answered>();

  constructor(private readonly world: World) {
    world.observe({effect: (_box, effect) => {
      if (effect.kind !== 'send') return;
      const message = Object(JSON.parse(effect.message)) as Answered;
      this.answers.set(message.id, message);
    }});
  }

  /** A client's command. The same serial again is the same command; null stands for no session. */
  async command(
    {client = 'C1', clientId = client, serial, shard = 0, at}: {
      readonly client?: BoxId; readonly serial: number | null; readonly shard?: number;
      readonly at: BoxId;
      /** For more clients than the world has boxes. */
      readonly clientId?: string;
    },
    operation: KvOperation,
  ): Promise<void> {
    const session = serial === null ? null : {clientId, serial};
    await this.ask(client, at, {type: 'Do', shard, session, operation});
  }

  /** Resolves to the shard as the group hands it on. */
  async freeze({shard, at, number}: Order): Promise<Json> {
    const answer = await this.ask('M1', at, {type: 'Freeze', shard, number});
    return answer?.type === 'Frozen' ? answer.data : null;
  }

  async install({shard, at, number}: Order, data: Json): Promise<void> {
    await this.ask('M1', at, {type: 'Install', shard, number, data});
  }

  async drop({shard, at, number}: Order): Promise<void> {
    await this.ask('M1', at, {type: 'Drop', shard, number});
  }

  /** All four steps, one after the other. Returns what was handed on. */
  async move(order: Omit<Order, 'at'>, from: BoxId, to: BoxId): Promise<Json> {
    const data = await this.freeze({...order, at: from});
    await this.install({...order, at: to}, data);
    await this.drop({...order, at: from});
    return data;
  }

  /** The memory of a group holds this text no more. @throws LabFailure */
  async expectForgotten(group: BoxId, text: string, {isClientId = false} = {}): Promise<void> {
    const call = this.world.call(group, 'wholeState', {});
    await this.world.run(this.world.nowMs);
    if (call.value?.includes(text) !== true) return;
    throw new LabFailure({
      kind: 'cost', rule: 'forgets-what-left',
      claim: `${group} still remembers "${text}", which was in a shard that it has dropped — a ` +
        'shard that has left must not take up memory.',
      functions: ['shards/shard-server.drop', 'shards/shard-server.freeze'],
      ...isClientId ? {
        hint: 'Where does a group keep its sessions, and which of them go when a shard is dropped?',
      } : {},
    });
  }

  private async ask(from: BoxId, to: BoxId, question: Question): Promise<Answered | undefined> {
    const asked: Asked = {...question, id: `test ${++this.questions}`};
    this.world.deliver(from, to, JSON.stringify(asked));
    await this.world.run(this.world.nowMs);
    return this.answers.get(asked.id);
  }
}

/**
 * A random world: clients write and read, groups join and leave, and movers crash or stand still.
 * Then all goes on, and every shard is read.
 *
 * Read next: shards.ts.
 */
import type {BoxId} from '../../host/box';
import type {KvOperation} from '../../raft/kv-messages';
import type {Scene} from '../../scenario/definition';
import type {Call} from '../../world/calls';
import type {GroupServers} from './group-servers';
import type {Shards} from './shards';
import {passTime} from '../../scenario/scale';

type Troubled = Pick<Scene, 'chance' | 'allows' | 'variation' | 'world'> & {
  readonly shards: Shards; readonly groupServers: GroupServers;
};

const TURN_MS_MOST = 40;
const ENDS_WITHIN_MS = 20_000;
const KEYS: readonly string[] = ['x', 'y'];

export async function movesInTrouble(
  scene: Troubled, {forMs}: {readonly forMs: number},
): Promise<void> {
  const {shards, variation} = scene;
  const trouble = new Trouble(scene);
  const endMs = shards.nowMs + forMs;
  while (shards.nowMs < endMs) await trouble.turn();
  if (variation.isVaried) await trouble.outage();
  shards.calm();
  await trouble.end();
  for (const shard of shards.current.keys()) {
    for (const key of KEYS) {
      await shards.perform(shards.clients[0]!, shard, {op: 'get', key: variation.key(key)});
    }
  }
}

/** All groups but one leave and are switched off. Clients still know where the shards were. */
export async function retireGroups({shards, chance, variation}: Troubled): Promise<void> {
  const [last = '', ...leaving] = chance.shuffle(shards.groups);
  await shards.spread(shards.movers[0]!, [last]);
  shards.switchOff(...leaving);
  for (const shard of shards.current.keys()) {
    const client = shards.clients[shard % shards.clients.length]!;
    await shards.perform(client, shard, {op: 'append', key: variation.key('x'), value: 'z'});
  }
}

class Trouble {
  /** The last call of each client and mover. */
  private readonly calls = new Map<BoxId, Call>();
  private readonly down = new Set<BoxId>();
  private readonly still = new Set<BoxId>();

  constructor(private readonly scene: Troubled) {}

  /** Some time passes, and whoever has nothing to do is asked for something. */
  async turn(): Promise<void> {
    const {calls, scene} = this;
    const {shards, chance} = scene;
    await shards.runFor(chance.between(1, TURN_MS_MOST));
    for (const client of shards.clients) {
      if (!this.isFree(client)) continue;
      const shard = chance.between(0, shards.current.length - 1);
      calls.set(client, shards.begin(client, shard, this.operation()));
    }
    const mover = chance.pick(shards.movers);
    if (chance.happens(0.15)) await this.disturb(mover);
    if (scene.groupServers.areWanted) await this.disturbServers();
    if (this.down.has(mover) || this.still.has(mover) || !this.isFree(mover)) return;
    const some = shards.groups.filter(() => chance.happens(0.6));
    calls.set(mover, shards.beginSpread(mover, some.length === 0 ? shards.groups : some));
  }

  /** A group is cut off for as long as the world's scale says, while others wait for it. */
  async outage(): Promise<void> {
    const {shards, chance, variation, world} = this.scene;
    shards.isolate(chance.pick(shards.groups));
    await passTime(world, variation.scale.outageMs);
    shards.heal();
  }

  /** All go on, and end what they have begun. */
  async end(): Promise<void> {
    const {down, still, scene: {shards, groupServers}} = this;
    await groupServers.restartAll();
    if (down.size > 0) await shards.restart(...down);
    if (still.size > 0) await shards.resume(...still);
    for (const mover of shards.movers) await this.ends(mover);
    // Clients wait for what a mover has left half done.
    await shards.move(shards.movers[0]!, {});
    for (const client of shards.clients) await this.ends(client);
  }

  private isFree(box: BoxId): boolean {
    return this.calls.get(box)?.done !== false;
  }

  private operation(): KvOperation {
    const {chance, variation} = this.scene;
    const key = variation.key(chance.pick(KEYS));
    if (chance.happens(0.5)) return {op: 'append', key, value: 'a'};
    if (chance.happens(0.6)) return {op: 'get', key};
    return chance.pick<KvOperation>([
      {op: 'set', key, value: variation.text('s')}, {op: 'delete', key},
      {op: 'compareAndSet', key, expected: null, value: 'c'},
    ]);
  }

  /** A mover that does something stops, and one that has stopped goes on. */
  private async disturb(mover: BoxId): Promise<void> {
    const {calls, down, still, scene: {shards, chance, allows}} = this;
    if (down.delete(mover)) return shards.restart(mover);
    if (still.delete(mover)) return shards.resume(mover);
    if (this.isFree(mover)) return;
    if (allows('crash') && chance.happens(0.5)) {
      shards.crash(mover);
      calls.delete(mover);
      down.add(mover);
    } else if (allows('pause')) {
      shards.pause(mover);
      still.add(mover);
    }
  }

  /** At most one server of all is down, so every group can go on. */
  private async disturbServers(): Promise<void> {
    const {chance, allows, groupServers} = this.scene;
    if (allows('crash') && chance.happens(0.04)) await groupServers.disturb(chance);
  }

  private async ends(box: BoxId): Promise<void> {
    const call = this.calls.get(box);
    if (call !== undefined) await this.scene.shards.ends(call, ENDS_WITHIN_MS);
  }
}

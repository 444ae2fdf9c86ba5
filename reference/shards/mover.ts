/**
 * A mover: it leads the cluster from one configuration to the next.
 *
 * Promises: no acknowledged write is lost, whenever a mover crashes. Another one finishes its work.
 * Two of them may be running at the same time.
 * Does not: decide who gets which shard; see placement.ts.
 * Read next: shard-client.ts.
 */
import type {Register} from '#solution/shards/lock';
import type {GroupId} from '#solution/shards/placement';
import type {Configuration, ShardData} from '#solution/shards/shard-server';

/** The value of the register, which all can read. */
export type Configurations = {
  /** Clients go by this one. */
  readonly current: Configuration;
  /** The one that movers are working towards; null if nothing is to be done. */
  readonly next: Configuration | null;
};

/** The mover that your functions run for. When it crashes, it forgets everything. */
export interface Mover {
  readonly configurations: Register<Configurations>;
  /** Each of these asks a group, again and again until it answers. See shard-server.ts. */
  freeze(group: GroupId, shard: number, number: number): Promise<ShardData | null>;
  install(group: GroupId, shard: number, number: number, data: ShardData): Promise<void>;
  drop(group: GroupId, shard: number, number: number): Promise<void>;
}

/** A shard that changes its group in configuration `number`. */
export interface Move {
  readonly shard: number;
  readonly from: GroupId;
  readonly to: GroupId;
  readonly number: number;
}

/**
 * Resolves when the current configuration has the number of `wanted`, or a later one.
 *
 * `wanted` has the number that follows the last configuration which the register named a moment
 * ago. Somebody else may have begun with another one of that number: then that one is carried out,
 * and this one is not.
 *
 * A configuration is made known as `next` before anything moves, and as `current` when all of its
 * shards have arrived and no group keeps one that has left.
 *
 * Danger: M1 makes configuration 2 current, and crashes before shard 0 has arrived at G2. M2 reads
 * that nothing is to be done, and in configuration 3 it moves shard 0 on, from G2 to G3.
 */
export async function changeTo(mover: Mover, wanted: Configuration): Promise<void> {
  const {configurations} = mover;
  for (;;) {
    const {value: {current, next}, version} = await configurations.read();
    if (current.number >= wanted.number) return;
    if (next === null) {
      await configurations.write({current, next: wanted}, version);
      continue;
    }
    for (const [shard, to] of next.shards.entries()) {
      const from = current.shards[shard]!;
      if (from !== to) await moveShard(mover, {shard, from, to, number: next.number});
    }
    await configurations.write({current: next, next: null}, version);
  }
}

/**
 * Moves one shard. Another mover may have begun with it, or have finished it long ago.
 *
 * Danger: a crash can come after each line of this function. Where is the shard then?
 */
export async function moveShard(mover: Mover, {shard, from, to, number}: Move): Promise<void> {
  const data = await mover.freeze(from, shard, number);
  if (data === null) return;
  await mover.install(to, shard, number, data);
  await mover.drop(from, shard, number);
}

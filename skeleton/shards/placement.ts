/**
 * Which group serves which shard, when groups join and leave.
 *
 * Promises: everyone computes the same placement, and no shard moves unless it must.
 * Does not: move anything. That is the mover's work.
 * Read next: shard-server.ts.
 */
import {todo} from '#raft';

/** 'G1', 'G2' and so on. */
export type GroupId = string;

/** The group of each shard: shard 0 first. */
export type Placement = readonly GroupId[];

/**
 * Spreads the shards over these groups, of which there is at least one.
 *
 * - Each group has as many shards as any other, or one more or less.
 * - As few shards as possible change their group.
 * - The order of `groups` makes no difference: everyone computes the same placement.
 */
export function place(before: Placement, groups: readonly GroupId[]): Placement {
  // TODO(lab 11): who has lost a group, who has too many shards, and who too few?
  return todo(11, 'place', before, groups);
}

/**
 * Which group serves which shard, when groups join and leave.
 *
 * Promises: everyone computes the same placement, and no shard moves unless it must.
 * Does not: move anything. That is the mover's work.
 * Read next: shard-server.ts.
 */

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
  const after: (GroupId | null)[] = before.map(group => groups.includes(group) ? group : null);
  const shardsOf = (group: GroupId): number => after.filter(one => one === group).length;
  for (;;) {
    const byShards = [...groups].sort((a, b) => shardsOf(a) - shardsOf(b) || (a < b ? -1 : 1));
    const least = byShards[0]!;
    const most = byShards.at(-1)!;
    const homeless = after.indexOf(null);
    if (homeless === -1 && shardsOf(most) - shardsOf(least) <= 1) return after as Placement;
    after[homeless === -1 ? after.indexOf(most) : homeless] = least;
  }
}

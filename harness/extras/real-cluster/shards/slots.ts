/**
 * Shards of a real cluster: each is a range of the slots into which Redis divides all keys.
 *
 * Read next: groups.ts, for who serves them.
 */
import {slotOf} from '../redis/ask-store';
import type {SlotOwner} from '../redis/command';

export const SHARDS = 12;
const SLOTS = 16_384;

export function shardOfKey(key: string): number {
  return Math.floor(slotOf(key) * SHARDS / SLOTS);
}

function firstSlotOf(shard: number): number {
  return Math.ceil(shard * SLOTS / SHARDS);
}

/** Shards that are neighbours make one range. */
export function slotsOf(shards: readonly number[]): SlotOwner['slots'] {
  const ranges: [first: number, last: number][] = [];
  for (const shard of shards) {
    const [first, last] = [firstSlotOf(shard), firstSlotOf(shard + 1) - 1];
    const before = ranges.at(-1);
    if (before?.[1] === first - 1) before[1] = last;
    else ranges.push([first, last]);
  }
  return ranges;
}

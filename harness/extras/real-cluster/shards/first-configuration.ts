/**
 * The configuration in which a new cluster begins: each group has a run of shards, G1 the first.
 *
 * Promises: it does not depend on the student's `place`, so the handout can name shards and groups.
 * Read next: groups-folder.ts, which keeps it for later starts.
 */
import type {Configuration} from '../../../guests/shards/messages';
import {SHARDS} from './slots';

export function firstConfiguration(groups: readonly string[]): Configuration {
  const groupOf = (shard: number): string => groups[Math.floor(shard * groups.length / SHARDS)]!;
  return {number: 1, shards: Array.from({length: SHARDS}, (_, shard) => groupOf(shard))};
}

/**
 * Other ways to the start of this lab's stories: the lock was held, or the shard has been away.
 *
 * Read next: harness/scenario/past.ts.
 */
import type {AskedByHand} from '../../harness/protocols/shards/by-hand';
import type {Locks} from '../../harness/protocols/shards/locks';
import type {Past} from '../../harness/scenario';

const LEASE_MS = 1_000;

export const LOCK_WAS_HELD: readonly Past<{readonly locks: Locks}>[] = [
  {
    told: 'C1 and C2 had both held the lock, and had given it back',
    play: async ({locks}) => {
      for (const client of ['C1', 'C2']) {
        await locks.acquire(client, {withinMs: 2 * LEASE_MS});
        await locks.giveBack(client);
      }
    },
  },
  {
    told: 'C1 had held the lock until its lease was over, and its id was still in the register',
    play: async ({locks}) => {
      await locks.acquire('C1', {withinMs: LEASE_MS});
      await locks.runFor(2 * LEASE_MS);
    },
  },
];

/** For stories in which shard 0 does not move. */
export const SHARD_WAS_AWAY: Past<{readonly byHand: AskedByHand}> = {
  told: 'shard 0 had moved to G2, and back to G1',
  play: async ({byHand}) => {
    await byHand.move({shard: 0, number: 2}, 'G1', 'G2');
    await byHand.move({shard: 0, number: 3}, 'G2', 'G1');
  },
};

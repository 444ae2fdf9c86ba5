/**
 * Messages between registers, groups, movers and clients. The given halves make and read them.
 *
 * Read next: questions.ts, which asks and waits.
 */
import type {Json, KvCommand} from '#raft';
import type {Configurations} from '#solution/shards/mover';
import type {Configuration, ShardReply} from '#solution/shards/shard-server';

export type {Configuration, Configurations};

/** Each question has an id, which its answer carries. */
export type Question =
  | {readonly type: 'Read'}
  | {readonly type: 'Write'; readonly value: Json; readonly version: number}
  | ({readonly type: 'Do'; readonly shard: number} & KvCommand)
  | {readonly type: 'Freeze'; readonly shard: number; readonly number: number}
  | {
    readonly type: 'Install'; readonly shard: number; readonly number: number;
    readonly data: Json;
  }
  | {readonly type: 'Drop'; readonly shard: number; readonly number: number};

export type Answer =
  /** The value in the register, and since when it stands there. */
  | {
    readonly type: 'Stands'; readonly value: Json; readonly version: number;
    readonly ageMs: number;
  }
  | {readonly type: 'Written'; readonly isWritten: boolean}
  | ({readonly type: 'Done'} & ShardReply)
  | {readonly type: 'Frozen'; readonly data: Json}
  | {readonly type: 'Installed'}
  | {readonly type: 'Dropped'};

export type Asked = Question & {readonly id: string};
export type Answered = Answer & {readonly id: string};
export type ShardsMessage = Asked | Answered;

/** The box of the register that holds the configurations, or the holder of the lock. */
export const REGISTER = 'R';

/** Settings that every box is told at boot. */
export interface ShardsSettings {
  /** The value in the register at the beginning. */
  readonly first: Json;
  /** All schedules are tried, and a state must not depend on the time. */
  readonly isSearched: boolean;
}

/** The time that `acquire` resolved to, by the client's clock, and how long it is until then. */
export type Lease = {readonly untilMs: number; readonly leftMs: number};

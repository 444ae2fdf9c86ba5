/**
 * A client: it finds the group that serves a shard, even while the shard moves.
 *
 * Promises: a command is done once, however often it was asked for.
 * Read next: labs/11-shards/README.md, for the real cluster.
 */
import {todo} from '#raft';
import type {KvCommand, KvOperation, KvOutcome} from '#raft';
import type {Register} from '#solution/shards/lock';
import type {Configurations} from '#solution/shards/mover';
import type {GroupId} from '#solution/shards/placement';
import type {Configuration, ShardReply} from '#solution/shards/shard-server';

/** The client that your class runs for. */
export interface ClientSide {
  /** The name of this life of the client. No other client has it, and no other life. */
  readonly id: string;
  readonly configurations: Pick<Register<Configurations>, 'read'>;
  /**
   * Asks a group once. Resolves to null if no answer comes in time: the command may have been done,
   * or not, or may still be done.
   */
  ask(group: GroupId, shard: number, command: KvCommand): Promise<ShardReply | null>;
  wait(durationMs: number): Promise<void>;
}

export class ShardClient {
  // Add any fields that you need.

  /** Called once in each life of a client. */
  constructor(protected readonly side: ClientSide) {}

  /**
   * Resolves to the outcome, when the command has been done. A client has one operation in progress
   * at a time.
   *
   * While a shard moves, no group serves it: ask again, but let some milliseconds pass. You may ask
   * any group, even the one that `next` names: it refuses as long as it has not got the shard. The
   * register need not be read for each operation, because most of the time nothing moves.
   *
   * A group that has handed on all of its shards may be switched off, and never answer again.
   *
   * Danger: G1 does the command, and its answer is lost. Then the shard moves to G2, and G2 is
   * asked the same.
   */
  async perform(shard: number, operation: KvOperation): Promise<KvOutcome> {
    // TODO(lab 11): whom do you ask, and what do you make of each answer, or of none?
    return todo(11, 'ShardClient.perform', shard, operation);
  }
}

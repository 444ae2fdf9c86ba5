/**
 * The state machine of a group: it serves some shards, and hands others on.
 *
 * A group is several servers that agree on the order of all commands. Each of them runs these
 * functions, so the same commands must lead to the same memory on all of them.
 * Promises: a shard is served by one group at a time, and a command is done once, even if its shard
 * moves meanwhile.
 * Does not: send anything, or know who asks.
 * Read next: harness/raft/kv-messages.ts, for commands and outcomes; mover.ts, which says what the
 * group has to do.
 */
import {todo} from '#raft';
import type {KvCommand, KvOperation, KvOutcome} from '#raft';
import type {GroupId, Placement} from '#solution/shards/placement';

/** The group of each shard. Each configuration has the number that follows that of the last. */
export type Configuration = {readonly number: number; readonly shards: Placement};

/** Keys with their values. */
export type Values = {[key: string]: string};

/** All that another group needs to go on with a shard. */
export type ShardData = Contents;

/** The contents of a shard. They are yours: add the fields that you need, as plain JSON. */
interface Contents {
  readonly values: Values;
}

/**
 * All that a group remembers. Add any fields that you need. It is plain JSON: objects, arrays,
 * strings and numbers, but no Map and no Set.
 */
interface Memory {
  readonly shards: {data: Contents | null}[];
}

/** The group that your functions run for. */
export interface Group {
  readonly id: GroupId;
  /** Yours to change. */
  readonly memory: Memory;
  /** Carries out an operation on `values`, which it changes, and returns the outcome. */
  perform(values: Values, operation: KvOperation): KvOutcome;
}

/** It was done, once; or this group does not serve the shard now. */
export type ShardReply = {readonly ok: true; readonly outcome: KvOutcome} | {readonly ok: false};

/** The memory of a group at the beginning. Its shards in the first configuration are empty. */
export function startGroup(id: GroupId, {number, shards}: Configuration): Memory {
  // TODO(lab 11): which shards does it serve, and what will it have to know of each?
  return todo(11, 'startGroup', id, {number, shards});
}

/**
 * A client's command for a key of this shard.
 *
 * A client asks again if no answer comes, and it may be another group that gets the second request.
 * `session` tells a command from all others of its client: a command with the same serial, or an
 * earlier one, was done already. The client of an earlier one does not wait any more, so any
 * outcome will do. A command without a session is done each time.
 */
export function handleCommand(group: Group, shard: number, command: KvCommand): ShardReply {
  // TODO(lab 11): is the shard here, and is the command new?
  return todo(11, 'handleCommand', group, shard, command);
}

/**
 * Stops serving a shard, because in configuration `number` another group has it. Returns all that
 * the other group needs.
 *
 * A mover asks again if no answer comes, and another mover may ask the same: until the shard is
 * dropped, each of them is told the same. It returns null if there is nothing to hand on any more,
 * since the shard was dropped, or since a later configuration has begun.
 *
 * Danger: the request was delayed for a long time. In configuration 5 the shard has come back, and
 * the group is asked to freeze it for configuration 4.
 */
export function freeze(group: Group, shard: number, number: number): ShardData | null {
  // TODO(lab 11): who may write to the shard now? And who asks: the first mover, the second, or
  // one that is late?
  return todo(11, 'freeze', group, shard, number);
}

/**
 * Takes a shard over, and serves it from now on, as configuration `number` says.
 *
 * Danger: the request comes twice, and a client has written something in between.
 */
export function install(group: Group, shard: number, number: number, data: ShardData): void {
  // TODO(lab 11): has the group seen this request, or a later one, before?
  return todo(11, 'install', group, shard, number, data);
}

/**
 * Forgets the keys and values of a shard that this group has frozen for configuration `number`. By
 * now the other group has it.
 *
 * Danger: this request, too, may come late, or twice.
 */
export function drop(group: Group, shard: number, number: number): void {
  // TODO(lab 11): what may be forgotten, and what has to be remembered?
  return todo(11, 'drop', group, shard, number);
}

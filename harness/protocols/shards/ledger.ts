/**
 * Where each shard is, what was written into it, and which configuration is the current one.
 *
 * Promises: it goes by what was done, in the order in which it was done, and believes no group.
 * Read next: group-rules.ts and mover-rules.ts, which judge by it.
 */
import type {Configuration, Configurations} from '../../guests/shards/messages';
import type {BoxId} from '../../host/box';
import {kvModel} from '../../linearizability/kv-model';
import type {KvState} from '../../linearizability/kv-model';
import {REFUSED, UNKNOWN} from '../../linearizability/model';
import type {KvCommand, KvOperation, KvOutcome, KvSession} from '../../raft/kv-messages';
import type {Fact} from '../../world/lab-failure';

/** A command as it was done for the first time. */
export interface DoneCommand {
  readonly serial: number;
  readonly outcome: KvOutcome;
  /** Later answers to a `get`, which a group may read again. Absent for a write. */
  readonly reread?: Set<KvOutcome>;
  readonly group: BoxId;
  readonly atMs: number;
}

/** A write that arrived again after it was done. It must have changed nothing. */
export interface RepeatedWrite {
  readonly operation: KvOperation;
  readonly fact: Fact;
  /** The value that its key would have if the group had done it again. */
  readonly valueIfDone: KvState;
}

export interface LateOrder {
  readonly order: 'freeze' | 'install' | 'drop';
  readonly fact: Fact;
}

export interface LedgerShard {
  readonly shard: number;
  /** The group that serves it; null while it is on its way. */
  holder: BoxId | null;
  /** The configuration for which it has moved last, and the group that it has left. */
  number: number;
  from: BoxId | null;
  /** When it was frozen there. */
  frozenAtMs: number;
  /** The different data that movers got for this move, as texts. */
  handedOver: readonly string[];
  /** The last request for a configuration that was over, at each group. */
  readonly late: Map<BoxId, LateOrder>;
  /** Whether the group that it has left still has its data. */
  isKept: boolean;
  /** Whether its group has answered a command since the shard arrived. */
  isServedSinceArrival: boolean;
  readonly values: Map<string, KvState>;
  /** The last command that was done for each client. */
  readonly sessions: Map<string, DoneCommand>;
  /** The last repeated write of each key, until a new command uses the key. */
  readonly repeats: Map<string, RepeatedWrite>;
}

export class Ledger {
  configurations: Configurations;
  readonly shards: readonly LedgerShard[];
  /** The highest serial that was done for each client, in any shard. */
  private readonly serialsByClient = new Map<string, number>();

  /** @param now virtual time in ms. */
  constructor(first: Configuration, readonly now: () => number) {
    this.configurations = {current: first, next: null};
    this.shards = first.shards.map((holder, shard) => ({
      shard, holder, number: first.number, from: null, frozenAtMs: 0, isKept: false,
      handedOver: [], late: new Map(), isServedSinceArrival: false,
      values: new Map(), sessions: new Map(), repeats: new Map(),
    }));
  }

  /**
   * Finds the command as it was done before; undefined if it is a new one. It is an earlier one if
   * its client has gone on, in whichever shard: nobody waits for its outcome.
   */
  doneBefore(
    {sessions}: LedgerShard, {session, operation}: KvCommand,
  ): DoneCommand | 'earlier' | undefined {
    if (session === null) return undefined;
    const {clientId, serial} = session;
    const done = sessions.get(clientId);
    const doneSerial = done?.serial ?? -Infinity;
    const hasGoneOn = serial < (this.serialsByClient.get(clientId) ?? -Infinity);
    // A client may give up a `get`, and ask again with a new serial.
    if (serial > doneSerial) return hasGoneOn && operation.op === 'get' ? 'earlier' : undefined;
    return hasGoneOn ? 'earlier' : done;
  }

  /** Carries out a new command, and says whether this outcome is the right one. */
  perform(
    {values, sessions, repeats}: LedgerShard, group: BoxId,
    {session, operation, outcome}: {
      readonly session: KvSession | null; readonly operation: KvOperation;
      readonly outcome: KvOutcome;
    },
  ): boolean {
    const {key} = operation;
    const before = values.get(key) ?? null;
    const isRight = kvModel.step(before, operation, outcome) !== REFUSED;
    const after = kvModel.step(before, operation, UNKNOWN);
    if (after !== REFUSED) values.set(key, after);
    if (isRight) repeats.delete(key);
    if (session !== null) {
      const {clientId, serial} = session;
      this.serialsByClient.set(clientId, Math.max(serial, this.serialsByClient.get(clientId) ?? 0));
      sessions.set(clientId, {
        serial, outcome, group, atMs: this.now(),
        ...operation.op === 'get' ? {reread: new Set()} : {},
      });
    }
    return isRight;
  }

  /** Notes a command that arrived again, if doing it again would change its key. */
  noteRepeat({values, repeats}: LedgerShard, operation: KvOperation, fact: Fact): void {
    const before = values.get(operation.key) ?? null;
    const valueIfDone = kvModel.step(before, operation, UNKNOWN);
    if (valueIfDone === REFUSED || valueIfDone === before) return;
    repeats.set(operation.key, {operation, fact, valueIfDone});
  }

  /** Finds the repeated write that explains a wrong outcome, if the group has done it again. */
  repeatBehind(
    {repeats}: LedgerShard, operation: KvOperation, outcome: KvOutcome,
  ): RepeatedWrite | undefined {
    const repeat = repeats.get(operation.key);
    if (repeat === undefined) return undefined;
    return kvModel.step(repeat.valueIfDone, operation, outcome) === REFUSED ? undefined : repeat;
  }

  /** Says whether a `get` would return this outcome now. */
  isCurrent({values}: LedgerShard, key: string, outcome: KvOutcome): boolean {
    return kvModel.step(values.get(key) ?? null, {op: 'get', key}, outcome) !== REFUSED;
  }

  /** The value of a key, as a reader is told it. */
  valueOf({values}: LedgerShard, key: string): string {
    return kvModel.describeState(values.get(key) ?? null);
  }

  /** Shards whose group differs between these two configurations. */
  movedBetween(one: Configuration, other: Configuration): readonly number[] {
    return one.shards.flatMap((group, shard) => group === other.shards[shard] ? [] : [shard]);
  }
}

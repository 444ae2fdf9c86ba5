/**
 * The contract of lab 12: everything that your files import from '#own-raft'.
 *
 * Promises: no rule of Raft lives here. State, messages, timers and records are yours.
 * Given. You need not change this file.
 * Read next: labs/12-own-raft/README.md.
 */
export {todo} from '../../raft/todo';

/** A name such as 'S1'. */
export type ServerId = string;

/** A message is plain JSON. The kit prints its fields, and gives them no meaning. */
export interface AnyMessage {
  readonly type: string;
}

/**
 * A server acts through its environment. Calls take effect in their order, and a crash may come
 * between any two of them. For time and chance use setTimeout, Date and Math.random as usual.
 *
 * @typeParam Message your messages.
 * @typeParam DiskRecord your records, which are plain JSON.
 */
export interface Environment<Message extends AnyMessage = AnyMessage, DiskRecord = unknown> {
  readonly self: ServerId;
  /** All servers of the cluster, this one included. */
  readonly servers: readonly ServerId[];
  /** A leader sends each follower a message at this interval. */
  readonly heartbeatIntervalMs: number;
  /** Election timeouts lie between this and twice this. */
  readonly electionTimeoutMs: number;
  /** The records that were on the disk at this boot, oldest first. */
  readonly records: readonly DiskRecord[];

  /** Sends a copy of the message. It may be lost, delayed, overtaken or delivered twice. */
  send(to: ServerId, message: Message): void;
  /** Adds a record to the disk. A crash may lose it until the next `sync`. */
  append(record: DiskRecord): void;
  /** Makes all appended records survive a crash. */
  sync(): void;
  /** Replaces all records in one step, which is also synced. */
  rewrite(records: readonly DiskRecord[]): void;
  /**
   * Gives the service a committed command. Indexes rise. You may skip an entry of your own, such
   * as a new leader's empty one, or apply it as null.
   */
  apply(index: number, command: string | null): void;
  /** Replaces the service's state by a snapshot. The service is empty after each boot. */
  restore(index: number, data: string): void;
}

/** Export one as `chosenTiming` from raft.ts, and all tests use it in place of their own. */
export interface ChosenTiming {
  readonly heartbeatIntervalMs: number;
  readonly electionTimeoutMs: number;
  /** The longest election timeout. The default is twice `electionTimeoutMs`. */
  readonly electionTimeoutMaxMs?: number;
}

/**
 * A server says this about itself. Further fields are shown in traces and failures, and change no
 * verdict. With these, a failure also marks the step that went wrong:
 *
 * - `role`: 'follower', 'candidate' or 'leader'.
 * - `votedFor`: a server's name, or null.
 * - `commitIndex`.
 * - `log`: your array of entries, each with a `term` and a `command`. You need not copy it.
 * - `lastIndex`: the index of its last entry. Add this once snapshots shorten the log.
 */
export interface ServerState {
  readonly term: number;
  readonly isLeader: boolean;
  readonly [shown: string]: unknown;
}

/** The kit makes one call at a time, and never from inside a call of yours. */
export interface Server<Message extends AnyMessage = AnyMessage> {
  receive(from: ServerId, message: Message): void;
  /** A leader adds the command to its log and returns its index at once. Others return null. */
  start(command: string): number | null;
  /**
   * `data` is the service's state after `index`, which this server has applied. The log up to
   * there may go. Ignore the call if you have a later snapshot.
   */
  snapshot(index: number, data: string): void;
  /** The kit asks for this after every input. */
  getState(): ServerState;
}

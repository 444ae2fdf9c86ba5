/**
 * Takes a snapshot of all servers while they go on working (Chandy and Lamport, 1985).
 *
 * Servers pass tokens to each other over links. A link leads one way, loses nothing and keeps its
 * order. No two servers can look at their tokens at the same instant, yet a snapshot must hold each
 * token once. A marker makes that possible: a message that separates what was sent before the
 * snapshot from what was sent after it.
 * Promises: servers never wait for a snapshot, and it changes nothing that they do.
 * Does not: send tokens. Servers do that whenever they like, even while a snapshot is taken.
 * Read next: labs/8-global-snapshots/README.md.
 */
import {todo} from '#raft';
import type {ServerId} from '#raft';

/** The name of a snapshot: 'A', 'B', and so on. */
export type SnapshotId = string;

/** What one server adds to a snapshot. The parts of all servers together are the snapshot. */
export interface Part {
  /** How many tokens the server had when the snapshot reached it. */
  readonly tokens: number;
  /**
   * The messages that were in flight to this server, by sender: how many tokens each message
   * brought, the oldest first. `{S1: [3, 1], S2: []}` are two messages from S1, and none from S2.
   */
  readonly underWay: Readonly<Record<ServerId, readonly number[]>>;
}

/** What this server has to remember between two calls. Add any fields that you need. */
interface Memory {
  /** Whether a snapshot has reached this server. */
  isReached: boolean;
}

/** The server that runs your functions. */
export interface TokenServer {
  readonly id: ServerId;
  /** The servers whose links lead to this one. */
  readonly linksFrom: readonly ServerId[];
  /** The servers that this one has a link to. */
  readonly linksTo: readonly ServerId[];
  /** The tokens that it has now. Sending takes some away, which is done for you. */
  tokens: number;
  /** Plain JSON: a Map or a Set is refused. Change it, or put a new one in its place. */
  memory: Memory;
  /** Sends the marker of a snapshot over the link to another server. */
  sendMarker(to: ServerId, snapshot: SnapshotId): void;
  /** Hands over this server's part of a snapshot, once, when it is complete. */
  finish(snapshot: SnapshotId, part: Part): void;
}

/** What a server remembers when it starts. */
export function memoryAtFirst(): Memory {
  return {isReached: false};
}

/**
 * A snapshot begins at this server. Where no link leads to it, its part is complete at once: no
 * marker will come.
 */
export function startSnapshot(server: TokenServer, snapshot: SnapshotId): void {
  // TODO(lab 8): what does the server record, and whom does it tell?
  return todo(8, 'startSnapshot', server, snapshot);
}

/**
 * A message with tokens has arrived. Add them to `server.tokens`, whether a snapshot is being
 * taken or not.
 *
 * @param count how many tokens the message brings.
 */
export function receiveToken(server: TokenServer, from: ServerId, count: number): void {
  // TODO(lab 8): to which snapshots does this message belong?
  return todo(8, 'receiveToken', server, from, count);
}

/**
 * A marker has arrived.
 *
 * Danger: markers of one snapshot come at different times, each over its own link.
 */
export function receiveMarker(server: TokenServer, from: ServerId, snapshot: SnapshotId): void {
  // TODO(lab 8): is it the first marker, or the last, or one in between?
  return todo(8, 'receiveMarker', server, from, snapshot);
}

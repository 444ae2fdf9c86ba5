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
  /** Snapshots that have reached this server, and are not complete here. */
  readonly recordings: Record<SnapshotId, Recording>;
}

interface Recording {
  readonly tokens: number;
  readonly underWay: Record<ServerId, number[]>;
  /** Links whose marker has not come. */
  open: readonly ServerId[];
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
  return {recordings: {}};
}

/**
 * A snapshot begins at this server.
 *
 * It records its own tokens. Before it sends anything else, it sends a marker over each outgoing
 * link. From now on it records what arrives on each incoming link. Where no link leads to it, its
 * part is complete at once: no marker will come.
 */
export function startSnapshot(server: TokenServer, snapshot: SnapshotId): void {
  record(server, snapshot);
  finishIfComplete(server, snapshot);
}

/**
 * A message with tokens has arrived.
 *
 * Add them to `server.tokens`, whether a snapshot is being taken or not. Tokens that were under
 * way belong to the snapshot too.
 *
 * @param count how many tokens the message brings.
 */
export function receiveToken(server: TokenServer, from: ServerId, count: number): void {
  server.tokens += count;
  for (const {open, underWay} of Object.values(server.memory.recordings)) {
    if (open.includes(from)) underWay[from]?.push(count);
  }
}

/**
 * A marker has arrived.
 *
 * - The first marker of a snapshot that has not reached this server yet is the server's cut.
 * - Each marker ends the recording of its link. Anything after it was sent after the sender's cut.
 * - With the last one, this server's part is complete.
 *
 * Danger: markers of one snapshot come at different times, each over its own link.
 */
export function receiveMarker(server: TokenServer, from: ServerId, snapshot: SnapshotId): void {
  const recording = server.memory.recordings[snapshot] ?? record(server, snapshot);
  recording.open = recording.open.filter(link => link !== from);
  finishIfComplete(server, snapshot);
}

/** The snapshot has reached this server. */
function record(server: TokenServer, snapshot: SnapshotId): Recording {
  const {tokens, linksFrom, linksTo, memory: {recordings}} = server;
  const recording = {
    tokens, open: linksFrom, underWay: Object.fromEntries(linksFrom.map(link => [link, []])),
  };
  recordings[snapshot] = recording;
  for (const link of linksTo) server.sendMarker(link, snapshot);
  return recording;
}

/** No marker of it can come any more, so it can be forgotten. */
function finishIfComplete(server: TokenServer, snapshot: SnapshotId): void {
  const {recordings} = server.memory;
  const recording = recordings[snapshot];
  if (recording === undefined || recording.open.length > 0) return;
  const {tokens, underWay} = recording;
  delete recordings[snapshot];
  server.finish(snapshot, {tokens, underWay});
}

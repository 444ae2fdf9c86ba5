/**
 * What a command of a Redis client is: its name, its words, when it may run, and who answers it.
 *
 * Read next: key-commands.ts, connection-commands.ts, server-commands.ts, cluster-commands.ts.
 */
import type {KvOutcome} from '../../../raft/kv-messages';
import type {ServerId} from '../../../raft/messages';
import type {Counters} from './counters';
import type {StoreOperation} from './counting-service';
import type {ProtocolVersion, Reply} from './resp-replies';
import type {Words} from './resp-requests';
import type {StatusNow} from '../server-status';

/** The command with which a server asks its leader for the number of keys. */
export const COUNT_KEYS = 'COUNTKEYS';
/** And that for the keys themselves. */
export const LIST_KEYS = 'LISTKEYS';

/** What came of an operation that this server was asked for. */
export type Asked =
  | {readonly kind: 'done'; readonly outcome: KvOutcome}
  /** Not done here; that one may lead. */
  | {readonly kind: 'moved'; readonly leader: ServerId}
  /**
   * Not done here, and nobody is known to lead. `wasAsked` is set if a follower passed a read on,
   * and the leader gave no value.
   */
  | {readonly kind: 'noLeader'; readonly wasAsked?: true}
  /** Not done here: other servers own the key, and this one leads them. */
  | {readonly kind: 'elsewhere'; readonly address: ServerAddress}
  /** Not done: the key is on its way to other servers. */
  | {readonly kind: 'onItsWay'}
  /** It may be done, or not. */
  | {readonly kind: 'unknown'};

export interface ServerAddress {
  readonly host: string;
  /** For clients. */
  readonly port: number;
  /** For the other servers. */
  readonly serverPort: number;
}

export interface HowToAsk {
  /** A server that does not lead may hand on what the leader says; for reads. */
  readonly throughLeader: boolean;
}

/** Servers that own some slots, and whom clients ask for the keys in them. */
export interface SlotOwner {
  readonly slots: readonly (readonly [first: number, last: number])[];
  /** The one that leads comes first. */
  readonly servers: readonly (readonly [id: ServerId, address: ServerAddress])[];
  /** The term in which it leads. */
  readonly epoch: number;
}

/** Since this process began. */
export interface Counts {
  connections: number;
  requests: number;
  /** Writes that were answered as done. */
  writes: number;
}

/** The server that a client talks to. */
export interface FrontEnd {
  readonly self: ServerId;
  readonly addresses: Readonly<Record<ServerId, ServerAddress>>;
  readonly clusterId: string;
  readonly startedAtMs: number;
  readonly clients: ReadonlySet<Client>;
  readonly counts: Counts;
  readonly counters: Counters;
  status(): StatusNow;
  /** Whom this server takes for the leader, or took last; itself, if it never knew one. */
  leaderKnownLast(): ServerId;
  /** The file with the records: its bytes, and how often it was synced. */
  file(): {readonly bytes: number; readonly syncs: number};
  /** A web browser has connected, or somebody who speaks like one, and was turned away. */
  refusedBrowser(): void;
  ask(operation: StoreOperation, how?: HowToAsk): Promise<Asked>;
  /** Works on a key after all that were asked to before: two that count up are not in the way. */
  inTurn<Result>(key: string, work: () => Promise<Result>): Promise<Result>;
  /** All who own slots. If absent, the servers in `addresses` own all of them. */
  owners?(): readonly SlotOwner[];
  /** Commands that only this kind of server has, by name. */
  readonly ownCommands?: ReadonlyMap<string, Command>;
  /** @throws RefusedRequest if one server cannot answer for all of these keys. */
  expectOneOwner?(keys: readonly string[]): void;
}

/** The connection that a command came on. */
export interface Client {
  readonly id: number;
  readonly address: string;
  readonly localAddress: string;
  readonly connectedAtMs: number;
  /** What was asked last, in lower case. */
  readonly lastCommand: string;
  name: string;
  library: {name: string; version: string};
  version: ProtocolVersion;
  /** It said READONLY: it wants reads answered by servers that do not lead, too. */
  isReadonly: boolean;
  /** After MULTI: how many commands were refused since. */
  transaction: {refused: number} | null;
  /** No more requests are taken, and the connection ends when all replies have left. */
  leave(): void;
}

export interface CommandCall {
  readonly server: FrontEnd;
  readonly client: Client;
  /** Without the command's own name. */
  readonly words: Words;
  /** Whether it has changed something: from then on it can no longer be refused as not done. */
  hasWritten: boolean;
}

/**
 * When it may run beside earlier requests of the same connection that are unanswered: `reads` and
 * `writes` beside their own kind only, so that a client sees its own requests in their order;
 * `alone` after all others; `local` always.
 */
export type CommandKind = 'reads' | 'writes' | 'alone' | 'local';

export interface Command {
  readonly name: string;
  /** The number of words, the name included; at least so many, if negative. */
  readonly arity: number;
  readonly kind: CommandKind;
  /** Which words are keys: the first and the last, counted from the name; 0 and 0 for none. */
  readonly keys?: readonly [first: number, last: number];
  readonly summary: string;
  run(call: CommandCall): Reply | Promise<Reply>;
}

/** The request was wrong, and is answered with an error. */
export class RefusedRequest extends Error {
  override readonly name = 'RefusedRequest';
}

export function wrongNumberOfWords(name: string): RefusedRequest {
  return new RefusedRequest(`ERR wrong number of arguments for '${name}' command`);
}

/** A word whose case does not count. */
export function upper(word: string | undefined): string {
  return (word ?? '').toUpperCase();
}

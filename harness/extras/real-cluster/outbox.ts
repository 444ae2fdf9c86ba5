/**
 * Messages on their way from the driver to the transport: heartbeats go first.
 *
 * A driver lets nothing out before its sync has resolved, and a large value takes long to sync and
 * to send. A leader that is silent meanwhile loses its place (§5.2). So a large message has a turn
 * of the event loop to itself, and between two turns, or while the driver waits for its disk, the
 * last heartbeat is repeated.
 * Promises: what is repeated has left this server before, without its entries. To the others that
 * is a message that the network has delivered twice. A leader whose disk hangs loses its place.
 * Read next: server-process.ts.
 */
import type {Json, ServerId} from '../../raft/messages';
import type {ServerStatus} from './server-status';

const LARGE_CHARACTERS = 100_000;
/** An AppendEntries that is longer carries entries, and is not worth reading. */
const HEARTBEAT_CHARACTERS_MOST = 2_000;
const BEGINNING = '{"type":"AppendEntries",';
/** So long after a driver's own last message its server is taken for stuck. */
const REPEATED_FOR_MS = 10_000;

interface Message {
  readonly to: ServerId;
  readonly message: Json;
}

interface Sent {
  readonly heartbeat: string;
  readonly atMs: number;
}

export interface OutboxParts {
  readonly heartbeatIntervalMs: number;
  readonly status: Pick<ServerStatus, 'role' | 'currentTerm'>;
  now(): number;
  /** Hands a message to the transport. */
  send(to: ServerId, message: Json): void;
}

export class Outbox {
  /** What waits for its turn; the rest of a turn follows its one large message. */
  private waiting: Message[] = [];
  /** The last short AppendEntries to each server, and when the driver last sent it anything. */
  private readonly last = new Map<ServerId, Sent>();

  constructor(private readonly parts: OutboxParts) {}

  start(): this {
    setInterval(() => this.repeatHeartbeats(), this.parts.heartbeatIntervalMs).unref();
    return this;
  }

  /** Messages of the driver keep their order. */
  send(to: ServerId, message: Json): void {
    if (this.waiting.length === 0 && !isLarge(message)) return this.handOver({to, message});
    this.waiting.push({to, message});
    if (this.waiting.length === 1) setImmediate(() => this.sendWaiting());
  }

  /** Whoever has heard nothing for two intervals hears the last heartbeat once more. */
  repeatHeartbeats(): void {
    const {heartbeatIntervalMs, status, now, send} = this.parts;
    if (status.role !== 'leader') return;
    for (const [to, {heartbeat, atMs}] of this.last) {
      const silentMs = now() - atMs;
      if (silentMs < 2 * heartbeatIntervalMs || silentMs > REPEATED_FOR_MS) continue;
      const request = JSON.parse(heartbeat) as {readonly term: number};
      if (request.term === status.currentTerm) send(to, JSON.stringify({...request, entries: []}));
    }
  }

  private sendWaiting(): void {
    const end = 1 + this.waiting.findIndex(({message}) => isLarge(message));
    const now = this.waiting.splice(0, end === 0 ? Infinity : end);
    for (const message of now) this.handOver(message);
    if (this.waiting.length > 0) setImmediate(() => this.sendWaiting());
  }

  private handOver({to, message}: Message): void {
    this.parts.send(to, message);
    if (typeof message !== 'string') return;
    const isShort = message.length <= HEARTBEAT_CHARACTERS_MOST && message.startsWith(BEGINNING);
    const heartbeat = isShort ? message : this.last.get(to)?.heartbeat;
    if (heartbeat !== undefined) this.last.set(to, {heartbeat, atMs: this.parts.now()});
  }
}

function isLarge(message: Json): boolean {
  return typeof message === 'string' && message.length >= LARGE_CHARACTERS;
}

/**
 * Where Redis clients connect, and how what they ask reaches the machine.
 *
 * Promises: a write that may be done is never reported as not done. A refusal that comes at once is
 * a refusal; one that comes later, from a leader that lost its place meanwhile, or none at all, is
 * an unknown outcome, and is said to be one.
 * Read next: client-connection.ts.
 */
import type net from 'node:net';
import type {KvAnswer} from '../../../raft/kv-messages';
import type {ServerId} from '../../../raft/messages';
import {ClientConnection} from './client-connection';
import {COUNT_KEYS, LIST_KEYS} from './command';
import type {Asked, Client, Counts, FrontEnd, HowToAsk, ServerAddress} from './command';
import {Counters} from './counters';
import type {StoreOperation} from './counting-service';
import {LeaderReads} from './leader-reads';
import type {CallAnswer} from '../machine';
import {RequestQueue} from './request-queue';
import type {QueuedRequest} from './request-queue';
import type {ServerStatus, StatusNow} from '../server-status';

/** How long an operation may go without an answer, once the driver has it. */
const ANSWER_WITHIN_MS = 5_000;
/** In parts of that. */
const LOOKS = 10;

export interface FrontEndParts {
  readonly self: ServerId;
  readonly addresses: Readonly<Record<ServerId, ServerAddress>>;
  readonly clusterId: string;
  readonly status: Pick<ServerStatus, 'role' | 'leaderId' | 'currentTerm' | 'now'>;
  readonly answerWithinMs?: number;
  file(): {readonly bytes: number; readonly syncs: number};
  /** Something that a person at the terminal should know. */
  notice(line: string): void;
  /** Hands a request to the driver. */
  request(callId: number, operation: StoreOperation): void;
}

interface Pending {
  readonly operation: StoreOperation;
  readonly askedAtMs: number;
  readonly resolve: (asked: Asked) => void;
}

export class RespFrontEnd implements FrontEnd {
  readonly self: ServerId;
  readonly addresses: Readonly<Record<ServerId, ServerAddress>>;
  readonly clusterId: string;
  readonly startedAtMs = Date.now();
  readonly clients = new Set<Client>();
  readonly counters = new Counters();
  readonly counts: Counts = {connections: 0, requests: 0, writes: 0};
  private readonly pending = new Map<number, Pending>();
  private readonly queue = new RequestQueue();
  /** The term in which requests are under way. */
  private term = 0;
  private answeredAtMs = 0;
  private lastCallId = 0;
  /** By key, the last work that was begun on it. */
  private readonly turns = new Map<string, Promise<unknown>>();
  private hasRefusedBrowser = false;
  private lastLeader: ServerId;
  private readonly leaderReads: LeaderReads;

  constructor(private readonly parts: FrontEndParts) {
    this.self = parts.self;
    this.addresses = parts.addresses;
    this.clusterId = parts.clusterId;
    this.lastLeader = parts.self;
    this.leaderReads = new LeaderReads(parts.addresses);
    const {answerWithinMs = ANSWER_WITHIN_MS} = parts;
    setInterval(() => this.giveUpWaiting(answerWithinMs), answerWithinMs / LOOKS).unref();
  }

  accept(socket: net.Socket): void {
    const client = new ClientConnection(++this.counts.connections, socket, this);
    this.clients.add(client);
    socket.once('close', () => this.clients.delete(client));
  }

  status(): StatusNow {
    return this.parts.status.now();
  }

  leaderKnownLast(): ServerId {
    this.lastLeader = this.parts.status.leaderId ?? this.lastLeader;
    return this.lastLeader;
  }

  file(): {readonly bytes: number; readonly syncs: number} {
    return this.parts.file();
  }

  /** Said once: a browser tries again and again. */
  refusedBrowser(): void {
    if (this.hasRefusedBrowser) return;
    this.hasRefusedBrowser = true;
    const {port} = this.addresses[this.self]!;
    this.parts.notice(`a web browser came to port ${port}, and was turned away: only Redis ` +
      'clients are served');
  }

  /**
   * A server that does not lead is not even asked: its service may refuse, or say nothing until the
   * client asks elsewhere; both are right.
   */
  ask(operation: StoreOperation, how?: HowToAsk): Promise<Asked> {
    const {role, leaderId} = this.parts.status;
    if (role === 'leader') return this.askMachine(operation);
    const isForLeader = isRead(operation) && how?.throughLeader === true;
    if (!isForLeader || !this.isAnother(leaderId)) return Promise.resolve(this.refusal(null));
    return this.answerTo(operation, callId => void this.readThrough(leaderId, operation, callId));
  }

  /** In its turn, when another may lead already. */
  private askMachine(operation: StoreOperation): Promise<Asked> {
    this.freeAfterElection();
    return new Promise(resolve => {
      const refuse = (): void => resolve(this.refusal(null));
      const request: QueuedRequest = {
        characters: lengthOf(operation), refuse,
        begin: () => {
          if (this.parts.status.role !== 'leader') {
            refuse();
            queueMicrotask(() => this.queue.ended(request));
            return;
          }
          void this.answerTo(operation, callId => this.parts.request(callId, operation))
            .then(asked => {
              resolve(asked);
              this.queue.ended(request);
            });
        },
      };
      this.queue.add(request);
    });
  }

  /** What a server was asked in a former term, it may have forgotten. */
  private freeAfterElection(): void {
    const {currentTerm} = this.parts.status;
    if (currentTerm === this.term) return;
    this.term = currentTerm;
    this.queue.forgetUnderWay();
  }

  /** Waits for what `begin` sets going, but not for ever. */
  private answerTo(operation: StoreOperation, begin: (callId: number) => void): Promise<Asked> {
    return new Promise(resolve => {
      const callId = ++this.lastCallId;
      this.pending.set(callId, {operation, askedAtMs: Date.now(), resolve});
      begin(callId);
    });
  }

  async inTurn<Result>(key: string, work: () => Promise<Result>): Promise<Result> {
    const before = this.turns.get(key) ?? Promise.resolve();
    const mine = before.then(work, work);
    this.turns.set(key, mine);
    try {
      return await mine;
    } finally {
      if (this.turns.get(key) === mine) this.turns.delete(key);
    }
  }

  /** The driver has an answer. */
  answered(callId: number, {atOnce, answer}: CallAnswer): void {
    const pending = this.taken(callId);
    this.answeredAtMs = Date.now();
    pending?.resolve(this.meaningOf(answer as KvAnswer, pending.operation, atOnce));
  }

  /** Who leads may change meanwhile: then the client has to ask again, as after an election. */
  private async readThrough(
    leader: ServerId, operation: StoreOperation, callId: number,
  ): Promise<void> {
    const outcome = await this.leaderReads.ask(leader, wordsOf(operation));
    this.taken(callId)?.resolve(
      outcome === undefined ? {kind: 'noLeader', wasAsked: true} : {kind: 'done', outcome});
  }

  /** What waits for this answer, and waits no longer; undefined if it was given up. */
  private taken(callId: number): Pending | undefined {
    const pending = this.pending.get(callId);
    this.pending.delete(callId);
    return pending;
  }

  private meaningOf(answer: KvAnswer, operation: StoreOperation, atOnce: boolean): Asked {
    if (answer.ok) {
      if (!isRead(operation)) this.counts.writes++;
      return {kind: 'done', outcome: answer.outcome};
    }
    if (!atOnce && !isRead(operation)) return {kind: 'unknown'};
    return this.refusal(answer.leaderHint);
  }

  private refusal(hint: ServerId | null): Asked {
    const leader = hint ?? this.parts.status.leaderId;
    if (!this.isAnother(leader)) return {kind: 'noLeader'};
    this.lastLeader = leader;
    return {kind: 'moved', leader};
  }

  /** What a student's server says of its leader may be anything. */
  private isAnother(leader: ServerId | null): leader is ServerId {
    return leader !== null && leader !== this.self && this.addresses[leader] !== undefined;
  }

  /**
   * A leader that is cut off can neither do what it was asked nor say that it will not. If it has
   * answered nothing at all, what still waits for its turn need not try.
   */
  private giveUpWaiting(withinMs: number): void {
    const before = Date.now() - withinMs;
    let hasGivenUp = false;
    for (const [callId, {operation, askedAtMs, resolve}] of this.pending) {
      if (askedAtMs > before) break;
      this.pending.delete(callId);
      hasGivenUp = true;
      resolve({kind: isRead(operation) ? 'noLeader' : 'unknown'});
    }
    if (!hasGivenUp || this.answeredAtMs > before) return;
    for (const request of this.queue.takeWaiting()) request.refuse();
  }
}

function isRead({op}: StoreOperation): boolean {
  return op === 'get' || op === 'countKeys' || op === 'listKeys';
}

/** How a follower asks its leader. */
function wordsOf(operation: StoreOperation): readonly string[] {
  switch (operation.op) {
    case 'countKeys': return [COUNT_KEYS];
    case 'listKeys': return [LIST_KEYS, String(operation.from), String(operation.count)];
    default: return ['GET', operation.key];
  }
}

/** Of its words, in characters. */
function lengthOf(operation: StoreOperation): number {
  let characters = 0;
  for (const word of Object.values(operation) as (string | null)[]) characters += word?.length ?? 0;
  return characters;
}

/**
 * The service above a server of lab 6 or 12: it turns clients' requests into commands for the log.
 *
 * Paper: §2, Figure 1; §7.
 * Promises: every request goes through the log, even a read, and is answered when its command is
 * applied. No command is ever started twice, so the service needs no sessions. Requests that wait
 * together share a command, so a server that is slow to save still keeps up.
 * Read next: plain-map.ts, the state; ../redis/front-end.ts, which asks.
 */
import crypto from 'node:crypto';
import type {KvOutcome} from '../../../raft/kv-messages';
import {cut} from '../../../world/text-layout';
import type {CallAnswer} from '../machine';
import type {StoreOperation} from '../redis/counting-service';
import {PlainMap} from './plain-map';
import {ServerStopped} from './server-stopped';

export interface MapServiceParts {
  /**
   * A snapshot is due after commands of this length, or of the last snapshot's if that is more.
   * It is undefined for a server that takes no snapshots.
   */
  readonly snapshotCharacters: number | undefined;
  /** Resolves to whether the server has taken the command. */
  start(command: string): Promise<boolean>;
  snapshot(index: number, data: string): void;
  answer(callId: number, answer: CallAnswer): void;
}

interface Request {
  readonly callId: number;
  readonly operation: StoreOperation;
}

/** Students' logs store this as JSON, so its form must not change. */
interface MapCommand {
  readonly id: string;
  readonly operations: readonly StoreOperation[];
}

interface Started {
  readonly requests: readonly Request[];
  readonly deadline: NodeJS.Timeout;
  isTaken: boolean;
}

const COMMANDS_UNDER_WAY = 4;
/** A command is longer only if a single request is. */
const COMMAND_CHARACTERS = 50_000;
/** A restarted server applies all commands since its snapshot in one input. */
const COMMANDS_PER_SNAPSHOT_MOST = 5_000;
const APPLIED_WITHIN_MS = 5_000;
const CHARACTERS_SHOWN = 60;
const REFUSAL = {ok: false, leaderHint: null};

export class MapService {
  private readonly map = new PlainMap();
  private readonly waiting: Request[] = [];
  private readonly startedById = new Map<string, Started>();
  /** An earlier life of this server has started commands, too. */
  private readonly life = crypto.randomBytes(6).toString('base64url');
  private commandCount = 0;
  private lastApplied = 0;
  private restoredIndex: number | undefined;
  private snapshotLength = 0;
  private sinceSnapshot = {commands: 0, characters: 0};

  constructor(private readonly parts: MapServiceParts) {}

  request(callId: number, operation: StoreOperation): void {
    this.waiting.push({callId, operation});
    this.startWaiting();
  }

  /** @throws ServerStopped if the server has broken the contract. */
  apply(index: number, text: unknown): void {
    if (!(index > this.lastApplied)) {
      const restore = this.restoredIndex === undefined ? ''
        : `, and had restored a snapshot up to index ${this.restoredIndex}`;
      throw new ServerStopped(`it applied index ${index} after index ${this.lastApplied}` +
        `${restore} — indexes rise, and each is applied once`);
    }
    this.lastApplied = index;
    if (text === null) return;
    const {id, operations} = readCommand(index, text);
    const outcomes = operations.map(operation => this.map.perform(operation));
    this.confirm(id, outcomes);
    this.sinceSnapshot.commands++;
    this.sinceSnapshot.characters += (text as string).length;
    if (this.isSnapshotDue()) this.takeSnapshot();
  }

  /** @throws ServerStopped if the server has broken the contract. */
  restore(index: number, data: unknown): void {
    if (index < this.lastApplied) {
      throw new ServerStopped(`it restored a snapshot of index ${index} after it had applied ` +
        `index ${this.lastApplied} — the service never goes back`);
    }
    if (typeof data !== 'string' || !this.map.restore(data)) {
      throw new ServerStopped(`it restored ${shown(data)} at index ${index} — the data of a ` +
        'snapshot is the string that snapshot was given');
    }
    this.lastApplied = index;
    this.restoredIndex = index;
    this.noteSnapshot(data);
  }

  /** The server has lost its term. A later leader may still commit what it has taken. */
  giveUp(): void {
    for (const [id, {isTaken}] of [...this.startedById]) {
      if (isTaken) this.fail(id, {isCertain: false});
    }
  }

  private startWaiting(): void {
    while (this.waiting.length > 0 && this.startedById.size < COMMANDS_UNDER_WAY) {
      const requests = this.takeRequests();
      const id = `${this.life}-${++this.commandCount}`;
      const deadline = setTimeout(() => this.fail(id, {isCertain: false}), APPLIED_WITHIN_MS);
      const started = {requests, deadline: deadline.unref(), isTaken: false};
      this.startedById.set(id, started);
      const command: MapCommand = {id, operations: requests.map(({operation}) => operation)};
      void this.parts.start(JSON.stringify(command)).then(isTaken => {
        started.isTaken = isTaken;
        if (!isTaken) this.fail(id, {isCertain: true});
      });
    }
  }

  private takeRequests(): readonly Request[] {
    let count = 0;
    let characters = 0;
    for (const {operation} of this.waiting) {
      characters += JSON.stringify(operation).length;
      if (count > 0 && characters > COMMAND_CHARACTERS) break;
      count++;
    }
    return this.waiting.splice(0, count);
  }

  private confirm(id: string, outcomes: readonly KvOutcome[]): void {
    this.finish(id, position =>
      ({atOnce: false, answer: {ok: true, outcome: outcomes[position] ?? null}}));
  }

  private fail(id: string, {isCertain}: {readonly isCertain: boolean}): void {
    this.finish(id, () => ({atOnce: isCertain, answer: REFUSAL}));
  }

  /** Commands of other servers, and those that were given up, have nobody who waits. */
  private finish(id: string, answerAt: (position: number) => CallAnswer): void {
    const started = this.startedById.get(id);
    if (started === undefined) return;
    this.startedById.delete(id);
    clearTimeout(started.deadline);
    for (const [position, {callId}] of started.requests.entries()) {
      this.parts.answer(callId, answerAt(position));
    }
    this.startWaiting();
  }

  private isSnapshotDue(): boolean {
    const {snapshotCharacters} = this.parts;
    if (snapshotCharacters === undefined) return false;
    const {commands, characters} = this.sinceSnapshot;
    return commands >= COMMANDS_PER_SNAPSHOT_MOST ||
      characters >= Math.max(snapshotCharacters, this.snapshotLength);
  }

  private takeSnapshot(): void {
    const data = this.map.snapshot();
    this.noteSnapshot(data);
    this.parts.snapshot(this.lastApplied, data);
  }

  private noteSnapshot(data: string): void {
    this.snapshotLength = data.length;
    this.sinceSnapshot = {commands: 0, characters: 0};
  }
}

function readCommand(index: number, text: unknown): MapCommand {
  try {
    const command = JSON.parse(text as string) as MapCommand;
    if (typeof text === 'string' && Array.isArray(command.operations)) return command;
  } catch {
    // The line below says what is wrong with it.
  }
  throw new ServerStopped(`it applied ${shown(text)} at index ${index} — a command is the string ` +
    'that the kit gave to a leader, or null');
}

function shown(value: unknown): string {
  return cut(JSON.stringify(value), CHARACTERS_SHOWN);
}

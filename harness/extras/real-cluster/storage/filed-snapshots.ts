/**
 * A service whose large snapshots are files: the log, the records and messages hold only names.
 *
 * A state of a million keys takes seconds to write as JSON. Were each server to do that, the leader
 * would be silent meanwhile, and lose its place. But all servers have the same state after the same
 * entry (§5.4.3), so one follower makes the snapshot and the others take it over.
 * Until it is there, many more entries were applied. A log that kept them all would be long, and to
 * rewrite it would hold up the leader. So each server saves them beside the state, as its changes,
 * and the snapshot has both.
 * Promises: small states are left alone: each server takes its own snapshots.
 * Hides: files from the subject, whose service sees its whole state as ever.
 * Read next: snapshot-exchange.ts, outside of the box.
 */
import diagnostics from 'node:diagnostics_channel';
import type {KvAnswer, KvCommand} from '../../../raft/kv-messages';
import type {Command, Json} from '../../../raft/messages';
import type {RaftService, Service} from '../../../raft/service';
import {bytesOfFile, filedIn, indexOfFile} from './snapshot-names';
import type {FiledSnapshot} from './snapshot-names';

/** A smaller snapshot holds a server up for a tenth of a second at most. */
const LARGE_BYTES = 8 * 1024 * 1024;

/** The state of a service, which it changes no more. */
export interface TakenSnapshot {
  readonly index: number;
  readonly state: Json;
}

/** From the box to its process. */
export const TAKEN = 'flotilla:snapshot-taken';

/** From the box to its process, which puts in the content before this returns. */
export const NEEDED = 'flotilla:snapshot-needed';

export interface NeededFile {
  readonly file: string;
  content: Json | undefined;
}

/** An entry that was applied after the state of a snapshot. */
export type Change = {readonly term: number; readonly command: Command};

/** This server is as far as the state in a file, and wants its changes since then saved. */
export interface ReachedSnapshot {
  readonly index: number;
  readonly file: string;
  /** The entries after this index that were applied so far; undefined if some are forgotten. */
  changesAfter(index: number): readonly Change[] | undefined;
}

/** From the box to its process. */
export const REACHED = 'flotilla:snapshot-reached';

/** From the process to the box, on the way of a client's request. */
export type SnapshotOrder =
  /** Whether this server makes snapshots of a large state. */
  | {readonly op: 'makeSnapshots'; readonly key: ''; readonly isMaker: boolean}
  /** This file is the state after the entry at `index`. */
  | {readonly op: 'useSnapshot'; readonly key: ''; readonly index: number; readonly file: string}
  /** With these files, all up to `index` is saved. */
  | {
    readonly op: 'finishSnapshot'; readonly key: ''; readonly index: number;
    readonly files: FiledSnapshot;
  };

type ServiceClass = new (raft: RaftService) => Service;

export function filingService(Inner: ServiceClass): ServiceClass {
  return class extends FilingService {
    constructor(raft: RaftService) {
      super(raft, Inner);
    }
  };
}

class FilingService implements Service {
  private readonly inner: Service;
  private lastIndex = 0;
  /** The index of the latest snapshot that this server has. */
  private snapshotIndex = 0;
  /** The index of the latest state to which changes are being added, or were. */
  private reachedIndex = 0;
  /** The length of the files that the records name, or 0. */
  private filedBytes = 0;
  private isMaker = false;
  private isMaking = false;
  private isRestoring = false;
  /** Everything that was applied since the latest snapshot. */
  private changes: Change[] = [];
  /** A file that is used as soon as this server is as far. */
  private ready: {readonly index: number; readonly file: string} | undefined;

  constructor(private readonly raft: RaftService, Inner: ServiceClass) {
    this.inner = new Inner(this.raftForInner());
  }

  apply(index: number, term: number, command: Command): void {
    this.lastIndex = index;
    this.changes.push({term, command});
    this.inner.apply(index, term, command);
    this.useReady();
  }

  restore(index: number, data: Json): void {
    const files = filedIn(data);
    this.lastIndex = index;
    this.beginBehind(index, files);
    if (files === undefined) this.inner.restore(index, data);
    else this.restoreFiles(files, index);
  }

  private restoreFiles({snapshotFile, changesFile}: FiledSnapshot, through: number): void {
    this.isRestoring = true;
    let index = indexOfFile(snapshotFile);
    this.inner.restore(index, contentOf(snapshotFile));
    const changes = changesFile === undefined ? [] : contentOf(changesFile) as readonly Change[];
    for (const {term, command} of changes) this.inner.apply(++index, term, command);
    if (index !== through) throw new Error(`its snapshot ends at ${index}, not at ${through}`);
    this.isRestoring = false;
  }

  /** The latest snapshot of this server is now that at `index`. */
  private beginBehind(index: number, files: FiledSnapshot | undefined): void {
    this.changes = this.changes.slice(index - this.snapshotIndex);
    this.snapshotIndex = index;
    this.isMaking = false;
    this.filedBytes = files === undefined ? 0 : bytesOfFile(files.snapshotFile) +
      (files.changesFile === undefined ? 0 : bytesOfFile(files.changesFile));
  }

  private changesAfter(index: number): readonly Change[] | undefined {
    const from = index - this.snapshotIndex;
    return from < 0 ? undefined : this.changes.slice(from);
  }

  leadershipEnded(): void {
    this.inner.leadershipEnded();
  }

  handleRequest(asked: KvCommand, respond: (answer: KvAnswer) => void): void {
    const order = asked.operation as KvCommand['operation'] | SnapshotOrder;
    switch (order.op) {
      case 'makeSnapshots':
        this.isMaker = order.isMaker;
        break;
      case 'useSnapshot':
        this.ready = order;
        this.useReady();
        break;
      case 'finishSnapshot':
        this.finish(order.index, order.files);
        break;
      default:
        this.inner.handleRequest(asked, respond);
        return;
    }
    respond({ok: true, outcome: null});
  }

  private raftForInner(): RaftService {
    const {raft} = this;
    const snapshotBytes = (): number | null => this.snapshotBytes();
    const storedBytes = (): number => raft.storedBytes + this.filedBytes;
    return {
      self: raft.self,
      get leaderId() { return raft.leaderId; },
      get snapshotBytes() { return snapshotBytes(); },
      get storedBytes() { return storedBytes(); },
      submit: command => raft.submit(command),
      read: () => raft.read(),
      takeSnapshot: (index, state) => this.takeSnapshot(index, state),
      log: line => raft.log(line),
    };
  }

  /** Only the maker is to take snapshots of a large state, and one at a time. */
  private snapshotBytes(): number | null {
    if (this.isRestoring) return null;
    if (!this.isLarge) return this.raft.snapshotBytes;
    const isDue = this.isMaker && !this.isMaking && this.raft.storedBytes > this.filedBytes;
    return isDue ? this.raft.snapshotBytes : null;
  }

  private get isLarge(): boolean {
    return this.raft.storedBytes + this.filedBytes > LARGE_BYTES;
  }

  private takeSnapshot(index: number, state: Json): void {
    if (this.isRestoring) return;
    if (!this.isLarge) {
      this.beginBehind(index, undefined);
      this.raft.takeSnapshot(index, state);
    } else if (!this.isMaking) {
      this.isMaking = true;
      diagnostics.channel(TAKEN).publish({index, state} satisfies TakenSnapshot);
    }
  }

  private useReady(): void {
    const {ready} = this;
    if (ready === undefined || ready.index > this.lastIndex) return;
    this.ready = undefined;
    if (ready.index <= this.snapshotIndex) {
      // It was on its way while a later one came.
      this.isMaking = false;
      return;
    }
    // After an election, the former maker and the new one may both have made it.
    if (ready.index <= this.reachedIndex) return;
    this.reachedIndex = ready.index;
    diagnostics.channel(REACHED).publish({
      ...ready, changesAfter: index => this.changesAfter(index),
    } satisfies ReachedSnapshot);
  }

  private finish(index: number, files: FiledSnapshot): void {
    if (index <= this.snapshotIndex) return;
    this.beginBehind(index, files);
    this.raft.takeSnapshot(index, files);
  }
}

function contentOf(file: string): Json {
  const needed: NeededFile = {file, content: undefined};
  diagnostics.channel(NEEDED).publish(needed);
  if (needed.content === undefined) throw new Error(`${file} cannot be read`);
  return needed.content;
}

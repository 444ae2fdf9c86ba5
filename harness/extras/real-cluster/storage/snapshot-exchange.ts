/**
 * How the servers share the work of large snapshots: one follower makes them, all others copy them.
 *
 * Promises: while a snapshot is made, the leader and the other followers go on as ever. A server
 * that is told of a snapshot it does not have gets the file first, and the message then.
 * Does not: need any message to arrive. A server that misses a snapshot takes the next one.
 * Read next: filed-snapshots.ts, the half inside of the box.
 */
import type {Json, ServerId} from '../../../raft/messages';
import type {ReachedSnapshot, SnapshotOrder, TakenSnapshot} from './filed-snapshots';
import {membershipOf} from '../server-status';
import type {ServerStatus} from '../server-status';
import type {SnapshotFiles} from './snapshot-files';
import {filedIn} from './snapshot-names';

const APPOINT_EVERY_MS = 1_000;
/** A follower makes snapshots for so long after the leader has named it. */
const APPOINTED_FOR_MS = 5_000;
/**
 * A maker that has acknowledged nothing for so long is replaced: it may be gone, and all logs grow
 * until there is a snapshot. One with a million keys is silent for two seconds of CPU time.
 */
const SILENT_MS_MOST = 20_000;
const INSTALL = '{"type":"InstallSnapshot"';

/** Messages beside those of Raft, which are texts. */
type Told =
  | {readonly snapshots: 'make'}
  | {readonly snapshots: 'made'; readonly index: number; readonly file: string};

export interface SnapshotExchangeParts {
  readonly self: ServerId;
  readonly servers: readonly ServerId[];
  readonly files: SnapshotFiles;
  readonly status: Pick<ServerStatus, 'role' | 'members' | 'now'>;
  folderOf(server: ServerId): string;
  send(to: ServerId, message: Json): void;
  /** Takes a message to the server's driver. */
  deliver(from: ServerId, message: Json): void;
  /** Takes an order into the box. */
  order(order: SnapshotOrder): void;
  failed(error: unknown): void;
}

export class SnapshotExchange {
  private maker: {readonly server: ServerId; matchIndex: number; movedAtMs: number} | undefined;
  private appointedAtMs = -Infinity;
  private isMaker = false;
  private readonly copying = new Set<string>();

  constructor(private readonly parts: SnapshotExchangeParts) {}

  start(): this {
    setInterval(() => this.appoint(), APPOINT_EVERY_MS).unref();
    return this;
  }

  /** A message has come over the network. A promise resolves when a file is here, or is not. */
  receive(from: ServerId, message: Json): Promise<void> | undefined {
    if (typeof message === 'object' && message !== null && 'snapshots' in message) {
      return this.hear(from, message as Told);
    }
    if (typeof message === 'string' && message.startsWith(INSTALL)) {
      return this.receiveSnapshot(from, message);
    }
    this.parts.deliver(from, message);
    return undefined;
  }

  /** This server's own service has handed over its state. */
  async save({index, state}: TakenSnapshot): Promise<void> {
    const {files, send, order, failed} = this.parts;
    try {
      const file = await files.save(index, state);
      order({op: 'useSnapshot', key: '', index, file});
      for (const server of this.otherMembers()) send(server, {snapshots: 'made', index, file});
    } catch (error) {
      failed(error);
    }
  }

  /** The state is here, and the changes since then are added. */
  async finish({index, file, changesAfter}: ReachedSnapshot): Promise<void> {
    const {files, order, failed} = this.parts;
    try {
      const saved = await files.saveChanges(index, changesAfter);
      if (saved === undefined) return;
      const {changesFile} = saved;
      order({
        op: 'finishSnapshot', key: '', index: saved.index,
        files: {snapshotFile: file, changesFile},
      });
    } catch (error) {
      failed(error);
    }
  }

  /** The leader names a follower, again and again; a server alone names itself. */
  private appoint(): void {
    const {servers, status, send} = this.parts;
    if (status.role !== 'leader') {
      this.maker = undefined;
    } else if (servers.length === 1) {
      this.appointedAtMs = performance.now();
    } else {
      const maker = this.chosen(this.otherMembers());
      if (maker !== undefined) send(maker, {snapshots: 'make'});
    }
    this.tellBox();
  }

  /**
   * One that keeps up, and the same one as long as it can be heard: two at once would be many.
   * Undefined while a new leader has heard of nobody: the first that comes to mind may be gone.
   */
  private chosen(followers: readonly ServerId[]): ServerId | undefined {
    const {matchIndex, commitIndex} = this.parts.status.now();
    const now = performance.now();
    const {maker} = this;
    if (maker !== undefined && followers.includes(maker.server)) {
      const index = matchIndex[maker.server] ?? 0;
      if (index > maker.matchIndex || index >= commitIndex) maker.movedAtMs = now;
      maker.matchIndex = index;
      if (now - maker.movedAtMs < SILENT_MS_MOST) return maker.server;
    }
    const server = followers.reduce((best, one) =>
      ((matchIndex[one] ?? 0) > (matchIndex[best] ?? 0) ? one : best));
    const index = matchIndex[server] ?? 0;
    this.maker = index === 0 ? undefined : {server, matchIndex: index, movedAtMs: now};
    return this.maker?.server;
  }

  /** A spare of lab 13 gets no entries, so it can neither make a snapshot nor use one. */
  private otherMembers(): readonly ServerId[] {
    const {self, servers, status} = this.parts;
    return servers.filter(id => id !== self && membershipOf(id, status.members) !== 'spare');
  }

  private tellBox(): void {
    const isMaker = performance.now() - this.appointedAtMs < APPOINTED_FOR_MS;
    if (isMaker === this.isMaker) return;
    this.isMaker = isMaker;
    this.parts.order({op: 'makeSnapshots', key: '', isMaker});
  }

  private async hear(from: ServerId, told: Told): Promise<void> {
    if (told.snapshots === 'make') {
      this.appointedAtMs = performance.now();
      this.tellBox();
      return;
    }
    const {index, file} = told;
    if (!await this.fetch(from, file)) return;
    this.parts.order({op: 'useSnapshot', key: '', index, file});
  }

  /** An InstallSnapshot that names files waits until they are here. */
  private async receiveSnapshot(from: ServerId, message: string): Promise<void> {
    const {data} = JSON.parse(message) as {readonly data: Json};
    // Lab 13 keeps the members beside the service's data.
    const hasMembers = this.parts.status.members !== undefined;
    const named = filedIn(hasMembers ? (data as {readonly service: Json}).service : data);
    for (const file of Object.values(named ?? {})) {
      if (!await this.fetch(from, file)) return;
    }
    this.parts.deliver(from, message);
  }

  /** False if it cannot be had, or is on its way already: the message counts as lost. */
  private async fetch(from: ServerId, file: string): Promise<boolean> {
    const {files, folderOf} = this.parts;
    if (files.has(file)) return true;
    if (this.copying.has(file)) return false;
    this.copying.add(file);
    try {
      await files.copyFrom(folderOf(from), file);
      return true;
    } catch {
      return false;
    } finally {
      this.copying.delete(file);
    }
  }
}

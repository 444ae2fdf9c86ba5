/**
 * Reads the effects of server boxes as events of Raft, and hands them to the checks.
 *
 * Promises: a check sees each event after the view was brought up to date, with what it was before,
 * and nothing that has not the shape its type says.
 * Checks get changes, so an event costs the same in a log of ten entries and of ten thousand.
 * Read next: checks/index.ts.
 */
import type {Effect, Input, WireText} from '../../../host/box';
import type {Command, LogEntry, RaftMessage, ServerId} from '../../../raft/messages';
import {Listeners} from '../../../world/listeners';
import type {Observer} from '../../../world/observer';
import {readLog, readState} from './read-effects';
import type {LogChange, Speaker} from './read-effects';
import {ReadMessages} from './read-messages';
import {copyState, INITIAL_STATE} from './server-view';
import type {Applied, ReportedState, ServerView} from './server-view';

/** A check sees what every server does. What it throws (a LabFailure) ends the run. */
export interface RaftCheck {
  /** State fields changed. `before` holds the old values of all fields. */
  stateChanged?(server: ServerView, before: Readonly<ReportedState>, atMs: number): void;
  /** The log from index `from` on was replaced: `removed` by `added`. */
  logChanged?(
    server: ServerView, from: number, removed: readonly LogEntry[], added: readonly LogEntry[],
    atMs: number,
  ): void;
  sent?(server: ServerView, to: ServerId, message: RaftMessage, atMs: number): void;
  /** A message is about to be handled. The view is still the old one. */
  received?(server: ServerView, from: ServerId, message: RaftMessage, atMs: number): void;
  /** A timer of its own is about to fire. */
  fired?(server: ServerView, atMs: number): void;
  /** A test's call, such as 'startElection', is about to be handled. */
  called?(server: ServerView, method: string): void;
  applied?(server: ServerView, applied: Applied): void;
  /** A snapshot was given to its state machine; `data` is JSON text. */
  restored?(server: ServerView, index: number, data: WireText, atMs: number): void;
  /**
   * A snapshot has moved the beginning of its log (§7). The view's log is still what it was, and
   * `applied` is what any server applied so far, by index.
   */
  compacted?(server: ServerView, applied: readonly LogEntry[], atMs: number): void;
  /** Records left for the disk; they are durable only once `synced` follows. */
  appended?(server: ServerView, record: WireText, atMs: number): void;
  synced?(server: ServerView, atMs: number): void;
  /** All its records were replaced, and synced. */
  rewritten?(server: ServerView, atMs: number): void;
  /** One input and all its effects are over: the place to compare whole views. */
  inputDone?(server: ServerView, atMs: number): void;
  /** @param survivingRecords how many that were not synced are on the disk all the same. */
  crashed?(server: ServerView, atMs: number, survivingRecords: number): void;
  /** After the first report of a boot. The first boot of all counts too (incarnation 0). */
  booted?(server: ServerView, atMs: number): void;
}

const EVENTS: Readonly<Record<keyof RaftCheck, true>> = {
  stateChanged: true, logChanged: true, sent: true, received: true, fired: true, applied: true,
  restored: true, compacted: true, appended: true, synced: true, rewritten: true, inputDone: true,
  crashed: true, booted: true, called: true,
};

/** In lab 13 the log names the voters, and servers have messages that the checks do not know. */
export interface Extension {
  findVoters(log: readonly LogEntry[]): readonly ServerId[];
  /** The checks take the arrival of such a message for a timer: the server acts by itself. */
  isOwnMessage(text: WireText): boolean;
}

type Changed = Extract<Effect, {kind: 'changed'}>;

const NOTHING: readonly LogEntry[] = [];

class KnownServer implements ServerView {
  isUp = false;
  incarnation = -1;
  state = copyState(INITIAL_STATE);
  log: LogEntry[] = [];
  applied: Applied[] = [];
  restoredIndex = 0;

  constructor(readonly id: ServerId, private readonly extension: Extension | undefined) {}

  get voters(): readonly ServerId[] | undefined {
    return this.extension?.findVoters(this.log);
  }
}

export class RaftWatch implements Observer {
  readonly effectKinds =
    ['changed', 'send', 'apply', 'restore', 'rewrite', 'append', 'sync'] as const;

  private readonly servers = new Map<ServerId, KnownServer>();
  private readonly checks = new Listeners<RaftCheck>(EVENTS);
  /** What was applied first at each index, by whomever: what a snapshot must stand for. */
  private readonly firstApplied: LogEntry[] = [];
  private readonly messages = new ReadMessages();

  /** @param now the world's virtual time in ms. */
  constructor(
    ids: readonly ServerId[], private readonly now: () => number,
    private readonly extension?: Extension,
  ) {
    for (const id of ids) this.servers.set(id, new KnownServer(id, extension));
  }

  /** From now on checks see each event, until the returned function is called. */
  add(...checks: readonly RaftCheck[]): () => void {
    return this.checks.add(...checks);
  }

  view(id: ServerId): ServerView {
    const server = this.servers.get(id);
    if (server === undefined) throw new Error(`there is no server ${id}`);
    return server;
  }

  get views(): readonly ServerView[] {
    return [...this.servers.values()];
  }

  input(box: string, input: Input): void {
    const server = this.servers.get(box);
    if (server === undefined) return;
    const atMs = this.now();
    const isOwn = input.kind === 'receive' && this.extension?.isOwnMessage(input.message) === true;
    if (input.kind === 'boot') {
      server.isUp = true;
      server.incarnation = input.incarnation;
      server.state = copyState(INITIAL_STATE);
      server.log = [];
      server.applied = [];
      server.restoredIndex = 0;
    } else if (input.kind === 'timer' || isOwn) {
      for (const check of this.checks.by.fired) check.fired(server, atMs);
    } else if (input.kind === 'receive' && this.servers.has(input.from)) {
      const {from} = input;
      const message = this.messages.read(input.message);
      for (const check of this.checks.by.received) check.received(server, from, message, atMs);
    } else if (input.kind === 'call') {
      for (const check of this.checks.by.called) check.called(server, input.method);
    }
  }

  effect(box: string, effect: Effect): void {
    const server = this.servers.get(box);
    if (server === undefined) return;
    const atMs = this.now();
    switch (effect.kind) {
      case 'changed':
        this.changed(server, effect, atMs);
        return;
      case 'send': {
        const {to} = effect;
        if (!this.servers.has(to) || this.extension?.isOwnMessage(effect.message) === true) return;
        const message = this.messages.readSent(effect.message, to, {id: server.id, atMs});
        for (const check of this.checks.by.sent) check.sent(server, to, message, atMs);
        return;
      }
      case 'apply': {
        const {index, term, command} = effect;
        const applied: Applied = {index, term, command, atMs};
        server.applied.push(applied);
        if (index === this.firstApplied.length + 1) {
          this.firstApplied.push({term, command: JSON.parse(command) as Command});
        }
        for (const check of this.checks.by.applied) check.applied(server, applied);
        return;
      }
      case 'restore': {
        const {index, snapshot} = effect;
        server.applied = [];
        server.restoredIndex = index;
        for (const check of this.checks.by.restored) check.restored(server, index, snapshot, atMs);
        return;
      }
      case 'rewrite':
        for (const check of this.checks.by.rewritten) check.rewritten(server, atMs);
        return;
      case 'append':
        for (const check of this.checks.by.appended) check.appended(server, effect.record, atMs);
        return;
      case 'sync':
        for (const check of this.checks.by.synced) check.synced(server, atMs);
        return;
      default:
    }
  }

  inputDone(box: string, input: Input): void {
    const server = this.servers.get(box);
    if (server === undefined) return;
    const atMs = this.now();
    const {booted, inputDone} = this.checks.by;
    if (input.kind === 'boot') for (const check of booted) check.booted(server, atMs);
    for (const check of inputDone) check.inputDone(server, atMs);
  }

  crashed(box: string, survivingRecords = 0): void {
    const server = this.servers.get(box);
    if (server === undefined) return;
    server.isUp = false;
    const atMs = this.now();
    for (const check of this.checks.by.crashed) check.crashed(server, atMs, survivingRecords);
  }

  private changed(server: KnownServer, {fields, log}: Changed, atMs: number): void {
    const before = server.state;
    const speaker: Speaker = {id: server.id, atMs};
    server.state = readState(fields, before, speaker);
    const {lastIncludedIndex} = before;
    const known = Math.max(server.log.length, server.state.lastIncludedIndex);
    const change = log === null ? null : readLog(log, known, speaker);
    if (server.state.lastIncludedIndex !== lastIncludedIndex) {
      this.compacted(server, change, lastIncludedIndex);
    } else if (change !== null) this.logChanged(server, change);
    for (const check of this.checks.by.stateChanged) check.stateChanged(server, before, atMs);
  }

  /**
   * What the snapshot stands for takes the place of what differs from it, or was not there. Behind
   * it stands what the server reports, and else what was there: all of it is one change.
   * @param knownIndex up to there the log was what an earlier snapshot stood for.
   */
  private compacted(server: KnownServer, change: LogChange | null, knownIndex: number): void {
    const atMs = this.now();
    for (const check of this.checks.by.compacted) check.compacted(server, this.firstApplied, atMs);
    const {log, state: {lastIncludedIndex}} = server;
    let from = Math.min(knownIndex, lastIncludedIndex) + 1;
    // A hostile server may report any number; there is nothing to compare behind what is known.
    const last = Math.min(lastIncludedIndex, Math.max(log.length, this.firstApplied.length));
    while (from <= last && log[from - 1]?.term === this.firstApplied[from - 1]?.term) from++;
    if (from <= lastIncludedIndex) {
      const known = this.firstApplied.slice(from - 1, lastIncludedIndex);
      const behind = log.slice(lastIncludedIndex, change === null ? undefined : change.from - 1);
      this.logChanged(server, {from, entries: [...known, ...behind, ...change?.entries ?? []]});
    } else if (change !== null) this.logChanged(server, change);
  }

  private logChanged(server: KnownServer, {from, entries}: LogChange): void {
    const removed = from > server.log.length ? NOTHING : server.log.splice(from - 1);
    for (const entry of entries) server.log.push(entry);
    const atMs = this.now();
    for (const check of this.checks.by.logChanged) {
      check.logChanged(server, from, removed, entries, atMs);
    }
  }
}

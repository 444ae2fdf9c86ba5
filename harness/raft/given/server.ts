/**
 * The given half of a server: it owns the state, calls your code and sends what that wants sent.
 *
 * Paper: Figure 2, "Rules for Servers".
 * Promises: one input is handled from beginning to end before the next begins. Its effects leave in
 * this order: what changed, records and their sync, messages, entries to apply, answers to calls.
 * So nothing is told that a crash could take back, whichever effect it comes after.
 * Does not: decide anything. The decisions are yours.
 * Given. You need not change this file.
 * Read next: solution.ts (what starts it), dispatch.ts (messages), rules.ts (your functions),
 * classes.ts (your classes).
 */
import type {Guest, GuestContext} from '../../host/guest';
import type {CommittedEntry} from '../committed-entry';
import type {KvMessage} from '../kv-messages';
import type {Json, RaftMessage, ServerId} from '../messages';
import type {RaftState, Snapshot} from '../state';
import {Classes} from './classes';
import {Dispatch} from './dispatch';
import {GivenServer, isSameStanding} from './given-server';
import {HarnessCalls} from './harness-calls';
import {LogWatch, StateWatch, type LogSuffix, type StateFields} from './inspect';
import {ENTRIES_MOST, Piece} from './pieces';
import type {Solution} from './solution';
import {RESTORE} from './state-guard';

const NOTHING: readonly CommittedEntry[] = Object.freeze([]);

export class ServerProgram implements Guest {
  private readonly server: GivenServer;
  private readonly classes: Classes;
  private readonly dispatch: Dispatch;
  private readonly calls: HarnessCalls;
  private readonly stateWatch = new StateWatch();
  private readonly logWatch = new LogWatch();
  /** What leaves last of all: answers to calls and to clients. */
  private answers: (() => void)[] = [];
  /** The term this server led when it was settled last; -1 if it did not lead. */
  protected ledTerm = -1;
  /** What was saved, or found on the disk. */
  private savedTerm: number;
  private savedVote: ServerId | null;
  private savedSnapshot: Snapshot | null;
  /** The last index the service was given, by itself or within a snapshot. */
  private servedIndex = 0;

  constructor(
    protected readonly context: GuestContext, solution: Solution,
    server: GivenServer = new GivenServer(context, solution),
  ) {
    const later = (answer: () => void): void => { this.answers.push(answer); };
    this.server = server;
    this.classes = new Classes(context, server, solution);
    server.guard.run(RESTORE, () => this.classes.persistence.restore());
    const {state} = server;
    this.savedTerm = state.currentTerm;
    this.savedVote = state.votedFor;
    this.savedSnapshot = state.snapshot;
    const entries = this.logWatch.changedSuffix(state.log) ?? {from: 1, entries: []};
    context.changed(this.stateWatch.changedFields(server, 0) ?? {}, entries);
    this.dispatch = new Dispatch(server, this.classes, later);
    this.calls = new HarnessCalls(context, server, this.classes, later);
    this.serveSnapshot();
    this.classes.timing.start();
  }

  /** Servers and clients hold their messages against the contract before they send them. */
  receive(from: string, message: Json): void {
    this.dispatch.receive(from, message as RaftMessage | KvMessage);
  }

  call(callId: number, method: string, given: Json): void {
    this.calls.perform(callId, method, given ?? {});
  }

  /** Whether your code has asked for something since `settle`: it may go on after an `await`. */
  get isUnsettled(): boolean {
    const {server} = this;
    return server.outgoing.length > 0 || this.answers.length > 0 || server.hasAppended ||
      server.state.snapshot !== this.savedSnapshot;
  }

  get hasMore(): boolean {
    return this.server.isBehind && !this.server.isServiceBusy;
  }

  /**
   * Lets everything out, in the order that makes a crash harmless. Entries are applied after the
   * sync, because this server may be one of the majority that makes them safe.
   */
  settle(isAgain = false): void {
    this.tellRoles();
    this.tellOfNewEntries();
    const committed = isAgain && this.server.isBehind ? NOTHING : this.takeCommitted();

    const suffix = this.logWatch.changedSuffix(this.server.state.log);
    this.report(suffix);
    this.save(suffix);
    this.serveSnapshot();
    for (const entry of committed) this.serve(entry);
    if (committed.length > 0) this.classes.reads.entriesApplied();
    if (!this.server.isBehind) this.classes.caughtUp();
    this.answer();
  }

  private tellRoles(): void {
    const {role, currentTerm} = this.server.state;
    const ledTerm = role === 'leader' ? currentTerm : -1;
    if (ledTerm === this.ledTerm) return;
    const hasEnded = this.ledTerm !== -1;
    this.ledTerm = ledTerm;
    if (hasEnded) this.classes.leadershipEnded();
    // A new leader tells everybody at once, before another election starts (§5.2).
    if (ledTerm !== -1) this.classes.leadershipBegan();
    // What the reads append, timing has just been told of.
    if (ledTerm !== -1) this.server.hasAppended = false;
  }

  private tellOfNewEntries(): void {
    if (!this.server.hasAppended) return;
    this.server.hasAppended = false;
    if (this.server.state.role === 'leader') this.classes.timing.entriesAppended();
  }

  /**
   * Takes the entries one by one, as a state machine that asks for the next when it is done with
   * the last. They are given to it later, in the same order, when what they depend on is synced.
   * What is more than a piece waits for the next input.
   */
  private takeCommitted(): readonly CommittedEntry[] {
    const {server} = this;
    const {rules, state} = server;
    server.isBehind = server.isServiceBusy;
    if (server.isBehind) return NOTHING;
    let next = rules.takeCommitted();
    if (next === undefined) return NOTHING;
    const committed: CommittedEntry[] = [];
    const piece = new Piece();
    for (; next !== undefined; next = rules.takeCommitted()) {
      // The limit on work is for one entry, because your log may copy itself for each.
      if (committed.push(next) <= ENTRIES_MOST) this.context.progress?.();
      server.isBehind = state.lastApplied < state.commitIndex && !piece.add(next.entry);
      server.isBehind ||= server.isServiceBusy;
      if (server.isBehind) break;
    }
    return committed;
  }

  /**
   * Before all other effects: a check that sees a message must know the state that sent it. If the
   * server has changed its role or term since it made one, the state of that moment comes first.
   */
  private report(suffix: LogSuffix | undefined): void {
    const {server} = this;
    let log = suffix;
    for (const state of server.sendingStates) {
      if (isSameStanding(state, server.state)) continue;
      // A leader that steps down has added its entries before.
      const added = state.role === 'leader' ? log : undefined;
      if (added !== undefined) log = undefined;
      this.tell(this.changesOf(state) ?? {}, added);
    }
    server.sendingStates = [];
    const fields = this.changesOf(server.state);
    if (fields !== undefined || log !== undefined) this.tell(fields ?? {}, log);
  }

  private changesOf(state: RaftState): StateFields | undefined {
    const {servers, electionTimerResets} = this.server;
    return this.stateWatch.changedFields({state, servers}, electionTimerResets);
  }

  private tell(fields: StateFields, log: LogSuffix | undefined): void {
    const {rules} = this.server;
    rules.handOver(rules.lastCalled, 'was the last to run, and now', () =>
      this.context.changed(fields, log));
  }

  private save(log: LogSuffix | undefined): void {
    const {state, outgoing} = this.server;
    const vote = state.currentTerm !== this.savedTerm || state.votedFor !== this.savedVote;
    const snapshot = state.snapshot !== this.savedSnapshot;
    if (!vote && log === undefined && !snapshot && outgoing.length === 0) return;
    this.savedTerm = state.currentTerm;
    this.savedVote = state.votedFor;
    this.savedSnapshot = state.snapshot;
    this.server.outgoing = [];
    this.classes.answer({vote, log, snapshot}, outgoing);
  }

  /** A snapshot that came from the leader or from the disk holds more than the service has seen. */
  private serveSnapshot(): void {
    const {snapshot} = this.server.state;
    if (snapshot === null || snapshot.lastIncludedIndex <= this.servedIndex) return;
    const {lastIncludedIndex, data} = snapshot;
    this.servedIndex = lastIncludedIndex;
    this.context.restore(lastIncludedIndex, data);
    this.classes.service.restore(lastIncludedIndex, data);
  }

  private serve({index, entry}: CommittedEntry): void {
    this.servedIndex = index;
    this.context.progress?.();
    this.context.apply(index, entry.term, entry.command);
    this.classes.service.apply(index, entry.term, entry.command);
  }

  private answer(): void {
    if (this.answers.length === 0) return;
    const answers = this.answers;
    this.answers = [];
    for (const give of answers) give();
  }
}

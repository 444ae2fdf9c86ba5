/**
 * The server as your functions and classes see it.
 *
 * Paper: Figure 2, "State" and "Rules for Servers".
 * Promises: everybody starts as a follower in term 0 with an empty log (§5.2); what the disk
 * remembers is put in afterwards. What your code wants to send waits here until the input is over.
 * Given. You need not change this file.
 * Read next: server.ts.
 */
import type {GuestContext} from '../../host/guest';
import {findNotJson, showArgument} from '../../host/json';
import type {Outgoing} from '../disk-interface';
import type {AppendEntriesArguments, Command, RaftMessage, ServerId} from '../messages';
import type {Settings} from '../raft-server';
import type {RaftState} from '../state';
import type {ReadRules, TimedServer, TimingRules} from '../timed-server';
import type {Culprit} from './contract';
import {firstPiece} from './pieces';
import {Rules} from './rules';
import type {Solution} from './solution';
import {StateGuard} from './state-guard';

/** A message, and the function that is to answer for it. */
export interface Waiting extends Outgoing {
  readonly culprit: Culprit;
}

export type ServerContext =
  Pick<GuestContext, 'self' | 'servers' | 'settings' | 'log' | 'runWithLease' | 'noteWrongCall'>;

/** No timer of a reset is needed after this many election timeouts. The longest wait is two. */
const TIMER_LEASE = 4;

export class GivenServer implements TimedServer {
  readonly self: ServerId;
  readonly servers: readonly ServerId[];
  readonly others: readonly ServerId[];
  readonly settings: Settings;
  readonly state: RaftState;
  readonly rules: Rules;
  readonly guard: StateGuard = new StateGuard(this);
  /** How often the election timer was restarted. */
  electionTimerResets = 0;
  /** What the input at hand wants to send; it leaves when all that it depends on is synced. */
  outgoing: Waiting[] = [];
  /** Its state whenever it made one of these messages: of each role and term only the last. */
  sendingStates: RaftState[] = [];
  /** Whether the leader's log has grown since this was last set to false. */
  hasAppended = false;
  /** There are committed entries that wait for the next input: more than one takes at once. */
  isBehind = false;
  /** The service takes no entry after this index for now. A test lowers it to be slow. */
  serviceLimit = Infinity;
  private timing: TimingRules | undefined;
  private reads: ReadRules | undefined;

  constructor(private readonly context: ServerContext, solution: Solution) {
    this.self = context.self;
    this.servers = context.servers;
    this.others = context.servers.filter(server => server !== context.self);
    this.settings = {
      heartbeatIntervalMs: numberIn(context.settings, 'heartbeatIntervalMs'),
      electionTimeoutMs: numberIn(context.settings, 'electionTimeoutMs'),
      rpcTimeoutMs: numberIn(context.settings, 'rpcTimeoutMs'),
    };
    this.state = {
      currentTerm: 0,
      votedFor: null,
      log: new solution.RaftLog(),
      snapshot: null,
      commitIndex: 0,
      lastApplied: 0,
      nextIndex: {},
      matchIndex: {},
      role: 'follower',
      leaderId: null,
      votesGranted: new Set(),
    };
    this.rules = new Rules(this, solution, this.guard);
  }

  get isServiceBusy(): boolean {
    const {lastApplied, commitIndex} = this.state;
    return lastApplied >= this.serviceLimit && lastApplied < commitIndex;
  }

  /** Your classes of lab 6 are made with this server, so they are known only afterwards. */
  connect(timing: TimingRules | undefined, reads: ReadRules | undefined): void {
    this.timing = timing;
    this.reads = reads;
  }

  resetElectionTimer(): void {
    this.electionTimerResets++;
    const {context: {runWithLease}, settings, timing} = this;
    if (timing === undefined) return;
    if (runWithLease === undefined) timing.electionTimerReset();
    else runWithLease(TIMER_LEASE * settings.electionTimeoutMs, () => timing.electionTimerReset());
  }

  log(line: string): void {
    this.context.log(line);
  }

  /** A leader has no election timer running (§5.2). */
  startElection(): void {
    const {state} = this;
    if (state.role === 'leader') return;
    this.rules.becomeCandidate();
    for (const voter of this.others) this.sendRequestVote(voter);
  }

  sendRequestVote(voter: ServerId): void {
    if (this.state.role !== 'candidate') return;
    // Each request would reset this voter's timer, so that it could never stand itself.
    if (this.state.votesGranted.has(voter)) return;
    this.checkReceiver('sendRequestVote', voter);
    const request = this.rules.requestVoteFor(voter);
    if (request !== undefined) this.send(voter, {type: 'RequestVote', ...request});
  }

  sendAppendEntries(follower: ServerId): void {
    const {state} = this;
    if (state.role !== 'leader') return;
    this.checkReceiver('sendAppendEntries', follower);
    const firstIndex = state.nextIndex[follower] ?? state.log.lastIndex + 1;
    const snapshot = firstIndex <= state.log.lastIncludedIndex
      ? this.rules.installSnapshotFor(follower) : undefined;
    if (snapshot !== undefined) {
      this.send(follower, {type: 'InstallSnapshot', ...snapshot});
      return;
    }
    const request = this.rules.appendEntriesFor(follower);
    this.send(follower, this.inRound(request, firstPiece(request.entries)));
  }

  /** A follower that needs a snapshot is asked about the last entry that has been discarded. */
  sendHeartbeat(follower: ServerId): void {
    const {state} = this;
    if (state.role !== 'leader') return;
    this.checkReceiver('sendHeartbeat', follower);
    const {lastIncludedIndex, lastIncludedTerm} = state.log;
    const firstIndex = state.nextIndex[follower] ?? state.log.lastIndex + 1;
    const request = firstIndex > lastIncludedIndex ? this.rules.appendEntriesFor(follower) : {
      term: state.currentTerm, leaderId: this.self,
      prevLogIndex: lastIncludedIndex, prevLogTerm: lastIncludedTerm,
      leaderCommit: state.commitIndex,
    };
    this.send(follower, this.inRound(request, []));
  }

  append(command: Command): number {
    const {state} = this;
    if (state.role !== 'leader') return 0;
    const flaw = findNotJson(command, 'command');
    if (flaw !== undefined) this.noteWrongCall(`server.append(${showArgument(command)})`, flaw);
    const index = this.rules.append({term: state.currentTerm, command});
    this.hasAppended = true;
    // The leader alone may be the majority, in a cluster of one.
    this.rules.advanceCommitIndex();
    return index;
  }

  /** Keeps a message until the end of the input. */
  send(to: ServerId, message: RaftMessage): void {
    this.outgoing.push({to, message, culprit: this.rules.lastCalled});
    const {state, sendingStates} = this;
    const last = sendingStates.at(-1);
    if (last !== undefined && isSameStanding(last, state)) sendingStates.pop();
    const {currentTerm, votedFor, log, snapshot, commitIndex, lastApplied, role, leaderId} = state;
    sendingStates.push({
      currentTerm, votedFor, log, snapshot, commitIndex, lastApplied,
      nextIndex: {...state.nextIndex}, matchIndex: {...state.matchIndex},
      role, leaderId, votesGranted: new Set(state.votesGranted),
    });
  }

  /** Lets a later failure show a call of yours whose argument cannot work. */
  noteWrongCall(call: string, problem: string): void {
    this.context.noteWrongCall?.(call, problem);
  }

  private checkReceiver(method: string, receiver: ServerId): void {
    if (this.others.includes(receiver)) return;
    this.noteWrongCall(`server.${method}(${showArgument(receiver)})`,
      `It takes the name of another server: ${this.others.join(', ') || 'there is none'}.`);
  }

  private inRound(
    request: Omit<AppendEntriesArguments, 'entries'>, entries: AppendEntriesArguments['entries'],
  ): RaftMessage {
    const {lastCalled} = this.rules;
    const round = this.rules.currentRound(this.reads);
    this.rules.lastCalled = lastCalled;
    if (round === 0) return {type: 'AppendEntries', ...request, entries};
    return {type: 'AppendEntries', ...request, entries, round};
  }
}

/** Whether others see the same server: one in this role, in this term. */
export function isSameStanding(one: RaftState, other: RaftState): boolean {
  return one.role === other.role && one.currentTerm === other.currentTerm;
}

function numberIn(settings: GuestContext['settings'], name: keyof Settings): number {
  const value = settings[name];
  if (typeof value === 'number') return value;
  throw new Error(`The test's settings have no number for ${name}.`);
}

/**
 * S1 with the student's classes of lab 6. The test plays its followers, and sees what it sends.
 *
 * Paper: Figure 2, "Rules for Servers".
 * Promises: it calls the classes in the order of a real server. It never looks inside them.
 * Read next: ../../raft/given/server.ts, the real server.
 */
import type {Classes} from '../../raft/given/classes';
import {Dispatch} from '../../raft/given/dispatch';
import {GivenServer} from '../../raft/given/given-server';
import type {RaftMessage, ServerId} from '../../raft/messages';
import type {ReadRules, TimingRules} from '../../raft/timed-server';
import type {TestServerOptions} from '../testing/server-options';
import type {TestServer} from '../testing/test-server';
import {YOUR_FILES} from '../testing/your-files';
import {isFlood} from './call-counts';
import type {CaseRun} from './case-run';

export interface SentMessage {
  readonly atMs: number;
  readonly to: ServerId;
  readonly message: RaftMessage;
}

export interface RunningOptions extends TestServerOptions {
  /** True if the server calls Reads too. Otherwise a mistake there cannot fail the test. */
  readonly hasReads?: boolean;
  /** The index at which a follower's log ends. By default it ends where the server's does. */
  readonly lastIndexByFollower?: Readonly<Record<ServerId, number>>;
}

export type Answering = 'everything' | 'nothing' | 'only heartbeats';

/** A test's own bound on the messages to each server. */
export interface SendingBound {
  /** The subject of "is": 'the number of requests to S2'. */
  readonly name: (to: ServerId) => string;
  readonly max: number;
  readonly why: string;
  /** Selects the messages that count. By default all do. */
  readonly isCounted?: (sent: SentMessage) => boolean;
}

/** Up to this multiple of its bound a test runs on, because the exact count helps a student. */
const OVERRUN_FACTOR = 3;
/** An answer takes 1 ms, so a leader that replies to each one passes this after 0.2 s. */
const REPLIES = {
  max: 200, withinMs: 1_000, culprit: 'timing.resultsReceived',
  why: 'Each request brings an answer, so a leader that sends again after every answer never ' +
    'stops. Send only if the follower lacks entries and is not busy.',
};
/** A design may begin a round of reads in every millisecond, but not several. */
const ALL_MESSAGES = {max: 2_000, withinMs: 1_000};

export class RunningServer {
  readonly server: TestServer & GivenServer;
  readonly timing: TimingRules;
  readonly reads: ReadRules;
  readonly hasReads: boolean;
  /** The messages so far, oldest first. */
  readonly sent: SentMessage[] = [];
  private readonly dispatch: Dispatch;
  private readonly answering = new Map<ServerId, Answering>();
  private readonly lastIndexByFollower = new Map<ServerId, number>();
  private isLeading = false;
  private isInResultsReceived = false;
  /** The messages that resultsReceived has sent. */
  private readonly replies = new Set<SentMessage>();
  private watched: {readonly bound: SendingBound; readonly counted: SentMessage[]} | undefined;

  /** Starts the server. Each follower answers every request after 1 ms, except RequestVote. */
  constructor(private readonly run: CaseRun, options: RunningOptions) {
    const {hasReads = false, lastIndexByFollower = {}, ...state} = options;
    this.hasReads = hasReads;
    this.server = run.server(state) as TestServer & GivenServer;
    this.watchServer();
    for (const follower of this.server.others) {
      const lastIndex = lastIndexByFollower[follower];
      if (lastIndex !== undefined) run.given(`the log of ${follower} ends at index ${lastIndex}`);
      this.lastIndexByFollower.set(follower, lastIndex ?? this.server.state.log.lastIndex);
    }
    const timing: TimingRules = new YOUR_FILES.Timing(this.server);
    const reads: ReadRules = new YOUR_FILES.Reads(this.server);
    this.timing = timing;
    this.reads = reads;
    this.server.connect(timing, hasReads ? reads : undefined);
    const resultsReceived = (from: ServerId): void => {
      this.isInResultsReceived = true;
      timing.resultsReceived(from);
      this.isInResultsReceived = false;
    };
    const classes = {timing: {resultsReceived}, reads} as Classes;
    this.dispatch = new Dispatch(this.server, classes, () => undefined);
    run.call(timing, 'start');
  }

  get nowMs(): number {
    return Date.now();
  }

  winElection(): void {
    const {server} = this;
    const term = server.state.currentTerm + 1;
    this.run.act(`${server.self} wins term ${term}: leadershipBegan()`, () => {
      server.startElection();
      for (const voter of server.others) {
        this.dispatch.receive(voter, {type: 'RequestVoteResults', term, voteGranted: true});
      }
      this.settle();
    });
  }

  stepDown(): void {
    const {self, state, others} = this.server;
    const term = state.currentTerm + 1;
    this.run.act(`${self} learns of term ${term}: leadershipEnded()`, () => {
      this.dispatch.receive(others[0]!, {type: 'RequestVoteResults', term, voteGranted: false});
      this.settle();
    });
  }

  append(command: string): void {
    this.run.act(`${this.server.self} appends '${command}': entriesAppended()`, () => {
      this.server.append(command);
      this.settle();
    });
  }

  /** Decides which of the next requests these followers answer. The others are lost. */
  letAnswer(followers: readonly ServerId[], answering: Answering): void {
    if (followers.length === 0) return;
    const verb = followers.length === 1 ? 'answers' : 'answer';
    this.run.note(`from now on ${followers.join(', ')} ${verb} ${answering}`);
    for (const follower of followers) this.answering.set(follower, answering);
  }

  /** Lets the state machine take committed entries only up to this index. */
  applyUpTo(index: number): void {
    const text = index === Infinity ? 'the state machine catches up: entriesApplied()'
      : `the state machine is slow, and stops at index ${index}`;
    this.run.act(text, () => {
      this.server.serviceLimit = index;
      this.settle();
    });
  }

  /**
   * Waits, and stops the case as soon as a server has got far more messages than the bound allows.
   * The test must still check the exact bound afterwards.
   */
  async waitWithin(ms: number, bound: SendingBound): Promise<void> {
    this.watched = {bound, counted: []};
    await this.run.wait(ms);
    this.watched = undefined;
  }

  /** Gives the server a follower's answer to this request now. */
  answer({to, message}: SentMessage): void {
    const results = this.resultsFor(to, message);
    if (results === undefined) return;
    this.dispatch.receive(to, results);
    this.settle();
  }

  private watchServer(): void {
    const {server} = this;
    const send: GivenServer['send'] = (to, message) => {
      const sent = {atMs: this.nowMs, to, message};
      this.sent.push(sent);
      this.count(sent);
      if (this.getsAnswer(sent)) setTimeout(() => this.answer(sent), 1);
    };
    const append: GivenServer['append'] = command => {
      this.run.count('calls of server.append');
      // The student's timer may have made this call, and then nothing else would follow it.
      setImmediate(() => this.settle());
      return GivenServer.prototype.append.call(server, command);
    };
    // An assignment would throw, because the prototype is frozen.
    Object.defineProperties(server, {send: {value: send}, append: {value: append}});
  }

  private count(sent: SentMessage): void {
    const {run} = this;
    if (this.isInResultsReceived) this.replies.add(sent);
    this.checkWatchedBound(sent);
    if (this.isInResultsReceived) run.count(`its requests to ${sent.to}`, REPLIES);
    run.count(`messages to ${sent.to}`, ALL_MESSAGES);
  }

  private checkWatchedBound(sent: SentMessage): void {
    if (this.watched === undefined) return;
    const {bound: {name, max, why, isCounted}, counted} = this.watched;
    if (isCounted?.(sent) === false) return;
    counted.push(sent);
    const toSame = counted.filter(({to}) => to === sent.to);
    const count = toSame.length;
    if (count <= OVERRUN_FACTOR * max) return;
    const areMostReplies = toSame.filter(one => this.replies.has(one)).length > count / 2;
    this.run.stopAt({
      name: name(sent.to), count, expected: `at most ${max}`, why,
      isFlood: isFlood(toSame.map(({atMs}) => atMs)),
      ...areMostReplies && {culprit: REPLIES.culprit, why: REPLIES.why},
    });
  }

  private getsAnswer({to, message}: SentMessage): boolean {
    if (message.type === 'RequestVote' || !this.lastIndexByFollower.has(to)) return false;
    const answering = this.answering.get(to) ?? 'everything';
    if (answering !== 'only heartbeats') return answering === 'everything';
    return message.type === 'AppendEntries' && message.entries.length === 0;
  }

  private resultsFor(follower: ServerId, request: RaftMessage): RaftMessage | undefined {
    const {term} = request;
    const lastIndex = this.lastIndexByFollower.get(follower) ?? 0;
    if (request.type === 'InstallSnapshot') {
      const {lastIncludedIndex} = request;
      this.lastIndexByFollower.set(follower, Math.max(lastIndex, lastIncludedIndex));
      return {type: 'InstallSnapshotResults', term, lastIncludedIndex};
    }
    if (request.type !== 'AppendEntries') return undefined;
    const {prevLogIndex, entries, round} = request;
    const head = {type: 'AppendEntriesResults', term, ...round !== undefined && {round}} as const;
    if (prevLogIndex > lastIndex) {
      return {...head, success: false, prevLogIndex, conflictIndex: lastIndex + 1};
    }
    const matchIndex = prevLogIndex + entries.length;
    this.lastIndexByFollower.set(follower, Math.max(lastIndex, matchIndex));
    return {...head, success: true, matchIndex};
  }

  private settle(): void {
    const {server, timing} = this;
    const reads = this.hasReads ? this.reads : undefined;
    const wasLeading = this.isLeading;
    this.isLeading = server.state.role === 'leader';
    if (wasLeading && !this.isLeading) {
      timing.leadershipEnded();
      reads?.leadershipEnded();
    } else if (!wasLeading && this.isLeading) {
      reads?.leadershipBegan();
      timing.leadershipBegan();
      server.hasAppended = false;
    }
    if (server.hasAppended) {
      server.hasAppended = false;
      if (this.isLeading) timing.entriesAppended();
    }
    const appliedBefore = server.state.lastApplied;
    while (server.state.lastApplied < server.serviceLimit) {
      if (server.rules.takeCommitted() === undefined) break;
    }
    if (server.state.lastApplied > appliedBefore) reads?.entriesApplied();
  }
}

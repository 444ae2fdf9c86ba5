/**
 * Verbs for servers that act by themselves, from lab 6 on: `one` and `wait` of the Go labs, reads.
 *
 * docs/test-cluster.md states the rule of each, its numbers, and what differs from Go.
 * Promises: all waiting is in virtual time and ends; a verb that gives up says what every server
 * was doing.
 * Read next: tests/6-timing for how they read in use.
 */
import type {Explanation} from '../../../cluster/boxes';
import type {Command, RequestVoteArguments, ServerId} from '../../../raft/messages';
import type {Call} from '../../../world/calls';
import {patternOf} from '../../../world/broken-rule';
import {LabFailure} from '../../../world/lab-failure';
import {counted} from '../../../world/text-layout';
import {Cluster} from './cluster';
import type {Because, Submitted} from './cluster';
import type {ClusterParts} from './cluster-parts';
import {EchoWatch} from './echo-watch';
import {expectElected} from './expectations';
import {ReadWatch} from './read-watch';
import type {AnsweredSince} from './read-watch';
import {selfTalk} from './self-talk';
import {hasApplied} from './server-view';
import {StormWatch} from './storm-watch';

/**
 * Go's budgets, in election timeouts: with T = 500 ms, 10 s for one command and 2 s for one attempt
 * at it.
 */
const AGREEMENT_WITHIN_TIMEOUTS = 20;
const ATTEMPT_TIMEOUTS = 4;
/** Between two rounds of asking everybody, when nobody leads. */
const PAUSE_MS = 50;
/** How often a server stands that is to lead, and how often before it lets time pass. */
const LEAD_ATTEMPTS = 12;
const ATTEMPTS_AT_ONCE = 4;
/** A read that nothing holds up is answered long before this many election timeouts pass. */
const OPEN_READ_TIMEOUTS = 4;
/** Go's 30 polls, with pauses that double. */
export const WAIT_WITHIN_MS = 30_000;

export interface Agreement {
  /** How many servers must apply the command. */
  readonly servers: number;
  /** Whether to submit again what was not applied in two seconds; yes if absent. */
  readonly retry?: boolean;
  /** The default is 20 election timeouts. */
  readonly withinMs?: number;
}

/** What a read was answered: how far the state machine had come, or that this is no leader. */
export type ReadAnswer =
  | {readonly lastApplied: number}
  | {readonly notLeader: true; readonly leaderId: ServerId | null};

export class TimedCluster extends Cluster {
  /** Where `one` begins to ask: as in Go it moves on, so each server is asked first in turn. */
  private cursor = 0;
  private readonly reads: ReadWatch;
  private readonly isTimed: boolean;

  constructor(parts: ClusterParts) {
    super(parts);
    const {world, watch, servers, isTimed = false, hasClients = false} = parts;
    this.reads = new ReadWatch(servers, id => watch.view(id), () => world.nowMs);
    this.isTimed = isTimed;
    if (!isTimed || servers.length === 0) return;
    watch.add(selfTalk);
    watch.add(new StormWatch());
    watch.add(new EchoWatch(parts.settings.heartbeatIntervalMs,
      leader => hasClients || this.reads.isWaitingAt(leader)));
    watch.add(this.reads);
    world.observe({effectKinds: ['result'], effect: this.reads.effect.bind(this.reads)});
  }

  /**
   * Submits a command to whoever leads and waits until enough servers have applied it, all at one
   * index, which is returned. It may be committed twice, if it is submitted twice.
   * @throws LabFailure 'progress' after ten seconds; after two, if it may not be retried.
   */
  async one(command: Command, {servers, retry = true, withinMs}: Agreement): Promise<number> {
    const giveUpAtMs =
      this.nowMs + (withinMs ?? AGREEMENT_WITHIN_TIMEOUTS * this.settings.electionTimeoutMs);
    const beganAtMs = this.nowMs;
    const inVain = this.world.trace.waitsFor(
      `${JSON.stringify(command).slice(0, 40)} on ${servers} servers`, beganAtMs);
    while (this.nowMs < giveUpAtMs) {
      const submitted = await this.offerToAnybody(command);
      if (submitted === null) {
        await this.runFor(PAUSE_MS);
        continue;
      }
      if (await this.isAgreed(submitted.index, command, servers)) return submitted.index;
      if (!retry) break;
    }
    inVain();
    return this.noAgreement(command, servers, beganAtMs);
  }

  /**
   * Waits until enough servers have applied an index, and returns the command there; null if a
   * server has meanwhile left `term`, since another leader may have put something else there.
   */
  async wait(
    index: number, {servers, term}: {readonly servers: number; readonly term?: number},
  ): Promise<{readonly command: Command} | null> {
    const hasMovedOn = (): boolean => term !== undefined &&
      this.servers.some(id => this.view(id).state.currentTerm > term);
    const isThere = (): boolean => this.countApplied(index) >= servers;
    await this.runUntil(() => hasMovedOn() || isThere(), {
      withinMs: WAIT_WITHIN_MS,
      what: `entry at index ${index} applied by ${counted(servers, 'state machine')}`,
    });
    return isThere() ? {command: this.nCommitted(index).command ?? null} : null;
  }

  /** How many servers have applied an index, by itself or within a snapshot. */
  countApplied(index: number): number {
    return this.servers.filter(id => hasApplied(this.view(id), index)).length;
  }

  /** Offers a command to every connected server in turn until one accepts it: null if none does. */
  async offerToAnybody(command: Command): Promise<Submitted | null> {
    const {servers} = this;
    for (let n = 0; n < servers.length; n++) {
      this.cursor = (this.cursor + 1) % servers.length;
      const server = servers[this.cursor];
      if (server === undefined || !this.connected.includes(server)) continue;
      if (this.view(server).state.role !== 'leader') continue;
      const submitted = await this.offer(server, command);
      if (submitted !== null) return submitted;
    }
    return null;
  }

  /**
   * Lets a server stand until it leads, for stories that go on from there (`elect` expects it to
   * win at once). Others may be in a later term, or have voted; and whoever has heard a leader may
   * vote for nobody until an election timeout has passed (end of §6).
   */
  async letLead(server: ServerId, because?: Because): Promise<void> {
    const termBefore = this.view(server).state.currentTerm;
    for (let attempt = 1; attempt <= LEAD_ATTEMPTS; attempt++) {
      if (this.view(server).state.role === 'leader') return;
      if (attempt > ATTEMPTS_AT_ONCE) await this.runFor(this.settings.electionTimeoutMs);
      await this.startElection(server);
      await this.deliver();
    }
    expectElected(this.view(server), {termBefore, facts: this.whatAllDid()}, because);
  }

  /**
   * Asks for a vote in a candidate's name. A voter may refuse while it hears a leader (end of §6),
   * so it is asked again an election timeout later if it ignores the term or owes the vote.
   */
  async askForVote(
    voter: ServerId, request: RequestVoteArguments, {isOwed}: {readonly isOwed: boolean},
  ): Promise<void> {
    const ask = (term: number): Promise<unknown> =>
      this.receive(voter, request.candidateId, {type: 'RequestVote', ...request, term});
    await ask(request.term);
    const {currentTerm, votedFor} = this.view(voter).state;
    if (currentTerm >= request.term && (!isOwed || votedFor === request.candidateId)) return;
    await this.runFor(this.settings.electionTimeoutMs + PAUSE_MS);
    // The voter may have stood for election meanwhile.
    await ask(Math.max(request.term, this.view(voter).state.currentTerm + 1));
  }

  /**
   * The end of every world: no read is still waiting, unless its leader is cut off or disturbed.
   * @throws LabFailure 'progress'
   */
  async expectNoOpenReads(): Promise<void> {
    const overdue = (): Call | undefined => this.reads.waiting.find(({box}) => this.canAnswer(box));
    if (overdue() === undefined) return;
    const withinMs = OPEN_READ_TIMEOUTS * this.settings.electionTimeoutMs;
    await this.world.run(this.nowMs + withinMs, () => overdue() === undefined);
    const call = overdue();
    if (call === undefined) return;
    const {refuseOpenRead} = require('./open-read') as typeof import('./open-read');
    const answers = this.answeredSince(call);
    refuseOpenRead(call, this.view(call.box), {answers, atMs: this.nowMs});
  }

  /** Asks a server for a read, and does not wait: the answer may come much later, or never. */
  beginRead(server: ServerId): Call {
    this.world.act(`read at ${server}`, {kind: 'read', boxes: [server]});
    const call = this.world.call(server, 'read', {});
    this.reads.asked(call);
    return call;
  }

  /**
   * Reads at a server and waits for the answer; null if it does not answer in time.
   * @param withinMs virtual time to wait.
   */
  async read(server: ServerId, withinMs: number): Promise<ReadAnswer | null> {
    const call = this.beginRead(server);
    await this.world.run(this.nowMs + withinMs, () => call.done);
    return answerOf(call);
  }

  /** Which followers have answered a server since a read was asked for, which is still open. */
  answeredSince(call: Call): readonly AnsweredSince[] {
    return this.reads.answeredSince(call);
  }

  /** A server that does not lead can refuse a read. A leader needs a majority in a calm network. */
  private canAnswer(server: ServerId): boolean {
    const {connected, servers, world} = this;
    if (world.isPaused(server)) return false;
    if (this.view(server).state.role !== 'leader') return true;
    const voters = this.view(server).voters ?? servers;
    const reached = voters.filter(id => connected.includes(id));
    return connected.includes(server) && 2 * reached.length > voters.length &&
      !world.mail.isHolding && world.network.isCalmAmong(connected);
  }

  private isAgreed(index: number, command: Command, servers: number): Promise<boolean> {
    const wanted = JSON.stringify(command);
    const giveUpAtMs = this.nowMs + ATTEMPT_TIMEOUTS * this.settings.electionTimeoutMs;
    return this.world.run(giveUpAtMs, () => this.countApplied(index) >= servers).then(held =>
      held && JSON.stringify(this.nCommitted(index).command) === wanted);
  }

  /** From lab 6 on, a missing leader leads to the timers of those who should have stood. */
  protected override explainNoLeader(servers: readonly ServerId[]): Explanation {
    if (!this.isTimed) return {};
    const together = this.doings.stoodTogether(servers);
    const why = {
      source: '§5.2, §5.6',
      text: 'A server that hears from no leader for its election timeout stands for election. ' +
        'Timeouts are random, so one server usually starts first, and wins before another one ' +
        'times out.',
    };
    const functions = ['timing.start', 'timing.electionTimerReset'];
    if (!this.doings.hasAnybodyStood(servers)) {
      const hint = 'Which timer makes a server stand for election if it has never heard from a ' +
        'leader?';
      return {why, functions, hint};
    }
    if (together.length === 0) {
      const hint = 'Does every server without a leader start elections, again and again? If so, ' +
        'who refuses its vote, and how many votes does your candidate wait for?';
      return {why, functions, hint};
    }
    const who = `${together.slice(0, -1).join(', ')} and ${together.at(-1)}`;
    const hint = `${who} stood for election at the same moment, as they had before. How does ` +
      'each server choose its next timeout?';
    return {why, functions, hint};
  }

  private noAgreement(command: Command, servers: number, beganAtMs: number): never {
    const leader = this.leader(this.connected);
    const shown = JSON.stringify(command).slice(0, 40);
    throw new LabFailure({
      kind: 'progress', rule: 'agreement-in-time', form: patternOf(shown),
      instance: `${this.nowMs - beganAtMs}ms`,
      claim: `No agreement on ${shown} among ${counted(servers, 'server')} within ` +
        `${this.nowMs - beganAtMs}ms of virtual time.`,
      facts: this.whatAllDid().map(({who, what}) => (
        {who, what: `${what}; applied ${counted(this.lastAppliedOf(who), 'entry', 'entries')}`}
      )),
      why: {
        source: '§5.3',
        text: 'While a majority of the servers reach each other in both directions, and the rest ' +
          'do not disturb them, they have a leader. It resends each command until they store it.',
      },
      ...(leader === null ? this.explainNoLeader(this.connected) : {}),
    });
  }

  private lastAppliedOf(id: ServerId): number {
    const {applied, restoredIndex} = this.view(id);
    return applied.at(-1)?.index ?? restoredIndex;
  }
}

/** What a call for a read was answered, or null if it was not. */
export function answerOf(call: Call): ReadAnswer | null {
  return call.value === undefined ? null : JSON.parse(call.value) as ReadAnswer;
}

/**
 * The servers of one scenario, and the verbs that a lab's stories are written in.
 *
 * In labs 3 to 5 nothing is timed: a test appoints leaders or asks for elections, tells leaders to
 * replicate, and lets messages be delivered.
 * Promises: server names are S1…Sn and tests never do arithmetic on them.
 * Read next: cluster/boxes.ts, for the verbs that all protocols have; docs/test-cluster.md, for the
 * rules of the checks; tests/3-replication for how it reads in use.
 */
import type {Command, RaftMessage, ServerId} from '../../../raft/messages';
import type {Settings} from '../../../raft/raft-server';
import type {Role} from '../../../raft/state';
import {LabFailure} from '../../../world/lab-failure';
import type {Fact} from '../../../world/lab-failure';
import {LONG_REORDERING} from '../../../world/network';
import {Boxes} from '../../../cluster/boxes';
import type {Explanation} from '../../../cluster/boxes';
import {diskOf} from './cluster-parts';
import type {ClusterParts} from './cluster-parts';
import {Doings} from './doings';
import {expectElected, expectHeld, expectSameLog} from './expectations';
import type {Because} from './expectations';
import {
  committedAt, latestLeader, leaderOf, refuseRightfulLeader, refuseUnelectedLeader, termOf,
} from './go-checks';
import type {Among, Committed} from './go-checks';
import {written} from '../../../cluster/message-pattern';
import type {SentMessage} from '../../../cluster/message-pattern';
import type {RaftWatch} from './raft-watch';
import {callServer} from './server-calls';
import {drawLog, roleAndTerm} from './server-view';
import type {ServerView} from './server-view';
import {Standings} from './standings';
import {expectTrueReports} from './true-reports';

export type {Because} from './expectations';

/** Where a leader put a command. */
export interface Submitted {
  readonly index: number;
  readonly term: number;
}

/**
 * In election timeouts: with T = 500 ms, Go's 5 s. Go looks ten times, this at every instant.
 */
const ONE_LEADER_WITHIN_TIMEOUTS = 10;

export class Cluster extends Boxes<RaftMessage> {
  readonly settings: Settings;
  /** False in lab 12, where messages are the student's own. */
  readonly readsMessages: boolean = true;
  /** Servers in whose name the test has spoken: what they hold themselves says nothing. */
  readonly playedByTest = new Set<ServerId>();
  protected readonly doings = new Doings();
  private readonly standings: Standings;
  private readonly watch: RaftWatch;

  constructor(parts: ClusterParts) {
    const {world, watch, servers, settings, initial} = parts;
    super(world, servers);
    this.watch = watch;
    this.settings = settings;
    this.standings = new Standings(servers);
    watch.add(this.doings, this.standings);
    for (const server of servers) {
      world.add(parts.specOf(server), servers, diskOf(initial[server]));
      const clock = initial[server]?.clock;
      if (clock !== undefined) world.setClock(server, clock);
    }
  }

  protected override isUp(server: ServerId): boolean {
    return this.view(server).isUp;
  }

  /** What is known of a server from the outside. */
  view(server: ServerId): ServerView {
    return this.watch.view(server);
  }

  /** From now on two results in three come 200 to 2200 ms late, as in the Go labs. */
  reorderResults(): void {
    this.world.act('two results in three are held back', {kind: 'reorder results'});
    this.world.network.conditions = LONG_REORDERING;
  }

  /** Gives a server a message, as if it came from `from`, and returns what it sends at once. */
  async receive(
    server: ServerId, from: ServerId, message: RaftMessage,
  ): Promise<readonly SentMessage[]> {
    const sent: SentMessage[] = [];
    const stop = this.listen(item => { if (item.from === server) sent.push(item); });
    const sender = this.servers.includes(from) ? this.view(from).state : undefined;
    // A message that its leader could have sent does not hide that leader's real state.
    if (sender?.role !== 'leader' || sender.currentTerm !== message.term) {
      this.playedByTest.add(from);
    }
    this.world.act(`give ${server} from ${from}: ${written(message)}`, {
      kind: 'give', boxes: [server, from], message,
    });
    this.world.deliver(from, server, JSON.stringify(message));
    await this.now();
    stop();
    return sent;
  }

  /** Hears every message that is sent, until the returned function is called. */
  listen(listener: (sent: SentMessage) => void): () => void {
    return this.watch.add({
      sent: ({id: from}, to, message, atMs) => listener({from, to, message, atMs}),
    });
  }

  /** Hears every message that asks for results, with the number of entries in it. */
  listenToRequests(listener: (to: ServerId, entries: number) => void): () => void {
    return this.listen(({to, message}) => {
      if (message.type.endsWith('Results')) return;
      listener(to, message.type === 'AppendEntries' ? message.entries.length : 0);
    });
  }

  /** Makes a server the leader of a term, as if it had won an election. */
  async appoint(server: ServerId, {term}: {readonly term: number}): Promise<void> {
    this.world.act(`appoint ${server} leader of term ${term}`, {
      kind: 'appoint', boxes: [server], term,
    });
    await callServer(this.world, server, 'appoint', {term});
  }

  /** Makes a server a candidate of a term, with its own vote only. It asks nobody. */
  async nominate(server: ServerId, {term}: {readonly term: number}): Promise<void> {
    this.world.act(`make ${server} a candidate of term ${term}`, {
      kind: 'nominate', boxes: [server], term,
    });
    await callServer(this.world, server, 'nominate', {term});
  }

  /** Asks a server to stand for election: it becomes a candidate and asks for votes (§5.2). */
  async startElection(server: ServerId): Promise<void> {
    this.world.act(`${server} stands for election`, {kind: 'stand', boxes: [server]});
    await callServer(this.world, server, 'startElection');
  }

  /** Asks a server to stand, delivers every message, and expects that it has won. */
  async elect(server: ServerId, because?: Because): Promise<void> {
    const termBefore = this.view(server).state.currentTerm;
    await this.startElection(server);
    await this.deliver();
    expectElected(this.view(server), {termBefore, facts: this.whatAllDid()}, because);
  }

  /** Gives a leader a command. It is not sent to anybody yet. */
  async submit(leader: ServerId, command: Command): Promise<Submitted> {
    const answer = await this.offer(leader, command);
    if (answer !== null) return answer;
    throw new LabFailure({
      kind: 'contract', rule: 'leader-takes-commands', form: this.view(leader).state.role,
      compared: {actual: this.view(leader).state.role, expected: 'leader'},
      claim: `${leader} refused a command — it should be the leader, but it is ` +
        `${roleAndTerm(this.view(leader))}.`,
    });
  }

  /** Gives a server a command: null if it is not a leader, or crashes over it. */
  async offer(server: ServerId, command: Command): Promise<Submitted | null> {
    this.world.act(`submit ${JSON.stringify(command)} to ${server}`, {
      kind: 'submit', boxes: [server], command,
    });
    const answer = await callServer(this.world, server, 'submit', {command}) as
      Submitted & {notLeader?: true} | null;
    return answer?.notLeader === true ? null : answer;
  }

  /** Tells a leader to send AppendEntries to every other server, or to one. */
  async replicate(leader: ServerId, to?: ServerId): Promise<void> {
    this.world.act(`${leader} sends AppendEntries to ${to ?? 'the others'}`, {
      kind: 'replicate', boxes: to === undefined ? [leader] : [leader, to],
    });
    await callServer(this.world, leader, 'replicate', to === undefined ? {} : {to});
  }

  /** Replicates and delivers until nothing is on its way: one round. */
  async replicateAndDeliver(leader: ServerId): Promise<void> {
    await this.replicate(leader);
    await this.deliver();
  }

  /** From now on the state machine of a server throws when it is given this index. */
  async makeApplierThrow(server: ServerId, index: number): Promise<void> {
    this.world.act(`the state machine of ${server} will throw at index ${index}`, {
      kind: 'break applier', boxes: [server], index,
    });
    await callServer(this.world, server, 'applierThrows', {index});
  }

  /** The given service of a server hands over its state after an index, due or not (lab 7). */
  async takeSnapshot(server: ServerId, index: number): Promise<void> {
    this.world.act(`the service of ${server} hands over its state after index ${index}`, {
      kind: 'take snapshot', boxes: [server], index,
    });
    await callServer(this.world, server, 'takeSnapshot', {index});
  }

  /** A server's service is slow, and takes no entry after this index. No index ends that. */
  async limitService(server: ServerId, index?: number): Promise<void> {
    const limit = index === undefined ? {} : {index};
    const pace = index === undefined ? 'keeps up' : `is slow, and pauses after index ${index}`;
    this.world.act(`the service of ${server} ${pace}`, {
      kind: 'limit service', boxes: [server], ...limit,
    });
    await callServer(this.world, server, 'limitService', limit);
  }

  /** The leader of the highest term among the servers that are up, or null. */
  leader(among: readonly ServerId[] = this.servers): ServerId | null {
    return latestLeader(among.map(id => this.view(id)).filter(({isUp}) => isUp))?.id ?? null;
  }

  /**
   * Waits until a connected server leads the latest term that any connected server is in, and
   * returns it. Leaders of earlier terms are ignored: they do not know yet.
   */
  async checkOneLeader({among}: Among = {}): Promise<ServerId> {
    const found = (): ServerId | null => leaderOf(this.viewsOf(among));
    await this.runUntil(() => found() !== null, {
      withinMs: ONE_LEADER_WITHIN_TIMEOUTS * this.settings.electionTimeoutMs,
      what: `leader among ${this.viewsOf(among).map(({id}) => id).join(' ')}`,
      explain: () => this.explainNoLeader(among ?? this.connected),
    });
    const leader = found();
    if (leader === null) throw new Error('the leader of this instant is gone in the same instant');
    return leader;
  }

  /** In labs 3 to 5 the test starts the elections, so no timer can be to blame. */
  protected explainNoLeader(_servers: readonly ServerId[]): Explanation {
    return {};
  }

  /** The term that all connected servers are in. @throws LabFailure if they differ. */
  checkTerm({among}: Among = {}): number {
    return termOf(this.viewsOf(among), this.nowMs);
  }

  /** No connected server takes itself for a leader, at this instant. */
  checkNoLeader({among}: Among = {}): void {
    const leaders = this.viewsOf(among).filter(({state}) => state.role === 'leader');
    const unelected = leaders.find(({id}) => !this.hasWon(id));
    if (unelected !== undefined) refuseUnelectedLeader(unelected, this.nowMs);
    if (leaders[0] !== undefined) refuseRightfulLeader(leaders[0], this.watch.views, this.nowMs);
  }

  /** Whether a leader has come by its term according to the rules. */
  protected hasWon(leader: ServerId): boolean {
    return this.standings.hasWon(this.view(leader));
  }

  /** Whether a value that a test does not expect is nevertheless one that a server may have. */
  private isRightful(server: ServerId, what: string, found: unknown): boolean {
    if (what === 'role' && found === 'leader') return this.hasWon(server);
    return what === 'votedFor' && found === null && !this.standings.hasVoted(this.view(server));
  }

  /** How many servers applied `index` since they booted, crashed ones too, and what it is. */
  nCommitted(index: number): Committed {
    return committedAt(index, this.servers.map(id => this.view(id)));
  }

  private viewsOf(among: readonly ServerId[] = this.servers): readonly ServerView[] {
    return this.connected.filter(id => among.includes(id)).map(id => this.view(id));
  }

  /** The terms a server's log must hold: '1 1 2'. */
  expectLog(server: ServerId, drawn: string, because?: Because): void {
    this.expectSame(server, 'log (terms)', drawLog(this.view(server).log), drawn, because);
  }

  /** The commands a server's log must hold, in order. */
  expectCommands(server: ServerId, commands: readonly Command[], because?: Because): void {
    const held = this.view(server).log.map(entry => entry.command);
    this.expectSame(server, 'commands', held, commands, because);
  }

  /** Every given server's log must be the leader's. */
  expectSameLogs(leader: ServerId, servers: readonly ServerId[], because?: Because): void {
    for (const id of servers) expectSameLog(this.view(leader), this.view(id), this.nowMs, because);
  }

  expectRole(server: ServerId, role: Role, because?: Because): void {
    this.expectSame(server, 'role', this.view(server).state.role, role, because);
  }

  expectTerm(server: ServerId, term: number, because?: Because): void {
    this.expectSame(server, 'currentTerm', this.view(server).state.currentTerm, term, because);
  }

  expectVotedFor(server: ServerId, votedFor: ServerId | null, because?: Because): void {
    this.expectSame(server, 'votedFor', this.view(server).state.votedFor, votedFor, because);
  }

  expectCommitIndex(server: ServerId, commitIndex: number, because?: Because): void {
    const {state} = this.view(server);
    this.expectSame(server, 'commitIndex', state.commitIndex, commitIndex, because);
  }

  /** The commands a server gave to its state machine since it booted, in order. */
  expectApplied(server: ServerId, commands: readonly Command[], because?: Because): void {
    const applied = this.view(server).applied.map(one => JSON.parse(one.command) as Command);
    this.expectSame(server, 'applied', applied, commands, because);
  }

  /** What was found and what the rule asks for, compared as JSON. @throws LabFailure 'contract' */
  expectSame(
    server: ServerId, what: string, found: unknown, wanted: unknown, because?: Because,
  ): void {
    const isRightful = this.isRightful(server, what, found);
    expectHeld({server, what, found, wanted, isRightful}, this.nowMs, because);
  }

  /** A value that the test has seen before must be the same now. @throws LabFailure 'contract' */
  expectUnchanged(
    server: ServerId, what: string,
    {before, now}: {readonly before: unknown; readonly now: unknown}, because?: Because,
  ): void {
    const isRightful = this.isRightful(server, what, now);
    const held = {server, what, found: now, wanted: before, isEarlier: true, isRightful};
    expectHeld(held, this.nowMs, because);
  }

  /** Each server's state must be what it has reported. Every run ends with this check. */
  expectTrueReports(): Promise<void> {
    return expectTrueReports(this.world, this.watch.views);
  }

  /** The time at which a server last heard from a leader; 0 if it never did. */
  heardLeaderAtMs(server: ServerId): number {
    return this.doings.heardAtMs(server);
  }

  /** What every server has been doing that was ever started, as facts for a failure. */
  whatAllDid(): readonly Fact[] {
    return this.servers.map(id => this.view(id)).filter(({incarnation}) => incarnation >= 0)
      .map(view => ({who: view.id, what: this.doings.sentence(view)}));
  }
}

/**
 * The verbs that every protocol's tests have: time passes, messages come or do not, servers crash.
 *
 * Promises: every wait is in virtual time and has a limit, so nothing hangs. Each verb that does
 * something writes itself into the trace, so a failure tells the same story as the test.
 * Read next: protocols/raft/cluster/cluster.ts, where Raft's own verbs are added; world/world.ts.
 */
import type {BoxId, Effect} from '../host/box';
import {observedText, patternOf} from '../world/broken-rule';
import type {Observation} from '../world/broken-rule';
import {LabFailure} from '../world/lab-failure';
import type {Fact, FailureParts} from '../world/lab-failure';
import type {HeldMessage} from '../world/mail';
import {CALM} from '../world/network';
import type {World} from '../world/world';
import {Links} from './links';
import {describePattern, matches, patternActed} from './message-pattern';
import type {MessagePattern, Typed} from './message-pattern';

/** No test waits longer than this for messages to arrive. */
const DELIVERY_LIMIT_MS = 60_000;

export type Explanation = Pick<FailureParts, 'why' | 'hint' | 'functions' | 'origin'>;

interface Deadline {
  readonly withinMs: number;
  /** The awaited thing: 'leader among S1 S2'. */
  readonly what: Observation;
  /** Called only if the time runs out. A rule that breaks meanwhile keeps its own explanation. */
  readonly explain?: () => Explanation;
}

/** @typeParam M the messages of the protocol. */
export abstract class Boxes<M extends Typed> {
  private readonly links: Links;

  constructor(protected readonly world: World, readonly servers: readonly BoxId[]) {
    this.links = new Links(world.network, servers);
  }

  /** What each server has been doing: the facts of a failure of progress. */
  abstract whatAllDid(): readonly Fact[];

  /** Functions that may owe what never came: 'paxos/paxos.handleLearn'. */
  protected get suspects(): readonly string[] {
    return [];
  }

  /** Boots every server. */
  async boot(): Promise<void> {
    for (const server of this.servers) this.world.boot(server);
    await this.now();
  }

  protected isUp(server: BoxId): boolean {
    return this.world.isUp(server);
  }

  /** All servers but the given ones. */
  others(...without: readonly BoxId[]): readonly BoxId[] {
    return this.servers.filter(server => !without.includes(server));
  }

  /** The servers that are up, not paused, and that no `isolate` or `partition` left alone. */
  get connected(): readonly BoxId[] {
    return this.servers.filter(id =>
      this.isUp(id) && !this.world.isPaused(id) && !this.links.isAlone(id));
  }

  get nowMs(): number {
    return this.world.nowMs;
  }

  /** Lets everything due at this instant happen. */
  async now(): Promise<void> {
    await this.world.run(this.world.nowMs);
  }

  async runFor(durationMs: number): Promise<void> {
    await this.world.run(this.world.nowMs + durationMs);
  }

  /** Lets time pass until a condition holds. @throws LabFailure 'progress' if it comes too late. */
  async runUntil(condition: () => boolean, {withinMs, what, explain}: Deadline): Promise<void> {
    const awaited = observedText(what);
    const inVain = this.world.trace.waitsFor(awaited, this.nowMs);
    if (await this.world.run(this.nowMs + withinMs, condition)) return;
    inVain();
    throw new LabFailure({
      kind: 'progress', rule: 'gets-there-in-time', form: patternOf(what),
      claim: `No ${awaited} within ${withinMs}ms of virtual time.`,
      facts: this.whatAllDid(),
      ...this.suspects.length === 0 ? {} : {functions: this.suspects}, ...explain?.(),
    });
  }

  /** Lets time pass until no message is on its way. Held messages stay held. */
  async deliver(): Promise<void> {
    await this.now();
    if (await this.world.run(this.nowMs + DELIVERY_LIMIT_MS, () => this.world.isQuiet)) return;
    throw new LabFailure({
      kind: 'cost', rule: 'servers-come-to-rest',
      claim: `Too many messages: the servers are still talking ${DELIVERY_LIMIT_MS}ms after ` +
        'the last thing the test did.',
    });
  }

  /**
   * Cuts all links between the given servers and any other server; they cannot reach each other
   * either. Clients still reach them; a client that is named reaches no server.
   */
  isolate(...servers: readonly BoxId[]): void {
    this.world.act(`isolate ${servers.join(' ')}`, {kind: 'isolate', boxes: servers});
    this.links.isolate(servers);
  }

  /**
   * Servers of different groups cannot reach each other; whatever was cut before is healed. A
   * server in no group is alone. A client that is named reaches only the servers of its groups; one
   * that is not reaches every server.
   */
  partition(...groups: readonly (readonly BoxId[])[]): void {
    this.world.act(`partition ${groups.map(group => group.join(' ')).join(' | ')}`, {
      kind: 'partition', boxes: groups.flat(), groups,
    });
    this.links.partition(groups);
  }

  /** Messages from one server to another are lost; the other direction works. */
  cutOneWay(from: BoxId, to: BoxId): void {
    this.world.act(`cut ${from} → ${to}, one way`, {kind: 'cut', boxes: [from, to]});
    this.world.network.cut(from, to);
  }

  /** Heals all links, those of clients too; or those of these boxes to every server. */
  heal(...servers: readonly BoxId[]): void {
    this.world.act(`heal ${servers.length === 0 ? 'all links' : servers.join(' ')}`, {
      kind: 'heal', boxes: servers,
    });
    if (servers.length === 0) this.links.healAll();
    else this.links.heal(servers);
  }

  /** From now on every message arrives, once, 1 ms later and in order. */
  calm(): void {
    this.world.act('the network is calm', {kind: 'calm'});
    this.world.network.conditions = CALM;
    for (const server of this.servers) this.world.network.answerLate(server, 0);
  }

  /** Stops servers: what they did not sync is lost. */
  crash(...servers: readonly BoxId[]): void {
    this.world.act(`crash ${servers.join(' ')}`, {kind: 'crash', boxes: servers});
    for (const server of servers) this.world.crash(server);
  }

  /** Stops servers for good, whether they are up or not. The rest must go on without them. */
  switchOff(...servers: readonly BoxId[]): void {
    this.world.act(`switch ${servers.join(' ')} off for good`, {kind: 'crash', boxes: servers});
    for (const server of servers) if (this.world.isUp(server)) this.world.crash(server);
  }

  /** Boots crashed servers with what their disks hold. */
  async restart(...servers: readonly BoxId[]): Promise<void> {
    this.world.act(`restart ${servers.join(' ')}`, {kind: 'restart', boxes: servers});
    for (const server of servers) this.world.boot(server);
    await this.now();
  }

  /** Crashes a server right after the first effect that `when` says yes to. */
  crashAfter(server: BoxId, when: (effect: Effect) => boolean): void {
    this.world.act(`crash ${server} in the middle of its next work`, {
      kind: 'crash later', boxes: [server],
    });
    this.world.crashAfter(server, when);
  }

  /**
   * Stops servers without their knowing. Nothing reaches them; messages that come meanwhile wait,
   * their clocks go on, and others cannot tell that they are not cut off or crashed.
   */
  pause(...servers: readonly BoxId[]): void {
    this.world.act(`pause ${servers.join(' ')}`, {kind: 'pause', boxes: servers});
    for (const server of servers) this.world.pause(server);
  }

  /** Paused servers go on: they get all that was due for them meanwhile, at once and in order. */
  async resume(...servers: readonly BoxId[]): Promise<void> {
    this.world.act(`resume ${servers.join(' ')}`, {kind: 'resume', boxes: servers});
    for (const server of servers) this.world.resume(server);
    await this.now();
  }

  /** From now on all that this server sends comes so much later than by its links; 0 ends it. */
  answerLate(server: BoxId, delayMs: number): void {
    const act = delayMs === 0 ? `${server} answers in time` : `${server} answers ${delayMs}ms late`;
    this.world.act(act, {kind: delayMs === 0 ? 'in time' : 'late', boxes: [server], delayMs});
    this.world.network.answerLate(server, delayMs);
  }

  /**
   * From now on a server's clock runs at a rate of its own: 1.1 gains 100 ms a second. It does not
   * jump, and it goes on like this after a crash.
   */
  driftClock(server: BoxId, {rate}: {readonly rate: number}): void {
    this.world.act(`the clock of ${server} runs at ${rate} times normal speed`, {
      kind: 'clock', boxes: [server], rate,
    });
    this.world.setClock(server, {rate});
  }

  /** From now on, messages like this wait until they are released. No pattern: none. */
  hold(pattern?: MessagePattern<M>): void {
    const text = pattern === undefined ? 'stop holding messages'
      : `hold ${describePattern(pattern)}`;
    this.world.act(text, {kind: 'hold', ...patternActed(pattern)});
    this.world.mail.hold(pattern === undefined ? undefined : held => matches(held, pattern));
  }

  /** The messages held back, oldest first. */
  held(pattern: MessagePattern<M> = {}): readonly M[] {
    return this.world.mail.heldMessages.filter(held => matches(held, pattern))
      .map(held => JSON.parse(held.message) as M);
  }

  /** Delivers held messages like this one at this instant, oldest first, or in another order. */
  async release(
    pattern: MessagePattern<M> = {}, order: 'oldest first' | 'newest first' = 'oldest first',
  ): Promise<void> {
    this.world.act(`release ${describePattern(pattern)}, ${order}`, {
      kind: 'release', ...patternActed(pattern), order,
    });
    const taken = this.world.mail.takeHeld(held => matches(held, pattern));
    await this.deliverHeld(order === 'newest first' ? taken.toReversed() : taken);
  }

  /** Delivers one of the held messages like this one: 0 is the oldest. */
  async releaseOne(position: number, pattern: MessagePattern<M> = {}): Promise<void> {
    this.world.act(`release ${describePattern(pattern)}, number ${position + 1} of those held`, {
      kind: 'release', ...patternActed(pattern), position,
    });
    let seen = 0;
    await this.deliverHeld(
      this.world.mail.takeHeld(held => matches(held, pattern) && seen++ === position));
  }

  private async deliverHeld(taken: readonly HeldMessage[]): Promise<void> {
    for (const {from, to, message} of taken) this.world.deliver(from, to, message);
    await this.now();
  }

  /** Loses held messages like this one. */
  dropHeld(pattern: MessagePattern<M> = {}): void {
    this.world.act(`lose ${describePattern(pattern)}`, {kind: 'lose', ...patternActed(pattern)});
    for (const lost of this.world.mail.takeHeld(held => matches(held, pattern))) {
      this.world.notice({kind: 'dropped', ...lost});
    }
  }
}

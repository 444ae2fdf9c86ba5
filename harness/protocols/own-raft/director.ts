/**
 * Steers servers whose messages it cannot read: it holds all mail, and runs one clock at a time.
 *
 * Promises: messages are chosen by sender, receiver, age and size, and crashes by effects. No verb
 * fails. A server that does not play along passes, and the report names the missed step.
 * Read next: tests/12-own-raft/a-02-stories.spec.ts.
 */
import type {Effect} from '../../host/box';
import type {ServerId} from '../../raft/messages';
import type {HeldMessage} from '../../world/mail';
import type {World} from '../../world/world';
import type {OutsideCluster} from './outside-cluster';
import {StoryClocks} from './story-clocks';

/** The limits of one verb. */
const DELIVERIES_MAX = 400;
const CANDIDACIES_MAX = 6;
const HEARTBEATS_MAX = 12;
const GRACES_MAX = 12;
/** After so many attempts, voters get the time to forget their leader (end of §6). */
const CANDIDACIES_BEFORE_WAITING = 4;
/** Effects that others can see, or that reach the disk. */
const STEPS: ReadonlySet<Effect['kind']> =
  new Set(['send', 'append', 'sync', 'rewrite', 'apply', 'restore']);

export interface Limits {
  /** Delivery stops as soon as this holds. */
  readonly until?: () => boolean;
  /** Delivery stops after so many messages. */
  readonly messages?: number;
}

export class Director {
  /** True from `takeOver` until `handBack`. */
  isInCharge = false;
  missedStep: string | undefined;
  /** A drawn schedule needs none of its steps. */
  private isDrawn = false;
  /** Each of these may arrive once more. */
  private readonly delivered: HeldMessage[] = [];
  private readonly clocks: StoryClocks;

  constructor(private readonly world: World, private readonly cluster: OutsideCluster) {
    this.clocks = new StoryClocks(world, cluster);
  }

  /**
   * Notes a step that the story needs. The report names the first one that did not happen.
   * @returns whether all steps so far have happened.
   */
  needs(hasHappened: boolean, step: string): boolean {
    if (!hasHappened && this.missedStep === undefined && !this.isDrawn) {
      this.missedStep = `Not tested in full: the test could not ${step}. That costs nothing.`;
      this.tell('missed', `the test could not ${step}`);
    }
    return hasHappened && this.missedStep === undefined;
  }

  /** From now on clocks stand still, and a message arrives only when a verb delivers it. */
  takeOver({isDrawn = false} = {}): void {
    const {world, cluster, clocks} = this;
    this.isInCharge = true;
    this.isDrawn = isDrawn;
    world.act('clocks stand still, and the test delivers each message', {kind: 'hold'});
    world.mail.hold(() => true);
    world.observe(clocks);
    clocks.stop(cluster.servers);
  }

  /** Ends the story: all servers run, and the mail that is still held arrives. */
  async handBack(): Promise<void> {
    const {world, cluster} = this;
    for (const server of cluster.servers) world.crashAfter(server, () => false);
    this.isInCharge = false;
    await this.restartCrashed();
    world.act('all clocks run, and all messages arrive', {kind: 'release'});
    world.mail.hold(undefined);
    this.clocks.start(cluster.servers);
    for (const {from, to, message} of world.mail.takeHeld(() => true)) {
      world.deliver(from, to, message);
    }
    await cluster.runFor(2 * cluster.settings.heartbeatIntervalMs);
  }

  /**
   * Runs a server's clock until it enters a new term. Its requests for votes stay held.
   * @param asked those who answer if it asks before it enters the term, as with PreVote.
   */
  async stand(server: ServerId, asked: readonly ServerId[]): Promise<void> {
    this.tell('stand', `the clock of ${server} runs until it stands for election`, server);
    const term = this.cluster.termOf(server);
    if (!this.cluster.leads(server)) await this.candidacy(server, asked);
    this.needs(this.cluster.termOf(server) > term, `make ${server} stand for election`);
  }

  async elect(server: ServerId, voters: readonly ServerId[]): Promise<void> {
    await this.campaign(server, voters);
    this.needs(this.cluster.leads(server), `make ${server} the leader`);
  }

  /** Lets a server stand until it leads, or has lost a few times. Its last messages stay held. */
  async campaign(
    server: ServerId, voters: readonly ServerId[], {givesUp = false} = {},
  ): Promise<void> {
    const {cluster} = this;
    const until = (): boolean => cluster.leads(server) &&
      voters.every(voter => cluster.termOf(voter) <= cluster.termOf(server));
    this.tell('elect', `${server} stands for election, and only ${voters.join(' ') || 'nobody'} ` +
      'can hear it',
      server, ...voters);
    const termsBefore = voters.map(voter => cluster.termOf(voter));
    for (let attempt = 0; attempt < CANDIDACIES_MAX && !until(); attempt++) {
      if (!this.world.isUp(server)) return;
      if (attempt === CANDIDACIES_BEFORE_WAITING) await this.age(voters);
      if (attempt > CANDIDACIES_BEFORE_WAITING) {
        const loyal = voters.filter((voter, n) => cluster.termOf(voter) === termsBefore[n]);
        if (loyal.length === 0) return;
        await this.timeOut(loyal);
      }
      const skipped = new Set(this.held());
      // A leader of an earlier term first has to learn that it was replaced.
      if (cluster.leads(server)) await this.depose(server, voters);
      else await this.candidacy(server, voters);
      const isBehind = (voter: ServerId): boolean => cluster.termOf(voter) < cluster.termOf(server);
      const areVotesFree = voters.every(isBehind);
      await this.talk(server, voters, {until, skipped});
      // Voters that enter a new term and still refuse will do so again.
      if (givesUp && areVotesFree && !voters.some(isBehind)) return;
    }
  }

  /** Runs some clocks for a time, or until `until` holds. All mail stays held. */
  async runClocks(
    servers: readonly ServerId[], durationMs: number, until?: () => boolean,
  ): Promise<void> {
    const amount = `${until === undefined ? '' : 'up to '}${durationMs}ms`;
    this.tell('clock', `advance the clock of ${servers.join(' ')} by ${amount}`, ...servers);
    await this.clocks.run(servers, durationMs, until);
  }

  /** Waits for work that these servers do a little later. All mail stays held. */
  async settle(servers: readonly ServerId[]): Promise<void> {
    if (this.isInCharge) await this.clocks.settle(servers);
  }

  /** Returns the held mail from one server to another, oldest first. */
  heldMail(from: ServerId, to: ServerId): readonly HeldMessage[] {
    return this.held().filter(held => isOn(held, from, to));
  }

  /** Delivers mail that a story has picked, even if it has arrived or was lost since. */
  async deliverThese(mail: readonly HeldMessage[]): Promise<void> {
    for (const held of mail) {
      const {from, to} = held;
      const which = this.held().includes(held) ? 'a' : 'an earlier';
      this.tell('release', `deliver ${which} message ${from} → ${to}`, from, to);
      await this.pass(held);
    }
    await this.clocks.settle(mail.map(({to}) => to));
  }

  /** Delivers one held message. Of several that are equally long, it takes the newest. */
  async deliverOne(from: ServerId, to: ServerId, which: 'oldest' | 'longest'): Promise<void> {
    const mail = await this.neededMail(from, to);
    const chosen = which === 'oldest' ? mail[0]
      : byLength(mail).at(-1);
    this.tell('release', `deliver the ${which} message ${from} → ${to}`, from, to);
    if (chosen !== undefined) await this.pass(chosen);
    if (!this.isDrawn) await this.clocks.settle([to]);
  }

  /** Delivers the held mail from one server to another, oldest first. Answers stay held. */
  async deliver(from: ServerId, to: ServerId): Promise<void> {
    this.tell('release', `deliver the messages ${from} → ${to}`, from, to);
    for (const one of await this.neededMail(from, to)) await this.pass(one);
    if (!this.isDrawn) await this.clocks.settle([to]);
  }

  /** Delivers held mail between a server and some others, and the answers, until none is left. */
  async exchange(
    server: ServerId, others: readonly ServerId[], limits: Limits = {},
  ): Promise<void> {
    this.tell('release', `${server} and ${others.join(' ') || 'nobody'} get each other's messages`,
      server, ...others);
    await this.talk(server, others, {...limits, skipped: new Set()});
  }

  /** Exchanges mail, and lets the leader's clock run: for one heartbeat, or until `until` holds. */
  async replicate(
    leader: ServerId, followers: readonly ServerId[], limits: Limits = {},
  ): Promise<void> {
    const {until} = limits;
    await this.exchange(leader, followers, limits);
    for (let beats = 0; beats < (until === undefined ? 1 : HEARTBEATS_MAX); beats++) {
      if (until?.() === true || !this.cluster.leads(leader)) return;
      await this.wakeAndTalk(leader, followers, limits);
      // A follower may apply from a slow timer of its own.
      if (2 * beats >= HEARTBEATS_MAX) {
        await this.clocks.run(followers, this.cluster.timing.heartbeatIntervalMs / 2, until);
      }
    }
  }

  /** Runs a leader's clock. Each follower gets only the shortest new message, and may answer. */
  async heartbeat(leader: ServerId, followers: readonly ServerId[]): Promise<void> {
    if (!this.cluster.leads(leader)) return;
    this.tell('release', `one short message of ${leader} reaches ${followers.join(' ')}`,
      leader, ...followers);
    const old = new Set(this.held());
    const fresh = (from: ServerId, to: ServerId): readonly HeldMessage[] =>
      this.held().filter(held => !old.has(held) && isOn(held, from, to));
    const isWaiting = (): boolean => followers.some(to => fresh(leader, to).length === 0);
    for (let wakes = 0; wakes <= followers.length && isWaiting(); wakes++) await this.wake(leader);
    for (const follower of followers) {
      const [shortest] = byLength(fresh(leader, follower));
      if (shortest !== undefined) await this.pass(shortest);
      for (const answer of fresh(follower, leader)) await this.pass(answer);
    }
  }

  /** Loses the held mail from a server: all of it, or that to some others. */
  lose(from: ServerId, to: readonly ServerId[] = this.cluster.servers): void {
    this.tell('lose', `lose the messages ${from} → ` +
      `${to.filter(id => id !== from).join(' ')}`, from);
    this.world.mail.takeHeld(held => held.from === from && to.includes(held.to));
  }

  /** Puts the held mail of a link among the earlier mail, which may arrive much later or never. */
  setAside(from: ServerId, to: ServerId): void {
    this.delivered.push(...this.world.mail.takeHeld(held => isOn(held, from, to)));
  }

  /** Delivers some of the earlier messages of a link. Equal ones are offered once, oldest first. */
  async deliverOld(
    from: ServerId, to: ServerId, choose: (messages: readonly string[]) => readonly string[],
  ): Promise<void> {
    const earlier = this.delivered.filter(held => isOn(held, from, to));
    const chosen = choose([...new Set(earlier.map(({message}) => message))]);
    if (chosen.length > 0) this.tell('release', `old messages ${from} → ${to} arrive`, from, to);
    for (const message of chosen) await this.pass({from, to, message});
  }

  /** Delivers once more all that has gone from one server to another, oldest first. */
  async repeat(from: ServerId, to: ServerId, {butLast = false} = {}): Promise<void> {
    this.tell('release', `earlier messages ${from} → ${to} arrive again`, from, to);
    const earlier = this.delivered.filter(one => isOn(one, from, to));
    if (butLast) earlier.pop();
    for (const one of earlier.slice(0, DELIVERIES_MAX)) await this.pass(one);
  }

  /** Delivers once more the longest message that has gone from one server to another. */
  async repeatLongest(from: ServerId, to: ServerId): Promise<void> {
    this.tell('release', `the longest message ${from} → ${to} arrives again`, from, to);
    const longest = byLength(this.delivered.filter(one => isOn(one, from, to))).at(-1);
    if (longest !== undefined) await this.pass(longest);
  }

  /**
   * Delivers one message to a server, held or delivered before, and then its direct answers.
   * @param age from 0, the newest message, to below 1, the oldest.
   */
  async deliverLate(to: ServerId, age: number, isCopy: boolean): Promise<void> {
    const choices = (isCopy ? this.delivered : this.held()).filter(one => one.to === to);
    const chosen = choices.at(-1 - Math.floor(age * choices.length));
    if (chosen === undefined) return;
    this.tell('release', `${isCopy ? 'a copy of an old' : 'a late'} message reaches ${to}`, to);
    const skipped = new Set(this.held());
    await this.pass(chosen);
    await this.talk(to, [chosen.from], {skipped, messages: 1});
  }

  /** Crashes a server, unless it is down, and starts it again at once. */
  async reboot(server: ServerId): Promise<void> {
    if (this.world.isUp(server)) this.cluster.crash(server);
    await this.cluster.restart(server);
  }

  /** A server will crash right after its n-th step from now, or its n-th of one kind. */
  crashAtStep(server: ServerId, step: number, kind?: Effect['kind']): void {
    if (!this.world.isUp(server)) return;
    let left = step;
    this.cluster.crashAfter(server, effect =>
      (kind === undefined ? STEPS.has(effect.kind) : effect.kind === kind) && --left === 0);
  }

  async restartCrashed(): Promise<void> {
    const down = this.cluster.servers.filter(server => !this.world.isUp(server));
    if (down.length > 0) await this.cluster.restart(...down);
  }

  private tell(kind: string, text: string, ...boxes: readonly ServerId[]): void {
    this.world.act(text, {kind, boxes});
  }

  private held(): readonly HeldMessage[] {
    return this.world.mail.heldMessages;
  }

  private async neededMail(from: ServerId, to: ServerId): Promise<readonly HeldMessage[]> {
    await this.clocks.settle([from]);
    const mail = this.heldMail(from, to);
    this.needs(mail.length > 0 || !this.world.isUp(from), `find a message from ${from} to ${to}`);
    return mail;
  }

  /** Each delivery takes a millisecond, so that traces show its order. */
  private async pass(one: HeldMessage): Promise<void> {
    const {world} = this;
    if (world.mail.takeHeld(held => held === one).length > 0) this.delivered.push(one);
    world.deliver(one.from, one.to, one.message);
    await world.run(world.nowMs + 1);
    // Most messages to a leader are answers, and waiting after each would only cause heartbeats.
    if (!this.cluster.leads(one.to)) await this.clocks.awaitMail(one.to);
  }

  private wake(server: ServerId, withinMs = this.longestTimeoutMs): Promise<void> {
    return this.clocks.wake(server, withinMs);
  }

  private get longestTimeoutMs(): number {
    return 3 * this.cluster.settings.electionTimeoutMs;
  }

  /** A server that enters no term by itself is taken to ask first. */
  private async candidacy(server: ServerId, asked: readonly ServerId[]): Promise<void> {
    const {cluster, world} = this;
    const term = cluster.termOf(server);
    const until = (): boolean => cluster.termOf(server) > term || !world.isUp(server);
    await this.clocks.run([server], this.longestTimeoutMs, until);
    for (let wakes = 0; wakes < 2 && !until(); wakes++) {
      await this.wakeAndTalk(server, asked, {until});
    }
    await this.clocks.awaitMail(server);
  }

  /** Voters may ignore an old leader. Then they stand, and so tell it of their term. */
  private async depose(leader: ServerId, voters: readonly ServerId[]): Promise<void> {
    const {cluster} = this;
    const until = (): boolean => !cluster.leads(leader);
    const later = voters.filter(voter => cluster.termOf(voter) > cluster.termOf(leader));
    await this.wakeAndTalk(leader, later, {until});
    if (!until() && later[0] !== undefined) await this.wakeAndTalk(later[0], [leader], {until});
  }

  private async age(servers: readonly ServerId[]): Promise<void> {
    for (const server of servers) await this.wake(server, this.cluster.timing.electionTimeoutMs);
  }

  /** Some voters stay loyal to a leader until their own timer has run out. */
  private async timeOut(voters: readonly ServerId[]): Promise<void> {
    const {cluster, clocks, longestTimeoutMs} = this;
    for (const voter of voters) {
      if (!cluster.leads(voter)) await this.wake(voter);
      else await clocks.run([voter], longestTimeoutMs, () => !cluster.leads(voter));
    }
  }

  /** Older mail stays held. */
  private async wakeAndTalk(
    server: ServerId, others: readonly ServerId[], limits: Limits,
  ): Promise<void> {
    const skipped = new Set(this.held());
    await this.wake(server);
    await this.talk(server, others, {...limits, skipped});
  }

  private async talk(
    server: ServerId, others: readonly ServerId[],
    {until, messages = DELIVERIES_MAX, skipped}: Limits & {skipped: ReadonlySet<HeldMessage>},
  ): Promise<void> {
    const isMeant = (held: HeldMessage): boolean => !skipped.has(held) &&
      (held.from === server ? others.includes(held.to) || held.to === server
        : held.to === server && others.includes(held.from));
    let graces = 0;
    for (let count = 0; count < messages && until?.() !== true; count++) {
      if (!this.held().some(isMeant) && graces < GRACES_MAX) {
        graces++;
        await this.clocks.settle([server, ...others]);
      }
      const next = this.held().find(isMeant);
      if (next === undefined || until?.() === true) break;
      await this.pass(next);
    }
    // A new leader's first messages must be there, so that the story can lose them.
    if (until?.() === true) await this.clocks.awaitMail(server);
  }
}

function byLength(mail: readonly HeldMessage[]): readonly HeldMessage[] {
  return mail.toSorted((a, b) => a.message.length - b.message.length);
}

function isOn(held: HeldMessage, from: ServerId, to: ServerId): boolean {
  return held.from === from && held.to === to;
}

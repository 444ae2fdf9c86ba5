/**
 * The clocks of a story. They stand still, except while the director runs some of them.
 *
 * Promises: a server that answers, syncs or applies from a short timer gets the time for that.
 * Read next: director.ts.
 */
import type {Effect, Input} from '../../host/box';
import type {ServerId} from '../../raft/messages';
import type {Observer} from '../../world/observer';
import type {World} from '../../world/world';
import type {OutsideCluster} from './outside-cluster';

/** A clock at this rate gains less than a millisecond in any story. */
const STILL = 1e-9;
/** The lab's page promises this much time for the work that an input causes. */
const GRACE_MS = 25;

export class StoryClocks implements Observer {
  readonly effectKinds: readonly Effect['kind'][] = ['send'];
  /** These servers have had an input since their last grace. */
  private readonly unsettled = new Set<ServerId>();
  /** These servers have sent nothing since their last input. */
  private readonly silent = new Set<ServerId>();

  constructor(private readonly world: World, private readonly cluster: OutsideCluster) {}

  input(server: ServerId, {kind}: Input): void {
    if (kind !== 'timer') this.unsettled.add(server);
    this.silent.add(server);
  }

  effect(server: ServerId): void {
    this.silent.delete(server);
  }

  start(servers: readonly ServerId[]): void {
    for (const server of servers) this.world.setClock(server, {rate: 1});
  }

  stop(servers: readonly ServerId[]): void {
    for (const server of servers) this.world.setClock(server, {rate: STILL});
  }

  async run(servers: readonly ServerId[], withinMs: number, until?: () => boolean): Promise<void> {
    this.start(servers);
    await this.world.run(this.world.nowMs + Math.ceil(withinMs), until);
    this.stop(servers);
  }

  /** Runs one clock until its server sends or crashes. */
  async wake(server: ServerId, withinMs: number): Promise<void> {
    this.silent.add(server);
    await this.run([server], withinMs, () => !this.silent.has(server) || !this.world.isUp(server));
  }

  /** Gives a server its grace, unless it has sent something already. */
  async awaitMail(server: ServerId): Promise<void> {
    if (this.silent.has(server)) await this.giveGrace(server);
  }

  /** Gives a grace to each of the servers that has had an input since its last one. */
  async settle(servers: readonly ServerId[]): Promise<void> {
    for (const server of servers) {
      if (this.unsettled.has(server)) await this.giveGrace(server);
    }
  }

  /** Runs the timers that are about to ring, until the server sends. */
  private async giveGrace(server: ServerId): Promise<void> {
    const {world, cluster} = this;
    const graceMs = Math.min(GRACE_MS, cluster.timing.heartbeatIntervalMs / 2);
    const endMs = world.nowMs + graceMs;
    const isIdle = (): boolean => world.nowMs + (world.timerOf(server) ?? Infinity) > endMs;
    if (!isIdle()) {
      this.silent.add(server);
      await this.run([server], graceMs, () => !this.silent.has(server) || isIdle());
    }
    if (isIdle()) this.unsettled.delete(server);
  }
}

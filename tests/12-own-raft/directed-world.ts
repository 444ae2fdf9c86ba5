/**
 * Random worlds under the director: short reigns, partial replication, late mail, aimed crashes.
 *
 * Clocks stand still, so there are few heartbeats, and nearly every step can do harm.
 * Paper: §5.2 to §5.4, §7.
 * Read next: harness/protocols/own-raft/director.ts; timed-world.ts.
 */
import type {ServerId} from '../../harness/raft/messages';
import {endInAgreement, give} from './story-verbs';
import type {Scene} from './story-verbs';

export interface Trouble {
  readonly reigns: number;
  readonly hasCrashes?: boolean;
}

/** Elections alone, for part a. */
export async function directedElections(scene: Scene): Promise<void> {
  const {cluster, director, chance} = scene;
  director.takeOver({isDrawn: true});
  for (let step = 0; step < 60; step++) {
    const [server, other] = chance.shuffle(cluster.servers) as [ServerId, ServerId];
    const [draw, age] = [chance.fraction(), chance.fraction()];
    if (draw < 0.3) await director.stand(server, cluster.others(server));
    else if (draw < 0.5) await director.exchange(server, [other], {messages: 2});
    else await director.deliverLate(server, age ** 2, draw > 0.85);
  }
  await director.handBack();
  await cluster.checkOneLeader();
}

export async function directedWorld(scene: Scene, trouble: Trouble): Promise<void> {
  scene.director.takeOver({isDrawn: true});
  const world = new DirectedWorld(scene, trouble.hasCrashes === true);
  for (let reign = 0; reign < trouble.reigns; reign++) await world.reign();
  await endInAgreement(scene);
}

class DirectedWorld {
  private commandCount = 0;

  constructor(private readonly scene: Scene, private readonly hasCrashes: boolean) {}

  /** A server tries to lead with a bare majority, and gets a few steps. */
  async reign(): Promise<void> {
    const {cluster, director, chance} = this.scene;
    const [server, ...others] = chance.shuffle(cluster.servers) as [ServerId, ...ServerId[]];
    const voters = others.slice(0, Math.floor(cluster.servers.length / 2));
    if (chance.happens(0.25)) await director.stand(chance.pick(others), cluster.servers);
    await this.disturb([server, ...voters]);
    await director.elect(server, voters);
    for (let steps = chance.between(1, 5); steps > 0; steps--) {
      await director.restartCrashed();
      // A leader that was replaced may not know it yet.
      const actor = chance.happens(0.8) ? this.latestLeader(server) : chance.pick(cluster.servers);
      await this.step(actor);
    }
    await director.restartCrashed();
  }

  private latestLeader(candidate: ServerId): ServerId {
    const {cluster} = this.scene;
    return cluster.leads(candidate) ? candidate : cluster.leader() ?? candidate;
  }

  private async step(leader: ServerId): Promise<void> {
    const {cluster, director, chance} = this.scene;
    const others = chance.shuffle(cluster.others(leader));
    const reached = others.slice(0, chance.between(1, Math.ceil(others.length * 0.6)));
    const [draw, messages] = [chance.fraction(), chance.between(1, 8)];
    await this.disturb([leader, ...reached]);
    const commands = Array.from({length: chance.pick([0, 1, 1, 2, 3])}, () =>
      `c${++this.commandCount}`);
    await give(this.scene, leader, commands);
    if (draw < 0.4) await director.replicate(leader, reached);
    else if (draw < 0.6) await director.exchange(leader, reached, {messages});
    else if (draw < 0.8) await director.heartbeat(leader, reached);
  }

  /** Old mail arrives, and one of the servers that act next may crash. */
  private async disturb(actors: readonly ServerId[]): Promise<void> {
    const {cluster, director, chance} = this.scene;
    for (let count = chance.pick([0, 0, 1, 2, 3]); count > 0; count--) {
      await director.deliverLate(chance.pick(cluster.servers), chance.fraction() ** 2,
        chance.happens(0.3));
    }
    if (!this.hasCrashes) return;
    const [victim, draw, step] = [chance.pick(actors), chance.fraction(), chance.between(1, 4)];
    if (draw < 0.2) await director.reboot(victim);
    else if (draw < 0.3) director.crashAtStep(victim, step);
    else if (draw < 0.4) director.crashAtStep(victim, Math.ceil(step / 2), 'send');
  }
}

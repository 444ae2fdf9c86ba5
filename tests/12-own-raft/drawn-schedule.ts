/**
 * Short drawn schedules: rival candidates, held, late and repeated mail, and aimed crashes.
 *
 * Each seed first draws which faults are off, rare or frequent (swarm testing). Most bugs need a
 * few kinds of fault many times, and other faults only get in their way.
 * Promises: the number of draws does not depend on the servers, so a schedule can be shrunk.
 * Read next: drawn-links.ts.
 */
import type {ServerId} from '../../harness/raft/messages';
import type {Chance} from '../../harness/world/chance';
import {FAULTY_LINKS, openLink} from './drawn-links';
import type {Link} from './drawn-links';
import {endInAgreement, give} from './story-verbs';
import type {Scene} from './story-verbs';

type Part = 'a' | 'b' | 'c' | 'd';
type Fault =
  | 'rival' | 'minority' | 'comeback' | 'oldAnswers' | 'oldRequest' | 'reboot' | 'crashMidway'
  | 'leaderSnapshot' | 'followerSnapshot' | 'idle' | 'wideReach';

/** The faults of one schedule. */
interface Mix {
  readonly probabilities: Readonly<Record<Fault, number>>;
  readonly links: readonly Link[];
  readonly commandCounts: readonly number[];
  readonly roundsMax: number;
}

/** Part a has no commands, so little carries over from one reign to the next. */
const REIGNS = {a: 3, b: 8, c: 8, d: 4} as const;
const RIVAL_CANDIDACIES_MAX = 8;
const OLD_ANSWERS_MAX = 6;
/** Most leaders send an unanswered request again within so many heartbeats. */
const HEARTBEATS_MAX = 4;

export async function drawnSchedule(scene: Scene, part: Part): Promise<void> {
  const schedule = new Schedule(scene, drawMix(scene.chance, part));
  scene.director.takeOver({isDrawn: true});
  for (let reign = 0; reign < REIGNS[part]; reign++) await schedule.reign();
  if (part !== 'a') await endInAgreement(scene);
}

function drawMix(chance: Chance, part: Part): Mix {
  const hasCrashes = part === 'c' || part === 'd';
  // Logs diverge under leaders of a minority. Votes and snapshots need leaders that are heard.
  const isAboutLogs = part === 'b' || part === 'c';
  const faultyLinks = FAULTY_LINKS.filter(() => chance.happens(isAboutLogs ? 0.4 : 0.7));
  return {
    probabilities: {
      rival: part === 'a' ? 1 : chance.pick([0, 0, 0.7]),
      minority: chance.pick(isAboutLogs ? [0.3, 0.5, 0.7] : [0, 0.3]),
      wideReach: chance.pick(part === 'd' ? [0.5, 1, 1] : [0, 0.5]),
      idle: chance.pick(part === 'd' ? [0] : [0, 0, 0.5]),
      comeback: chance.pick([0.3, 0.9]),
      oldAnswers: chance.pick([0, 0.5, 1]),
      oldRequest: chance.pick([0, 0.5, 1]),
      reboot: hasCrashes ? chance.pick([part === 'c' ? 1 : 0, 0.4]) : 0,
      crashMidway: hasCrashes ? chance.pick([0, 0, 0.3]) : 0,
      leaderSnapshot: part === 'd' ? chance.pick([0, 0.4, 1]) : 0,
      followerSnapshot: part === 'd' ? chance.pick([0.3, 1]) : 0,
    },
    links: [openLink, ...faultyLinks],
    commandCounts: part === 'a' ? [0] : chance.pick([[1], [1, 2], [0, 1, 2], [1, 1, 4]]),
    roundsMax: chance.pick(part === 'd' ? [4, 6] : [1, 2, 3]),
  };
}

class Schedule {
  private readonly leaders: ServerId[] = [];
  private commandCount = 0;

  constructor(private readonly scene: Scene, private readonly mix: Mix) {}

  /** A bare majority elects a leader. A rival's requests stay held until the reign is over. */
  async reign(): Promise<void> {
    const {cluster, director} = this.scene;
    const order = this.drawCandidates();
    const votersNeeded = Math.floor(order.length / 2);
    const rival = this.happens('rival') ? order[votersNeeded + 1] : undefined;
    const leader = await this.elect(order.slice(0, votersNeeded + 1), rival);
    await this.replicate(leader, rival);
    await this.deliverOldMail(leader);
    for (const server of cluster.servers) {
      if (this.happens('reboot') && server !== rival) await director.reboot(server);
    }
    if (rival !== undefined) {
      await director.exchange(rival, cluster.others(rival).filter(other => !cluster.leads(other)));
      await this.deliverOldMail(rival);
    }
    for (const from of cluster.servers) {
      for (const to of cluster.others(from)) director.setAside(from, to);
    }
  }

  private happens(fault: Fault): boolean {
    return this.scene.chance.happens(this.mix.probabilities[fault]);
  }

  /** The last leader usually has no say, so the others must have all that it committed. */
  private drawCandidates(): readonly ServerId[] {
    const {cluster, chance} = this.scene;
    const first = this.happens('comeback') ? this.leaders.at(-2) : undefined;
    const last = chance.happens(0.8) ? this.leaders.at(-1) : undefined;
    const rank = (server: ServerId): number => Number(server === last) - Number(server === first);
    return chance.shuffle(cluster.servers).sort((a, b) => rank(a) - rank(b));
  }

  /** The servers of a majority stand in turn. One of them has a log that all of them accept. */
  private async elect(majority: readonly ServerId[], rival?: ServerId): Promise<ServerId> {
    const {cluster, director} = this.scene;
    if (rival !== undefined) {
      // The rival must not lead any more. If it asks before it stands, it must do so now.
      if (cluster.leads(rival)) {
        await director.stand(majority[0]!, majority);
        await director.deliver(majority[0]!, rival);
      }
      await director.stand(rival, majority);
    }
    this.aimCrash();
    let leader = majority[0]!;
    for (const candidate of majority) {
      leader = candidate;
      const voters = majority.filter(server => server !== candidate);
      await director.restartCrashed();
      await director.campaign(candidate, voters, {givesUp: true});
      if (cluster.leads(candidate)) break;
    }
    this.leaders.push(leader);
    if (rival === undefined) return leader;
    const termsBehind = cluster.termOf(leader) - cluster.termOf(rival);
    for (let left = Math.min(termsBehind, RIVAL_CANDIDACIES_MAX); left > 0; left--) {
      await director.stand(rival, []);
    }
    return leader;
  }

  /** The leader reaches one follower too few for a commit, just enough, or one more. */
  private async replicate(leader: ServerId, rival: ServerId | undefined): Promise<void> {
    const {cluster, chance} = this.scene;
    const spare = this.happens('minority') ? -1 : Number(this.happens('wideReach'));
    const others = chance.shuffle(cluster.others(leader));
    // A rival gives up when it hears the leader, so it comes last.
    others.sort((a, b) => Number(a === rival) - Number(b === rival));
    const followers = others.slice(0, Math.floor(cluster.servers.length / 2) + spare);
    const isIdle = spare >= 0 && this.happens('idle');
    const links = new Map<ServerId, Link>();
    for (let left = chance.between(1, this.mix.roundsMax); left > 0; left--) {
      for (const follower of followers) {
        if (links.has(follower) && chance.happens(0.5)) continue;
        links.set(follower, chance.pick(this.mix.links));
      }
      this.aimCrash();
      for (let count = isIdle ? 0 : chance.pick(this.mix.commandCounts); count > 0; count--) {
        this.commandCount++;
        await give(this.scene, leader, [`c${this.commandCount}`]);
      }
      await this.round(leader, links);
    }
  }

  private async round(leader: ServerId, links: ReadonlyMap<ServerId, Link>): Promise<void> {
    const {cluster, director, chance} = this.scene;
    const heartbeats = chance.pick([0, 1, HEARTBEATS_MAX]);
    if (heartbeats > 0 && links.size > 0 && cluster.leads(leader)) {
      await director.runClocks([leader], heartbeats * cluster.timing.heartbeatIntervalMs);
    }
    for (const [follower, link] of links) await link(director, leader, follower);
    await director.restartCrashed();
    for (const server of cluster.servers) {
      const fault = server === leader ? 'leaderSnapshot' : 'followerSnapshot';
      if (this.happens(fault)) await this.takeSnapshot(server);
    }
  }

  /** Old mail does most harm when the leader gets no time to repair it. */
  private async deliverOldMail(leader: ServerId): Promise<void> {
    const {cluster, director, chance} = this.scene;
    for (const follower of cluster.others(leader)) {
      if (this.happens('oldAnswers')) {
        await director.deliverOld(follower, leader, mail => mail.slice(-OLD_ANSWERS_MAX));
      }
      if (this.happens('oldRequest')) {
        const sender = chance.happens(0.7) ? leader : chance.pick(cluster.others(follower));
        const age = chance.pick([1, 2, 2, 3, 4, 8]);
        await director.deliverOld(sender, follower, mail => mail.slice(-age).slice(0, 1));
      }
    }
    await director.settle([leader]);
  }

  private aimCrash(): void {
    const {cluster, director, chance} = this.scene;
    if (!this.happens('crashMidway')) return;
    director.crashAtStep(chance.pick(cluster.servers), chance.between(1, 5));
  }

  /** The service usually hands over its latest state. */
  private async takeSnapshot(server: ServerId): Promise<void> {
    const {cluster, director, chance} = this.scene;
    await director.settle([server]);
    const {isUp, applied} = cluster.view(server);
    // A server may have skipped the index of an empty entry.
    const commands = applied.filter(({command}) => command !== 'null');
    const chosen = commands.at(-chance.pick([1, 1, 1, 2]));
    if (isUp && chosen !== undefined) await cluster.takeSnapshot(server, chosen.index);
  }
}

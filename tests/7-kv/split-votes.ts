/**
 * Drawn schedules of contested terms, in which any handler may crash between two writes.
 *
 * Five servers split their votes, so one of them follows a leader that it did not vote for. The
 * leader reaches a bare majority, and a server outside of it challenges the leader.
 * Promises: no step has to succeed. The number of draws does not depend on the servers.
 * Read next: torn-writes.ts; cut-steering.ts.
 */
import type {ServerId} from '../../harness/raft/messages';
import type {Scene} from '../../harness/scenario';
import {TornWrites} from './torn-writes';

type SharedScene = Pick<Scene, 'cluster' | 'world' | 'chance'>;
type Step = (server: ServerId, others: readonly ServerId[]) => Promise<void>;

/** Each lab moves its servers in its own way. Only the named servers hear each other. */
export interface Steering {
  readonly stand: Step;
  /** Delivers requests for votes and their answers, but nothing that the winner sends. */
  readonly collectVotes: Step;
  readonly replicate: Step;
  readonly takeSnapshot?: (server: ServerId) => Promise<void>;
}

export interface Camps {
  readonly winner: ServerId;
  readonly voters: readonly ServerId[];
  readonly loser: ServerId;
  /** This server votes for the loser. */
  readonly dissenter: ServerId;
}

const CONTESTS = 2;
/** Most handlers write once or twice, so the higher counts spare many servers. */
const WRITES_BEFORE_CRASH = [1, 1, 1, 2, 2, 3];

/** The present leader becomes a voter, because a leader does not stand. */
export function drawCamps({cluster, chance}: SharedScene): Camps {
  const leader = cluster.leader();
  const order = chance.shuffle(cluster.servers);
  // The leader moves to the end.
  order.sort((a, b) => Number(a === leader) - Number(b === leader));
  const [winner, loser, dissenter, ...voters] = order;
  return {winner: winner!, loser: loser!, dissenter: dissenter!, voters};
}

export async function splitVotes(scene: SharedScene, steering: Steering): Promise<void> {
  const schedule = new SplitVotes(scene, steering);
  for (let count = 0; count < CONTESTS; count++) await schedule.contest();
}

class SplitVotes {
  private readonly tornWrites: TornWrites;
  private commandCount = 0;

  constructor(private readonly scene: SharedScene, private readonly steering: Steering) {
    this.tornWrites = new TornWrites(scene);
  }

  async contest(): Promise<void> {
    const {cluster, chance} = this.scene;
    const {winner, voters, loser, dissenter} = drawCamps(this.scene);
    await this.campaign(loser, [dissenter]);
    await this.campaign(winner, voters);

    const [follower, outsider] = chance.shuffle(voters) as [ServerId, ServerId];
    await this.lead(winner, [follower, dissenter]);
    // The next leader may have to overwrite these commands.
    await this.giveCommands(winner);

    // The two majorities share one server, so safety depends on its disk alone.
    const witness = chance.happens(0.75) ? dissenter : follower;
    const majority = [loser, outsider, witness];
    const challenger = chance.happens(0.75) ? loser : chance.pick(majority);
    const asked = majority.filter(server => server !== challenger);
    await this.campaign(challenger, asked);
    if (cluster.leader() === winner) {
      await this.steering.stand(witness, [loser, outsider]);
      await this.steering.collectVotes(witness, [loser, outsider]);
    }
    const leader = cluster.leader() ?? witness;
    await this.lead(leader, cluster.others(leader));
  }

  private async campaign(candidate: ServerId, voters: readonly ServerId[]): Promise<void> {
    await this.withCrashes(candidate, voters, async () => {
      await this.steering.stand(candidate, voters);
      await this.steering.collectVotes(candidate, voters);
    });
    await this.steering.collectVotes(candidate, voters);
  }

  private async lead(leader: ServerId, followers: readonly ServerId[]): Promise<void> {
    const {replicate, takeSnapshot} = this.steering;
    await this.withCrashes(leader, followers, async () => {
      await this.giveCommands(leader);
      await replicate(leader, followers);
    });
    await replicate(leader, followers);
    if (takeSnapshot === undefined) return;
    await this.withCrashes(leader, followers, async () => {
      for (const server of [leader, ...followers]) {
        if (this.scene.chance.happens(0.5)) await takeSnapshot(server);
      }
    });
  }

  private async giveCommands(server: ServerId): Promise<void> {
    const {cluster, chance, world} = this.scene;
    for (let left = chance.between(1, 2); left > 0; left--) {
      this.commandCount++;
      if (world.isUp(server)) await cluster.offer(server, `c${this.commandCount}`);
    }
  }

  /** The sender crashes rarely, because that ends its term. */
  private async withCrashes(
    sender: ServerId, receivers: readonly ServerId[], step: () => Promise<void>,
  ): Promise<void> {
    const {chance} = this.scene;
    for (const server of [sender, ...receivers]) {
      if (server === sender && !chance.happens(0.05)) continue;
      this.tornWrites.aimAt(server, chance.pick(WRITES_BEFORE_CRASH));
    }
    await step();
    await this.tornWrites.recover();
  }
}

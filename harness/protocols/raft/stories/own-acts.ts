/**
 * Performs the acts that only stories of Raft have: elections, appointments, commands.
 *
 * Paper: §5.2, §5.4.1.
 * Read next: scenario/stories/play-story.ts; other-ways.ts.
 */
import type {DamageRecord, Harm, OwnActs, StoryPlayer} from '../../../scenario/stories/play-story';
import type {OwnAct} from '../../../scenario/stories/story';
import type {Chance} from '../../../world/chance';
import type {World} from '../../../world/world';
import type {Cluster} from '../cluster/cluster';
import type {RaftWatch} from '../cluster/raft-watch';
import type {ServerView} from '../cluster/server-view';
import {canWin, isUpToDate} from './could-win';
import type {Leaders, Win} from './could-win';
import type {HarmWatch} from './harm-watch';
import type {LentTimers} from './lent-timers';
import {raftActIn} from './raft-acts';

export class RaftActs implements OwnActs {
  private did: readonly string[] = [];
  private timers: LentTimers | undefined;

  /**
   * @param leaders how leaders of the lab come to be.
   * @param harmWatch given in a run that nobody judges.
   */
  constructor(
    private readonly cluster: Cluster, private readonly leaders: Leaders,
    private readonly harmWatch?: HarmWatch, private readonly watch?: RaftWatch,
  ) {}

  hindrance({line}: OwnAct): string | undefined {
    const act = raftActIn(line);
    return act?.kind === 'win' && !canWin(this.views, act) ? 'because it cannot win' : undefined;
  }

  async perform({line, server}: OwnAct, player: StoryPlayer): Promise<void> {
    const {cluster} = this;
    const act = raftActIn(line);
    switch (act?.kind) {
      case 'stand': return cluster.startElection(server);
      case 'appoint': return cluster.appoint(server, {term: act.term});
      case 'win': return this.win(act, player);
      case 'replicate': return cluster.replicate(server);
      case 'submit':
        await cluster.offer(server, act.command);
    }
  }

  goOn(player: StoryPlayer, chance: Chance, acts: number): Promise<void> {
    const {goOn} = require('./other-ways') as typeof import('./other-ways');
    return goOn(player, this.cluster, {chance, acts, leaders: this.leaders});
  }

  tick(player: StoryPlayer, world: World): Promise<void> {
    return this.lendTimers(player, world).tick(player.timeouts);
  }

  ring(server: string, player: StoryPlayer, world: World): Promise<void> {
    return this.lendTimers(player, world).ring(server, player.timeouts);
  }

  private lendTimers(player: StoryPlayer, world: World): LentTimers {
    const {LentTimers} = require('./lent-timers') as typeof import('./lent-timers');
    this.timers ??=
      new LentTimers(world, this.cluster, server => this.timeOut(server, player, world));
    return this.timers;
  }

  /** Before lab 5 a server wins at once, if those that it can reach would have elected it. */
  private async timeOut(server: string, player: StoryPlayer, {network}: World): Promise<void> {
    const {cluster, views} = this;
    if (this.leaders === 'elected') return cluster.startElection(server);
    const term = Math.max(...views.map(({state}) => state.currentTerm)) + 1;
    const votes = views.filter(voter => voter.id !== server && voter.isUp &&
      !network.isCut(server, voter.id) && isUpToDate(cluster.view(server), voter));
    const win: Win = {kind: 'win', server, term, votes: votes.map(({id}) => id)};
    if (canWin(views, win)) await this.win(win, player);
  }

  async doHarm(player: StoryPlayer, way: number): Promise<boolean> {
    const {cluster, leaders, harmWatch: harm} = this;
    if (harm === undefined) return false;
    const {Adversary} = require('./adversary') as typeof import('./adversary');
    const adversary = new Adversary({cluster, player, harm, leaders});
    const found = adversary.ways[way];
    this.did = adversary.did;
    await found?.();
    return found !== undefined;
  }

  recordDamage(): DamageRecord {
    const {DamageWatch} = require('./damage-watch') as typeof import('./damage-watch');
    const damage = new DamageWatch(this.views);
    this.watch?.add(damage);
    return damage;
  }

  get harm(): Harm | undefined {
    const {did, harmWatch} = this;
    if (harmWatch === undefined || harmWatch.done.length === 0) return undefined;
    return {told: [...did, ...harmWatch.done], isWorst: harmWatch.isWorst};
  }

  /**
   * Lab 4 has no votes. So that nothing happens that no election allows, a server wins only if its
   * voters could vote for it, and they hear of the term before anything else does (§5.4.1).
   */
  private async win({server, term, votes}: Win, player: StoryPlayer): Promise<void> {
    const {cluster} = this;
    const before = player.sent.length;
    await cluster.appoint(server, {term});
    for (const message of player.sent.slice(before)) {
      if (message.from === server && votes.includes(message.to)) player.arriveWith(message);
    }
    await cluster.now();
  }

  private get views(): readonly ServerView[] {
    return this.cluster.servers.map(id => this.cluster.view(id));
  }
}

/**
 * Timers that the kit lends to the servers of labs 3 to 5, while a story lets the cluster run.
 *
 * Paper: §5.2. A server stands for election when its timeout has passed since its code last called
 * resetElectionTimer. A leader sends AppendEntries at each heartbeat interval.
 * Promises: timeouts are drawn from the server's name and state, so a story always runs alike.
 * Read next: own-acts.ts; scenario/stories/free-run.ts, which calls `tick`.
 */
import type {StoryPlayer} from '../../../scenario/stories/play-story';
import {fraction, nameNumber} from '../../../world/chance';
import type {World} from '../../../world/world';
import type {Cluster} from '../cluster/cluster';
import {callServer} from '../cluster/server-calls';
import type {ServerView} from '../cluster/server-view';

interface LentTimer {
  /** Changes whenever the timer must start again. */
  readonly cause: string;
  leftMs: number;
}

export class LentTimers {
  private readonly timersByServer = new Map<string, LentTimer>();
  private draws = 0;

  /** @param timeOut does what a server does when it has heard of no leader. */
  constructor(
    private readonly world: World, private readonly cluster: Cluster,
    private readonly timeOut: (server: string) => Promise<void>,
  ) {}

  /** Lets one millisecond pass on every timer. */
  async tick(timeouts?: StoryPlayer['timeouts']): Promise<void> {
    const {world, cluster, timersByServer} = this;
    for (const server of cluster.servers.filter(one => world.isUp(one))) {
      const view = cluster.view(server);
      const timer = timersByServer.get(server);
      if (timer?.cause !== causeOf(view)) this.restart(view, timeouts);
      else if (--timer.leftMs === 0) await this.fire(server, timeouts);
    }
  }

  /** Runs one timer down within a millisecond, while the others stand still. */
  async ring(server: string, timeouts: StoryPlayer['timeouts']): Promise<void> {
    const {world} = this;
    const {leftMs = 0} = this.timersByServer.get(server) ?? {};
    world.notice({kind: 'clock', box: server, rate: leftMs});
    await world.run(world.nowMs + 1);
    world.notice({kind: 'clock', box: server, rate: 0});
    await this.fire(server, timeouts);
  }

  private async fire(server: string, timeouts: StoryPlayer['timeouts']): Promise<void> {
    const {world, cluster} = this;
    if (cluster.view(server).state.role === 'leader') await callServer(world, server, 'replicate');
    else await this.timeOut(server);
    this.restart(cluster.view(server), timeouts);
  }

  private restart(view: ServerView, timeouts: StoryPlayer['timeouts']): void {
    const {id, state: {role}} = view;
    const {electionTimeoutMs, heartbeatIntervalMs} = this.cluster.settings;
    const {shortestMs = electionTimeoutMs, seed = 1} = timeouts ?? {};
    const leftMs = role === 'leader' ? heartbeatIntervalMs
      : Math.floor(shortestMs * (1 + fraction(seed, nameNumber(id), this.draws++)));
    this.timersByServer.set(id, {cause: causeOf(view), leftMs});
    this.world.notice({kind: 'timer', box: id, inMs: role === 'leader' ? null : leftMs});
  }
}

function causeOf({incarnation, state: {role, electionTimerResets}}: ServerView): string {
  return `${incarnation} ${role === 'leader'} ${electionTimerResets}`;
}

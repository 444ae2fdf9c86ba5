/**
 * A Raft cluster at the moment of its failure, as the causes see it.
 *
 * Promises: servers that are down, paused or played by the test are never a cause.
 * Read next: exchanges.ts and turns.ts, the two views of its trace.
 */
import type {ServerView} from '../../../protocols/raft/cluster/server-view';
import type {Settings} from '../../../raft/raft-server';
import type {FailedRun} from '../../../scenario/advice';
import type {RunToExplain} from '../../../scenario/diagnosis';
import {needsOf} from '../../../scenario/labs';
import type {FailureParts, Origin} from '../../../world/lab-failure';
import type {Step} from '../../../world/trace';
import {Exchanges} from './exchanges';
import {turnsOf} from './turns';
import type {Turn} from './turns';

type Scene = NonNullable<RunToExplain['scene']>;
type Servers = Pick<FailedCluster, 'views' | 'size' | 'settings'>;

export class FailedCluster {
  readonly parts: FailureParts;
  readonly steps: readonly Step[];
  readonly turns: readonly Turn[];
  readonly nowMs: number;
  /** The servers that are running. */
  readonly views: readonly ServerView[];
  readonly size: number;
  readonly settings: Settings;
  /** False in labs where only the test makes servers act. */
  readonly hasTimers: boolean;
  private parsedMessages: Exchanges | undefined;

  constructor(run: FailedRun, source: Scene | Servers) {
    const {views, size, settings} = 'cluster' in source ? describeServers(source) : source;
    this.parts = run.parts;
    this.steps = run.steps;
    this.turns = turnsOf(run.steps);
    this.nowMs = run.atMs;
    this.views = views;
    this.size = size;
    this.settings = settings;
    this.hasTimers = needsOf(run.lab).time === 'timers';
  }

  get exchanges(): Exchanges {
    this.parsedMessages ??= new Exchanges(this.steps);
    return this.parsedMessages;
  }

  /** The leader of the latest term. */
  get leader(): ServerView | undefined {
    const leaders = this.views.filter(({state}) => state.role === 'leader');
    return leaders.sort((a, b) => b.state.currentTerm - a.state.currentTerm)[0];
  }

  /** Whether a server and these others are a majority. In lab 13 only its voters count. */
  isMajorityWith(server: string, others: readonly string[]): boolean {
    const voters = this.views.find(({id}) => id === server)?.voters;
    const counted = [server, ...others].filter(id => voters?.includes(id) ?? true);
    return 2 * counted.length > (voters?.length ?? this.size);
  }

  /** Lists the turns of a box since its last start. */
  currentLife(box: string): readonly Turn[] {
    const own = this.turns.filter(turn => turn.box === box);
    const boot = own.findLastIndex(({input}) => input.kind === 'boot');
    return own.slice(Math.max(0, boot));
  }
}

function describeServers({cluster, world}: Scene): Servers {
  const views = cluster.servers.map(id => cluster.view(id))
    .filter(({id, isUp}) => isUp && !cluster.playedByTest.has(id) && !world.isPaused(id));
  return {views, size: cluster.servers.length, settings: cluster.settings};
}

export function firstFound<Item>(
  items: readonly Item[], find: (item: Item) => Origin | undefined,
): Origin | undefined {
  for (const item of items) {
    const origin = find(item);
    if (origin !== undefined) return origin;
  }
  return undefined;
}

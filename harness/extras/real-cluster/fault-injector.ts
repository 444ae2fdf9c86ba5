/**
 * `--kill-every`: kills servers again and again, and never so many that the others could not go on.
 *
 * Promises: no more than a minority is down. A server that is starting counts as down until it has
 * heard of the leader, so somebody leads again before the next one is killed. One or two servers
 * have no minority to lose: there one is killed when all are up, and nobody leads until it is back.
 * Read next: cluster.ts.
 */
import {setTimeout as wait} from 'node:timers/promises';
import type {ServerId} from '../../raft/messages';
import type {Cluster, ServerView} from './cluster';
import {isSilent, isWith, keepVoters, leaderOf} from './who-leads';

/** The voters of which one may be killed now. */
export function killable(all: readonly ServerView[], nowMs: number): readonly ServerId[] {
  const servers = keepVoters(all);
  const leader = leaderOf(servers);
  const well = servers.filter(server => isWith(leader, server) && !isSilent(server, nowMs))
    .map(({id}) => id);
  const downMost = all.length <= 2 ? 1 : Math.floor((servers.length - 1) / 2);
  const isLed = leader !== undefined && well.includes(leader.id);
  return isLed && servers.length - well.length < downMost ? well : [];
}

export class FaultInjector {
  private readonly over = new AbortController();

  constructor(
    private readonly cluster: Pick<Cluster, 'view' | 'until' | 'kill'>,
    private readonly everyMs: number,
  ) {}

  /** If no server may be killed when it is time, one is killed as soon as that is possible. */
  async begin(): Promise<void> {
    while (!this.isOver) {
      await wait(this.everyMs, undefined, {signal: this.over.signal}).catch(() => undefined);
      const candidates = (): readonly ServerId[] => killable(this.cluster.view(), Date.now());
      await this.cluster.until(() => this.isOver || candidates().length > 0);
      if (!this.isOver) this.killOneOf(candidates());
    }
  }

  end(): void {
    this.over.abort();
  }

  private get isOver(): boolean {
    return this.over.signal.aborted;
  }

  private killOneOf(candidates: readonly ServerId[]): void {
    const chosen = candidates[Math.floor(Math.random() * candidates.length)];
    if (chosen !== undefined) this.cluster.kill(chosen);
  }
}

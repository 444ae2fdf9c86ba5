/**
 * What happens to a cluster, told in lines that stay: who fell, who leads, who is back.
 *
 * Promises: a line is said once, when something has changed that a person would want to know a
 * minute later. How long it took is measured from what this process was told, so it is right to
 * some 0.1 s.
 * Read next: status-lines.ts, which prints them.
 */
import type {ServerId} from '../../raft/messages';
import type {ClusterEvent, ServerView} from './cluster';
import {isSilent, keepVoters, leaderOf} from './who-leads';
import type {Leader} from './who-leads';

/** An election takes a second or so; this is none. */
const LEADERLESS_AFTER_MS = 5_000;

export class Story {
  /** The last that was told of. */
  private leader: Leader | undefined;
  private leaderFellAtMs: number | undefined;
  /** When each server fell that is not back. */
  private readonly fellAtMs = new Map<ServerId, number>();
  private readonly silent = new Set<ServerId>();
  private ledAtMs: number;

  constructor(nowMs: number) {
    this.ledAtMs = nowMs;
  }

  /** What an event says by itself. */
  hear(event: ClusterEvent, nowMs: number): readonly string[] {
    const {server} = event;
    switch (event.kind) {
      case 'killed':
        this.fell(server, nowMs);
        return [`${server} was killed (process ${event.pid}), and starts again soon`];
      case 'ended':
        this.fell(server, nowMs);
        return [`${server} has ended: ${event.line}`];
      case 'up': {
        const fellAtMs = this.fellAtMs.get(server);
        this.fellAtMs.delete(server);
        if (fellAtMs === undefined) return [];
        const duration = since(fellAtMs, nowMs);
        return [`${server} is up again (process ${event.pid}), ${duration} after it fell`];
      }
      case 'notice': return [`${server}: ${event.line}`];
      case 'log': return [`${server}  ${event.line}`];
      case 'status': return [];
    }
  }

  /** What can only be seen: who leads, and who says nothing. */
  look(servers: readonly ServerView[], nowMs: number): readonly string[] {
    return [...this.lookForSilence(servers, nowMs), ...this.lookForLeader(servers, nowMs)];
  }

  private fell(server: ServerId, nowMs: number): void {
    this.fellAtMs.set(server, nowMs);
    if (server === this.leader?.id) this.leaderFellAtMs = nowMs;
  }

  private lookForSilence(servers: readonly ServerView[], nowMs: number): readonly string[] {
    return servers.flatMap(server => {
      const {id, isUp} = server;
      const [was, is] = [this.silent.has(id), isSilent(server, nowMs)];
      if (was === is) return [];
      if (is) this.silent.add(id);
      else this.silent.delete(id);
      if (is) return [`${id} is silent: it is paused or stuck, or this machine is very busy`];
      return isUp ? [`${id} is heard again`] : [];
    });
  }

  private lookForLeader(servers: readonly ServerView[], nowMs: number): readonly string[] {
    const leader = leaderOf(servers);
    if (leader === undefined) return this.lookForNobody(servers, nowMs);
    this.ledAtMs = nowMs;
    const former = this.leader;
    if (former !== undefined && leader.term <= former.term) return [];
    this.leader = leader;
    return [`${leader.id} leads term ${leader.term}${this.insteadOf(former, leader.id, nowMs)}`];
  }

  private insteadOf(former: Leader | undefined, now: ServerId, nowMs: number): string {
    if (former === undefined) return '';
    const fellAtMs = this.leaderFellAtMs;
    this.leaderFellAtMs = undefined;
    if (fellAtMs !== undefined) {
      return `, ${since(fellAtMs, nowMs)} after ${former.id === now ? 'it' : former.id} fell`;
    }
    return former.id === now ? `, after term ${former.term}` : `, instead of ${former.id}`;
  }

  private lookForNobody(servers: readonly ServerView[], nowMs: number): readonly string[] {
    if (nowMs - this.ledAtMs < LEADERLESS_AFTER_MS) return [];
    this.ledAtMs = Infinity;
    const voters = keepVoters(servers);
    const up = voters.filter(server => server.isUp && !isSilent(server, nowMs)).length;
    const noun = voters.length < servers.length ? 'voters' : 'servers';
    return [`Nobody leads: ${up} of ${voters.length} ${noun} ${up === 1 ? 'is' : 'are'} up`];
  }
}

function since(thenMs: number, nowMs: number): string {
  return `${((nowMs - thenMs) / 1000).toFixed(1)} s`;
}

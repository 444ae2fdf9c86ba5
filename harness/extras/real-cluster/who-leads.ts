/**
 * Who leads a running cluster and who follows, as far as the servers have reported it.
 *
 * Read next: story.ts, status-lines.ts and fault-injector.ts, which want to know.
 */
import type {Configuration} from '../../raft/members';
import type {ServerId} from '../../raft/messages';
import type {ServerView} from './cluster';
import {membershipOf} from './server-status';

/** A server that has reported nothing for so long is stuck, or the machine is. */
const SILENT_AFTER_MS = 3_000;

export interface Leader {
  readonly id: ServerId;
  readonly term: number;
}

export function isSilent({isUp, reportedAtMs}: ServerView, nowMs: number): boolean {
  return isUp && nowMs - reportedAtMs > SILENT_AFTER_MS;
}

/** Of the latest term: one that has lost its place may not know yet. */
export function leaderOf(servers: readonly ServerView[]): Leader | undefined {
  const leaders = servers.flatMap(({id, isUp, status}) =>
    (isUp && status?.role === 'leader' ? [{id, term: status.currentTerm}] : []));
  return leaders.sort((a, b) => b.term - a.term)[0];
}

/** Whether a server is this leader, or has heard of it. */
export function isWith(leader: Leader | undefined, {id, isUp, status}: ServerView): boolean {
  return leader !== undefined && isUp && (id === leader.id || status?.leaderId === leader.id);
}

/** Returns the leader's members, or else the latest ones. Only lab 13 has any. */
export function findMembers(servers: readonly ServerView[]): Configuration | undefined {
  const leader = servers.find(({id}) => id === leaderOf(servers)?.id);
  const reported = servers.flatMap(({status}) => status?.members ?? []);
  return leader?.status?.members ?? reported.sort((a, b) => b.index - a.index)[0];
}

export function keepVoters(servers: readonly ServerView[]): readonly ServerView[] {
  const members = findMembers(servers);
  return servers.filter(({id}) => membershipOf(id, members) === 'voter');
}

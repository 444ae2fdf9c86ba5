/**
 * The waits and expectations that lab 13a's stories share. Each failure gives the story's reason.
 *
 * Read next: a-played-messages.ts.
 */
import type {MemberCluster} from '../../harness/protocols/members';
import type {ServerId} from '../../harness/raft/messages';
import type {Because} from '../../harness/scenario';
import {SLACK_MS} from '../6-timing/candidacies';

/** A leader is elected long before this many election timeouts pass, even after split votes. */
const ELECTION_TIMEOUTS_MAX = 12;

export function timeouts(cluster: MemberCluster, count: number): number {
  return Math.round(count * cluster.settings.electionTimeoutMs);
}

/** Lab 13a changes no members, so all servers have the same voters. */
export function listVoters(
  cluster: MemberCluster, ...without: readonly ServerId[]
): readonly ServerId[] {
  const {voters} = cluster.configurationOf(cluster.servers[0]!);
  return voters.filter(voter => !without.includes(voter));
}

export function listSpares(cluster: MemberCluster): readonly ServerId[] {
  return cluster.others(...listVoters(cluster));
}

interface Wait {
  readonly what: string;
  readonly withinMs: number;
  readonly because: Because;
}

export async function waitFor(
  cluster: MemberCluster, condition: () => boolean, {what, withinMs, because}: Wait,
): Promise<void> {
  const {functions = [], ...why} = because;
  await cluster.runUntil(condition, {what, withinMs, explain: () => ({why, functions})});
}

/** Waits until one of these servers leads, and all of them are in its term. */
export async function waitForLeader(
  cluster: MemberCluster, because: Because, among = listVoters(cluster),
): Promise<ServerId> {
  const termOf = (server: ServerId): number => cluster.view(server).state.currentTerm;
  const hasLeader = (): boolean => {
    const leader = cluster.leader(among);
    return leader !== null && among.every(server => termOf(server) === termOf(leader));
  };
  await waitFor(cluster, hasLeader, {
    what: `leader among ${among.join(' ')}`, withinMs: timeouts(cluster, ELECTION_TIMEOUTS_MAX),
    because,
  });
  return cluster.leader(among)!;
}

/** Gives the leader a command, and waits until it has committed it. */
export async function commit(
  cluster: MemberCluster, leader: ServerId, because: Because,
): Promise<void> {
  const {index} = await cluster.submit(leader, `x = ${cluster.nowMs}`);
  await waitFor(cluster, () => cluster.view(leader).state.commitIndex >= index, {
    what: `commit of index ${index} by ${leader}`, withinMs: timeouts(cluster, 2), because,
  });
}

/** Runs `story`, in which no server may enter a new term. It fails at the first one that does. */
export async function withoutNewTerm(
  cluster: MemberCluster, because: Because, story: (pass: PassTime) => Promise<void>,
): Promise<void> {
  const termOf = (server: ServerId): number => cluster.view(server).state.currentTerm;
  const termsByServer = new Map(cluster.servers.map(server => [server, termOf(server)]));
  const check = (): void => {
    for (const [server, before] of termsByServer) {
      cluster.expectUnchanged(server, 'currentTerm', {before, now: termOf(server)}, because);
    }
  };
  await story(durationMs => runChecking(cluster, durationMs, check));
  check();
}

type PassTime = (durationMs: number) => Promise<void>;

export async function expectLeadsFor(
  cluster: MemberCluster, leader: ServerId,
  {durationMs, because}: {readonly durationMs: number; readonly because: Because},
): Promise<void> {
  await runChecking(cluster, durationMs, () => cluster.expectRole(leader, 'leader', because));
}

/** The leader has had its last answer from a quorum by now, or one is just arriving. */
export async function waitForStepDown(
  cluster: MemberCluster, leader: ServerId, because: Because,
): Promise<void> {
  await waitFor(cluster, () => cluster.view(leader).state.role !== 'leader', {
    what: `step-down of ${leader}, which no quorum answers,`,
    withinMs: timeouts(cluster, 2) + 2 * SLACK_MS, because,
  });
}

/** Short steps keep the cause of a failure among the last events of its report. */
export async function runChecking(
  cluster: MemberCluster, durationMs: number, check: () => void,
): Promise<void> {
  const endAtMs = cluster.nowMs + durationMs;
  const stepMs = Math.ceil(cluster.settings.heartbeatIntervalMs / 5);
  while (cluster.nowMs < endAtMs) {
    await cluster.runFor(Math.min(stepMs, endAtMs - cluster.nowMs));
    check();
  }
}

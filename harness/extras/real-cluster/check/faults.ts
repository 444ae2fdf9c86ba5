/**
 * The faults of a cluster that is being checked, at moments that hurt.
 *
 * Moments are counted in writes that clients were answered, not in seconds: on a busy machine a
 * second may hold none, and a server that is killed then has nothing to lose.
 * Read next: load.ts; cluster-check.ts, which looks at the answers after each fault.
 */
import type {ServerId} from '../../../raft/messages';
import {Chance} from '../../../world/chance';
import type {Cluster} from '../cluster';
import {isWith, keepVoters, leaderOf} from '../who-leads';
import type {FaultName} from './advice';
import {within} from './check-clock';
import type {Load} from './load';
import type {SessionClient} from './session-client';

/** A follower misses so many writes: more than fit into one message of many programs. */
const MISSED_WRITES = 120;
/** Writes between a catch-up, or an election, and what comes next. */
const FEW_WRITES = 20;
/** Writes while clients of lab 7c get no answers: enough for a snapshot to hold theirs. */
const UNHEARD_WRITES = 150;
const WRITES_WITHIN_MS = 4_000;
/** A correct leader confirms nothing without its followers, so all of this time passes. */
const ALONE_MS = 1_000;
const ELECTION_WITHIN_MS = 8_000;
/** A server that starts on a busy machine may take ten seconds. */
const WHOLE_WITHIN_MS = 45_000;

/** One thing that happened to the servers. */
export interface Happening {
  readonly atMs: number;
  /** The servers, if it does not say. */
  readonly who?: string;
  readonly what: string;
}

export interface FaultParts {
  readonly cluster: Cluster;
  readonly load: Load;
  readonly sessions: readonly SessionClient[];
  readonly seed: number;
  tell(what: string): void;
}

export interface FaultKind {
  /** How many servers it takes. */
  readonly serversLeast: number;
  run(faults: Faults): Promise<void>;
}

export const FAULTS: Readonly<Record<FaultName, FaultKind>> = {
  behind: {serversLeast: 3, run: faults => faults.killLeaderBehindWhichOneIs()},
  deposed: {serversLeast: 3, run: faults => faults.deposeLeader()},
  alone: {serversLeast: 3, run: faults => faults.leaveLeaderAlone()},
  all: {serversLeast: 1, run: faults => faults.killAll()},
  leader: {serversLeast: 1, run: faults => faults.killLeader()},
};

export class Faults {
  private readonly chance: Chance;

  constructor(private readonly parts: FaultParts) {
    this.chance = new Chance(parts.seed, 'faults');
  }

  /** A follower is behind, catches up, and may lead when the leader falls. */
  async killLeaderBehindWhichOneIs(): Promise<void> {
    const {cluster, load} = this.parts;
    const leader = await this.leader();
    const late = this.chance.shuffle(this.servers.filter(id => id !== leader))
      .slice(0, Math.floor((this.servers.length - 1) / 2));
    for (const id of late) cluster.standStill(id);
    this.tell(`${late.join(' and ')} stood still`);
    await load.moreWrites(MISSED_WRITES, WRITES_WITHIN_MS);
    for (const id of late) cluster.wake(id);
    this.tell(`${late.join(' and ')} went on, and had missed what was written meanwhile`);
    await load.moreWrites(FEW_WRITES, WRITES_WITHIN_MS);
    this.kill([await this.leader()]);
  }

  /** The old leader goes on when another one has led for a while. */
  async deposeLeader(): Promise<void> {
    const {cluster, load} = this.parts;
    const leader = await this.leader();
    cluster.standStill(leader);
    // A question that waits at its door before all others is read first when it goes on.
    load.readAt(leader);
    this.tell(`${leader}, which led, stood still`);
    await within(ELECTION_WITHIN_MS, () => ![undefined, leader].includes(cluster.leader()));
    await load.moreWrites(FEW_WRITES, WRITES_WITHIN_MS);
    cluster.wake(leader);
    this.tell(`${leader} went on`);
    await load.moreWrites(FEW_WRITES, WRITES_WITHIN_MS);
  }

  /** The followers never get what the leader has sent them last, and one of them leads next. */
  async leaveLeaderAlone(): Promise<void> {
    const {cluster, load} = this.parts;
    const leader = await this.leader();
    const followers = this.servers.filter(id => id !== leader);
    for (const id of followers) cluster.standStill(id);
    this.tell(`${followers.join(' and ')} stood still, and left ${leader} alone`);
    await load.moreWrites(MISSED_WRITES, ALONE_MS);
    cluster.standStill(leader);
    this.tell(`${leader} stood still`);
    this.kill(followers);
    for (const id of followers) cluster.wake(id);
    await within(WHOLE_WITHIN_MS, () => ![undefined, leader].includes(cluster.leader()));
    await load.moreWrites(FEW_WRITES, WRITES_WITHIN_MS);
    this.kill([leader]);
    cluster.wake(leader);
  }

  async killAll(): Promise<void> {
    await this.whileSessionsAreDeaf(async () => {
      // A busy machine may not have acknowledged any write yet, and then nothing could be lost.
      await this.parts.load.writeNewKey(WHOLE_WITHIN_MS);
      this.kill(this.servers);
    });
  }

  async killLeader(): Promise<void> {
    await this.whileSessionsAreDeaf(async () => this.kill([await this.leader()]));
  }

  /** Resolves when all servers follow one again; to false if that takes too long. */
  recovered(): Promise<boolean> {
    const {cluster} = this.parts;
    return within(WHOLE_WITHIN_MS, () => {
      const servers = cluster.view();
      const leader = leaderOf(servers);
      return servers.every(server => isWith(leader, server));
    });
  }

  private get servers(): readonly ServerId[] {
    return keepVoters(this.parts.cluster.view()).map(({id}) => id);
  }

  /** The answers to their last questions are lost, and the servers fall: they must ask again. */
  private async whileSessionsAreDeaf(harm: () => Promise<void>): Promise<void> {
    const {load, sessions} = this.parts;
    for (const client of sessions) client.isDeaf = true;
    await load.moreWrites(UNHEARD_WRITES, WRITES_WITHIN_MS);
    await harm();
    for (const client of sessions) client.isDeaf = false;
  }

  async leader(): Promise<ServerId> {
    const {cluster} = this.parts;
    await within(ELECTION_WITHIN_MS, () => cluster.leader() !== undefined);
    return cluster.leader() ?? this.servers[0]!;
  }

  kill(ids: readonly ServerId[]): void {
    const {cluster} = this.parts;
    const leader = cluster.leader();
    for (const id of ids) cluster.kill(id);
    const which = ids.length === 1 ? ids[0] === leader ? `${leader}, which led, was`
      : `${ids[0]} was` : `${ids.join(', ')} were`;
    this.tell(`${which} killed`);
  }

  private tell(what: string): void {
    this.parts.tell(what);
  }
}

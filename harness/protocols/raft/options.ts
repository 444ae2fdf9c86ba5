/**
 * Options that a scenario has for its servers and clients, and the verbs that its test gets.
 *
 * Read next: stage.ts.
 */
import type {Settings} from '../../raft/raft-server';
import type {Clients} from './cluster/clients';
import type {InitialServer} from './cluster/cluster-parts';
import type {TimedCluster} from './cluster/timed-cluster';

export interface RaftVerbs {
  readonly cluster: TimedCluster;
  /** Lab 7c: what they ask for is one history, which must be linearizable in the end. */
  readonly clients: Clients;
}

export interface RaftOptions {
  /** How many servers. Absent: no cluster, but the scripted object of `module`. */
  readonly servers?: number;
  /** The servers begin with a long log and a late term: see cluster/long-start.ts. */
  readonly isVaried?: boolean;
  /** Disks before the first boot. */
  readonly initial?: Readonly<Record<string, InitialServer>>;
  readonly settings?: Partial<Settings>;
  /** Lab 7: 'kv' runs the student's key/value service instead of one that only takes notes. */
  readonly service?: 'kv';
  /** Lab 7: the service that takes notes hands over a snapshot after every so many entries. */
  readonly snapshotEvery?: number;
  /** Lab 7: the key/value service takes a snapshot when more bytes than these are stored. */
  readonly snapshotBytes?: number;
  /** Lab 7c: the test answers in the place of the servers, and none of them is started. */
  readonly serversPlayed?: boolean;
  /** Lab 7c: how many clients. The servers then run the key/value service. */
  readonly clients?: number;
  /** Lab 7c: how long a client waits for results before it asks another server. */
  readonly requestTimeoutMs?: number;
}

/** The kit's settings, in ms; tests also run with another T. */
export const SETTINGS: Settings = {
  heartbeatIntervalMs: 50, electionTimeoutMs: 500, rpcTimeoutMs: 200,
};

export function settingsWith({settings}: Pick<RaftOptions, 'settings'>): Settings {
  return {...SETTINGS, ...settings};
}

/** The service that servers run: the key/value store, if there are clients. */
export function serviceOf({service, clients}: RaftOptions): 'kv' | undefined {
  return clients === undefined ? service : 'kv';
}

/** 'S1', 'S2' and so on. */
export function boxNames(letter: string, count = 0): readonly string[] {
  return Array.from({length: count}, (_, n) => `${letter}${n + 1}`);
}

/**
 * The options of `testServer`, and the check of their names and types.
 *
 * Paper: Figure 2, "State".
 * Promises: a wrong option is refused even where no type checker runs, as under mocha.
 * Given. You need not change this file.
 * Read next: chosen-state.ts, which checks that the options fit together.
 */
import {isCount, isRecord} from '../../host/json';
import {showState} from '../../raft/given/state-flaws';
import type {Json, LogEntry, ServerId} from '../../raft/messages';
import type {Settings} from '../../raft/raft-server';
import type {Role, Snapshot} from '../../raft/state';

export interface TestServerOptions {
  /** Default: 'S1'. */
  readonly self?: ServerId;
  /** The size of the cluster, whose servers are S1, S2 and so on. Default: 3. */
  readonly servers?: number;
  /** Default: 'follower'. */
  readonly role?: Role;
  /** Default: the term of the last entry, and at least 1 for a candidate or a leader. */
  readonly currentTerm?: number;
  /** Default: null for a follower, and otherwise the server itself. */
  readonly votedFor?: ServerId | null;
  /** Terms such as '1 1 2', or entries. They come after the snapshot, if any. Default: empty. */
  readonly log?: string | readonly LogEntry[];
  /** Default: 0, or the snapshot's last index. */
  readonly commitIndex?: number;
  /** Default: 0, or the snapshot's last index. */
  readonly lastApplied?: number;
  /** Only for a leader. A server that you leave out has its starting value. */
  readonly nextIndex?: Readonly<Record<ServerId, number>>;
  /** Only for a leader. A server that you leave out has its starting value. */
  readonly matchIndex?: Readonly<Record<ServerId, number>>;
  /** Default: the server itself for a leader, and otherwise null. */
  readonly leaderId?: ServerId | null;
  /** Only for a candidate. Default: its own vote. */
  readonly votesGranted?: readonly ServerId[];
  /** Lab 6. Default: the settings of the labs' tests. */
  readonly settings?: Partial<Settings>;
  /** Lab 7a: the records on the disk. Default: none. */
  readonly records?: readonly Json[];
  /** Lab 7b. Default: none. */
  readonly snapshot?: Snapshot | null;
  /** Lab 7c: the limit that `raftService` reports. Default: null, so no snapshot is due. */
  readonly snapshotBytes?: number | null;
}

export const DEFAULT_SETTINGS: Settings = {
  heartbeatIntervalMs: 50, electionTimeoutMs: 500, rpcTimeoutMs: 200,
};

interface Kind {
  /** This follows "must be". */
  readonly wanted: string;
  fits(value: unknown): boolean;
}

const ROLES: readonly unknown[] = ['follower', 'candidate', 'leader'];
const SERVERS_MAX = 99;

const COUNT: Kind = {wanted: 'a whole number, 0 or more', fits: isCount};
const NAME: Kind = {wanted: 'a name such as \'S2\'', fits: value => typeof value === 'string'};
const INDEXES: Kind = {
  wanted: 'an index for each server, such as {S2: 3}',
  fits: value => isRecord(value) && !(value instanceof Map) && Object.values(value).every(isCount),
};

const KINDS: Readonly<Record<keyof TestServerOptions, Kind>> = {
  self: NAME,
  servers: {
    wanted: `the number of servers, from 1 to ${SERVERS_MAX}`,
    fits: value => isCount(value) && value >= 1 && value <= SERVERS_MAX,
  },
  role: {wanted: '\'follower\', \'candidate\' or \'leader\'', fits: value => ROLES.includes(value)},
  currentTerm: COUNT,
  votedFor: orNull(NAME),
  log: {
    wanted: 'terms such as \'1 1 2\', or an array of {term, command}',
    fits: value => typeof value === 'string' || (Array.isArray(value) && value.every(isEntry)),
  },
  commitIndex: COUNT,
  lastApplied: COUNT,
  nextIndex: INDEXES,
  matchIndex: INDEXES,
  leaderId: orNull(NAME),
  votesGranted: {wanted: 'an array such as [\'S1\', \'S2\']', fits: Array.isArray},
  settings: {
    wanted: `positive numbers for any of ${Object.keys(DEFAULT_SETTINGS).join(', ')}`,
    fits: value => isRecord(value) && Object.entries(value).every(isSetting),
  },
  records: {wanted: 'an array, such as server.disk.synced', fits: Array.isArray},
  snapshot: orNull({wanted: '{lastIncludedIndex, lastIncludedTerm, data}', fits: isSnapshot}),
  snapshotBytes: orNull(COUNT),
};

/** @throws TypeError */
export function checkServerOptions(options: unknown): void {
  if (!isRecord(options)) refuseOptions('it takes an object, such as {currentTerm: 2}');
  for (const [name, value] of Object.entries(options)) {
    if (!Object.hasOwn(KINDS, name)) refuseOptions(describeUnknown(name));
    const kind = KINDS[name as keyof TestServerOptions];
    if (value === undefined || kind.fits(value)) continue;
    refuseOptions(`${name} must be ${kind.wanted}, but it is ${showState(value)}`);
  }
}

export function refuseOptions(reason: string): never {
  throw new TypeError(`testServer: ${reason}.`);
}

function describeUnknown(name: string): string {
  const names = Object.keys(KINDS);
  const similar = names.filter(known => known.toLowerCase().includes(name.toLowerCase()));
  const advice = similar.length > 0
    ? `Use ${similar.join(' or ')}` : `The options are ${names.join(', ')}`;
  return `there is no option "${name}". ${advice}`;
}

function orNull({wanted, fits}: Kind): Kind {
  return {wanted: `${wanted}, or null`, fits: value => value === null || fits(value)};
}

function isEntry(value: unknown): boolean {
  return isRecord(value) && isCount(value['term']) && value['term'] > 0 && 'command' in value;
}

function isSetting([name, value]: readonly [string, unknown]): boolean {
  return Object.hasOwn(DEFAULT_SETTINGS, name) && typeof value === 'number' && value > 0;
}

function isSnapshot(value: unknown): boolean {
  if (!isRecord(value) || !('data' in value)) return false;
  return isCount(value['lastIncludedIndex']) && isCount(value['lastIncludedTerm']);
}

/**
 * CLUSTER: how clients of a Redis cluster learn whom to ask. Those who lead own the slots.
 *
 * Read next: front-end.ts.
 */
import crypto from 'node:crypto';
import type {ServerId} from '../../../raft/messages';
import {RefusedRequest, upper, wrongNumberOfWords} from './command';
import type {Command, CommandCall, FrontEnd, SlotOwner} from './command';
import {slotOf} from './ask-store';
import type {Reply} from './resp-replies';

/** Redis parts all keys into so many slots, and a server owns some. */
const SLOTS = 16_384;

/** Redis names its servers by 40 hexadecimal digits that never change. */
function longNameOf(server: FrontEnd, id: ServerId): string {
  return crypto.createHash('sha1').update(`${server.clusterId} ${id}`).digest('hex');
}

/**
 * The servers of this cluster, the leader first. Without one, the last that was known: whoever asks
 * it is told the truth.
 */
function leaderFirst(server: FrontEnd): SlotOwner['servers'] {
  const leader = server.leaderKnownLast();
  const others = Object.entries(server.addresses).filter(([id]) => id !== leader);
  return [[leader, server.addresses[leader]!], ...others];
}

function ownersOf(server: FrontEnd): readonly SlotOwner[] {
  return server.owners?.() ?? [{
    slots: [[0, SLOTS - 1]], servers: leaderFirst(server), epoch: server.status().currentTerm,
  }];
}

/** What ioredis asks: ranges of slots, and for each its owner and the owner's replicas. */
function slots(server: FrontEnd): Reply {
  return ownersOf(server).flatMap(({slots: ranges, servers}) => ranges.map(([first, last]) =>
    [first, last, ...servers.map(([id, {host, port}]) =>
      [host, port, longNameOf(server, id), {map: {}}])]));
}

/** The same in the words of Redis 7. */
function shards(server: FrontEnd): Reply {
  return ownersOf(server).map(({slots: ranges, servers}) => ({map: {
    slots: ranges.flat(),
    nodes: servers.map(([id, {host, port}], position) => ({map: {
      id: longNameOf(server, id), port, ip: host, endpoint: host,
      role: position === 0 ? 'master' : 'replica', 'replication-offset': 0, health: 'online',
    }})),
  }}));
}

/** The same as redis-benchmark and people read it: a line a server. */
function lines(server: FrontEnd): string {
  return ownersOf(server).flatMap(({slots: ranges, servers, epoch}) => {
    const [leader = server.self] = servers[0] ?? [];
    const owned = ranges.map(([first, last]) => ` ${first}-${last}`).join('');
    return servers.map(([id, {host, port, serverPort}], position) => {
      const role = position === 0 ? 'master' : 'slave';
      const flags = id === server.self ? `myself,${role}` : role;
      const of = position === 0 ? '-' : longNameOf(server, leader);
      return `${longNameOf(server, id)} ${host}:${port}@${serverPort} ${flags} ${of} 0 0 ` +
        `${epoch} connected${position === 0 ? owned : ''}\n`;
    });
  }).join('');
}

/** ioredis does not begin before the state is ok. */
function state(server: FrontEnd): string {
  const {leaderId, currentTerm} = server.status();
  const owners = ownersOf(server);
  const fields = {
    cluster_enabled: 1, cluster_state: leaderId === null ? 'fail' : 'ok',
    cluster_slots_assigned: SLOTS, cluster_slots_ok: SLOTS, cluster_slots_pfail: 0,
    cluster_slots_fail: 0, cluster_known_nodes: owners.flatMap(({servers}) => servers).length,
    cluster_size: owners.filter(({slots: ranges}) => ranges.length > 0).length,
    cluster_current_epoch: Math.max(...owners.map(({epoch}) => epoch)),
    cluster_my_epoch: currentTerm,
  };
  return Object.entries(fields).map(([name, value]) => `${name}:${value}\r\n`).join('');
}

function cluster({server, words: [first, key, ...more]}: CommandCall): Reply {
  switch (upper(first)) {
    case 'SLOTS': return slots(server);
    case 'SHARDS': return shards(server);
    case 'NODES': return {text: lines(server)};
    case 'INFO': return {text: state(server)};
    case 'MYID': return longNameOf(server, server.self);
    case 'KEYSLOT':
      if (key === undefined || more.length > 0) throw wrongNumberOfWords('cluster|keyslot');
      return slotOf(key);
    default:
      throw new RefusedRequest(`ERR unknown subcommand '${first}' of CLUSTER`);
  }
}

export const clusterCommands: readonly Command[] = [
  {name: 'cluster', arity: -2, kind: 'local', summary: 'Who leads, and where.', run: cluster},
];

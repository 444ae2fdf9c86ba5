/**
 * Worlds in which an operator changes members and leaders while everything else fails.
 *
 * The faults and the clients are those of labs 6 and 7c. Nothing has to succeed until all is calm.
 * Read next: b-06-random-worlds.spec.ts.
 */
import type {MemberCluster} from '../../harness/protocols/members';
import type {ServerId} from '../../harness/raft/messages';
import type {Scene, ScenarioOptions} from '../../harness/scenario';
import * as servers from '../6-timing/random-world';
import * as service from '../7-kv/c-random-world';
import {BRISK, drawn} from '../7-kv/c-workload';
import {insistOn, membersOf} from './b-expectations';

type MemberScene = Scene & {readonly cluster: MemberCluster};

const NETWORK_FAULTS = ['loss', 'duplication', 'reordering', 'delay'];

const conditions: ScenarioOptions['conditions'] = chance => ({
  lossProbability: chance.fraction() / 8, duplicationProbability: chance.fraction() / 8,
  reorderingProbability: chance.fraction() / 8, heldMsMin: 20, heldMsMax: 400,
  delayMsMin: 0, delayMsMax: chance.between(2, 15),
});

export const WITH_COMMANDS = {
  conditions, snapshotEvery: 5, faults: [...NETWORK_FAULTS, ...servers.FAULTS],
} satisfies Partial<ScenarioOptions>;

export const WITH_CLIENTS = {
  ...BRISK, conditions, snapshotBytes: 1_000, faults: [...NETWORK_FAULTS, ...service.FAULTS],
} satisfies Partial<ScenarioOptions>;

export async function changeAmongCommands(scene: MemberScene, rounds: number): Promise<void> {
  for (let round = 0; round < rounds; round++) {
    await servers.cruelPhase(scene, {rounds: 1});
    await operate(scene);
  }
  await endFaults(scene);

  // No change can be overwritten once a later command is committed.
  const {cluster} = scene;
  const index = await cluster.one('the voters agree', {servers: 2});
  const informed = cluster.servers.find(id => cluster.view(id).state.lastApplied >= index)!;
  await cluster.one('all members agree', {servers: membersOf(cluster, informed).length});
}

export async function changeAmongClients(scene: MemberScene, rounds: number): Promise<void> {
  await scene.cluster.checkOneLeader();
  for (let round = 0; round < rounds; round++) {
    await service.cruelPhase(scene, {rounds: 2});
    await operate(scene);
  }
  await endFaults(scene);
  await finishClients(scene);
}

/** New servers join and old ones leave while clients work. Removed servers keep running. */
export async function replaceVoters(scene: MemberScene): Promise<void> {
  const {cluster} = scene;
  const oldVoters = cluster.configurationOf(await cluster.checkOneLeader()).voters;
  for (const [position, newcomer] of cluster.others(...oldVoters).entries()) {
    await changeUnderLoad(scene, 'add', newcomer);
    await changeUnderLoad(scene, 'promote', newcomer);
    await changeUnderLoad(scene, 'remove', oldVoters[position]!);
  }
  await finishClients(scene);
}

async function changeUnderLoad(
  scene: MemberScene, kind: 'add' | 'promote' | 'remove', id: ServerId,
): Promise<void> {
  const {cluster, clients} = scene;
  const leader = await cluster.checkOneLeader();
  for (const client of clients.names) {
    clients.begin(client, drawn(scene, client, {n: cluster.nowMs, sharedKeys: true}));
  }
  await insistOn(cluster, leader, `${kind} ${id}`);
  await clients.finish();
}

/** Every server that takes itself for a leader is asked for a transfer, or for some changes. */
async function operate(scene: MemberScene): Promise<void> {
  const {cluster, chance, world} = scene;
  for (const leader of cluster.servers) {
    for (const id of chance.shuffle(cluster.servers).slice(0, 2)) {
      const isTransfer = chance.happens(0.25);
      const {isUp, state} = cluster.view(leader);
      if (!isUp || state.role !== 'leader' || world.isPaused(leader)) continue;
      if (!isTransfer) await changeRoleOf(scene, {leader, id});
      else if (await cluster.askToTransfer(leader, id) === 'begun') scene.reached('transfer');
    }
  }
}

async function changeRoleOf(
  scene: MemberScene, {leader, id}: Record<'leader' | 'id', ServerId>,
): Promise<void> {
  const {cluster} = scene;
  const {voters, learners} = cluster.configurationOf(leader);
  let kind: 'add' | 'promote' | 'remove' = 'add';
  if (learners.includes(id)) kind = 'promote';
  if (voters.includes(id)) kind = 'remove';
  if (typeof await cluster.askToChange(leader, kind, id) !== 'number') return;
  scene.reached(kind);
}

async function endFaults({cluster, world}: MemberScene): Promise<void> {
  for (const id of cluster.servers) world.crashAfter(id, () => false);
  cluster.heal();
  cluster.calm();
  const down = cluster.servers.filter(id => !cluster.view(id).isUp);
  if (down.length > 0) await cluster.restart(...down);
  const paused = cluster.servers.filter(id => world.isPaused(id));
  if (paused.length > 0) await cluster.resume(...paused);
}

async function finishClients(scene: MemberScene): Promise<void> {
  const {clients} = scene;
  await clients.finish();
  await clients.each({times: 2}, client => ({op: 'append', key: 'x', value: `${client} last `}));
  await service.readKeys(scene);
}

/**
 * Absences in the varied worlds of labs 6 and 7: one as long as the world's scale says, and one
 * that never ends.
 *
 * Read next: harness/scenario/scale.ts.
 */
import {passTime} from '../../harness/scenario';
import type {Scene} from '../../harness/scenario';

/** The leader is cut off, or any server if there is none. The next phase heals its links. */
export async function cutOffForLong({cluster, world, chance, variation}: Scene): Promise<void> {
  const anybody = chance.pick(cluster.servers);
  cluster.isolate(cluster.leader() ?? anybody);
  await passTime(world, variation.scale.outageMs);
}

/** The leader is switched off for good, with as many others as a majority can do without. */
export async function loseMinority({cluster, chance}: Scene): Promise<void> {
  const leader = await cluster.checkOneLeader();
  const gone = [leader, ...chance.shuffle(cluster.others(leader))]
    .slice(0, Math.floor((cluster.servers.length - 1) / 2));
  cluster.switchOff(...gone);
  await cluster.checkOneLeader();
}

/** All servers start again from their disks, and a majority of them agrees on one more command. */
export async function goOnWithoutMinority(scene: Scene): Promise<void> {
  const {cluster} = scene;
  cluster.crash(...cluster.servers);
  await cluster.restart(...cluster.servers);
  await loseMinority(scene);
  await cluster.one('without them', {servers: cluster.connected.length});
}

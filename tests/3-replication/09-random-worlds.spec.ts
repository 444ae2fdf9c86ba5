/**
 * Random worlds: leaders come and go, messages are lost, late and repeated, servers crash. When the
 * network is calm again, two rounds of AppendEntries make all logs equal.
 *
 * Paper: §5.3.
 */
import {lab, passTime, scenario, section, seedsUpTo} from '../../harness/scenario';
import type {Scene} from '../../harness/scenario';

const CRUEL = {
  lossProbability: 0.15, duplicationProbability: 0.15, reorderingProbability: 0.2,
  delayMsMin: 0, delayMsMax: 26, heldMsMin: 20, heldMsMax: 300,
};

/** One leader after the other, each of a later term, with a few commands and little time. */
async function changeLeaders(scene: Scene, terms: number): Promise<void> {
  const {cluster, chance, allows, variation} = scene;
  const before = latestTerm(scene);
  for (let term = before + 1; term <= before + terms; term++) {
    const leader = chance.pick(cluster.servers);
    await cluster.appoint(leader, {term});
    const crashed = chance.pick(cluster.others(leader));
    const crashes = chance.happens(0.3) && allows('crash');
    if (crashes) cluster.crash(crashed);
    for (let round = chance.between(1, 4); round > 0; round--) {
      await cluster.offer(leader, variation.value(`${leader} says ${term}, ${round}`));
      await cluster.replicate(leader);
      await cluster.runFor(chance.between(0, 40));
    }
    if (crashes) await cluster.restart(crashed);
  }
}

/** In a calm network two rounds of one more leader make all logs equal. */
async function lastLeader(scene: Scene, term: number): Promise<void> {
  const {cluster, chance} = scene;
  const last = chance.pick(cluster.servers);
  await cluster.appoint(last, {term});
  await cluster.submit(last, 'the last word');
  cluster.calm();
  await cluster.deliver();
  for (let round = 0; round < 2; round++) await cluster.replicateAndDeliver(last);

  cluster.expectSameLogs(last, cluster.others(last));
}

function latestTerm({cluster}: Scene): number {
  return Math.max(...cluster.servers.map(id => cluster.view(id).state.currentTerm));
}

lab(3, 'replication', () => {
  section('§5.3', 'random worlds', () => {
    scenario('under one leader every log becomes equal to the leader\'s', {
      points: 0.5, servers: 5, name: 'one-leader', seeds: seedsUpTo(20), conditions: CRUEL,
      faults: ['loss', 'duplication', 'reordering', 'delay', 'crash'],
      initial: {
        S1: {log: '1 2 2 5'}, S2: {log: '1 2'}, S3: {log: '1 3 3 3'},
        S4: {log: '1 2 2 4 4 4'},
      },
      mustReach: ['refused AppendEntries', 'entry overwritten', 'restart'],
    }, async scene => {
      const {cluster, chance, allows} = scene;
      await cluster.appoint('S1', {term: 6});
      for (let round = 0; round < 8; round++) {
        await cluster.submit('S1', `command ${round}`);
        await cluster.replicate('S1');
        const follower = chance.pick(cluster.others('S1'));
        const crashes = chance.happens(0.15) && allows('crash');
        if (crashes) cluster.crash(follower);
        await cluster.runFor(chance.between(0, 40));
        if (crashes) await cluster.restart(follower);
      }

      cluster.calm();
      await cluster.deliver();
      for (let round = 0; round < 2; round++) await cluster.replicateAndDeliver('S1');

      cluster.expectSameLogs('S1', cluster.others('S1'));
    });

    scenario('after many changes of leader, every log becomes equal to the last leader\'s', {
      points: 0.6, servers: 5, name: 'many-leaders', seeds: seedsUpTo(20), conditions: CRUEL,
      faults: ['loss', 'duplication', 'reordering', 'delay', 'crash'],
      mustReach: ['refused AppendEntries', 'entry overwritten', 'old leader deposed', 'restart'],
    }, async scene => {
      await changeLeaders(scene, 6);
      await lastLeader(scene, 7);
    });

    scenario('logs become equal even with unusual commands, long logs and high terms', {
      points: 0.15, servers: 3, name: 'varied', seeds: seedsUpTo(3), conditions: CRUEL,
      faults: ['loss', 'duplication', 'reordering', 'delay', 'crash'], isVaried: true,
    }, async scene => {
      await changeLeaders(scene, 4);
      await passTime(scene.world, scene.variation.scale.outageMs);
      await changeLeaders(scene, 2);
      await lastLeader(scene, latestTerm(scene) + 1);
    });
  });
});

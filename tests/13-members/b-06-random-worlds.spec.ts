/** Random worlds in which members change while clients work and everything else fails. */
import {scenario} from '../../harness/protocols/members';
import {lab, section, seedsUpTo} from '../../harness/scenario';
import type {Scene} from '../../harness/scenario';
import {cruelPhase, FAULTS} from '../6-timing/random-world';

lab('13b', 'changes', () => {
  section('dissertation', 'changes in trouble', () => {
    scenario('members change while servers and links fail', {
      points: 9, name: 'random-changes', servers: 5, voters: 3, snapshotEvery: 7,
      seeds: seedsUpTo(10), faults: FAULTS, mustReach: ['promote', 'remove'],
    }, async scene => {
      const {cluster, chance, world} = scene;
      for (let round = 0; round < 30; round++) {
        await cruelPhase(scene as Scene, {rounds: 1});
        const leader = cluster.leader();
        if (leader === null || world.isPaused(leader)) continue;
        const id = chance.pick([...cluster.servers]);
        const {voters, learners} = cluster.configurationOf(leader);
        const kind = learners.includes(id) ? 'promote' : voters.includes(id) ? 'remove' : 'add';
        if (chance.happens(0.15)) await cluster.askToTransfer(leader, id);
        else if (typeof await cluster.askToChange(leader, kind, id) === 'number') scene.reached(kind);
      }
      for (const id of cluster.servers) world.crashAfter(id, () => false);
      cluster.heal();
      cluster.calm();
      await cluster.restart(...cluster.servers.filter(id => !cluster.view(id).isUp));
      await cluster.resume(...cluster.servers.filter(id => world.isPaused(id)));
      await cluster.one('in the end', {servers: 2});
    });
  });
});

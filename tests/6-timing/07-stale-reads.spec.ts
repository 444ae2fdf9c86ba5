/**
 * Reads that would tell the past: leaders that were replaced, or do not know enough yet.
 *
 * Paper: §8, §5.4.2.
 */
import {lab, scenario, section} from '../../harness/scenario';
import type {Scene} from '../../harness/scenario';
import type {ServerId} from '../../harness/raft/messages';
import {holdEntries, holdHeartbeats, untilApplied} from './commands';
import {favour, favourNobody} from './favour';
import {refusal} from '../5-election/played-messages';
import {ALL_HAVE_LED} from './pasts';
import {shortPause} from './pauses';
import {expectAllowed, expectRefused, readAt, soonMs} from './reads';

lab(6, 'timing', () => {
  section('§8', 'stale reads', () => {
    scenario('a leader that was cut off answers no read, and refuses it when it returns', {
      points: 0.2, servers: 5, name: 'read-cut-off',
    }, async ({cluster}) => {
      await cluster.one('x', {servers: 5});
      const leader = await cluster.checkOneLeader();
      const [companion, ...majority] = cluster.others(leader);
      cluster.partition([leader, companion!], majority);

      const next = await cluster.checkOneLeader({among: majority});
      const {index} = await cluster.submit(next, 'y');
      await untilApplied(cluster, next, {index, withinMs: 500});
      const calls = [cluster.beginRead(leader), cluster.beginRead(leader)];
      await cluster.runFor(500);

      cluster.heal();
      await expectRefused(cluster, calls);
    });

    scenario('a new leader answers no read before an entry of its term is committed', {
      points: 0.2, servers: 3, name: 'read-new-leader', pasts: [ALL_HAVE_LED],
    }, async scene => {
      const {cluster} = scene;
      const call = cluster.beginRead(await electBehind(scene));
      await cluster.runFor(500);

      cluster.hold();
      await cluster.release();
      await expectAllowed(cluster, [call], 2 * cluster.settings.rpcTimeoutMs);
    });

    // Only entries get through during the read's round. So one answer confirms the round and
    // commits the entries, and roundAnswered is called before they are applied.
    scenario('a new leader answers no read before an entry of its term is applied', {
      points: 0.1, servers: 3, name: 'read-not-applied',
    }, async scene => {
      const {cluster} = scene;
      const {heartbeatIntervalMs, rpcTimeoutMs} = cluster.settings;
      const second = await electBehind(scene);
      await cluster.runFor(10);
      cluster.dropHeld();
      holdHeartbeats(scene);
      const call = cluster.beginRead(second);
      await cluster.runFor(rpcTimeoutMs + 2 * heartbeatIntervalMs);

      cluster.hold();
      await cluster.release();
      await expectAllowed(cluster, [call], 2 * rpcTimeoutMs);
    });

    scenario('reads that wait are refused when the leader steps down', {
      points: 0.2, servers: 3, name: 'read-deposed',
    }, async scene => {
      const {cluster} = scene;
      holdEntries(scene);
      const leader = await cluster.checkOneLeader();
      const confirmed = cluster.beginRead(leader);
      await cluster.runFor(soonMs(cluster));
      cluster.isolate(leader);
      // No earlier leader has left entries, so it was safe to allow the first read already.
      const calls = [...confirmed.done ? [] : [confirmed], cluster.beginRead(leader)];
      await cluster.runFor(5);
      calls.push(cluster.beginRead(leader));
      await cluster.runFor(5);

      const [other] = cluster.others(leader);
      cluster.heal();
      await cluster.receive(leader, other!, refusal(99));
      await expectRefused(cluster, calls);
    });

    scenario('late results of an earlier heartbeat do not confirm a later read', {
      points: 0.3, servers: 3, name: 'read-old-answer', pasts: [ALL_HAVE_LED],
    }, async ({cluster}) => {
      await cluster.one('x', {servers: 3});
      const leader = await cluster.checkOneLeader();
      await cluster.runFor(5);
      cluster.hold({to: leader});
      cluster.beginRead(leader);
      // The results of two more heartbeats are held too, for a leader that needs more of them.
      await cluster.runFor(2 * cluster.settings.heartbeatIntervalMs + 2);
      for (const to of cluster.others(leader)) cluster.cutOneWay(leader, to);

      const others = cluster.others(leader);
      const next = await cluster.checkOneLeader({among: others});
      const {index} = await cluster.submit(next, 'y');
      await untilApplied(cluster, next, {index, withinMs: 500});
      const late = cluster.beginRead(leader);
      await cluster.runFor(5);
      await cluster.release({to: leader, type: 'AppendEntriesResults'});
      await cluster.runFor(100);

      cluster.hold();
      cluster.heal();
      await cluster.release();
      await expectRefused(cluster, [late]);
    });

    // The followers take turns, so the leader always knows three different rounds. If it counts
    // from 1, they include 9 and 10, and later 99 and 100.
    scenario('reads still work when the round number goes from 9 to 10, and from 99 to 100', {
      points: 0.1, servers: 3, name: 'read-round-10',
    }, async ({cluster}) => {
      await cluster.one('x', {servers: 3});
      const leader = await cluster.checkOneLeader();
      for (let pair = 0; pair < 55; pair++) {
        for (const silent of cluster.others(leader)) {
          cluster.cutOneWay(silent, leader);
          cluster.hold({to: leader});
          const call = cluster.beginRead(leader);
          await cluster.runFor(5);

          cluster.hold();
          await cluster.release();
          await expectAllowed(cluster, [call], 2 * soonMs(cluster));
          cluster.heal();
        }
      }
    });

    scenario('results from a leader\'s earlier term do not confirm a read', {
      points: 0.2, servers: 3, name: 'read-leads-again',
    }, async scene => {
      const {cluster} = scene;
      favour(cluster, 'S1');
      await cluster.one('x', {servers: 3});
      for (let n = 0; n < 3; n++) await readAt(cluster, await cluster.checkOneLeader());
      favour(cluster, 'S2');
      cluster.isolate('S1');
      await cluster.checkOneLeader();
      cluster.heal();
      await shortPause(cluster);

      const second = await cluster.checkOneLeader();
      const {index} = await cluster.submit(second, 'y');
      await untilApplied(cluster, second, {index, withinMs: 500});
      favour(cluster, 'S1');
      holdEntries(scene);
      cluster.crash('S2');
      await cluster.runFor(1);
      const third = await cluster.checkOneLeader();
      const early = cluster.beginRead(third);
      await cluster.runFor(300);
      cluster.hold();
      await cluster.release();
      await expectAllowed(cluster, [early], 2 * cluster.settings.rpcTimeoutMs);

      favourNobody(cluster);
      cluster.isolate(third);
      const late = cluster.beginRead(third);
      await cluster.restart('S2');
      await cluster.checkOneLeader();
      cluster.heal();
      await expectRefused(cluster, [late]);
    });

    scenario('answers from two terms of one leader do not add up to a majority', {
      points: 0.05, servers: 5, name: 'read-two-minorities',
    }, async ({cluster}) => {
      favour(cluster, 'S1');
      // Each follower gets a turn as the companion, for a leader that waits for all of them.
      for (const turn of [0, 1, 2, 3]) {
        await cluster.one(`x${turn}`, {servers: 5});
        const leader = await cluster.checkOneLeader();
        const companion = cluster.others(leader)[turn]!;
        const majority = cluster.others(leader).filter(server => server !== companion);
        cluster.partition([leader, companion], majority);
        const call = cluster.beginRead(leader);
        await cluster.runFor(2 * cluster.settings.heartbeatIntervalMs);

        const {currentTerm} = cluster.view(leader).state;
        cluster.heal();
        await cluster.receive(leader, majority.at(-1)!, refusal(currentTerm + 1));
        await expectRefused(cluster, [call]);
      }
    });

    scenario('three of seven servers are too few to confirm a read', {
      points: 0.05, servers: 7, name: 'read-three-of-seven',
    }, async ({cluster}) => {
      await cluster.one('x', {servers: 7});
      const leader = await cluster.checkOneLeader();
      const majority = cluster.others(leader).slice(2);

      cluster.partition(cluster.others(...majority), majority);
      const call = cluster.beginRead(leader);
      await cluster.checkOneLeader({among: majority});

      cluster.heal();
      await expectRefused(cluster, [call]);
    });
  });

  section('§8', 'a paused leader', () => {
    scenario('a leader that was paused and replaced refuses the reads that waited for it', {
      points: 0.2, servers: 3, name: 'read-paused',
    }, async ({cluster}) => {
      await cluster.one('x', {servers: 3});
      const leader = await cluster.checkOneLeader();
      await readAt(cluster, leader);
      cluster.pause(leader);
      const early = cluster.beginRead(leader);
      const next = await cluster.checkOneLeader();
      const {index} = await cluster.submit(next, 'y');
      await untilApplied(cluster, next, {index, withinMs: 500});
      const late = cluster.beginRead(leader);

      await cluster.resume(leader);
      await expectRefused(cluster, [early, late]);
      cluster.expectRole(leader, 'follower');
    });
  });
});

/**
 * Returns a new leader whose entries are held back. Its predecessor has applied an entry that the
 * new leader has, but does not know to be committed.
 */
async function electBehind(scene: Scene): Promise<ServerId> {
  const {cluster} = scene;
  await cluster.one('x', {servers: 3});
  const first = await cluster.checkOneLeader();
  const {index} = await cluster.submit(first, 'y');
  await untilApplied(cluster, first, {index, withinMs: 500});
  cluster.isolate(first);
  holdEntries(scene);
  return cluster.checkOneLeader();
}

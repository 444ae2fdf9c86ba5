/**
 * Leaders come, stay, and are replaced. No test of this part calls `start`, or crashes a server.
 *
 * Paper: §5.2, §5.6.
 */
import {scenario} from '../../harness/protocols/own-raft';
import {lab, section} from '../../harness/scenario';
import {goLabs3A} from '../6-timing/go-3a';
import {deposedByAnswer} from './deposed-leaders';
import {fromOutside} from './go-labs';
import {expectLeaderStays} from './staying';
import {expectFewRequests, expectHeartbeats, expectRandomTimeouts} from './timers';

lab('12a', 'own-election', () => {
  goLabs3A(fromOutside({points: 0.75}));

  section('§5.2', 'staying the leader', () => {
    scenario('a leader that everybody hears stays', {
      points: 0.25, servers: 3, name: 'calm', isPlayed: true,
    }, scene => expectLeaderStays(scene, 10));

    scenario('a server alone leads by its own vote', {
      points: 0.25, servers: 1, name: 'alone',
    }, scene => expectLeaderStays(scene, 4));

    scenario('timers follow the settings: heartbeats every 10 ms, timeouts from 60 ms', {
      points: 0.25, servers: 3, name: 'quick',
      settings: {heartbeatIntervalMs: 10, electionTimeoutMs: 60},
    }, scene => expectLeaderStays(scene, 10));

    scenario('a server that was cut off for long comes back, and there is one term again', {
      points: 0.25, servers: 3, name: 'returns',
    }, async scene => {
      const {cluster} = scene;
      const [away] = cluster.others(await cluster.checkOneLeader());
      cluster.isolate(away!);
      await cluster.runFor(10 * cluster.settings.electionTimeoutMs);
      cluster.heal();
      await cluster.runFor(6 * cluster.settings.electionTimeoutMs);
      await expectLeaderStays(scene, 2);
    });
  });

  section('§5.6', 'timers', () => {
    scenario('a server that hears nobody stands after random timeouts', {
      points: 0.2, servers: 3, name: 'timeouts',
      about: ['random-timeouts-in-range'], limitsCosts: true,
      settings: {heartbeatIntervalMs: 40, electionTimeoutMs: 300},
    }, async scene => {
      scene.cluster.isolate(...scene.cluster.servers);
      await expectRandomTimeouts(scene, 'S1');
      await expectFewRequests(scene);
      scene.cluster.heal();
      await scene.cluster.checkOneLeader();
    });

    scenario('a leader also sends heartbeats to a server that never answers', {
      points: 0.2, servers: 3, name: 'heartbeats', about: ['leader-sends-to-everybody'],
      settings: {heartbeatIntervalMs: 20, electionTimeoutMs: 300},
    }, async scene => {
      const {cluster} = scene;
      const leader = await cluster.checkOneLeader();
      cluster.isolate(cluster.others(leader)[0]!);
      const durationMs = 2 * cluster.settings.electionTimeoutMs;
      await expectHeartbeats(scene, leader, () => cluster.runFor(durationMs));
    });

    scenario('a leader that an answer deposes waits before it stands again', {
      points: 0.2, servers: 3, name: 'deposed-by-answer',
      about: ['former-leader-waits', 'former-leader-times-out'],
    }, deposedByAnswer);

    scenario('heartbeats of a replaced leader delay no election', {
      points: 0.2, servers: 5, name: 'old-heartbeats',
    }, async ({cluster, world}) => {
      const old = await cluster.checkOneLeader();
      cluster.isolate(old);
      const second = await cluster.checkOneLeader();
      await cluster.runFor(cluster.settings.electionTimeoutMs);

      cluster.partition(cluster.others(second));
      for (const server of cluster.others(old)) cluster.cutOneWay(server, old);
      // A leader that steps down becomes a deaf candidate, which may delay a correct Raft.
      const among = cluster.others(old, second);
      const isDecided = (): boolean => !cluster.leads(old) || cluster.leader(among) !== null;
      await world.run(cluster.nowMs + 4 * cluster.settings.electionTimeoutMs, isDecided);
      if (!cluster.leads(old)) cluster.isolate(old);
      await cluster.checkOneLeader({among});
    });

    scenario('a majority finds a leader, although one of it still hears the old one', {
      points: 0.2, servers: 5, name: 'one-still-hears',
    }, async ({cluster}) => {
      const old = await cluster.checkOneLeader();
      await cluster.runFor(cluster.settings.electionTimeoutMs);
      const majority = cluster.others(old).slice(0, 3);
      cluster.partition([old, majority[0]!], majority);
      await cluster.checkOneLeader({among: majority});
    });
  });
});

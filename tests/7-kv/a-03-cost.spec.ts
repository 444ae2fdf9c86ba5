/**
 * What persistence may cost: bounds in syncs and bytes, whatever the records are like.
 *
 * Paper: Figure 2, "State". A disk that is waited for is the slowest thing in the machine.
 */
import {lab, scenario, section} from '../../harness/scenario';
import type {Because} from '../../harness/scenario';
import {DiskMeter} from './a-disk-meter';

const NOTHING_NEW: Because = {
  source: 'Figure 2, "State"',
  text: 'A heartbeat changes neither currentTerm nor votedFor nor log[], so there is nothing to ' +
    'save. If heartbeats wait for the disk, they come late, and a follower starts an election.',
};
const ONE_SYNC: Because = {
  source: 'Figure 2, "State"',
  text: 'One sync saves all records that were appended before it. A sync is slow: it takes ' +
    'longer than a round trip to another server.',
};

lab('7a', 'persistence', () => {
  section('Figure 2', 'what saving costs', () => {
    scenario('heartbeats write nothing to the disk', {
      points: 0.2, servers: 3, name: 'heartbeats', about: ['keeps-the-contract'],
    }, async scene => {
      const {cluster} = scene;
      await cluster.one('x', {servers: 3});
      await cluster.runFor(5 * cluster.settings.heartbeatIntervalMs);
      const meter = new DiskMeter(scene);

      await cluster.runFor(30 * cluster.settings.heartbeatIntervalMs);
      const allowance = {
        most: 0, what: '30 heartbeats', why: NOTHING_NEW,
        hint: 'Does answer() append and sync only if something has changed? For a heartbeat, ' +
          'changes.vote is false and changes.log is undefined.',
      };
      for (const server of cluster.servers) {
        meter.expectAtMost('syncs', server, allowance);
        meter.expectAtMost('records', server, allowance);
        meter.expectAtMost('bytes', server, allowance);
      }
    });

    scenario('a command costs each server only a few syncs', {
      points: 0.1, servers: 3, name: 'sync-per-command',
    }, async scene => {
      const {cluster} = scene;
      await cluster.one('x', {servers: 3});
      const meter = new DiskMeter(scene);

      for (let n = 0; n < 10; n++) await cluster.one(n, {servers: 3});
      for (const server of cluster.servers) {
        meter.expectAtMost('syncs', server, {
          most: 33, what: '10 commands, one after the other', why: ONE_SYNC,
          hint: 'How often does answer() call disk.sync for one input?',
        });
      }
    });

    scenario('entries that arrive together are synced together', {
      points: 0.1, servers: 3, name: 'sync-together',
    }, async scene => {
      const {cluster} = scene;
      await cluster.one('x', {servers: 3});
      const leader = await cluster.checkOneLeader();
      const [behind = leader] = cluster.others(leader);
      cluster.isolate(behind);
      for (let n = 0; n < 30; n++) await cluster.submit(leader, n);
      await cluster.one('y', {servers: 2});
      const meter = new DiskMeter(scene);

      cluster.heal();
      await cluster.one('z', {servers: 3});
      meter.expectAtMost('syncs', behind, {
        most: 15, what: '32 entries that were sent together', why: ONE_SYNC,
        hint: 'Does answer() sync after each entry? One sync after the last entry is enough.',
      });
    });
  });
});

/**
 * The Go labs' 4B by name: the same with snapshots, so that logs stay short.
 *
 * Paper: §7, §8. Every history is checked for linearizability when its scenario is over.
 * Source: Go labs, kvraft.
 */
import {LabFailure, UNRELIABLE, lab, scenario, section} from '../../harness/scenario';
import type {ScenarioOptions} from '../../harness/scenario';
import {explaining} from '../../harness/scenario/advice';
import {NOT_EACH_TIME, NO_LIMIT, SPEED} from './c-because';
import {get, set} from './c-operations';
import {expectSmallSnapshots, expectSpeed, expectStoredAtMost} from './c-totals';
import {BRISK, work} from './c-workload';
import type {Trouble} from './c-workload';
import {expectUntouchedState} from './long-life';

const LIMIT = {snapshotBytes: 1_000};
const FIVE = {servers: 5, clients: 5, ...BRISK, ...LIMIT} as const;
const UNRELIABLE_NET = {
  conditions: UNRELIABLE, faults: ['loss', 'delay'],
} satisfies Partial<ScenarioOptions>;

/** A scenario of Go's GenericTest, in which snapshots are taken and disks stay small. */
function generic(
  title: string, options: ScenarioOptions & {readonly name: string}, trouble: Trouble,
): void {
  scenario(title, options, async scene => {
    await work(scene, trouble);
    await scene.cluster.runFor(500);
    const {clients} = scene;
    // What there is to remember of each client grows with their number, and is not to be cut.
    expectStoredAtMost(scene, {...LIMIT, stateBytes: 100 * clients.names.length});
  });
}

lab('7c', 'service', () => {
  section('§7', 'snapshots of the store', () => {
    scenario('SnapshotRPC: a server that was away gets the state, not the history', {
      servers: 3, clients: 2, ...BRISK, ...LIMIT, points: 0.1, name: 'snapshot-rpc',
      mustReach: ['snapshot installed'],
    }, async scene => {
      const {cluster, clients} = scene;
      await clients.set('C1', 'a', 'A');
      const leader = await cluster.checkOneLeader();
      const [away = '', other = ''] = cluster.others(leader);

      cluster.partition([leader, other], [away]);
      await clients.each({times: 30}, (client, n) => set(`${n}`, `${n} of ${client}`));
      await cluster.runFor(300);
      await clients.set('C1', 'b', 'B');
      expectStoredAtMost(scene, LIMIT);

      // Now the one that was away is needed for a majority.
      cluster.partition([leader, away], [other]);
      clients.connect('C1', leader, away);
      clients.connect('C2', leader, away);
      await clients.set('C1', 'c', 'C');
      await clients.set('C2', 'd', 'D');
      for (const key of ['a', 'b', '1', '14']) await clients.get('C1', key);

      cluster.heal();
      await clients.set('C2', 'e', 'E');
      for (const key of ['c', 'e', '1']) await clients.get('C1', key);
    });

    scenario('SnapshotSize: many writes to one key leave a small log and a small snapshot', {
      servers: 3, clients: 1, ...LIMIT, points: 0.1, name: 'snapshot-size',
      mustReach: ['snapshot taken'],
    }, async scene => {
      const times = scene.isFullLength ? 800 : 80;
      await scene.clients.each({times, withinMs: 60_000}, (_client, n) =>
        n % 2 === 0 ? set('x', `${n / 2 % 2}`.padEnd(100, '.')) : get('x'));
      await scene.cluster.runFor(200);

      expectStoredAtMost(scene, LIMIT);
      await expectSmallSnapshots(scene, {most: 500});
    });

    scenario('Speed4B: snapshots do not slow a client down', {
      servers: 3, clients: 1, ...LIMIT, points: 0.05, name: 'speed-4b',
    }, async scene => {
      await expectSpeed(scene, {operations: scene.isFullLength ? 1_000 : 40, because: SPEED});
    });

    scenario('a large state is not saved again for each entry', {
      servers: 1, clients: 1, ...LIMIT, points: 0.05, name: 'large-state',
      mustReach: ['snapshot taken'],
    }, async ({cluster, clients, world}) => {
      const taken = {count: 0, bytesAfterLast: 0};
      await clients.set('C1', 'large', 'a'.repeat(4_000));
      world.observe({
        effect: (_box, effect) => {
          const bytes = world.storedBytes('S1');
          if (effect.kind === 'rewrite') taken.bytesAfterLast = bytes;
          if (effect.kind !== 'changed' || !('lastIncludedIndex' in fieldsOf(effect))) return;
          // How soon more is stored than is wanted depends on the form of the records, too.
          if (bytes < 1.25 * taken.bytesAfterLast) taken.count++;
        },
      });
      const entries = 60;
      await clients.each({times: entries}, (_client, n) => set('small', `${n}`));
      const most = entries / 3;
      if (taken.count <= most) return;
      throw new LabFailure({
        kind: 'cost', rule: 'no-snapshot-each-time',
        claim: `Too many snapshots: ${taken.count}, at most ${most} allowed for ${entries} small ` +
          'entries.',
        facts: [{
          who: 'S1', atMs: cluster.nowMs,
          what: `took ${taken.count} snapshots when its disk had hardly grown since the last one`,
        }],
        why: NOT_EACH_TIME,
      });
    });

    scenario('applying an entry takes no more work when the state is large', {
      points: 0.05, name: 'untouched-state',
    }, expectUntouchedState);

    scenario('no snapshot is taken if snapshotBytes is null', {
      servers: 1, clients: 1, points: 0.05, name: 'no-limit',
    }, async ({cluster, clients}) => {
      await clients.each({times: 40}, (_client, n) => set('x', `${n}`.padEnd(200, '.')));
      const {lastIncludedIndex} = cluster.view('S1').state;
      const hint = 'S1 took a snapshot, although raft.snapshotBytes is null. Does your code ' +
        'check for null first? In a comparison, null counts as 0.';
      await explaining(['holds-what-it-must'], () => ({hint}),
        async () => cluster.expectSame('S1', 'lastIncludedIndex', lastIncludedIndex, 0, NO_LIMIT));
    });
  });

  section('§7', 'clients and servers, with snapshots', () => {
    generic('SnapshotRecover: one client\'s writes survive a restart from snapshots', {
      ...FIVE, clients: 1, points: 0.05, name: 'snapshot-recover', mustReach: ['restart'],
    }, {crashes: true});

    generic('SnapshotRecoverManyClients: twenty clients\' writes survive a restart', {
      ...FIVE, clients: 20, points: 0.05, name: 'snapshot-recover-many-clients',
    }, {crashes: true, sharedKeys: true});

    generic('SnapshotUnreliable: messages are lost, and logs are short', {
      ...FIVE, ...UNRELIABLE_NET, points: 0.05, name: 'snapshot-unreliable',
    }, {});

    generic('SnapshotUnreliableRecover: messages are lost, and servers are restarted', {
      ...FIVE, ...UNRELIABLE_NET, points: 0.05, name: 'snapshot-unreliable-recover',
    }, {crashes: true, sharedKeys: true});

    generic('SnapshotUnreliableRecoverConcurrentPartition: restarts, partitions, lost messages', {
      ...FIVE, ...UNRELIABLE_NET, points: 0.1,
      name: 'snapshot-unreliable-recover-concurrent-partition',
    }, {crashes: true, partitions: true});

    generic('SnapshotUnreliableRecoverConcurrentPartitionLinearizable: 15 clients, all faults', {
      ...FIVE, ...UNRELIABLE_NET, servers: 7, clients: 15, points: 0.1,
      name: 'snapshot-linearizable',
    }, {crashes: true, partitions: true, sharedKeys: true});
  });
});

function fieldsOf({fields}: {readonly fields: string}): object {
  return JSON.parse(fields) as object;
}

/**
 * When a service saves its state, and what is in a snapshot that Raft sends much later.
 *
 * Paper: §7, §8.
 */
import {LabFailure, lab, scenario, section} from '../../harness/scenario';
import {AS_IT_WAS, BELOW_LIMIT} from './c-because';
import {append, get, set} from './c-operations';
import {PlayedClient} from './c-played-client';
import {expectStoredAtMost} from './c-totals';
import {letLead} from './c-workload';

/** This many appends fill a disk to many times its limit. */
const APPENDS_MAX = 200;

lab('7c', 'service', () => {
  section('§7', 'when a snapshot is due', () => {
    scenario('the gap between snapshots does not keep growing', {
      servers: 1, clients: 1, snapshotBytes: 1_000, points: 0.02, name: 'saved-again',
    }, async scene => {
      const size = 500;
      for (let n = 0; n < 120; n++) {
        await scene.clients.set('C1', 'x', `${n}`.padEnd(size, '.'));
        // A service may hand over its state a little later.
        await scene.cluster.runFor(50);
        expectStoredAtMost(scene, {snapshotBytes: 1_000, stateBytes: size});
      }
    });

    scenario('a large state gets a new snapshot once the log has grown enough', {
      servers: 1, clients: 1, snapshotBytes: 1_000, points: 0.02, name: 'large-state-again',
    }, async scene => {
      const large = 4_000;
      await scene.clients.set('C1', 'large', 'a'.repeat(large));
      await scene.clients.each({times: 120, withinMs: 60_000}, (_client, n) =>
        set('small', `${n}`.padEnd(500, '.')));
      expectStoredAtMost(scene, {snapshotBytes: 1_000, stateBytes: large});
    });

    scenario('no snapshot is taken while storedBytes is far below snapshotBytes', {
      servers: 1, clients: 1, snapshotBytes: 100_000, points: 0.02, name: 'below-the-limit',
    }, async ({cluster, clients, world}) => {
      await clients.each({times: 60}, (_client, n) => set('x', `${n}`));
      const {lastIncludedIndex} = cluster.view('S1').state;
      if (lastIncludedIndex === 0) return;
      throw new LabFailure({
        kind: 'cost', rule: 'no-snapshot-below-the-limit',
        claim: `S1 took a snapshot up to index ${lastIncludedIndex} — no snapshot is due while ` +
          'storedBytes is far below snapshotBytes.',
        facts: [{
          who: 'S1', atMs: cluster.nowMs,
          what: `has ${world.storedBytes('S1')} bytes on its disk, and snapshotBytes is 100000`,
        }],
        why: BELOW_LIMIT, functions: ['kv-server.apply'],
      });
    });

    // S3 is away while S1 saves its state and goes on; then the snapshot is sent.
    scenario('later writes do not change a snapshot that was already taken', {
      servers: 3, clients: 0, snapshotBytes: 1_000, points: 0.04, name: 'as-it-was',
      mustReach: ['snapshot installed'],
    }, async scene => {
      const {cluster} = scene;
      const ann = new PlayedClient(scene);
      const leader = await cluster.checkOneLeader();
      const [away = ''] = cluster.others(leader);
      cluster.isolate(away);
      let serial = 0;
      const add = (): Promise<unknown> =>
        ann.perform(leader, {serial: ++serial, operation: append('x', `${serial % 10}`)});
      const hasSnapshot = (): boolean => cluster.view(leader).state.lastIncludedIndex > 0;
      while (!hasSnapshot() && serial < APPENDS_MAX) await add();
      if (!hasSnapshot()) expectStoredAtMost(scene, {snapshotBytes: 1_000});
      for (let n = 0; n < 3; n++) await add();
      cluster.heal();
      await cluster.runFor(300);

      await letLead(scene, away);
      const text = Array.from({length: serial}, (_, n) => (n + 1) % 10).join('');
      await ann.expect(away, {serial: serial + 1, operation: get('x')}, {
        outcome: text, because: AS_IT_WAS,
      });
    });
  });
});

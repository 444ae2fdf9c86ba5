/**
 * Random worlds: whatever fails, the history is linearizable; when it is calm, all are answered.
 *
 * Paper: §8.
 */
import {lab, scenario, section, seedsUpTo} from '../../harness/scenario';
import type {ScenarioOptions, Scene} from '../../harness/scenario';
import {seedsOf} from '../../harness/search/crash-points';
import {DRAWN_FAULTS, playDrawnRun} from '../../harness/protocols/raft/stories/drawn-run';
import type {DrawnOptions} from '../../harness/protocols/raft/stories/drawn-run';
import {append} from './c-operations';
import {FAULTS, calmPhase, cruelPhase, readKeys, varied} from './c-random-world';
import {BRISK, drawn} from './c-workload';
import {cutOffForLong, loseMinority} from '../6-timing/absences';

const CRUEL = {
  ...BRISK, snapshotBytes: 1_000,
  conditions: chance => ({
    lossProbability: chance.fraction() / 5, duplicationProbability: chance.fraction() / 5,
    reorderingProbability: chance.fraction() / 5, heldMsMin: 50, heldMsMax: 400,
    delayMsMin: 0, delayMsMax: chance.between(2, 30),
  }),
  faults: ['loss', 'duplication', 'reordering', 'delay', ...FAULTS],
} satisfies Partial<ScenarioOptions>;

lab('7c', 'service', () => {
  section('§8', 'random worlds', () => {
    scenario('three servers give three clients linearizable answers, whatever fails', {
      ...CRUEL, points: 0.2, servers: 3, clients: 3, name: 'random-service-three',
      seeds: seedsUpTo(5),
      mustReach: ['re-election', 'restart', 'snapshot taken', 'client restarted'],
    }, async scene => {
      await cruelPhase(scene, {rounds: 24});
      await calmPhase(scene);
    });

    scenario('five servers give five clients linearizable answers, whatever fails', {
      ...CRUEL, points: 0.15, servers: 5, clients: 5, name: 'random-service-five',
      seeds: seedsUpTo(2),
      mustReach: ['re-election', 'restart', 'snapshot taken', 'client restarted'],
    }, async scene => {
      await cruelPhase(scene, {rounds: 30});
      await calmPhase(scene);
    });

    scenario('the service works with unusual keys, long logs and long outages', {
      ...CRUEL, points: 0.1, servers: 3, clients: 2, name: 'varied-service', seeds: seedsUpTo(3),
      isVaried: true, mustReach: ['re-election', 'snapshot taken'],
    }, async scene => {
      const {clients} = scene;
      await cruelPhase(scene, {rounds: 16});
      // C1 asks in vain all the time, and its first request may have arrived.
      if (clients.isIdle('C1')) clients.begin('C1', varied(scene, append('x', 'C1 waits ')));
      await scene.cluster.runFor(10);
      clients.connect('C1');
      await cutOffForLong(scene);
      await calmPhase(scene);

      await loseMinority(scene);
      await readKeys(scene);
    });

    scenario('two clients get linearizable answers, whichever message is delayed', {
      ...BRISK, points: 0.15, servers: 3, clients: 2, snapshotBytes: 300,
      name: 'explored-service', isRepeated: true,
      // In the first, a session that a snapshot shares is changed; in the next, S2 leads twice.
      seeds: seedsOf([1, 106], [158, 0], [2, 40], [3, 90], [5, 150], [7, 0]),
      unsynced: 'all survive', faults: DRAWN_FAULTS,
      mustReach: ['restart', 're-election', 'snapshot taken'],
    }, scene => playDrawnRun(scene, {
      turns: 150, changes: 10, commands: 20, restarts: 1, ...askedBy(scene),
    }));
  });
});

/** Clients ask for something new as soon as they are answered; in the end all are. */
function askedBy({clients, chance}: Scene): Pick<DrawnOptions, 'ask' | 'agree'> {
  return {
    ask: turn => {
      for (const client of clients.names) {
        if (clients.isIdle(client)) clients.begin(client, drawn({chance}, client, {n: turn}));
      }
    },
    agree: async () => {
      await clients.finish();
      await clients.each({times: 2}, client => append('x', `${client} last `));
      for (const key of ['x', 'y']) await clients.get(clients.names[0] ?? '', key);
    },
  };
}

/**
 * Jobs while anything happens to workers, at any time.
 *
 * Source: skeleton/mapreduce/coordinator.ts.
 */
import {workersInTrouble} from '../../harness/protocols/mapreduce/trouble';
import {scenario} from '../../harness/protocols/mapreduce';
import {SCALES, lab, passTime, section, seedsUpTo} from '../../harness/scenario';

/** The numbers of the splits have one, two and three digits. */
const TEXTS = Array.from({length: 103}, (_, n) => `gull ship${n}`);

lab(10, 'mapreduce', () => {
  section('workers that fail', 'random worlds', () => {
    scenario('every split counts once, whatever happens to workers', {
      points: 0.5, name: 'random', workers: 4, maps: 12, reduces: 4, taskMs: [300, 3_000],
      canFail: true, seeds: seedsUpTo(20),
      faults: ['crash', 'pause', 'twice', 'late'],
    }, async scene => {
      await workersInTrouble(scene, {forMs: 20_000});
      await scene.mapReduce.expectResult({withinMs: 40_000});
    });

    scenario('a healthy worker keeps its task while the tasks of failed workers wait', {
      points: 0.1, name: 'random-patience', workers: 3, maps: 8, reduces: 5, taskMs: [200, 6_000],
      canFail: true, seeds: seedsUpTo(12), faults: ['crash', 'pause', 'twice', 'late'],
      about: ['time-to-answer'],
    }, async scene => {
      await workersInTrouble(scene, {forMs: 30_000});
      await scene.mapReduce.expectResult({withinMs: 60_000});
    });

    scenario('a large job ends, though a task is lost again and again and all pause for long', {
      points: 0.1, name: 'varied', workers: 11, absent: 10, reduces: 11, job: 'index',
      maps: TEXTS.length, texts: TEXTS, taskMs: [300, 3_000], canFail: true,
    }, async ({mapReduce, world}) => {
      for (let crash = 0; crash < 30; crash++) {
        mapReduce.crash('W1');
        await mapReduce.restart('W1');
        await mapReduce.runFor(100);
      }
      await mapReduce.start(...mapReduce.workers.slice(1));
      await passTime(world, SCALES[0]!.outageMs);

      mapReduce.switchOff('W1', 'W10');

      await mapReduce.expectResult({withinMs: 80_000});
    });
  });
});

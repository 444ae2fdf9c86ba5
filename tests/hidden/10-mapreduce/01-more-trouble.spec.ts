/**
 * More jobs whose workers fail, in other ways and at other times.
 *
 * Source: skeleton/mapreduce/coordinator.ts.
 */
import {workersInTrouble} from '../../../harness/protocols/mapreduce/trouble';
import {scenario} from '../../../harness/protocols/mapreduce';
import {hiddenLab, section, seedsUpTo} from '../../../harness/scenario';

const options = {workers: 3, maps: 7, reduces: 4, canFail: true};

hiddenLab(10, 'mapreduce', () => {
  section('the coordinator', 'other jobs', () => {
    scenario('a single split needs a single worker, and so does a single reduce task', {
      ...options, points: 1, name: 'single', maps: 1, reduces: 1, canFail: false,
    }, async ({mapReduce}) => {
      await mapReduce.expectResult({withinMs: 2_500});
    });

    scenario('seven workers share forty tasks, the quick ones more of them', {
      ...options, points: 1, name: 'forty', workers: 7, maps: 40, reduces: 7, taskMs: [100, 4_000],
      canFail: false, job: 'index', seeds: seedsUpTo(4),
    }, async ({mapReduce}) => {
      await mapReduce.expectResult({withinMs: 30_000});
    });
  });

  section('workers that fail', 'again and again', () => {
    scenario('a worker crashes with each task that it gets, and the others do them all', {
      ...options, points: 1, name: 'crashes-each-time',
    }, async ({mapReduce}) => {
      for (let n = 0; n < 5; n++) {
        await mapReduce.runFor(600);
        mapReduce.crash('W1');
        await mapReduce.restart('W1');
      }
      await mapReduce.expectResult({withinMs: 7_000});
    });

    scenario('a result of an earlier life arrives when its worker has another task', {
      ...options, points: 1, name: 'earlier-life',
    }, async ({mapReduce}) => {
      mapReduce.answerLate('W1', 3_000);
      await mapReduce.runFor(4_500);
      mapReduce.answerLate('W1', 0);
      mapReduce.crash('W1');
      await mapReduce.restart('W1');

      await mapReduce.expectResult({withinMs: 9_000});
    });

    scenario('a worker stands still twice', {
      ...options, points: 1, name: 'still-twice', maps: 60,
    }, async ({mapReduce}) => {
      for (let n = 0; n < 2; n++) {
        await mapReduce.runFor(500);
        mapReduce.pause('W2');
        await mapReduce.runFor(11_200);
        await mapReduce.resume('W2');
      }
      await mapReduce.expectResult({withinMs: 14_000});
    });
  });

  section('workers that fail', 'other random worlds', () => {
    scenario('the index is the same whatever happens to workers', {
      points: 2, name: 'random-index', workers: 3, maps: 9, reduces: 5, taskMs: [100, 5_000],
      canFail: true, job: 'index', seeds: seedsUpTo(12),
      faults: ['crash', 'pause', 'twice', 'late'], about: ['time-to-answer'],
    }, async scene => {
      await workersInTrouble(scene, {forMs: 30_000});
      await scene.mapReduce.expectResult({withinMs: 60_000});
    });
  });
});

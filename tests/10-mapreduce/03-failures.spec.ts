/**
 * Workers crash, stand still, and answer late or twice. The result stays the same.
 *
 * Source: skeleton/mapreduce/coordinator.ts.
 */
import {scenario} from '../../harness/protocols/mapreduce';
import type {MapReduce} from '../../harness/protocols/mapreduce/map-reduce';
import {lab, section} from '../../harness/scenario';

const options = {workers: 3, maps: 6, reduces: 3, canFail: true};
const twoGoSilent = {
  workers: 5, absent: 4, reduces: 1, taskMs: 9_500, canFail: true, countsOverdue: true,
  about: ['time-to-answer'],
} as const;

lab(10, 'mapreduce', () => {
  section('workers that fail', 'crashes', () => {
    scenario('a worker that starts again has lost its task, and somebody does it at once', {
      ...options, points: 0.3, name: 'starts-again',
    }, async ({mapReduce}) => {
      const worker = await mapReduce.workerWith('map 1');
      await mapReduce.runFor(500);
      mapReduce.crash(worker);
      await mapReduce.restart(worker);

      await mapReduce.expectResult({withinMs: 5_000});
    });

    scenario('a worker that starts again while it has nothing to do is still one worker', {
      ...options, points: 0.2, name: 'idle-starts-again', workers: 4, maps: 3, reduces: 5,
      about: ['one-task-at-a-time'],
    }, async ({mapReduce}) => {
      await mapReduce.runFor(500);
      mapReduce.crash('W4');
      await mapReduce.restart('W4');

      await mapReduce.expectResult({withinMs: 5_000});
    });

    scenario('a worker that stays away is given up after ten seconds', {
      ...options, points: 0.3, name: 'stays-away',
    }, async ({mapReduce}) => {
      mapReduce.crash(await mapReduce.workerWith('map 1'));

      await mapReduce.expectResult({withinMs: 15_000});
    });

    scenario('a worker that was given up starts again, and gets work', {
      ...options, points: 0.2, name: 'comes-back', maps: 40,
    }, async ({mapReduce}) => {
      const worker = await mapReduce.workerWith('map 1');
      mapReduce.crash(worker);
      await mapReduce.runFor(12_500);
      await mapReduce.restart(worker);

      await mapReduce.expectResult({withinMs: 10_000});
    });

    scenario('half of the workers stay away, and all their tasks are done by the others', {
      ...options, points: 0.1, name: 'half-stay-away', workers: 8, maps: 8,
    }, async ({mapReduce}) => {
      await mapReduce.runFor(500);
      mapReduce.crash('W1', 'W3', 'W5', 'W7');

      await mapReduce.expectResult({withinMs: 14_000});
    });

    scenario('a task that is given a second time has its full time again', {
      ...options, points: 0.1, name: 'full-time-again', maps: 9, reduces: 1, taskMs: 9_000,
      about: ['time-to-answer'],
    }, async ({mapReduce}) => {
      // Both get their tasks again, and W2 is free before W1 has done its own.
      for (const worker of ['W2', 'W1']) {
        await mapReduce.runFor(2_000);
        mapReduce.crash(worker);
        await mapReduce.restart(worker);
      }
      await mapReduce.expectResult({withinMs: 60_000});
    });

    scenario('an overdue task is handed out once, while a second overdue task waits', {
      ...twoGoSilent, points: 0.05, name: 'overdue-once', maps: 2,
    }, ({mapReduce}) => replaceSilentWorkers(mapReduce, ['W3', 'W4']));

    scenario('an overdue task is handed out once, while new tasks wait', {
      ...twoGoSilent, points: 0.05, name: 'overdue-before-new', maps: 5,
    }, ({mapReduce}) => replaceSilentWorkers(mapReduce, ['W3', 'W4', 'W5']));

    scenario('a reduce task is done again, too', {
      ...options, points: 0.3, name: 'reduce-again',
    }, async ({mapReduce}) => {
      mapReduce.crash(await mapReduce.workerWith('reduce 2'));

      await mapReduce.expectResult({withinMs: 13_000});
    });
  });

  section('workers that fail', 'late and twice', () => {
    scenario('a slow worker is a healthy one: nobody else does its task while another one waits', {
      ...options, points: 0.3, name: 'slow', maps: 4, taskMs: 9_500,
      about: ['time-to-answer'],
    }, async ({mapReduce}) => {
      await mapReduce.expectResult({withinMs: 40_000});
    });

    scenario('a result that comes twice counts once, and does not say that its worker is free', {
      ...options, points: 0.4, name: 'twice', maps: 9, reduces: 6,
      about: ['one-task-at-a-time', 'no-task-done-twice', 'time-to-answer'],
    }, async ({mapReduce}) => {
      for (const worker of mapReduce.workers) mapReduce.answerTwice(worker);

      await mapReduce.expectResult({withinMs: 7_500});
    });

    scenario('a worker that stood still is late with its result, and gets work again', {
      ...options, points: 0.2, name: 'stood-still', maps: 40,
    }, async ({mapReduce}) => {
      const worker = await mapReduce.workerWith('map 1');
      mapReduce.pause(worker);
      await mapReduce.runFor(12_500);
      await mapReduce.resume(worker);

      await mapReduce.expectResult({withinMs: 8_500});
    });

    scenario('a result that comes late is a result: its task is not done again', {
      ...options, points: 0.2, name: 'late-is-done', workers: 2, maps: 4, reduces: 3, taskMs: 4_000,
      about: ['no-task-done-twice', 'time-to-answer'],
    }, async ({mapReduce}) => {
      const late = await mapReduce.workerWith('map 1');
      const [other = ''] = mapReduce.workers.filter(worker => worker !== late);
      await mapReduce.runFor(100);
      mapReduce.pause(late);
      await mapReduce.runFor(13_000);
      await mapReduce.resume(late);
      await mapReduce.runFor(100);
      mapReduce.crash(other);
      await mapReduce.restart(other);

      await mapReduce.expectResult({withinMs: 10_000});
    });

    scenario('the result of a reduce task may be late, too', {
      ...options, points: 0.1, name: 'late-reduce', workers: 1, maps: 1,
      about: ['no-task-done-twice'],
    }, async ({mapReduce}) => {
      const worker = await mapReduce.workerWith('reduce 0');
      await mapReduce.runFor(500);
      mapReduce.pause(worker);
      await mapReduce.runFor(12_500);
      await mapReduce.resume(worker);

      await mapReduce.expectResult({withinMs: 3_500});
    });

    scenario('a result comes a second time when its worker is late with the next task', {
      ...options, points: 0.1, name: 'late-copy', maps: 40,
      about: ['one-task-at-a-time'],
    }, async ({mapReduce}) => {
      mapReduce.answerTwice('W1', {afterMs: 12_000});
      await mapReduce.runFor(1_500);
      mapReduce.pause('W1');
      await mapReduce.runFor(12_500);
      await mapReduce.resume('W1');

      await mapReduce.expectResult({withinMs: 10_000});
    });

    scenario('a job ends once, though a result comes again and a worker starts again', {
      ...options, points: 0.1, name: 'after-the-end', maps: 3, reduces: 1,
    }, async ({mapReduce}) => {
      mapReduce.answerTwice('W1');
      await mapReduce.expectResult({withinMs: 4_500});

      mapReduce.crash('W2');
      await mapReduce.restart('W2');
      await mapReduce.runFor(1_500);
    });

    scenario('map 0 comes twice, and is not taken for reduce 0', {
      ...options, points: 0.3, name: 'map-is-no-reduce', workers: 1, maps: 1, reduces: 3,
      about: ['one-task-at-a-time'],
    }, async ({mapReduce}) => {
      mapReduce.answerTwice('W1');

      await mapReduce.expectResult({withinMs: 4_500});
    });

    scenario('a worker that was late once may crash later, and is given up again', {
      ...options, points: 0.2, name: 'late-then-gone', maps: 40,
    }, async ({mapReduce}) => {
      const worker = await mapReduce.workerWith('map 1');
      mapReduce.pause(worker);
      await mapReduce.runFor(12_500);
      await mapReduce.resume(worker);
      // It answers, and is given another task.
      await mapReduce.runFor(1_200);
      mapReduce.crash(worker);

      await mapReduce.expectResult({withinMs: 18_000});
    });

    scenario('two workers are late with one task: when the first has answered, it is done', {
      ...options, points: 0.2, name: 'two-are-late', maps: 3, reduces: 24,
      about: ['no-task-done-twice'],
    }, async ({mapReduce}) => {
      const first = await mapReduce.workerWith('map 1');
      mapReduce.pause(first);
      mapReduce.pause(await mapReduce.workerWith('map 1', {besides: first}));
      await mapReduce.resume(first);

      await mapReduce.expectResult({withinMs: 15_000});
    });

    scenario('when all workers stand still, the job goes on as soon as one moves', {
      ...options, points: 0.3, name: 'all-stand-still',
    }, async ({mapReduce}) => {
      await mapReduce.runFor(500);
      mapReduce.pause(...mapReduce.workers);
      await mapReduce.runFor(20_000);
      await mapReduce.resume('W2');

      await mapReduce.expectResult({withinMs: 12_000});
    });
  });
});

/** The task of W1 is overdue after 10 s, and that of W2 after 14 s. W3 starts in between. */
async function replaceSilentWorkers(
  mapReduce: MapReduce, helpers: readonly string[],
): Promise<void> {
  await mapReduce.runFor(4_000);
  await mapReduce.start('W2');
  await mapReduce.runFor(1_500);
  mapReduce.crash('W1', 'W2');
  await mapReduce.runFor(7_000);
  for (const [position, helper] of helpers.entries()) {
    await mapReduce.start(helper);
    await mapReduce.runFor(position === 0 ? 4_500 : 1_500);
  }

  await mapReduce.expectResult({withinMs: 45_000});
}

/**
 * Direct tests of step 5: results that arrive late or twice.
 *
 * Read next: ../03-failures.spec.ts.
 */
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {directCase, directTest} from '../../../harness/guests/direct/direct-test';
import {COORDINATOR, PlayedWorkers, aboutTasks} from './played-workers';

const TASK_DONE = `${COORDINATOR}.taskDone`;
const REDUCES = ['reduce 0', 'reduce 1', 'reduce 2'];
const FINISHES_ONCE = 'Every reduce task is done, so finish must have been called exactly once.';

/** W1 is late with map 0, and W2 has taken it over. */
async function withLateWorker(run: CaseRun): Promise<PlayedWorkers> {
  const job = new PlayedWorkers(run, {maps: 1, reduces: REDUCES.length});
  await run.setUp('an overdue task that W2 has taken over', async () => {
    job.start('W1');
    await job.tick(11);
    job.start('W2');
    job.expectTask('W2', 'map 0');
  });
  return job;
}

export const tests = [
  directTest({
    step: 5, name: 'direct-copy-frees-nobody', calls: TASK_DONE,
    title: 'taskDone frees a worker only if the result is of its current task',
  }, [{maps: 3, reduces: 1}, {maps: 1, reduces: 3}], (run, sizes) => {
    const job = new PlayedWorkers(run, sizes);
    const first = job.startBusy('W1');
    for (let round = 0; round < 3; round++) {
      job.answer('W1');
      job.answer('W1', first);
    }
  }),

  directCase({
    step: 5, name: 'direct-copy-counts-once', calls: TASK_DONE,
    title: 'taskDone counts a result once, even if it arrives twice',
    why: {
      ...aboutTasks('Both map tasks are done now, so the reduce task waits.'),
      'task.pairs': 'A reduce task gets the pairs of each split once, even if a result has ' +
        'arrived twice.',
      'the number of calls of finish': FINISHES_ONCE,
    },
  }, run => {
    const job = new PlayedWorkers(run, {maps: 2, reduces: 1});
    const first = job.startBusy('W1');
    job.answer('W1');
    job.answer('W1', first);
    job.answer('W1');
    job.expectTask('W1', 'reduce 0');
    run.expect('task', job.task('W1'), {pairs: [['key0', 'map 0'], ['key0', 'map 1']]});
    job.answer('W1');
    job.answer('W1', 'reduce 0');
    run.expect('the number of calls of finish', job.finishes.length, 1);
  }),

  directCase({
    step: 5, name: 'direct-late-counts', calls: TASK_DONE,
    title: 'taskDone keeps a late result, and gives its worker the next task',
    why: aboutTasks('The worker was only slow. Its result finishes the map task, so the worker ' +
      'is free and gets a reduce task.'),
  }, async run => {
    const job = new PlayedWorkers(run, {maps: 1, reduces: REDUCES.length});
    job.startBusy('W1');
    await job.tick(11);
    job.answer('W1');
    job.expectTask('W1', ...REDUCES);
  }),

  directTest({
    step: 5, name: 'direct-known-result', calls: TASK_DONE,
    title: 'taskDone gives the worker a waiting task, even if its result is known already',
    why: aboutTasks('Its worker is free now, and no worker may be idle while a task waits.'),
  }, [['W1', 'W2'], ['W2', 'W1']] as const, async (run, [first, second]) => {
    const job = await withLateWorker(run);
    job.answer(first);
    job.answer(second);
    job.expectTask(second, ...REDUCES.filter(task => task !== job.taskName(first)));
  }),

  directCase({
    step: 5, name: 'direct-finished-not-lost', calls: `${COORDINATOR}.workerStarted`,
    alsoCalls: [TASK_DONE],
    title: 'workerStarted does not hand out a lost task that another worker has finished',
    why: aboutTasks('Another worker has finished the task that this one lost. So this one gets ' +
      'a reduce task that waits.'),
  }, async run => {
    const job = await withLateWorker(run);
    job.answer('W1');
    job.start('W2');
    job.expectTask('W2', ...REDUCES.filter(task => task !== job.taskName('W1')));
  }),

  directCase({
    step: 5, name: 'direct-finished-not-overdue', calls: `${COORDINATOR}.onTick`,
    alsoCalls: [TASK_DONE],
    title: 'onTick does not hand out an overdue task that another worker has finished',
    why: {
      'the number of calls of finish': FINISHES_ONCE,
    },
  }, async run => {
    const job = await withLateWorker(run);
    job.answer('W1');
    await job.tick(11);
    for (const _ of REDUCES) job.answer('W1');
    run.expect('the number of calls of finish', job.finishes.length, 1);
  }),

  directTest({
    step: 5, name: 'direct-late-reduce', calls: TASK_DONE,
    title: 'taskDone counts a reduce task once, even if two workers answer it twice each',
  }, [['W1', 'W2'], ['W2', 'W1']], async (run, order) => {
    const job = new PlayedWorkers(run, {maps: 1, reduces: 1});
    await run.setUp('an overdue reduce task that W2 has taken over', async () => {
      job.start('W1');
      job.answer('W1');
      await job.tick(11);
      job.start('W2');
      for (const worker of order) job.expectTask(worker, 'reduce 0');
    });
    for (const worker of [...order, ...order]) {
      job.answer(worker, 'reduce 0');
      run.expect('the number of calls of finish', job.finishes.length, 1, FINISHES_ONCE);
    }
  }),

  directCase({
    step: 5, name: 'direct-late-order', calls: TASK_DONE,
    title: 'taskDone keeps the order of the splits when a result is late',
  }, async run => {
    const job = new PlayedWorkers(run, {maps: 2, reduces: 1});
    const late = job.startBusy('W1');
    job.startBusy('W2');
    await run.setUp('a reduce task, after W2 has done both map tasks', async () => {
      job.answer('W2');
      await job.tick(11);
      job.answer('W2');
      job.expectTask('W2', 'reduce 0');
    });
    job.answer('W1', late);
    job.start('W2');
    const worker = job.task('W1') === undefined ? 'W2' : 'W1';
    const pairs = [['key0', 'map 0'], ['key0', 'map 1']];
    run.expect(`${worker}'s task`, job.task(worker), {pairs},
      'The restart has lost the reduce task, so it runs again. It gets the pairs of each split ' +
        'once and in order, although a map task was answered twice.');
  }),
];

/**
 * Direct tests of step 5: results that arrive late or twice.
 *
 * Read next: ../03-failures.spec.ts.
 */
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {directCase, directTest} from '../../../harness/guests/direct/direct-test';
import {COORDINATOR, PlayedWorkers} from './played-workers';

const TASK_DONE = `${COORDINATOR}.taskDone`;
const REDUCES = ['reduce 0', 'reduce 1', 'reduce 2'];

/** W1 is late with map 0, and W2 has taken it over. */
async function withLateWorker(run: CaseRun): Promise<PlayedWorkers> {
  const job = new PlayedWorkers(run, {maps: 1, reduces: REDUCES.length});
  job.start('W1');
  await job.tick(11);
  job.start('W2');
  job.expectTask('W2', 'map 0');
  return job;
}

export const tests = [
  directTest({
    step: 5, name: 'direct-copy-frees-nobody', calls: TASK_DONE,
    title: 'taskDone frees a worker only if the result is of its current task',
    why: 'An old result may come again while the worker has its next task. Map 0 is not reduce 0.',
  }, [{maps: 3, reduces: 1}, {maps: 1, reduces: 3}], (run, sizes) => {
    const job = new PlayedWorkers(run, sizes);
    const first = job.start('W1');
    for (let round = 0; round < 3; round++) {
      job.answer('W1');
      job.answer('W1', first);
    }
  }),

  directCase({
    step: 5, name: 'direct-copy-counts-once', calls: TASK_DONE,
    title: 'taskDone counts a result once, even if it arrives twice',
    why: 'Otherwise a phase ends too early, or a reduce task gets the same pairs twice.',
  }, run => {
    const job = new PlayedWorkers(run, {maps: 2, reduces: 1});
    const first = job.start('W1');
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
    why: 'The worker was only slow. Its task is finished, so it must not wait any more.',
  }, async run => {
    const job = new PlayedWorkers(run, {maps: 1, reduces: REDUCES.length});
    job.start('W1');
    await job.tick(11);
    job.answer('W1');
    job.expectTask('W1', ...REDUCES);
  }),

  directTest({
    step: 5, name: 'direct-known-result', calls: TASK_DONE,
    title: 'taskDone gives the worker a waiting task, even if its result is known already',
    why: 'Its worker is free now, and no worker may be idle while a task waits.',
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
    why: 'A finished task is never run again.',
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
    why: 'A finished task is never run again.',
  }, async run => {
    const job = await withLateWorker(run);
    job.answer('W1');
    await job.tick(11);
    for (const _ of REDUCES) job.answer('W1');
    run.expect('the number of calls of finish', job.finishes.length, 1);
  }),
];

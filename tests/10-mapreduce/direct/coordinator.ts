/**
 * Direct tests of step 3: a coordinator whose workers never fail.
 *
 * Read next: crashes.ts.
 */
import {directCase, directTest, oneOf} from '../../../harness/guests/direct/direct-test';
import {COORDINATOR, PlayedWorkers, aboutTasks} from './played-workers';

const WORKER_STARTED = `${COORDINATOR}.workerStarted`;
const TASK_DONE = `${COORDINATOR}.taskDone`;

export const tests = [
  directCase({
    step: 3, name: 'direct-first-task', calls: WORKER_STARTED,
    alsoCalls: [`${COORDINATOR}.startJob`],
    title: 'workerStarted gives the worker a map task that nobody has',
    why: aboutTasks('A map task waits that nobody has. A free worker must get such a task at ' +
      'once.'),
  }, run => {
    const job = new PlayedWorkers(run, {maps: 3, reduces: 2});
    const taken: (string | undefined)[] = [];
    for (const worker of ['W1', 'W2', 'W3']) {
      const task = job.start(worker);
      job.expectTask(worker, ...job.mapsExcept(...taken));
      taken.push(task);
    }
  }),

  directCase({
    step: 3, name: 'direct-no-early-reduce', calls: WORKER_STARTED,
    title: 'workerStarted gives no reduce task while a map task is running',
    why: aboutTasks('A reduce task needs its partition of every split. So a free worker waits ' +
      'for the running map task, or gets a copy of it.'),
  }, run => {
    const job = new PlayedWorkers(run, {maps: 1, reduces: 2});
    job.startBusy('W1');
    job.start('W2');
    job.expectTask('W2', undefined, 'map 0');
  }),

  directCase({
    step: 3, name: 'direct-next-task', calls: TASK_DONE,
    title: 'taskDone gives the worker the next waiting task',
    why: aboutTasks('A map task waits that nobody has. A free worker must get such a task at ' +
      'once.'),
  }, run => {
    const job = new PlayedWorkers(run, {maps: 3, reduces: 2});
    const first = job.startBusy('W1');
    const second = job.startBusy('W2');
    job.answer('W2');
    job.expectTask('W2', ...job.mapsExcept(first, second));
  }),

  directTest({
    step: 3, name: 'direct-waits-for-maps', calls: TASK_DONE,
    title: 'taskDone gives no reduce task while a map task is running',
    why: aboutTasks('A reduce task needs its partition of every split. So a free worker waits ' +
      'for the running map task, or gets a copy of it.'),
  }, [['W1', 'W2'], ['W2', 'W1']] as const, (run, [fast, slow]) => {
    const job = new PlayedWorkers(run, {maps: 2, reduces: 2});
    job.startBusy('W1');
    job.startBusy('W2');
    job.answer(fast);
    job.expectTask(fast, undefined, job.taskName(slow));
  }),

  directCase({
    step: 3, name: 'direct-wakes-workers', calls: TASK_DONE, alsoCalls: [WORKER_STARTED],
    title: 'taskDone gives reduce tasks to all free workers after the last map task',
    why: aboutTasks('All map tasks are done, so each free worker gets a reduce task of its own. ' +
      'A waiting worker sends no message, so the coordinator must remember it.'),
  }, run => {
    const job = new PlayedWorkers(run, {maps: 1, reduces: 2});
    job.start('W1');
    const backup = job.start('W2');
    job.answer('W1');
    if (backup !== undefined) job.answer('W2');
    job.expectTask('W1', 'reduce 0', 'reduce 1');
    job.expectTask('W2', job.taskName('W1') === 'reduce 0' ? 'reduce 1' : 'reduce 0');
  }),

  directTest({
    step: 3, name: 'direct-split-order', calls: TASK_DONE,
    title: 'taskDone gives a reduce task its partition of each split, in the order of the splits',
    why: {
      'task.pairs': 'A reduce task gets its partition of split 0 first, and then that of split ' +
        '1. The result must not depend on which worker was the fastest.',
    },
  }, [['W1', 'W2'], ['W2', 'W1']], (run, order) => {
    const job = new PlayedWorkers(run, {maps: 2, reduces: 2});
    run.given("partition 1 of map 0 is [['key1', 'map 0']], and so on");
    job.start('W1');
    job.start('W2');
    for (const worker of order) job.answer(worker);
    const last = order.at(-1)!;
    run.setUp('a reduce task', () => job.expectTask(last, 'reduce 0', 'reduce 1'));
    const key = `key${job.task(last)!.number}`;
    run.expect('task', job.task(last), {pairs: [[key, 'map 0'], [key, 'map 1']]});
  }),

  directCase({
    step: 3, name: 'direct-finishes', calls: TASK_DONE,
    title: 'taskDone calls finish with all outputs when the last reduce task is done',
    why: {
      'the number of calls of finish': 'Call finish once, when the last reduce task is done. An ' +
        'earlier result would lack some keys.',
      'the argument of finish': 'finish takes a list with the output of each reduce task.',
    },
  }, run => {
    const job = new PlayedWorkers(run, {maps: 1, reduces: 2});
    job.start('W1');
    for (const calls of [0, 0, 1]) {
      job.answer('W1');
      run.expect('the number of calls of finish', job.finishes.length, calls);
    }
    const outputs = [[['key0', 'done']], [['key1', 'done']]];
    run.expect('the argument of finish', job.finishes[0], oneOf(outputs, outputs.toReversed()));
  }),
];

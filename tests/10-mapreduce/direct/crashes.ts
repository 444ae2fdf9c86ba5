/**
 * Direct tests of step 4: workers that restart, and workers that stay silent.
 *
 * Read next: late-results.ts.
 */
import {directCase, directTest} from '../../../harness/guests/direct/direct-test';
import {COORDINATOR, PlayedWorkers} from './played-workers';

const WORKER_STARTED = `${COORDINATOR}.workerStarted`;
const ON_TICK = `${COORDINATOR}.onTick`;

export const tests = [
  directTest({
    step: 4, name: 'direct-lost-task', calls: WORKER_STARTED,
    title: 'workerStarted hands out again the task that a restarted worker had',
    why: 'The crash has lost that task, so it waits again. The worker is free.',
  }, ['map 0', 'reduce 0'], (run, lost) => {
    const job = new PlayedWorkers(run, {maps: 1, reduces: 1});
    job.start('W1');
    if (lost === 'reduce 0') job.answer('W1');
    job.start('W1');
    job.expectTask('W1', lost);
  }),

  directCase({
    step: 4, name: 'direct-idle-restart', calls: WORKER_STARTED,
    title: 'workerStarted counts a worker once, even if it restarts while it is free',
    why: 'A worker that is listed as free twice gets two tasks at once.',
  }, run => {
    const job = new PlayedWorkers(run, {maps: 1, reduces: 4});
    job.start('W1');
    job.start('W2');
    job.start('W2');
    job.answer('W1');
  }),

  directTest({
    step: 4, name: 'direct-overdue', calls: ON_TICK, alsoCalls: [WORKER_STARTED],
    title: 'onTick gives every overdue task to a free worker, and none to its silent worker',
    why: 'A worker that stays down never answers. Only the timeout gets its task done.',
  }, [['map 0', 'map 1'], ['reduce 0', 'reduce 1']], async (run, tasks) => {
    const job = new PlayedWorkers(run, {maps: tasks[0] === 'map 0' ? 2 : 1, reduces: 2});
    job.start('W1');
    if (tasks[0] === 'reduce 0') job.answer('W1');
    job.start('W2');
    const backups = [job.start('W3'), job.start('W4')];
    await job.tick(11);
    if (backups.some(task => task !== undefined)) return;
    job.expectTask('W3', ...tasks);
    job.expectTask('W4', ...tasks.filter(task => task !== job.taskName('W3')));
  }),

  directCase({
    step: 4, name: 'direct-patience', calls: ON_TICK, alsoCalls: [WORKER_STARTED],
    title: 'onTick leaves a task with its worker for ten seconds, while another task waits',
    why: 'Until then the worker counts as healthy. The time begins when it gets the task.',
  }, async run => {
    const job = new PlayedWorkers(run, {maps: 3, reduces: 1});
    await job.tick(5);
    const first = job.start('W1');
    await job.tick(9);
    const second = job.start('W2');
    job.expectTask('W2', ...job.mapsExcept(first));
    job.start('W3');
    job.expectTask('W3', ...job.mapsExcept(first, second));
  }),

  directTest({
    step: 4, name: 'direct-not-yet-overdue', calls: ON_TICK, alsoCalls: [WORKER_STARTED],
    title: 'onTick does not make a task wait again before its ten seconds are over',
    why: "Otherwise a healthy worker's task runs twice, while a task that is really lost waits.",
  }, ['W1', 'W2'], async (run, restarted) => {
    const job = new PlayedWorkers(run, {maps: 2, reduces: 1});
    await job.tick(5);
    job.start('W1');
    job.start('W2');
    const lost = job.taskName(restarted);
    await job.tick(9);
    job.start(restarted);
    job.expectTask(restarted, lost);
  }),

  directTest({
    step: 4, name: 'direct-overdue-once', calls: ON_TICK, alsoCalls: [WORKER_STARTED],
    title: 'onTick makes an overdue task wait once, and not again on every tick',
    why: 'Once another worker has the task, that worker has ten seconds too. Other tasks go first.',
  }, [
    {maps: 2, helpers: ['W3', 'W4']},
    {maps: 5, helpers: ['W3', 'W4', 'W5']},
  ], async (run, {maps, helpers: [firstHelper, ...laterHelpers]}) => {
    const job = new PlayedWorkers(run, {maps, reduces: 1});
    run.given('W1 and W2 never answer');
    job.start('W1');
    await job.tick(4);
    job.start('W2');
    await job.tick(8);
    const taken = [job.start(firstHelper!)];
    await job.tick(5);
    for (const helper of laterHelpers) {
      const task = job.start(helper);
      job.expectTask(helper, ...job.mapsExcept(...taken));
      taken.push(task);
    }
  }),

  directCase({
    step: 4, name: 'direct-comes-back', calls: WORKER_STARTED, alsoCalls: [ON_TICK],
    title: 'workerStarted gives a task to a worker that restarts after its timeout',
    why: 'A worker that has just started is free, whatever happened before.',
  }, async run => {
    const job = new PlayedWorkers(run, {maps: 1, reduces: 1});
    job.start('W1');
    await job.tick(11);
    job.start('W1');
    job.expectTask('W1', 'map 0');
  }),
];

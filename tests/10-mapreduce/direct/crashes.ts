/**
 * Direct tests of step 4: workers that restart, and workers that stay silent.
 *
 * Read next: late-results.ts.
 */
import {directCase, directTest} from '../../../harness/guests/direct/direct-test';
import {COORDINATOR, PlayedWorkers, aboutTasks} from './played-workers';

const WORKER_STARTED = `${COORDINATOR}.workerStarted`;
const ON_TICK = `${COORDINATOR}.onTick`;

export const tests = [
  directTest({
    step: 4, name: 'direct-lost-task', calls: WORKER_STARTED,
    title: 'workerStarted hands out again the task that a restarted worker had',
    why: aboutTasks('The crash has lost that task, so it waits again. The worker is free.'),
  }, ['map 0', 'reduce 0'], (run, lost) => {
    const job = new PlayedWorkers(run, {maps: 1, reduces: 1});
    run.setUp(`W1 to have ${lost}`, () => {
      job.start('W1');
      if (lost === 'reduce 0') job.answer('W1');
      job.expectTask('W1', lost);
    });
    job.start('W1');
    job.expectTask('W1', lost);
  }),

  directCase({
    step: 4, name: 'direct-idle-restart', calls: WORKER_STARTED,
    title: 'workerStarted counts a worker once, even if it restarts while it is free',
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
    why: aboutTasks('A worker that stays down never answers. After ten seconds its task waits ' +
      'again, and a free worker must get it.'),
  }, [['map 0', 'map 1'], ['reduce 0', 'reduce 1']], async (run, tasks) => {
    const job = new PlayedWorkers(run, {maps: tasks[0] === 'map 0' ? 2 : 1, reduces: 2});
    run.setUp('two workers that have a task each', () => {
      job.start('W1');
      if (tasks[0] === 'reduce 0') job.answer('W1');
      job.start('W2');
      for (const worker of ['W1', 'W2']) job.expectTask(worker, ...tasks);
    });
    const backups = [job.start('W3'), job.start('W4')];
    await job.tick(11);
    if (backups.some(task => task !== undefined)) return;
    job.expectTask('W3', ...tasks);
    job.expectTask('W4', ...tasks.filter(task => task !== job.taskName('W3')));
  }),

  directCase({
    step: 4, name: 'direct-patience', calls: ON_TICK, alsoCalls: [WORKER_STARTED],
    title: 'onTick leaves a task with its worker for ten seconds, while another task waits',
    why: aboutTasks('A task is overdue only ten seconds after its worker got it. Until then, a ' +
      'task that nobody has goes first.'),
  }, async run => {
    const job = new PlayedWorkers(run, {maps: 3, reduces: 1});
    await job.tick(5);
    const first = job.startBusy('W1');
    await job.tick(9);
    const second = job.start('W2');
    job.expectTask('W2', ...job.mapsExcept(first));
    job.start('W3');
    job.expectTask('W3', ...job.mapsExcept(first, second));
  }),

  directTest({
    step: 4, name: 'direct-not-yet-overdue', calls: ON_TICK, alsoCalls: [WORKER_STARTED],
    title: 'onTick does not make a task wait again before its ten seconds are over',
    why: aboutTasks('The restart has lost this worker\'s task, so that one waits. The other ' +
      'task has run for only nine seconds, and does not wait yet.'),
  }, ['W1', 'W2'], async (run, restarted) => {
    const job = new PlayedWorkers(run, {maps: 2, reduces: 1});
    await job.tick(5);
    job.startBusy('W1');
    job.startBusy('W2');
    const lost = job.taskName(restarted);
    await job.tick(9);
    job.start(restarted);
    job.expectTask(restarted, lost);
  }),

  directTest({
    step: 4, name: 'direct-overdue-once', calls: ON_TICK, alsoCalls: [WORKER_STARTED],
    title: 'onTick makes an overdue task wait once, and not again on every tick',
    why: aboutTasks('A worker that takes a task over has ten seconds too. Until then, the tasks ' +
      'that wait go first.'),
  }, [
    {maps: 2, helpers: ['W3', 'W4']},
    {maps: 5, helpers: ['W3', 'W4', 'W5']},
  ], async (run, {maps, helpers: [firstHelper, ...laterHelpers]}) => {
    const job = new PlayedWorkers(run, {maps, reduces: 1});
    run.given('W1 and W2 never answer');
    job.startBusy('W1');
    await job.tick(4);
    job.startBusy('W2');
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
    why: aboutTasks('A worker that has just started is free, whatever happened before.'),
  }, async run => {
    const job = new PlayedWorkers(run, {maps: 1, reduces: 1});
    job.startBusy('W1');
    await job.tick(11);
    job.start('W1');
    job.expectTask('W1', 'map 0');
  }),
];

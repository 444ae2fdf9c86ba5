/**
 * Runs all seeds of a lab's tasks, a few worlds at a time: as soon as one ends, the next begins.
 *
 * Worlds under way share lines to the process of the servers, and a line costs more than what is in
 * it. So no world is to be alone in one while others wait to begin.
 * Promises: the runs of a task are in the order of its seeds. One that stops the code, or finds it
 * not written, is the last that begins. So is the fifth that fails, or an earlier one if the
 * failures are long. The others of its task may be under way by then.
 * After long failures in a lab, the other seeds of a task wait for the end of its first.
 * Read next: run-tasks.ts, which runs what failed here again.
 */
import {isRandom} from '../../scenario/definition';
import type {SeedRun} from '../../scenario/run';
import type {Task} from './tasks';

export interface Ran {
  readonly task: Task;
  readonly runs: readonly SeedRun[];
}

/**
 * Worlds under way at a time. Half as many cost a tenth more for their lines; twice as many save
 * nothing more, and need more memory.
 */
const WORLDS_TOGETHER = 8;

/** More failing seeds of a random scenario cost time, and tell nothing new. */
export const FAILURES_MAX = 5;
/** The failing seeds of a scenario get this many events, because code that stalls runs long. */
const FAILED_EVENTS_MAX = 50_000;

/** @param tasks of one lab. */
export async function runsOf(
  tasks: readonly Task[], runSeed: (task: Task, seed: number) => Promise<SeedRun>,
): Promise<readonly Ran[]> {
  const all = tasks.map(task => ({task, runs: [] as SeedRun[], isOver: false}));
  // First seeds first: what stops one seed of a task most often stops all, and then one is enough.
  const waiting = all.flatMap(one => one.task.seeds.map((seed, n) => ({one, seed, n})))
    .sort((a, b) => a.n - b.n).values();
  const firstRuns = new Map<Task, Promise<unknown>>();
  let failedEvents = 0;
  const runNext = async (): Promise<void> => {
    // Each takes its next world from the same list.
    for (const {one, seed, n} of waiting) {
      if (n > 0 && failedEvents >= FAILED_EVENTS_MAX) await firstRuns.get(one.task);
      if (one.isOver) continue;
      const running = runSeed(one.task, seed);
      if (n === 0) firstRuns.set(one.task, running);
      const run = await running;
      if (run.outcome.verdict === 'failed') failedEvents += run.outcome.events;
      one.runs[n] = run;
      if (isStopped(run) || hasFailedEnough(one.task, one.runs)) one.isOver = true;
      keepFirstTrace(one.runs);
    }
  };
  await Promise.all(Array.from({length: WORLDS_TOGETHER}, runNext));
  return all;
}

export function isStopped({outcome}: SeedRun): boolean {
  return outcome.verdict === 'not written' || outcome.failure?.parts.cause !== undefined;
}

export function hasFailedEnough({definition}: Task, runs: readonly SeedRun[]): boolean {
  const failed = runs.filter(({outcome}) => outcome.verdict === 'failed');
  const events = failed.reduce((sum, {outcome}) => sum + outcome.events, 0);
  return events >= FAILED_EVENTS_MAX || isRandom(definition) && failed.length >= FAILURES_MAX;
}

/** The steps of a run are many; the first run's stand for all. */
function keepFirstTrace(runs: SeedRun[]): void {
  const trace = runs[0]?.trace;
  if (trace === undefined) return;
  runs.forEach((run, n) => {
    if (run.trace !== trace) runs[n] = {...run, trace};
  });
}

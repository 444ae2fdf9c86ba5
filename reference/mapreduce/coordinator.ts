/**
 * The coordinator: it hands out the tasks of a job, and reassigns those that get lost.
 *
 * Promises: the result is the one that a single program would have, byte for byte, whatever happens
 * to workers. Each split counts exactly once.
 * Does not: read a text, or survive a crash of its own. Whoever started the job then starts again.
 * Read next: labs/10-mapreduce/README.md.
 */
import type {Pair} from '#solution/mapreduce/worker';

/** 'W1', 'W2' and so on. A worker that starts again keeps its name. */
export type WorkerId = string;

/**
 * A worker is healthy as long as it has had its task for less than this time. From then on it may
 * be dead, cut off or slow: nobody can tell.
 */
export const TASK_TIMEOUT_MS = 10_000;

/** What a worker is asked to do. Tasks of each kind are numbered from 0. */
export type Task =
  /** The map task of split `number`. */
  | {readonly kind: 'map'; readonly number: number}
  /** All pairs of partition `number`: those of split 0 first, then those of split 1, and so on. */
  | {readonly kind: 'reduce'; readonly number: number; readonly pairs: readonly Pair[]};

/** What comes back. */
export type TaskDone =
  /** What `runMap` returned: a partition for each reduce task. */
  | {
    readonly kind: 'map'; readonly number: number;
    readonly partitions: readonly (readonly Pair[])[];
  }
  /** What `runReduce` returned. */
  | {readonly kind: 'reduce'; readonly number: number; readonly output: readonly Pair[]};

/**
 * All that the coordinator remembers. Add any fields that you need. It is plain JSON: objects,
 * arrays, strings and numbers, but no Map and no Set.
 */
interface Memory {
  readonly maps: number;
  readonly reduces: number;
  /** What each worker is doing. A worker that is not here has not started. */
  readonly workers: {[worker: WorkerId]: Assignment | null};
  /** Tasks of the present phase that nobody is doing. */
  waiting: number[];
  /** By map task. */
  readonly partitions: ((readonly (readonly Pair[])[]) | null)[];
  /** By reduce task. */
  readonly outputs: ((readonly Pair[]) | null)[];
}

interface Assignment {
  readonly kind: Task['kind'];
  readonly number: number;
  readonly givenAtMs: number;
  /** It waits again, or another worker has it. */
  readonly isOverdue: boolean;
}

/** What your functions get to work with. */
export interface Coordinator {
  /** Yours to change. */
  readonly memory: Memory;
  /** The time now, in ms. */
  readonly nowMs: number;
  /** Sends a task to a worker that has none: it has just started, or has answered its last one. */
  give(worker: WorkerId, task: Task): void;
  /** Ends the job, once, with what the reduce tasks returned. */
  finish(outputs: readonly (readonly Pair[])[]): void;
}

/** The memory of a job that begins: no worker has started yet. */
export function startJob(maps: number, reduces: number): Memory {
  return {
    maps, reduces, workers: {}, waiting: upTo(maps),
    partitions: upTo(maps).map(() => null), outputs: upTo(reduces).map(() => null),
  };
}

/**
 * A worker has started, and has no task.
 *
 * It may have had one before: then it crashed, and what it was doing is lost.
 *
 * Whichever function of this file runs: as long as a task waits, no worker that could do it is left
 * without one. No reduce task is given before every map task is done.
 */
export function workerStarted(coordinator: Coordinator, worker: WorkerId): void {
  const {workers, waiting} = coordinator.memory;
  const lost = workers[worker];
  if (lost && !lost.isOverdue && !isDone(coordinator, lost)) waiting.unshift(lost.number);
  workers[worker] = null;
  handOut(coordinator);
}

/**
 * A worker sends the result of a task.
 *
 * It may come late, when the task has been given to somebody else, and it may come twice. Every
 * result of one task is the same. Keep one of them, and forget the others.
 *
 * Danger: W1 does task 3, gets task 5, and its result of task 3 arrives again. W1 is not free.
 */
export function taskDone(coordinator: Coordinator, worker: WorkerId, done: TaskDone): void {
  const {memory} = coordinator;
  const {kind, number} = done;
  const had = memory.workers[worker];
  if (had?.kind === kind && had.number === number) memory.workers[worker] = null;
  if (!isDone(coordinator, done)) {
    if (done.kind === 'map') memory.partitions[number] = done.partitions;
    else memory.outputs[number] = done.output;
    memory.waiting = memory.waiting.filter(other => other !== number);
    endPhase(coordinator, kind);
  }
  handOut(coordinator);
}

/**
 * Called once a second, but not in tests where nothing fails. A task whose worker has not answered
 * within TASK_TIMEOUT_MS is given to another. Before that, nobody else does the task of a healthy
 * worker while another task waits.
 *
 * Its worker may be alive after all. It still has the task, and gets no other until it answers.
 */
export function onTick(coordinator: Coordinator): void {
  const {memory: {workers, waiting}, nowMs} = coordinator;
  for (const [worker, task] of Object.entries(workers)) {
    if (task === null || task.isOverdue || nowMs - task.givenAtMs < TASK_TIMEOUT_MS) continue;
    workers[worker] = {...task, isOverdue: true};
    if (!isDone(coordinator, task)) waiting.push(task.number);
  }
  handOut(coordinator);
}

function upTo(count: number): number[] {
  return Array.from({length: count}, (_, number) => number);
}

function isDone(
  {memory}: Coordinator, {kind, number}: Pick<Task, 'kind' | 'number'>,
): boolean {
  return (kind === 'map' ? memory.partitions : memory.outputs)[number] !== null;
}

/** Called with the result of a task: it may have been the last of its phase. */
function endPhase(coordinator: Coordinator, kind: Task['kind']): void {
  const {memory} = coordinator;
  const results = kind === 'map' ? memory.partitions : memory.outputs;
  if (results.includes(null)) return;
  if (kind === 'map') memory.waiting = upTo(memory.reduces);
  else coordinator.finish(memory.outputs.map(output => output ?? []));
}

/** Gives waiting tasks to free workers, until one of them is used up. */
function handOut(coordinator: Coordinator): void {
  const {workers, waiting} = coordinator.memory;
  for (const worker of Object.keys(workers)) {
    if (workers[worker] !== null) continue;
    const number = waiting.shift();
    if (number === undefined) return;
    const task = taskOf(coordinator, number);
    workers[worker] = {kind: task.kind, number, givenAtMs: coordinator.nowMs, isOverdue: false};
    coordinator.give(worker, task);
  }
}

function taskOf({memory: {partitions}}: Coordinator, number: number): Task {
  if (partitions.includes(null)) return {kind: 'map', number};
  return {kind: 'reduce', number, pairs: partitions.flatMap(one => one?.[number] ?? [])};
}

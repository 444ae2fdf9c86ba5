/**
 * The coordinator: it hands out the tasks of a job, and reassigns those that get lost.
 *
 * Promises: the result is the one that a single program would have, byte for byte, whatever happens
 * to workers. Each split counts exactly once.
 * Does not: read a text, or survive a crash of its own. Whoever started the job then starts again.
 * Read next: labs/10-mapreduce/README.md.
 */
import {todo} from '#raft';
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
  // TODO(lab 10): what do you have to know of each task, and of each worker?
  return todo(10, 'startJob', maps, reduces);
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
  // TODO(lab 10): what can it do now? And what happened to the task that it had?
  return todo(10, 'workerStarted', coordinator, worker);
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
  // TODO(lab 10): was the task done before? Is the worker free? Is the job finished?
  return todo(10, 'taskDone', coordinator, worker, done);
}

/**
 * Called once a second, but not in tests where nothing fails. A task whose worker has not answered
 * within TASK_TIMEOUT_MS is given to another. Before that, nobody else does the task of a healthy
 * worker while another task waits.
 *
 * Its worker may be alive after all. It still has the task, and gets no other until it answers.
 */
export function onTick(coordinator: Coordinator): void {
  // TODO(lab 10): whose answer is overdue, and who can do the task instead?
  return todo(10, 'onTick', coordinator);
}

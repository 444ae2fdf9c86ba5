/**
 * Who was given which task, and what came of it: all that the coordinator can know, and no more.
 *
 * Promises: a message counts when the coordinator has received it. So no rule asks for something
 * that only somebody who sees everything could do.
 * Read next: job-rules.ts, which judges by it.
 */
import type {BoxId} from '../../host/box';
import {COORDINATOR} from '../../guests/mapreduce/messages';
import type {Done, DoTask, JobSettings, WorkerStarted} from '../../guests/mapreduce/messages';
import type {Fact} from '../../world/lab-failure';

/** A worker that has not answered so long after it was given a task counts as failed. */
export const TASK_TIMEOUT_MS = 10_000;

export type Kind = DoTask['kind'];

export interface Assignment {
  readonly worker: BoxId;
  readonly atMs: number;
  /** The worker has started again since. */
  isLost: boolean;
  /** The time at which the coordinator first heard of that. */
  lostAtMs?: number;
}

export interface LedgerTask {
  readonly kind: Kind;
  readonly number: number;
  /** The latest one stands last. */
  readonly assignments: Assignment[];
  /** What came first: the partitions of a map task, the output of a reduce task. */
  result?: Done;
  /** Each result that came, the late ones too. */
  readonly results: {readonly worker: BoxId; readonly atMs: number}[];
  /** Whether a worker has answered in time: then nobody may doubt it. */
  isSettled: boolean;
}

export interface LedgerWorker {
  readonly id: BoxId;
  life: number;
  task: LedgerTask | undefined;
  /** Since when it has had this task, or none. */
  sinceMs: number;
  readonly startedAtMs: number;
}

export class JobLedger {
  readonly tasks: readonly LedgerTask[];
  readonly workers = new Map<BoxId, LedgerWorker>();

  /** @param now virtual time in ms. */
  constructor({maps, reduces}: JobSettings, readonly now: () => number) {
    const some = (kind: Kind, count: number): LedgerTask[] =>
      Array.from({length: count}, (_, number) =>
        ({kind, number, assignments: [], results: [], isSettled: false}));
    this.tasks = [...some('map', maps), ...some('reduce', reduces)];
  }

  of(kind: Kind): readonly LedgerTask[] {
    return this.tasks.filter(task => task.kind === kind);
  }

  find({kind, number}: Pick<LedgerTask, 'kind' | 'number'>): LedgerTask {
    const found = this.tasks.find(task => task.kind === kind && task.number === number);
    if (found === undefined) throw new Error(`there is no ${kind} task ${number}`);
    return found;
  }

  started(id: BoxId, {life}: WorkerStarted): void {
    const known = this.workers.get(id);
    if (known !== undefined && known.life >= life) return;
    for (const {assignments} of this.tasks) {
      for (const one of assignments.filter(({worker}) => worker === id)) {
        one.isLost = true;
        one.lostAtMs ??= this.now();
      }
    }
    const nowMs = this.now();
    this.workers.set(id, {id, life, task: undefined, sinceMs: nowMs, startedAtMs: nowMs});
  }

  given(id: BoxId, message: DoTask): void {
    const task = this.find(message);
    task.assignments.push({worker: id, atMs: this.now(), isLost: false});
    const worker = this.workers.get(id);
    if (worker !== undefined) Object.assign(worker, {task, sinceMs: this.now()});
  }

  done(id: BoxId, message: Done): void {
    const task = this.find(message);
    task.result ??= message;
    task.results.push({worker: id, atMs: this.now()});
    if (this.healthyWorkersOf(task).some(({worker}) => worker === id)) task.isSettled = true;
    const worker = this.workers.get(id);
    if (worker?.task === task) Object.assign(worker, {task: undefined, sinceMs: this.now()});
  }

  /** Workers whose answer to a task may still be expected: several, if some do it as a backup. */
  healthyWorkersOf({assignments, isSettled}: LedgerTask): readonly Assignment[] {
    if (isSettled) return [];
    return assignments.filter(({isLost, atMs}) =>
      !isLost && this.now() - atMs < TASK_TIMEOUT_MS);
  }

  /**
   * The first task that could begin and that no worker has: all that had it have started again. A
   * coordinator knows that at once; that a worker is late it learns with the next tick.
   */
  get untakenTask(): LedgerTask | undefined {
    const canReduce = this.of('map').every(({result}) => result !== undefined);
    return this.tasks.find(task => (task.kind === 'map' || canReduce && !this.isEmpty(task)) &&
      task.result === undefined && task.assignments.every(({isLost}) => isLost));
  }

  /** A reduce task without pairs has no result but one, so a coordinator need not give it. */
  isEmpty({kind, number}: LedgerTask): boolean {
    return kind === 'reduce' && this.of('map').every(({result}) =>
      result?.kind === 'map' && result.partitions[number]?.length === 0);
  }

  /** The first task that somebody could begin, if there is one. */
  get waitingTask(): LedgerTask | undefined {
    // Whoever heeds no late results waits for the worker that has the task now.
    const canReduce = this.of('map').every(task =>
      task.result !== undefined && this.healthyWorkersOf(task).length === 0);
    return this.tasks.find(task => (task.kind === 'map' || canReduce && !this.isEmpty(task)) &&
      task.result === undefined && this.healthyWorkersOf(task).length === 0);
  }

  /** Since when a worker has had no task, and what came from it then. */
  idleness({id: who, sinceMs: atMs}: LedgerWorker): Fact {
    const last = this.tasks.find(({results}) =>
      results.some(({worker, atMs: cameAtMs}) => worker === who && cameAtMs === atMs));
    const what = 'has had no task since';
    if (last === undefined) return {who, what, atMs};
    return {who, what: `${what} ${COORDINATOR} received its result of ${nameOf(last)}`, atMs};
  }

  get freeWorker(): LedgerWorker | undefined {
    return [...this.workers.values()].find(({task}) => task === undefined);
  }
}

/** 'map 3'. */
export function nameOf({kind, number}: Pick<LedgerTask, 'kind' | 'number'>): string {
  return `${kind} ${number}`;
}

/**
 * The given half of the coordinator: it hears workers, calls your functions, and sends tasks.
 *
 * Promises: a worker that has started is told to you once in each of its lives. The call `run` is
 * answered with the lines of the result when you finish the job.
 * Given. You need not change this file.
 * Read next: skeleton/mapreduce/coordinator.ts.
 */
import * as rules from '#solution/mapreduce/coordinator';
import type {Coordinator, Task, TaskDone} from '#solution/mapreduce/coordinator';
import type {Guest, GuestContext} from '../../host/guest';
import {NotJson, toWire} from '../../host/json';
import type {Json} from '../../host/json';
import {COORDINATOR_FILE, refuse, requireOutputs, requireTask} from './contract';
import {linesOf} from './jobs';
import {TICK_MS} from './messages';
import type {Done, DoTask, JobSettings, WorkerStarted} from './messages';

type Rule = 'workerStarted' | 'taskDone' | 'onTick';

type CoordinatorContext = GuestContext<DoTask, JobSettings>;

export function boot(context: CoordinatorContext): Guest<WorkerStarted | Done> {
  return new CoordinatorProgram(context);
}

class CoordinatorProgram implements Guest<WorkerStarted | Done> {
  private readonly settings: JobSettings;
  private readonly coordinator: Coordinator;
  /** The latest life of each worker. */
  private readonly lives = new Map<string, number>();
  /** The function that runs, or that ran last. */
  private running: Rule | 'startJob' = 'startJob';
  private result: readonly string[] | undefined;
  /** Calls that wait for the result. */
  private readonly waiting: number[] = [];
  private readonly ticking: ReturnType<typeof setInterval> | undefined;

  constructor(private readonly context: CoordinatorContext) {
    const {maps, reduces, hasTicks} = this.settings = context.settings;
    this.coordinator = {
      memory: rules.startJob(maps, reduces),
      get nowMs() { return Date.now(); },
      give: (worker, task) => this.give(worker, task),
      finish: outputs => this.finish(outputs),
    };
    if (hasTicks) this.ticking = setInterval(() => this.run('onTick'), TICK_MS);
  }

  receive(from: string, given: WorkerStarted | Done): void {
    if (given.type === 'WorkerStarted') this.started(from, given);
    else this.run('taskDone', () => rules.taskDone(this.coordinator, from, withoutType(given)));
  }

  call(callId: number, method: string): void {
    if (method === 'wholeState') {
      const memory = JSON.parse(JSON.stringify(this.coordinator.memory)) as Json;
      const lives = Object.fromEntries(this.lives);
      this.context.result(callId, {memory, lives, isDone: this.isDone});
      return;
    }
    this.waiting.push(callId);
    this.answer();
  }

  /** What you remember is state, so it must be told from any other by its JSON. */
  settle(): void {
    if (!this.settings.isChecked) return;
    try {
      toWire(this.coordinator.memory, 'memory');
    } catch (error) {
      // A list that is filled in any order has holes. JSON makes null of them, and says as much.
      if (error instanceof NotJson && error.found === 'undefined') return;
      refuse({module: COORDINATOR_FILE, function: this.running},
        `was the last to run, and now ${(error as Error).message}: what you remember is plain ` +
        'JSON');
    }
  }

  private get isDone(): boolean {
    return this.result !== undefined;
  }

  private started(worker: string, {life}: WorkerStarted): void {
    if (life <= (this.lives.get(worker) ?? -1)) return;
    this.lives.set(worker, life);
    this.run('workerStarted', () => rules.workerStarted(this.coordinator, worker));
  }

  private run(name: Rule, call = () => rules.onTick(this.coordinator)): void {
    this.running = name;
    call();
  }

  private give(worker: string, given: Task): void {
    const {settings, running} = this;
    const culprit = {module: COORDINATOR_FILE, function: running};
    const task = requireTask(given, settings, running);
    if (!this.lives.has(worker)) {
      refuse(culprit, `gives a task to "${worker}": no such worker has started`);
    }
    if (this.isDone) refuse(culprit, 'gives a task when the job is finished: no task is left then');
    const message: DoTask = {type: 'DoTask', ...task};
    this.context.send(worker, message);
  }

  private finish(outputs: unknown): void {
    const {running} = this;
    if (this.isDone) {
      refuse({module: COORDINATOR_FILE, function: running},
        'finishes the job a second time: a job ends once');
    }
    this.result = linesOf(requireOutputs(outputs, this.settings, running).flat());
    clearInterval(this.ticking);
    this.answer();
  }

  private answer(): void {
    if (this.result === undefined) return;
    for (const callId of this.waiting.splice(0)) this.context.result(callId, this.result);
  }
}

function withoutType({type: _, ...done}: Done): TaskDone {
  return done;
}

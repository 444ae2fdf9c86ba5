/**
 * The given half of a worker: it takes tasks, runs your functions, and sends back what they return.
 *
 * Promises: one task at a time, in the order in which they come. In the tests a task takes its time
 * before it is done, so a crash loses it.
 * Given. You need not change this file.
 * Read next: skeleton/mapreduce/worker.ts.
 */
import {partitionOf, runMap, runReduce} from '#solution/mapreduce/worker';
import type {Guest, GuestContext} from '../../host/guest';
import type {Json} from '../../host/json';
import {requireOutput, requirePartitions} from './contract';
import {JOBS} from './jobs';
import {COORDINATOR} from './messages';
import type {Done, DoTask, JobSettings, WorkerStarted} from './messages';

type WorkerContext = GuestContext<WorkerStarted | Done, JobSettings>;

export function boot(context: WorkerContext): Guest<DoTask> {
  return new WorkerProgram(context);
}

class WorkerProgram implements Guest<DoTask> {
  private readonly settings: JobSettings;
  private readonly tasks: DoTask[] = [];

  constructor(private readonly context: WorkerContext) {
    this.settings = context.settings;
    this.start();
  }

  private start(): void {
    const started: WorkerStarted = {type: 'WorkerStarted', life: this.context.incarnation};
    this.context.send(COORDINATOR, started);
  }

  receive(_from: string, message: DoTask): void {
    this.tasks.push(message);
    if (this.tasks.length === 1) this.begin();
  }

  /**
   * A test asks for the partition of a key. A search of all schedules asks how it is, and once more
   * to say that it is there.
   */
  call(callId: number, method: string, given: Json): void {
    if (method === 'partitionOf') {
      const {key} = given as {readonly key: string};
      // As text, because JSON knows no NaN.
      return this.context.result(callId, String(partitionOf(key, this.settings.reduces)));
    }
    if (method === 'start') this.start();
    const tasks = this.tasks.map(({kind, number}) => `${kind} ${number}`);
    this.context.result(callId, {life: this.context.incarnation, tasks});
  }

  private begin(): void {
    const [task] = this.tasks;
    if (task === undefined) return this.context.changed({works: 'nothing'});
    this.context.changed({works: `${task.kind} ${task.number}`});
    const {taskMs} = this.settings;
    if (taskMs === undefined) return this.end(task);
    const [least, most] = taskMs;
    setTimeout(() => this.end(task), least + Math.round((most - least) * this.context.random()));
  }

  private end(task: DoTask): void {
    this.context.send(COORDINATOR, this.run(task));
    this.tasks.shift();
    this.begin();
  }

  private run(task: DoTask): Done {
    const {settings: {job: name, reduces, splits}} = this;
    const job = JOBS[name];
    const {number} = task;
    if (task.kind === 'reduce') {
      return {
        type: 'TaskDone', kind: 'reduce', number, output: requireOutput(runReduce(job, task.pairs)),
      };
    }
    const split = task.split ?? splits?.[number] ?? {name: '', text: ''};
    const partitions = requirePartitions(runMap(job, split, reduces), reduces);
    return {type: 'TaskDone', kind: 'map', number, partitions};
  }
}

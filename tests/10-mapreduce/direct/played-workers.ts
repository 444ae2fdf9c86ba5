/**
 * A coordinator for a direct test. The test plays its workers and its clock.
 *
 * Promises: a busy worker that gets a task fails the test, and so does a finished task that runs
 * again. Any order of tasks is accepted, and so are backup tasks.
 * Read next: coordinator.ts.
 */
import type * as Rules from '#solution/mapreduce/coordinator';
import type {CaseRun, Mismatch} from '../../../harness/guests/direct/case-run';

export const COORDINATOR = 'mapreduce/coordinator';

/** Gives a reason to every expectation about a worker's task. */
export function aboutTasks(why: string): Readonly<Record<string, string>> {
  return Object.fromEntries(['W1', 'W2', 'W3', 'W4', 'W5'].map(name => [`${name}'s task`, why]));
}

const TICK_MS = 1_000;

interface Sizes {
  readonly maps: number;
  readonly reduces: number;
}

export class PlayedWorkers {
  /** The argument of each call of `finish`. */
  readonly finishes: unknown[] = [];
  private readonly rules: typeof Rules;
  private readonly coordinator: Rules.Coordinator;
  private readonly tasksByWorker = new Map<string, Rules.Task>();
  private readonly finishedTasks = new Set<string>();
  private mismatch: Mismatch | undefined;

  constructor(private readonly run: CaseRun, private readonly sizes: Sizes) {
    this.rules = run.load(COORDINATOR);
    this.coordinator = {
      memory: run.call(this.rules, 'startJob', sizes.maps, sizes.reduces),
      get nowMs(): number {
        return Date.now();
      },
      give: (worker, task) => this.give(worker, task),
      finish: outputs => {
        run.count('calls of coordinator.finish');
        this.finishes.push(structuredClone(outputs));
      },
    };
  }

  /** Starts or restarts a worker. Returns the name of the task that it gets. */
  start(worker: string): string | undefined {
    this.tasksByWorker.delete(worker);
    this.call(`workerStarted(${worker})`, () => this.rules.workerStarted(this.coordinator, worker));
    return this.taskName(worker);
  }

  /** Starts a worker that must get a task, as a part of the set-up. Returns the task's name. */
  startBusy(worker: string): string {
    return this.run.setUp(`a task for ${worker}`, () =>
      this.start(worker) ?? this.failAsIdle(worker));
  }

  /** Sends the result of a task, such as 'map 0'. The default is the worker's current task. */
  answer(worker: string, name = this.taskName(worker)): void {
    if (name === undefined) {
      return this.run.setUp(`a task that ${worker} can answer`, () => this.failAsIdle(worker));
    }
    if (name === this.taskName(worker)) this.tasksByWorker.delete(worker);
    this.finishedTasks.add(name);
    this.call(`taskDone(${worker}, ${name})`, () =>
      this.rules.taskDone(this.coordinator, worker, this.resultOf(name)));
  }

  /** Lets virtual time pass, because a design may use timers of its own. */
  async tick(seconds: number): Promise<void> {
    this.run.hasWaited = true;
    this.run.act(`onTick once a second for ${seconds} s`, () => undefined, 'onTick');
    for (let second = 0; second < seconds; second++) {
      await new Promise(resolve => setTimeout(resolve, TICK_MS));
      this.rules.onTick(this.coordinator);
      if (this.mismatch !== undefined) this.run.failInWords(this.mismatch);
    }
  }

  task(worker: string): Rules.Task | undefined {
    return this.tasksByWorker.get(worker);
  }

  taskName(worker: string): string | undefined {
    const task = this.task(worker);
    return task && nameOf(task);
  }

  /** Checks that a worker has one of these tasks. */
  expectTask(worker: string, ...names: readonly (string | undefined)[]): void {
    const actual = this.taskName(worker);
    if (names.includes(actual)) return;
    const inWords = (name = 'none'): string => name;
    this.run.failInWords({
      name: `${worker}'s task`, actual: inWords(actual), expected: names.map(inWords).join(' or '),
    });
  }

  /** Lists the job's map tasks, except the given ones. */
  mapsExcept(...taken: readonly (string | undefined)[]): readonly string[] {
    const names = Array.from({length: this.sizes.maps}, (_, number) => `map ${number}`);
    return names.filter(name => !taken.includes(name));
  }

  private failAsIdle(worker: string): never {
    this.run.failInWords({
      name: `${worker}'s task`, actual: 'none', expected: 'a waiting one',
      why: 'No worker may be idle while a task waits.',
    });
  }

  private call(text: string, action: () => void): void {
    this.run.act(text, action);
    if (this.mismatch !== undefined) this.run.failInWords(this.mismatch);
  }

  /** A mismatch waits until the student's function has returned, because it may catch errors. */
  private give(worker: string, task: Rules.Task): void {
    this.run.count('calls of coordinator.give');
    const name = nameOf(task);
    const current = this.taskName(worker);
    if (current !== undefined) {
      this.mismatch ??= {
        name: `the new task for ${worker}`, actual: name,
        expected: `none, because ${worker} still has ${current}`,
        why: 'A worker is free only when it has just started, or has answered its current task.',
      };
    }
    if (this.finishedTasks.has(name)) {
      this.mismatch ??= {
        name: `the new task for ${worker}`, actual: name, expected: 'a task that is not finished',
        why: 'A worker has already sent the result of this task, so it must not run again.',
      };
    }
    this.tasksByWorker.set(worker, structuredClone(task));
  }

  /** Partition 1 of map 0 is [['key1', 'map 0']]. The output of reduce 1 is [['key1', 'done']]. */
  private resultOf(name: string): Rules.TaskDone {
    const number = Number(name.split(' ')[1]);
    if (name.startsWith('reduce')) {
      return {kind: 'reduce', number, output: [[`key${number}`, 'done']]};
    }
    const partitions = Array.from({length: this.sizes.reduces}, (_, partition) =>
      [[`key${partition}`, name] as const]);
    return {kind: 'map', number, partitions};
  }
}

function nameOf(task: Rules.Task): string {
  return `${task?.kind} ${task?.number}`;
}

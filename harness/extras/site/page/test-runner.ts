/**
 * Gives tasks to the worker that runs a student's code, and replaces a worker that hangs.
 *
 * Promises: every task ends with `done`, `refused` or `overtaken`, whatever the code does.
 * Read next: ../engine/messages.ts; tests-panel.ts.
 */
import {SILENCE_MS_MAX, isLastAnswer} from '../engine/messages';
import type {Answer, Task, WorkerAnswer, WorkerRequest} from '../engine/messages';
import {EngineWorker} from './engine-worker';
import {tryStorage} from './site-storage';

const BUSY = 'flotilla-busy';
const TICK_MS = 1000;
/** A worker that hangs in a built-in function cannot say that it is slow. */
const SLOW_SILENCE_MS = 5000;
const TOO_LONG = 'Your code took too long, so it was stopped. Look for a call that may never ' +
  'return, such as a regular expression on a long text.';

type Work = Pick<WorkerRequest, 'files' | 'records' | 'way' | 'isOfConsole'>;

interface OpenTask {
  readonly request: WorkerRequest;
  readonly listen: (answer: Answer) => void;
  /** True while the worker is in a test that it has called slow. */
  isSlow?: boolean;
  isOutdated?: boolean;
}

/** The answer is undefined at the start of a task. */
type Observer = (task: Task, answer?: Answer) => void;

export class TestRunner {
  /** Code that uses up the memory can end the whole tab, and would do so again after a reload. */
  readonly hasCrashed = tryStorage(() => sessionStorage.getItem(BUSY)) === 'true';
  private worker: EngineWorker | undefined;
  private readonly tasksById = new Map<number, OpenTask>();
  private readonly observers: Observer[] = [];
  private lastId = 0;
  private silentMs = 0;

  constructor(private readonly readWork: () => Work) {
    // Silence is counted in ticks, so the time in which a laptop sleeps does not count.
    setInterval(() => this.tick(), TICK_MS);
    addEventListener('pagehide', () => markBusy(false));
  }

  get isBusy(): boolean {
    return this.tasksById.size > 0;
  }

  observe(observer: Observer): void {
    this.observers.push(observer);
  }

  start(task: Task, listen: OpenTask['listen']): void {
    const request = {...task, ...this.readWork(), id: ++this.lastId};
    for (const observer of this.observers) observer(request);
    this.tasksById.set(request.id, {request, listen});
    this.send(request);
  }

  /** Marks the open runs of tests as outdated. Each is ended as soon as it is slow. */
  outdateTests(): void {
    for (const task of this.tasksById.values()) task.isOutdated = task.request.kind === 'test';
    this.endOutdatedSlowRun();
  }

  /** Ends the worker, and refuses each open task with this reason. */
  stop(reason = ''): void {
    this.endWorker();
    for (const id of [...this.tasksById.keys()]) this.receive({id, kind: 'refused', reason});
  }

  private send(request: WorkerRequest): void {
    this.worker ??= new EngineWorker({
      onAnswer: answer => this.receive(answer),
      onError: message => this.stop(`The tests have stopped: ${message}`),
    });
    // A reload does not repeat the console's runs, and they must not clear the tests' mark.
    if (!request.isOfConsole) markBusy(true);
    this.worker.post(request);
  }

  private receive(answer: WorkerAnswer): void {
    const task = this.tasksById.get(answer.id);
    if (task === undefined) return;
    if (answer.kind !== 'slow') this.silentMs = 0;
    if (answer.kind === 'slow' || answer.kind === 'verdict') task.isSlow = answer.kind === 'slow';
    if (isLastAnswer(answer)) this.tasksById.delete(answer.id);
    if (this.tasksById.size === 0 && !task.request.isOfConsole) markBusy(false);
    for (const observer of this.observers) observer(task.request, answer);
    task.listen(answer);
  }

  private tick(): void {
    if (!this.isBusy || this.worker === undefined || this.worker.isLoading) return;
    this.silentMs += TICK_MS;
    if (this.silentMs >= SILENCE_MS_MAX) this.endOldestTask({kind: 'refused', reason: TOO_LONG});
    else this.endOutdatedSlowRun();
  }

  private endOutdatedSlowRun(): void {
    const [oldest] = this.tasksById.values();
    const isSlow = oldest?.isSlow === true || this.silentMs >= SLOW_SILENCE_MS;
    if (isSlow && oldest?.isOutdated === true) this.endOldestTask({kind: 'overtaken'});
  }

  /** Only the oldest task is to blame. A later one may already have the fix. */
  private endOldestTask(answer: Answer): void {
    const [oldest, ...later] = this.tasksById.values();
    this.endWorker();
    this.receive({...answer, id: oldest!.request.id});
    for (const {request, isOutdated} of later) {
      if (isOutdated === true) this.receive({id: request.id, kind: 'overtaken'});
      else this.send(request);
    }
  }

  private endWorker(): void {
    this.worker?.end();
    this.worker = undefined;
  }
}

function markBusy(isBusy: boolean): void {
  tryStorage(() => sessionStorage.setItem(BUSY, String(isBusy)));
}

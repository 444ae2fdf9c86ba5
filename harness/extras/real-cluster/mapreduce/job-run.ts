/**
 * A job for real: the coordinator in this process, and a process for each worker.
 *
 * Promises: a worker that is killed is started again, and what it had is done again. `run` ends
 * with the result, or with one line that says why there is none; no process is left behind. No
 * verdict depends on how fast processes start.
 * Read next: worker-process.ts; mapreduce-command.ts, which shows it.
 */
import {fork} from 'node:child_process';
import type {ChildProcess} from 'node:child_process';
import path from 'node:path';
import {COORDINATOR, TICK_MS} from '../../../guests/mapreduce/messages';
import type {Done, DoTask, JobSettings} from '../../../guests/mapreduce/messages';
import {root} from '../../../host/register.js';
import {ownReasonOf} from '../server-end';
import type {RealBox} from '../real-box';
import {jobBox} from './job-box';
import type {TextPiece} from './text-pieces';
import type {
  OrderForProcess, TaskForProcess, WorkerOptions, WorkerReport,
} from './worker-process';

/** There is no result, and this line says why. */
export class JobFailed extends Error {
  override readonly name = 'JobFailed';
}

export interface JobOptions {
  readonly job: JobSettings['job'];
  readonly workers: number;
  /** 'skeleton', 'reference' or a folder. */
  readonly subject: string;
  readonly pieces: readonly TextPiece[];
  readonly reduces: number;
  /** What happens, a line each. */
  tell(line: string): void;
}

export interface Progress {
  readonly maps: number;
  readonly reduces: number;
  readonly pids: readonly number[];
}

interface Worker {
  readonly id: string;
  process: ChildProcess | undefined;
  life: number;
  /** The coordinator has heard of this life. */
  hasStarted: boolean;
  /** Tasks that it was given and has not answered. */
  readonly tasks: Set<string>;
  /** How often it has done each task: 'reduce 3'. */
  readonly timesDone: Map<string, number>;
  /** It has ended so often without doing anything. */
  endedInVain: number;
}

const PROGRAM = path.join(__dirname, 'worker-process.ts');
const REGISTER = path.join(root, 'harness/host/register.js');
const ENDS_IN_VAIN_MOST = 5;
/** Once is enough. A coordinator that has the result and goes on asking for it never ends. */
const TIMES_DONE_MOST = 10;
/** The coordinator has a chance to hand out tasks at each tick. After so many it never will. */
const IDLE_TICKS_MOST = 15;
/** Longer than the time after which the coordinator gives a task to another worker. */
const PAUSE_MS = 15_000;

export class JobRun {
  private readonly settings: JobSettings;
  private readonly workers: readonly Worker[];
  private readonly done = {map: new Set<number>(), reduce: new Set<number>()};
  private coordinator!: RealBox;
  private isOver = false;
  /** Ticks at which all workers had started, and none had a task. */
  private idleTicks = 0;
  private resolve!: (result: readonly string[]) => void;
  private reject!: (error: Error) => void;

  constructor(private readonly options: JobOptions) {
    const {job, pieces, reduces} = options;
    this.settings = {job, reduces, maps: pieces.length, hasTicks: true, isChecked: false};
    this.workers = Array.from({length: options.workers}, (_, n) => ({
      id: `W${n + 1}`, process: undefined, life: 0, hasStarted: false, tasks: new Set(),
      timesDone: new Map(), endedInVain: 0,
    }));
  }

  /** @returns the lines of the result. @throws JobFailed */
  async run(): Promise<readonly string[]> {
    const result = new Promise<readonly string[]>((resolve, reject) => {
      this.resolve = resolve;
      this.reject = reject;
    });
    // It may fail before anybody waits for it.
    result.catch(() => undefined);
    const {subject, tell} = this.options;
    this.coordinator = jobBox({
      self: COORDINATOR, program: 'mapreduce/coordinator-program.ts', subject, life: 0,
      servers: [COORDINATOR, ...this.workers.map(({id}) => id)], settings: this.settings,
      send: (to, message) => this.give(to, message),
      log: line => tell(`${COORDINATOR}: ${line}`), failed: line => this.fail(line),
    });
    const watch = setInterval(() => this.expectTasks(), TICK_MS);
    try {
      await this.coordinator.boot();
      void this.coordinator.call('run').then(lines => this.resolve(lines as readonly string[]));
      for (const worker of this.workers) this.launch(worker);
      return await result;
    } finally {
      clearInterval(watch);
      this.coordinator.end();
      this.end();
    }
  }

  get progress(): Progress {
    return {
      maps: this.done.map.size, reduces: this.done.reduce.size,
      pids: this.workers.flatMap(({process: child}) => child?.pid ?? []),
    };
  }

  /** Ends all processes at once. */
  end(): void {
    this.isOver = true;
    for (const {process: child} of this.workers) child?.kill('SIGKILL');
  }

  /**
   * A typed order: `kill W2`, or `pause W2`, which then does nothing for a while.
   * @returns the answer.
   */
  carryOut(line: string): string {
    const [order = '', name = ''] = line.split(/\s+/);
    const worker = this.workers.find(({id}) => id === name.toUpperCase());
    if (worker === undefined || (order !== 'kill' && order !== 'pause')) {
      return 'type kill W1 or pause W1, with the name of a worker';
    }
    if (worker.process === undefined) return `${worker.id} is not there now`;
    if (order === 'kill') worker.process.kill('SIGKILL');
    else worker.process.send({pauseMs: PAUSE_MS} satisfies OrderForProcess, () => undefined);
    return order === 'kill' ? 'done' : `${worker.id} pauses for ${PAUSE_MS / 1_000} s`;
  }

  private fail(line: string): void {
    this.reject(new JobFailed(line));
  }

  private launch(worker: Worker): void {
    const {subject, tell} = this.options;
    const {id, life} = worker;
    const options: WorkerOptions = {self: id, subject, life, settings: this.settings};
    const child = fork(PROGRAM, [JSON.stringify(options)], {
      execArgv: ['-r', REGISTER], stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
      serialization: 'advanced',
    });
    worker.process = child;
    let errors = '';
    child.stderr?.setEncoding('utf8').on('data', (text: string) => { errors += text; });
    child.on('message', report => this.hear(worker, report as WorkerReport));
    child.on('error', error => this.fail(`a worker cannot be started: ${error.message}`));
    child.once('close', (code, signal) => {
      worker.process = undefined;
      worker.hasStarted = false;
      if (this.isOver) return;
      const reason = ownReasonOf({code, signal, reported: undefined, errors});
      tell(`${id} ${reason === undefined ? `was killed (${signal ?? `exit code ${code}`})`
        : `ended (${reason})`}, and starts again`);
      worker.tasks.clear();
      worker.life++;
      if (++worker.endedInVain <= ENDS_IN_VAIN_MOST) return this.launch(worker);
      const [why = 'no reason given'] = errors.trim().split('\n').slice(-1);
      this.fail(`${id} ended ${worker.endedInVain} times without doing a task: ${why}`);
    });
  }

  /** A map task takes its piece of a file along. */
  private give(to: string, message: string): void {
    const {kind, number} = JSON.parse(message) as DoTask;
    const worker = this.workers.find(({id}) => id === to);
    worker?.tasks.add(`${kind} ${number}`);
    const piece = kind === 'map' ? this.options.pieces[number] : undefined;
    const task: TaskForProcess = {message, ...piece === undefined ? {} : {piece}};
    // If it has ended, its next life tells the coordinator.
    if (worker?.process?.connected === true) worker.process.send(task, () => undefined);
  }

  private hear(worker: Worker, {kind, text}: WorkerReport): void {
    if (this.isOver) return;
    this.idleTicks = 0;
    if (kind === 'log') return this.options.tell(`${worker.id}: ${text}`);
    if (kind === 'failed') return this.fail(text);
    const message = JSON.parse(text) as Done | {readonly type: 'WorkerStarted'};
    if (message.type === 'TaskDone') {
      this.done[message.kind].add(message.number);
      worker.endedInVain = 0;
      this.taskDone(worker, `${message.kind} ${message.number}`);
    }
    if (message.type === 'WorkerStarted') {
      worker.hasStarted = true;
      this.options.tell(`${worker.id} is process ${worker.process?.pid ?? 'no more'}`);
    }
    void this.coordinator.receive(worker.id, text);
  }

  private taskDone({id, tasks, timesDone}: Worker, task: string): void {
    tasks.delete(task);
    const times = (timesDone.get(task) ?? 0) + 1;
    timesDone.set(task, times);
    if (times < TIMES_DONE_MOST) return;
    this.fail(`${id} is given ${task} again and again: the coordinator has its result, and does ` +
      'not take it');
  }

  private expectTasks(): void {
    const areIdle = this.workers.every(({hasStarted, tasks}) => hasStarted && tasks.size === 0);
    this.idleTicks = areIdle ? this.idleTicks + 1 : 0;
    if (this.idleTicks < IDLE_TICKS_MOST) return;
    this.fail('no worker has a task, and the job is not finished: the coordinator gives none');
  }
}

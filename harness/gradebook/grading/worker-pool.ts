/**
 * Several processes that grade at a time, each replaced when it dies.
 *
 * Promises: a submission whose worker dies is tried once more in a fresh one; if that dies too, the
 * answer says so, and the others are graded. When the pool is stopped nothing of it is left: no
 * process, no folder.
 * Read next: worker.ts, the other side; grade-class.ts.
 */
import {fork} from 'node:child_process';
import type {ChildProcess} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {startLimit} from '../../host/limits/awake-clock';
import {IN_GROUP, endGroup} from '../../system/processes/process-group';
import {removeFolder} from '../../system/remove-folder.js';
import {makeTemporaryFolder} from '../../system/temporary-folder';
import type {VerdictCounts} from '../../grade/verdicts/known-verdicts';
import type {
  ControlAnswer, ControlTask, LastAnswer, Trouble, WorkerAnswer, WorkerOrders, WorkerTask,
} from './worker-messages';

export interface PoolOptions {
  readonly jobs: number;
  /** Another program than worker.js: how the tests try what a bad one does. */
  readonly workerFile?: string;
  /** Real ms a submission may take: a backstop, far above what any takes. */
  readonly patienceMs?: number;
}

/**
 * Young garbage is collected seldom, and by one thread: a worker has one core, where others would
 * only be in its way.
 */
const COLLECTING = ['--max-semi-space-size=32', '--single-threaded-gc'] as const;
const PATIENCE_MS = 60 * 60_000;
const TRIES = 2;
/** Of what a worker said last, when it died. */
const LAST_WORDS = 2_000;
/** Node.js prints these lines after a fatal error. They would push out the one with the cause. */
const NATIVE_FRAMES = /^ *\d+: (0x)?[\da-f]{6,} .*\r?\n/gim;
/** For its sandbox; whatever is then left is swept by the next grader. */
const LEAVING_MS = 5_000;
/** Processes that were killed may write for a moment longer. */
const PARTING_MS = 1_500;
/** What it said may still be on its way. */
const LAST_WORDS_MS = 50;

export class WorkerPool {
  private readonly workers = new Map<number, Worker>();
  private readonly workFolder: string;
  private isStopped = false;
  /** Workers: each has a folder of its own, since a former one's may be left. */
  private started = 0;
  private readonly stopAtExit = (): void => this.stop();

  constructor(private readonly options: PoolOptions) {
    this.workFolder = makeTemporaryFolder(`flotilla-grade-${process.pid}-`);
    // Users of the sandbox pass through to their own folder, and see no other's.
    fs.chmodSync(this.workFolder, 0o711);
    process.once('exit', this.stopAtExit);
  }

  /**
   * Starts what so many tasks will need: it loads while their orders are made.
   *
   * @param labs numbers of those that will be graded.
   */
  prepare(taskCount: number, labs: readonly number[]): void {
    const slots = Math.min(this.options.jobs, taskCount);
    for (let slot = 0; slot < slots; slot++) this.startAt(slot, labs);
  }

  /** Runs the controls side by side, as far as workers were prepared, until one fails. */
  async control(
    tasks: readonly ControlTask[], orders: WorkerOrders,
  ): Promise<readonly ControlAnswer[]> {
    const waiting = [...tasks];
    const answers = new Map<ControlTask, ControlAnswer>();
    const serve = async (slot: number): Promise<void> => {
      for (let task = waiting.shift(); task !== undefined; task = waiting.shift()) {
        const answer = await this.tryTo<ControlAnswer>(task, slot, orders);
        answers.set(task, answer);
        if (answer.kind !== 'controlled' || answer.problem !== undefined) return;
      }
    };
    const slots = Math.max(1, this.workers.size);
    await Promise.all(Array.from({length: slots}, (_, slot) => serve(slot)));
    return tasks.flatMap(task => answers.get(task) ?? []);
  }

  /**
   * Gives out the tasks in their order; answers come as they are ready. What needs the same as
   * others that are under way may be put off to the end, once.
   */
  async run(
    tasks: readonly WorkerTask[], orders: WorkerOrders,
    onAnswer: (task: WorkerTask, answer: LastAnswer) => void,
  ): Promise<void> {
    const waiting = [...tasks];
    const putOff = new Map<WorkerTask, VerdictCounts>();
    const serve = async (slot: number): Promise<void> => {
      for (let task = waiting.shift(); task !== undefined; task = waiting.shift()) {
        const foundBefore = putOff.get(task);
        const answer = await this.tryTo<WorkerAnswer>({
          ...task, ...foundBefore === undefined ? {mayPutOff: true} : {foundBefore},
        }, slot, orders);
        if (this.isStopped) return;
        if (answer.kind === 'put off') {
          putOff.set(task, answer.found);
          waiting.push(task);
        } else onAnswer(task, answer);
      }
      await this.workers.get(slot)?.leave();
    };
    const slots = Math.min(this.options.jobs, tasks.length);
    try {
      await Promise.all(Array.from({length: slots}, (_, slot) => serve(slot)));
    } finally {
      this.stop();
    }
  }

  /** At once, whatever is under way. */
  stop(): void {
    this.isStopped = true;
    process.off('exit', this.stopAtExit);
    for (const worker of this.workers.values()) worker.kill();
    removeFolder(this.workFolder, {patienceMs: PARTING_MS});
  }

  private async tryTo<Answer extends WorkerAnswer | ControlAnswer>(
    task: WorkerTask | ControlTask, slot: number, orders: WorkerOrders,
  ): Promise<Answer | Trouble> {
    let answer: Answer | Trouble = {kind: 'failed', why: ''};
    for (let tries = 0; tries < TRIES && !this.isStopped; tries++) {
      const known = this.workers.get(slot);
      const worker = known?.isAlive === true ? known : this.startAt(slot);
      worker.begin(orders, slot);
      answer = await worker.ask<Answer>(task, this.options.patienceMs ?? PATIENCE_MS);
      if (answer.kind !== 'failed') break;
      // Whatever went wrong, the next one starts with nothing of it.
      worker.kill();
    }
    return answer;
  }

  private startAt(slot: number, labs: readonly number[] = []): Worker {
    const former = this.workers.get(slot);
    former?.kill();
    const {workerFile = path.join(__dirname, 'worker.js')} = this.options;
    const worker = new Worker(workerFile, {
      workFolder: path.join(this.workFolder, `slot-${slot}-${this.started++}`),
      labs,
      isFirst: former === undefined,
    });
    this.workers.set(slot, worker);
    return worker;
  }
}

class Worker {
  private readonly child: ChildProcess;
  private lastWords = '';
  private hasBegun = false;
  private isKilled = false;

  constructor(file: string, private readonly place: {
    readonly workFolder: string;
    /** Whose tests it loads at once; others when they are needed. */
    readonly labs: readonly number[];
    /** Whether none has died there. */
    readonly isFirst: boolean;
  }) {
    fs.mkdirSync(place.workFolder, {mode: 0o711});
    // A group of its own: it is killed with all it started, and a terminal's Ctrl-C is ours alone.
    // It knows its folder from the first moment, and removes it however the run ends.
    this.child = fork(file, [place.workFolder, ...place.labs.map(String)], {
      ...IN_GROUP, stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
      execArgv: [...COLLECTING],
    });
    this.child.on('error', () => undefined);
    this.child.stderr?.setEncoding('utf8').on('data', (text: string) => {
      const words = (this.lastWords + text).replace(NATIVE_FRAMES, '');
      this.lastWords = words.slice(-LAST_WORDS);
    });
  }

  get isAlive(): boolean {
    return this.child.connected && !this.isKilled;
  }

  /** Gives the orders, once. */
  begin(orders: WorkerOrders, slot: number): void {
    if (this.hasBegun) return;
    this.hasBegun = true;
    const {isFirst} = this.place;
    const tierTried = orders.sandbox.expected?.tier;
    this.tell({
      kind: 'start', orders, slot,
      // Where a worker has died, nothing is taken for granted.
      ...isFirst && tierTried !== undefined ? {tierTried} : {},
    });
  }

  private tell(message: object): void {
    this.child.send(message, () => undefined);
  }

  ask<Answer>(task: WorkerTask | ControlTask, patienceMs: number): Promise<Answer | Trouble> {
    return new Promise(resolve => {
      const settle = (answer: Answer | Trouble): void => {
        cancelLimit();
        this.child.off('message', settle).off('exit', died).off('error', failed);
        resolve(answer);
      };
      const fail = (why: string): void => settle({kind: 'failed', why});
      const died = (code: number | null, signal: string | null): void => {
        setTimeout(() => fail((
          `the process that graded it ended (${signal ?? `code ${code}`}) ` +
            this.lastWords).trim()),
        LAST_WORDS_MS);
      };
      const failed = (error: Error): void =>
        fail(`the process that grades it cannot start: ${error.message}`);
      const cancelLimit =
        startLimit(patienceMs, () => fail(`no grade within ${patienceMs / 60_000} minutes`));
      this.child.once('message', settle).once('exit', died).once('error', failed);
      this.tell(task);
    });
  }

  /** It has nothing to do any more, and is given a moment to clear up. */
  leave(): Promise<void> {
    return new Promise(resolve => {
      if (!this.isAlive) return resolve();
      const timer = setTimeout(resolve, LEAVING_MS);
      this.child.once('exit', () => {
        clearTimeout(timer);
        resolve();
      });
      this.child.disconnect();
    });
  }

  kill(): void {
    this.isKilled = true;
    endGroup(this.child);
    removeFolder(this.place.workFolder, {patienceMs: PARTING_MS});
  }
}

/**
 * Runs the kit's own spec files in processes beside this one, so that long runs use every core.
 *
 * Promises: the tests of a file are told together, files in their order; a process that dies is a
 * failed test that names the file, and the others still run. Whoever watches sees how far it is.
 * Tests often wait for timers or the disk, so a further file starts whenever a core is idle.
 * Read next: spec-process.ts, the other side; kit-spec-run.ts.
 */
import {fork} from 'node:child_process';
import type {ChildProcess} from 'node:child_process';
import path from 'node:path';
import {ifV8IsKnown} from '../../host/inline-little';
import {root} from '../../host/register.js';
import {toKitPath} from '../../parts/kit-files';
import type {PlainTest} from '../../feedback/report/plain-test';
import {CpuMeter} from './cpu-meter';
import {idleCoresMeter} from '../../runner/idle-cores';
import {testedPart} from '../../runner/spec-choice';
import {describeDearestFiles, expectedSeconds, knownCosts} from './spec-costs';
import type {SpecCost, SpecCosts} from './spec-costs';
import type {SentTest} from './spec-process';
import {progress} from '../../system/progress';

/** A terminal rewrites one line of progress. A log gets a new line each time. */
const PROGRESS_EVERY_MS = process.stderr.isTTY ? 1_000 : 30_000;

/** A further file starts if this many cores were idle, on average, between two measurements. */
const IDLE_CORES_MIN = 0.25;
const MEASURE_EVERY_MS = 250;
/** Further files at a time. They need a limit, because a container may not use all idle cores. */
const FURTHER_FILES_MAX = 2;

/**
 * The kit's tests make much garbage, so they get more room for new objects than a lab does.
 * Other files keep the other cores busy, so one thread collects it, and in one go.
 */
const COLLECTING: readonly string[] = [
  '--max-semi-space-size=32', '--single-threaded-gc',
  ...ifV8IsKnown(['--no-incremental-marking', '--no-memory-reducer']),
];

/** A process that is spent must run no further file. */
type FromChild = SentTest | {readonly over: true; readonly isSpent: boolean};

interface Worker {
  readonly child: ChildProcess;
  readonly meter: CpuMeter;
}

interface Job {
  readonly file: string;
  readonly done: (tests: readonly PlainTest[]) => void;
}

/** The files under way and those that wait for a process. */
export class SpecProcesses {
  private readonly waiting: Job[] = [];
  private readonly results: readonly Promise<readonly PlainTest[]>[];
  private finished = 0;
  private readonly failedFiles: string[] = [];
  private readonly running = new Set<string>();
  private readonly costs = new Map<string, SpecCost>();
  /** Processes between two files. They are used again, because V8 has optimized their code. */
  private readonly free: Worker[] = [];
  private furtherFiles = 0;
  private measuring: NodeJS.Timeout | undefined;

  /** @param idleCores gives the mean number of idle cores since its previous call. */
  constructor(
    files: readonly string[], private readonly idleCores = idleCoresMeter(), known = knownCosts(),
  ) {
    this.results = files.map(file => new Promise(resolve => {
      this.waiting.push({
        file, done: tests => {
          this.finished++;
          if (tests.some(({state}) => state === 'failed')) this.failedFiles.push(file);
          this.running.delete(file);
          const part = testedPart(file)?.name;
          resolve(part === undefined ? tests : tests.map(test => ({...test, part})));
        },
      });
    }));
    // The dearest start first, so that no core waits for one of them at the end.
    const seconds = ({file}: Job): number => expectedSeconds(toKitPath(file), known);
    this.waiting.sort((a, b) => seconds(b) - seconds(a));
  }

  /** A file that failed may have ended early, or have hung. */
  costsOfPassedFiles(): SpecCosts {
    const failed = this.failedFiles.map(toKitPath);
    return new Map([...this.costs].filter(([file]) => !failed.includes(file)));
  }

  /** One more process takes files until none is left. */
  async work(): Promise<void> {
    this.measuring ??= setInterval(() => void this.useIdleCore(), MEASURE_EVERY_MS).unref();
    while (this.waiting.length > 0) await this.runNext();
    clearInterval(this.measuring);
  }

  private async useIdleCore(): Promise<void> {
    if (this.idleCores() < IDLE_CORES_MIN || this.furtherFiles >= FURTHER_FILES_MAX) return;
    this.furtherFiles++;
    await this.runNext();
    this.furtherFiles--;
  }

  private async runNext(): Promise<void> {
    const job = this.waiting.shift();
    if (job === undefined) return;
    const worker = this.takeFree() ?? start();
    this.running.add(job.file);
    const beganMs = performance.now();
    const {tests, how, isSpent} = await run(worker, job.file);
    const seconds = (performance.now() - beganMs) / 1000;
    this.costs.set(toKitPath(job.file), {seconds, cpuSeconds: worker.meter.takeSeconds()});
    job.done(how === null ? tests : [...tests, died(job.file, how)]);
    if (how === null && !isSpent) this.free.push(worker);
    else dismiss(worker);
    if (this.waiting.length === 0) this.free.splice(0).forEach(dismiss);
  }

  /** A process may have ended while it was free. */
  private takeFree(): Worker | undefined {
    const worker = this.free.pop();
    return worker?.child.connected === false ? this.takeFree() : worker;
  }

  /** The tests of one file after the other, as soon as they are over. */
  async* all(): AsyncGenerator<readonly PlainTest[]> {
    const showing = setInterval(() => this.show(), PROGRESS_EVERY_MS).unref();
    for (const result of this.results) yield await result;
    clearInterval(showing);
    process.stderr.write(describeDearestFiles(this.costs).map(line => `${line}\n`).join(''));
  }

  private show(): void {
    if (process.stderr.isTTY) progress.show(this.progress());
    else process.stderr.write(`${this.progress()}\n`);
  }

  progress(): string {
    const listed = (label: string, files: readonly string[]): string => (files.length === 0 ? ''
      : `; ${label}: ${files.map(file => path.basename(file, '.spec.ts')).join(', ')}`);
    return `${this.finished} of ${this.results.length} files of the kit's tests are done` +
      listed('failed', this.failedFiles) + listed('running', [...this.running]);
  }
}

function start(): Worker {
  const child = fork(path.join(__dirname, 'spec-process.js'), [], {
    execArgv: [...process.execArgv, ...COLLECTING],
    stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
  });
  return {child, meter: new CpuMeter(child.pid)};
}

function dismiss({child, meter}: Worker): void {
  meter.stop();
  if (child.connected) child.disconnect();
}

/** Never rejects. `how` says how the process ended, if it did before the file was over. */
function run(
  {child, meter}: Worker, file: string,
): Promise<{
  readonly tests: readonly PlainTest[]; readonly how: string | null; readonly isSpent: boolean;
}> {
  const tests: PlainTest[] = [];
  return new Promise(resolve => {
    const end = (how: string | null, isSpent = false): void => {
      child.removeAllListeners();
      resolve({tests, how, isSpent});
    };
    child.on('message', (message: FromChild) => {
      if ('over' in message) end(null, message.isSpent);
      else tests.push(received(message));
    });
    child.on('error', error => end(error.message));
    child.on('close', (code, signal) => end(signal ?? `code ${code}`));
    void meter.ready.then(() => {
      if (child.connected) child.send({file});
    });
  });
}

function received({error, ...test}: SentTest): PlainTest {
  if (error === undefined) return {...test, error: undefined};
  return {...test, error: Object.assign(new Error(error.message), error)};
}

function died(file: string, how: string): PlainTest {
  return {
    path: [path.relative(root, file)], title: 'comes to its end', state: 'failed',
    error: new Error(`the process that ran this file ended before it was over (${how})`),
  };
}

/**
 * Runs the kit's own spec files in processes beside this one, so that long runs use every core.
 *
 * Promises: the tests of a file are told together, files in their order; a process that dies is a
 * failed test that names the file, and the others still run. Whoever watches sees how far it is.
 * Tests often wait for timers or the disk, so a further file starts whenever a core is idle.
 * Read next: spec-process.ts, the other side; cli/test.ts.
 */
import {fork} from 'node:child_process';
import type {ChildProcess} from 'node:child_process';
import path from 'node:path';
import {root} from '../host/register.js';
import type {PlainTest} from '../report/plain-test';
import {idleCoresMeter} from './idle-cores';
import {isLong, testedPart} from './spec-choice';
import type {SentTest} from './spec-process';
import {progress} from '../system/progress';

/** Files that take longest, by the list at the end of a whole run. */
export const LONGEST: readonly string[] = [
  'attacks/attacks', 'go-labs/go-labs', 'site/site', 'mutants/mutants', 'install/installed-kit',
  'surroundings/surroundings', 'grade/run/control', 'compatibility/manual/command-runs',
  'house/lint', 'site/engine/worker', 'site/front-page', 'site/lectures/pages',
  'site/player/fit', 'course-folder/first-term',
  'diagnosis/repair', 'handout/handout-command', 'alternatives/alternatives', 'runtime/supervision',
  'install/own-lab', 'alternatives/kv', 'grade/run/command', 'grade/run/one-submission',
  'play/page', 'compatibility/copied-tests', 'grade/reports/html/browser',
  'grade/reports/formats/gradescope-autograder', 'runtime/large-state', 'runtime/cluster-check',
  'course-folder/any-course', 'protocols/own-raft/grader-machine', 'compatibility/results',
  'compatibility/student-files', 'mutants/slowest', 'grade/run/large-class', 'site/step-screens',
  'site/problems/cards', 'grade/samples', 'cli/subject-elsewhere', 'cli/test-command',
  'diagnosis/values', 'grade/engine/one-score', 'grade/run/interrupted',
  'protocols/shards/groups-check', 'quiz/exam',
];

/** At the end no core shall wait for a long one. */
function placeOf(file: string): number {
  const place = LONGEST.findIndex(name => file.endsWith(path.normalize(`/${name}.long.spec.ts`)));
  if (place >= 0) return place;
  return isLong(file) ? LONGEST.length : LONGEST.length + 1;
}

/** Files that took at least so long are named at the end, the longest first. */
const NAMED_FROM_S = 20;

/** A terminal rewrites one line of progress. A log gets a new line each time. */
const PROGRESS_EVERY_MS = process.stderr.isTTY ? 1_000 : 30_000;

/** A further file starts if this many cores were idle, on average, between two measurements. */
const IDLE_CORES_MIN = 0.25;
const MEASURE_EVERY_MS = 250;
/** Further files at a time. They need a limit, because a container may not use all idle cores. */
const FURTHER_FILES_MAX = 2;

/** A process that is spent must run no further file. */
type FromChild = SentTest | {readonly over: true; readonly isSpent: boolean};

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
  private readonly secondsByFile = new Map<string, number>();
  /** Processes between two files. They are used again, because V8 has optimized their code. */
  private readonly free: ChildProcess[] = [];
  private furtherFiles = 0;
  private measuring: NodeJS.Timeout | undefined;

  /** @param idleCores gives the mean number of idle cores since its previous call. */
  constructor(files: readonly string[], private readonly idleCores = idleCoresMeter()) {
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
    this.waiting.sort((a, b) => placeOf(a.file) - placeOf(b.file));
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
    const child = this.takeFree() ?? start();
    this.running.add(job.file);
    const beganMs = performance.now();
    const {tests, how, isSpent} = await run(child, job.file);
    this.secondsByFile.set(job.file, (performance.now() - beganMs) / 1000);
    job.done(how === null ? tests : [...tests, died(job.file, how)]);
    if (how === null && !isSpent) this.free.push(child);
    else dismiss(child);
    if (this.waiting.length === 0) this.free.splice(0).forEach(dismiss);
  }

  /** A process may have ended while it was free. */
  private takeFree(): ChildProcess | undefined {
    const child = this.free.pop();
    return child?.connected === false ? this.takeFree() : child;
  }

  /** The tests of one file after the other, as soon as they are over. */
  async* all(): AsyncGenerator<readonly PlainTest[]> {
    const showing = setInterval(() => this.show(), PROGRESS_EVERY_MS).unref();
    for (const result of this.results) yield await result;
    clearInterval(showing);
    process.stderr.write(longestFiles(this.secondsByFile).map(line => `${line}\n`).join(''));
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

/** For whoever wants the long run to be shorter. */
export function longestFiles(secondsByFile: ReadonlyMap<string, number>): readonly string[] {
  const named = [...secondsByFile].filter(([, seconds]) => seconds >= NAMED_FROM_S)
    .toSorted(([, a], [, b]) => b - a);
  return named.length === 0 ? [] : [
    'Files that took longest:',
    ...named.map(([file, seconds]) =>
      `${Math.round(seconds)} s`.padStart(8) + `  ${path.relative(root, file)}`),
  ];
}

/** The kit's tests make much garbage, so they get more room for new objects than a lab does. */
function start(): ChildProcess {
  return fork(path.join(__dirname, 'spec-process.js'), [], {
    execArgv: [...process.execArgv, '--max-semi-space-size=32'],
    stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
  });
}

function dismiss(child: ChildProcess): void {
  if (child.connected) child.disconnect();
}

/** Never rejects. `how` says how the process ended, if it did before the file was over. */
function run(
  child: ChildProcess, file: string,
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
    child.send({file});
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

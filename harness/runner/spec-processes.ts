/**
 * Runs the kit's own spec files in processes beside this one, so that long runs use every core.
 *
 * Promises: the tests of a file are told together, files in their order; a process that dies is a
 * failed test that names the file, and the others still run. Whoever watches sees how far it is.
 * Read next: spec-process.ts, the other side; cli/test.ts.
 */
import {fork} from 'node:child_process';
import type {ChildProcess} from 'node:child_process';
import path from 'node:path';
import {root} from '../host/register.js';
import type {PlainTest} from '../report/plain-test';
import {isLong, testedPart} from './spec-choice';
import type {SentTest} from './spec-process';

/** Files that take longest, by the list at the end of a whole run. */
export const LONGEST: readonly string[] = [
  'house/lint', 'mutants/mutants', 'scenario/repair', 'install/installed-kit', 'alternatives/kv',
  'alternatives/alternatives', 'grade/engine/one-score', 'handout/handout-command', 'quiz/exam',
  'grade/samples', 'alternatives/electives', 'course-folder/first-term', 'attacks/attacks',
  'grade/reports/html/browser', 'grade/run/command', 'cli/subject-elsewhere', 'runtime/supervision',
  'grade/run/one-submission', 'compatibility/results', 'search/mistakes', 'report/short-runs',
  'play/page', 'install/own-lab', 'picture/failure-page',
  'grade/reports/formats/gradescope-autograder', 'runtime/cluster-check',
  'protocols/shards/groups-check', 'mutants/slowest', 'mutants/slips', 'grade/run/large-class',
  'cli/test-command',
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

  constructor(files: readonly string[]) {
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
    for (let job = this.waiting.shift(); job !== undefined; job = this.waiting.shift()) {
      const child = start();
      let isAlive = true;
      for (let next: Job | undefined = job; next !== undefined; next = this.waiting.shift()) {
        this.running.add(next.file);
        const beganMs = performance.now();
        const {tests, how, isSpent} = await run(child, next.file);
        this.secondsByFile.set(next.file, (performance.now() - beganMs) / 1000);
        next.done(how === null ? tests : [...tests, died(next.file, how)]);
        isAlive = how === null;
        if (!isAlive || isSpent) break;
      }
      if (isAlive) child.disconnect();
    }
  }

  /** The tests of one file after the other, as soon as they are over. */
  async* all(): AsyncGenerator<readonly PlainTest[]> {
    const showing = setInterval(() => this.show(), PROGRESS_EVERY_MS).unref();
    for (const result of this.results) {
      const tests = await result;
      if (process.stderr.isTTY) process.stderr.write('\r\u001b[K');
      yield tests;
    }
    clearInterval(showing);
    process.stderr.write(longestFiles(this.secondsByFile).map(line => `${line}\n`).join(''));
  }

  private show(): void {
    const line = this.progress();
    process.stderr.write(process.stderr.isTTY
      ? `\r\u001b[K${line.slice(0, process.stderr.columns - 1)}` : `${line}\n`);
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

/**
 * Runs the program that was built from a package's tests.
 *
 * Promises: each test and seed gets its own process and folder. So a run is the same whether it is
 * alone or among others.
 * Read next: seeded-runs.ts.
 */
import {spawn, spawnSync} from 'node:child_process';
import {once} from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import {removeFolder, removeNow} from '../../../system/remove-folder.js';
import {WrongUse} from '../../../system/wrong-use';
import {escapeControls} from '../../../world/text-layout';
import type {LostTime} from './lost-time';

export const OUTPUT_FILE = 'output.txt';
const SPARE_SECONDS = 30;

export interface GoTestJob {
  readonly test: string;
  readonly seed: number;
}

/** A goroutine was held back. go/sim/delays.go describes the fields. */
export interface Delay {
  readonly place: number;
  readonly number: number;
  readonly atNs: number;
  readonly durationNs: number;
  readonly moment?: 'at' | 'after' | 'start';
  readonly frames?: readonly string[];
  readonly stopsAll?: boolean;
}

/** A run gets only these delays. From `reseedAtNs` on, its random choices come from `newSeed`. */
export interface Experiment {
  readonly delays: readonly Delay[];
  readonly reseedAtNs?: number;
  readonly newSeed?: number;
  /** A test that misses a deadline waits so much longer. See go/sim/patience.go. */
  readonly patienceNs?: number;
}

/** The program writes this as JSON. */
interface GoTestResult {
  readonly verdict: 'pass' | 'fail' | 'skip';
  readonly kind?: 'test' | 'panic' | 'deadlock' | 'hang' | 'exit' | 'flags' | 'kit';
  readonly message?: string;
  /** For example 'kvraft1/server.go:123'. */
  readonly place?: string;
  /** In virtual time. */
  readonly seconds: number;
  /** The test gave up waiting, and nothing else went wrong. */
  readonly missedDeadline?: boolean;
  /** The run's cost, which is the same on every machine. */
  readonly work?: number;
  /** Only a run with -describe has these. */
  readonly delays?: readonly Delay[];
}

export interface GoTestRun extends GoTestJob, GoTestResult {
  /** It holds OUTPUT_FILE, and the files that the test wrote. */
  readonly folder: string;
  /** A failed run has this if experiments have shown that it was only slow. */
  readonly lostTime?: LostTime;
  /** The test missed a deadline, and an experiment has shown that more time does not help. */
  readonly isStuck?: boolean;
}

export class TestProgram {
  /**
   * @param flags are those of `go test`, such as -run and -v.
   * @param ownFlags are those of the package.
   */
  constructor(
    private readonly file: string,
    private readonly flags: readonly string[],
    private readonly ownFlags: readonly string[],
    private readonly scratch: string,
  ) {}

  /** @throws WrongUse */
  listTests(): readonly string[] {
    const words = ['-list', ...this.flags, '--', ...this.ownFlags];
    const {status, stdout, stderr, error} =
      spawnSync(this.file, words, {cwd: this.scratch, encoding: 'utf8'});
    if (error !== undefined) throw error;
    if (status !== 0) throw new WrongUse(escapeControls(stderr.trim().split('\n')[0]!));
    // A package may print while it is initialized.
    return stdout.split(/\r?\n/).filter(line => /^Test\S*$/.test(line));
  }

  /** @throws WrongUse if the package refuses its flags. */
  async run(job: GoTestJob, signal: AbortSignal): Promise<GoTestRun> {
    const run = await this.start(job, [], signal);
    if (run.kind !== 'flags') return run;
    throw new WrongUse(`${escapeControls(run.message ?? '')}. See flotilla go-test --help`);
  }

  /** Runs a test again, and returns its result with all its delays. */
  async describe(job: GoTestJob, signal: AbortSignal): Promise<GoTestRun> {
    const run = await this.start(job, ['-describe'], signal);
    removeFolder(run.folder);
    return run;
  }

  /** Runs a failed test again with other delays. It is stopped if it takes far longer. */
  async repeat(failed: GoTestRun, experiment: Experiment, signal: AbortSignal): Promise<GoTestRun> {
    const file = path.join(this.scratch, 'experiment.json');
    fs.writeFileSync(file, JSON.stringify(experiment));
    const words = ['-experiment', file];
    const mayHaveTimedOut = failed.kind === 'hang' || failed.kind === 'deadlock';
    if (!mayHaveTimedOut) words.push('-timeout', `${2 * failed.seconds + SPARE_SECONDS}s`);
    const run = await this.start({test: failed.test, seed: failed.seed}, words, signal);
    removeFolder(run.folder);
    return run;
  }

  private async start(
    job: GoTestJob, extraFlags: readonly string[], signal: AbortSignal,
  ): Promise<GoTestRun> {
    const folder = fs.mkdtempSync(path.join(this.scratch, 'run-'));
    const resultFile = `${folder}.json`;
    const words = ['-test', job.test, '-seed', String(job.seed), '-result', resultFile];
    const output = fs.openSync(path.join(folder, OUTPUT_FILE), 'w');
    words.push(...this.flags, ...extraFlags, '--', ...this.ownFlags);
    const child = spawn(this.file, words, {cwd: folder, stdio: ['ignore', output, output], signal});
    fs.closeSync(output);
    await once(child, 'exit');
    const ending = child.signalCode ?? `exit code ${child.exitCode}`;
    return {...job, folder, ...takeResult(resultFile, ending)};
  }
}

/** Go's runtime ends a program at once if its stack overflows, or the memory is used up. */
function takeResult(file: string, ending: string): GoTestResult {
  const text = fs.existsSync(file) ? fs.readFileSync(file, 'utf8') : '';
  removeNow(file);
  if (text !== '') return JSON.parse(text) as GoTestResult;
  return {verdict: 'fail', kind: 'exit', message: `the program ended with ${ending}`, seconds: 0};
}

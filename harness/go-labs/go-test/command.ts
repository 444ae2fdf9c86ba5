/**
 * `flotilla go-test`: runs the tests of a checkout of the Go labs under the kit's scheduler.
 *
 * Promises: it writes only into the kit's build folder. Ctrl-C still lists the failures so far.
 * Read next: labs/12-own-raft/go-test.md; seeded-runs.ts.
 */
import {setMaxListeners} from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {EXIT} from '../../cli/exit-codes';
import {leave, print} from '../../cli/leave';
import {wholeNumber} from '../../cli/options';
import {buildFolder} from '../../host/folders.js';
import {hexDigest} from '../../host/surroundings';
import {buildGoTests} from '../../programs/go-labs-build';
import {progress} from '../../system/progress';
import {removeFolder} from '../../system/remove-folder.js';
import {WrongUse} from '../../system/wrong-use';
import {describeDelays} from './delay-lines';
import {failureGroupLines, failureReason, groupFailures} from './failure-groups';
import {findNeededDelays} from './needed-delays';
import {cleanHuntLines} from './next-steps';
import {runAllSeeds} from './seeded-runs';
import type {SeededRuns} from './seeded-runs';
import {programFlags, readAskedTests, readSeeds} from './test-flags';
import type {AskedTests, GoTestOptions} from './test-flags';
import {TestOutput} from './test-output';
import {TestProgram} from './test-program';
import type {GoTestRun} from './test-program';
import {expectTestedPackage} from './tested-package';

const JOBS_MAX = 1024;
const RUNS_FOLDER = path.join(buildFolder, 'go-test');
/** The experiments take some dozen runs, so only the most frequent failures get them. */
const EXPLAINED_GROUPS_MAX = 3;

export async function goTestCommand(
  firstWord: string, otherWords: readonly string[], options: GoTestOptions,
): Promise<void> {
  const asked = readAskedTests([firstWord, ...otherWords], options);
  const {packageFolder} = asked;
  const seeds = readSeeds(options);
  const jobs = wholeNumber(options.jobs ?? `${os.availableParallelism()}`, '--jobs', 1, JOBS_MAX);
  expectTestedPackage(packageFolder);

  fs.mkdirSync(RUNS_FOLDER, {recursive: true});
  const scratch = fs.mkdtempSync(path.join(RUNS_FOLDER, 'running-'));
  const interruption = stopAtExit();
  process.on('exit', () => removeFolder(scratch));
  const file = path.join(scratch, 'tests.exe');
  buildGoTests(packageFolder, file);
  const program = new TestProgram(file, programFlags(options), asked.ownFlags, scratch);
  const tests = chooseTests(program, options);
  // Two checkouts may have packages of the same name.
  const mark = hexDigest('sha1', [packageFolder]).slice(0, 6);
  const keptFolder = path.join(RUNS_FOLDER, `${path.basename(packageFolder)}-${mark}`);
  const output = new TestOutput({...asked, tests, seeds, keptFolder});

  const hunt = new AbortController();
  interruption.addEventListener('abort', () => hunt.abort());
  setMaxListeners(JOBS_MAX, hunt.signal);
  await unlessAborted(hunt.signal, runAllSeeds(withProgress({
    tests, seeds, jobs,
    run: job => program.run(job, hunt.signal),
    async report(run) {
      hunt.signal.throwIfAborted();
      if (run.kind === 'kit') throw new Error(`${run.test}, seed ${run.seed}: ${run.message}`);
      await output.add(run);
      if (options.failfast === true && run.verdict === 'fail') hunt.abort();
    },
  })));
  progress.hide();
  output.printSummary();
  await printFailures(output.failures, asked, {program, signal: interruption});
  if (interruption.aborted) return leave(EXIT.interrupted);
  const isClean = output.failures.length === 0;
  const isReplay = options.seed !== undefined && seeds.length === 1;
  if (isClean && !isReplay) print(...cleanHuntLines(asked, seeds));
  await leave(isClean ? EXIT.passed : EXIT.failed);
}

interface Runner {
  readonly program: TestProgram;
  readonly signal: AbortSignal;
}

async function printFailures(
  failures: readonly GoTestRun[], asked: AskedTests, runner: Runner,
): Promise<void> {
  const {signal} = runner;
  for (const [position, runs] of groupFailures(failures).entries()) {
    // The delays of kit 0.4.0 cannot be switched off one by one.
    const explains = asked.options.kit === undefined;
    const isInTime = position < EXPLAINED_GROUPS_MAX && !signal.aborted;
    const lines = explains && isInTime
      ? await unlessAborted(signal, explainDelays(runs[0]!, runner)) : undefined;
    progress.hide();
    const otherwise = explains ? ['The Repeat command finds out whether it needs any.'] : [];
    print(...failureGroupLines(runs, asked, lines ?? otherwise));
  }
}

/** Returns no line if the run ends without a result, or does not repeat. */
async function explainDelays(
  failed: GoTestRun, {program, signal}: Runner,
): Promise<readonly string[]> {
  const isSame = (run: GoTestRun): boolean =>
    run.verdict === 'fail' && failureReason(run) === failureReason(failed);
  progress.show(`Finding the delays that ${failed.test} needs to fail (Ctrl-C skips this)`);
  const described = await program.describe({test: failed.test, seed: failed.seed}, signal);
  const {delays = [], work} = described;
  if (work === undefined || !isSame(described)) return [];
  return describeDelays(await findNeededDelays({
    delays, work,
    failsAgain: async experiment => isSame(await program.repeat(failed, experiment, signal)),
  }));
}

async function unlessAborted<Result>(
  signal: AbortSignal, work: Promise<Result>,
): Promise<Result | undefined> {
  try {
    return await work;
  } catch (error) {
    if (!signal.aborted) throw error;
    return undefined;
  }
}

/** @throws WrongUse if there is none. */
function chooseTests(program: TestProgram, options: GoTestOptions): readonly string[] {
  const {run, skip, test} = options;
  const tests = program.listTests().filter(name => test === undefined || name === test);
  if (tests.length > 0) return tests;
  if (test !== undefined) {
    throw new WrongUse(`there is no test "${test}". -run takes a part of a name`);
  }
  if (run !== undefined) throw new WrongUse(`no test matches --run "${run}"`);
  throw new WrongUse(skip === undefined ? 'the package has no tests' : '-skip leaves no test');
}

/** No test's process may outlive the command. */
function stopAtExit(): AbortSignal {
  const stopper = new AbortController();
  for (const event of ['SIGINT', 'SIGTERM', 'SIGHUP', 'exit']) {
    process.on(event, () => stopper.abort());
  }
  return stopper.signal;
}

function withProgress(runs: SeededRuns): SeededRuns {
  const total = runs.tests.length * runs.seeds.length;
  let done = 0;
  let failed = 0;
  return {
    ...runs,
    async run(job) {
      progress.show(`${done} of ${total} runs, ${failed} failed: ${job.test}, seed ${job.seed}`);
      const run = await runs.run(job);
      done++;
      if (run.verdict === 'fail') failed++;
      return run;
    },
  };
}

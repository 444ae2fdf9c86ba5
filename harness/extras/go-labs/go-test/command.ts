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
import {EXIT} from '../../../cli/exit-codes';
import {leave, print} from '../../../cli/leave';
import {wholeNumber} from '../../../cli/options';
import {buildFolder} from '../../../host/folders.js';
import {hexDigest} from '../../../host/surroundings';
import {buildGoTests} from '../../../scenario/programs/go-labs-build';
import {progress} from '../../../system/progress';
import {removeFolder} from '../../../system/remove-folder.js';
import {WrongUse} from '../../../system/wrong-use';
import {describeDelays, describeSlowRun} from './delay-lines';
import {failureGroupLines, groupFailures} from './failure-groups';
import {findNeededDelays} from './needed-delays';
import {cleanHuntLines} from './next-steps';
import {prepareReruns} from './reruns';
import {runAllSeeds} from './seeded-runs';
import type {SeededRuns} from './seeded-runs';
import {SlowRunFinder} from './slow-runs';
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
  const slowRuns = makeSlowRunFinder(options, {program, signal: hunt.signal});
  await unlessAborted(hunt.signal, runAllSeeds(withProgress({
    tests, seeds, jobs,
    run: job => program.run(job, hunt.signal),
    async report(run) {
      hunt.signal.throwIfAborted();
      if (run.kind === 'kit') throw new Error(`${run.test}, seed ${run.seed}: ${run.message}`);
      await output.add(await slowRuns.examine(run));
      if (options.failfast === true && run.verdict === 'fail') hunt.abort();
    },
  }, output)));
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

/** The delays of kit 0.4.0 cannot be switched off one by one. */
function allowsExperiments({kit}: GoTestOptions): boolean {
  return kit === undefined;
}

function makeSlowRunFinder(options: GoTestOptions, {program, signal}: Runner): SlowRunFinder {
  return new SlowRunFinder(async run => {
    if (!allowsExperiments(options)) return undefined;
    progress.show(`Finding out whether ${run.test}, seed ${run.seed}, was only slow`);
    return prepareReruns(run, program, signal);
  });
}

async function printFailures(
  failures: readonly GoTestRun[], asked: AskedTests, runner: Runner,
): Promise<void> {
  const {signal} = runner;
  for (const [position, runs] of groupFailures(failures).entries()) {
    const first = runs[0]!;
    let lines: readonly string[] | undefined;
    if (first.lostTime !== undefined) {
      lines = describeSlowRun(first.lostTime, first.seconds);
    } else if (!allowsExperiments(asked.options)) {
      lines = [];
    } else if (position < EXPLAINED_GROUPS_MAX && !signal.aborted) {
      lines = await unlessAborted(signal, explainDelays(first, runner));
    }
    progress.hide();
    lines ??= ['The Repeat command finds out whether it needs any.'];
    print(...failureGroupLines(runs, asked, lines));
  }
}

/** Returns no line if the run ends without a result, or does not repeat. */
async function explainDelays(
  failed: GoTestRun, {program, signal}: Runner,
): Promise<readonly string[]> {
  progress.show(`Finding the delays that ${failed.test} needs to fail (Ctrl-C skips this)`);
  const run = await prepareReruns(failed, program, signal);
  return run === undefined ? [] : describeDelays(await findNeededDelays(run, failed), failed);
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

function withProgress(runs: SeededRuns, output: TestOutput): SeededRuns {
  const total = runs.tests.length * runs.seeds.length;
  let done = 0;
  return {
    ...runs,
    async run(job) {
      const counts = `${done} of ${total} runs, ${output.countFailures()}`;
      progress.show(`${counts}: ${job.test}, seed ${job.seed}`);
      const run = await runs.run(job);
      done++;
      return run;
    },
  };
}

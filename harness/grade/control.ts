/**
 * The control: the grader grades two submissions whose results are known, before any student's.
 *
 * The reference must pass a few short tests, and the untouched skeleton must not. Both go through
 * the same intake, compiler, sandbox and loader as a student's files.
 * Promises: no verdict comes from the cache, and none goes into it.
 * Read next: control-tests.ts; gradebook/grading/class-control.ts and
 * gradebook/grading/one-submission.ts, which ask for the control.
 */
import fs from 'node:fs';
import path from 'node:path';
import {definedFields} from '../host/json';
import {root} from '../host/register.js';
import {testsCode} from '../scenario/definition';
import type {ScenarioDefinition} from '../scenario/definition';
import {allLabs, labNumbered} from '../scenario/labs';
import type {Lab} from '../scenario/labs';
import {ERROR_OF_TEST} from '../scenario/errors/test-error';
import {listFilesDeep} from '../system/folder-entries';
import {removeFolder} from '../system/remove-folder.js';
import {writeFilesInto} from '../system/write-files';
import type {Submission} from './intake/submission';
import type {LabFound, ScenarioFound, SubmissionFound} from './model/found';
import {belongsToLab} from './model/lab-files';
import {DEFAULT_POLICY} from './model/policy';
import type {Policy} from './model/policy';
import {isAsGiven} from './model/untouched';
import {ControlFailed, CONTROLS} from './control-result';
import type {Control} from './control-result';
import {controlTests, onOneBrokenImplementation, testsOfKit} from './control-tests';
import {findIn} from './engine/grade-submission';
import type {GradingOptions} from './engine/grade-submission';
import {withUsedLabs} from './engine/stand-ins';
import {FailedStart} from './sandbox/failed-start';
import type {Sandbox} from './sandbox/sandbox';

/** A grader that goes lab by lab may have little memory, so its control takes the same order. */
interface ControlOptions
  extends Pick<GradingOptions, 'labs' | 'workFolder' | 'sandbox' | 'kit' | 'order'> {
  readonly furtherTests?: readonly ScenarioDefinition[];
}

const POLICY: Policy = {
  ...DEFAULT_POLICY, seeds: 1, standIns: false,
  hiddenSeeds: {...DEFAULT_POLICY.hiddenSeeds, count: 0},
};
/** The reason for an error names its place: '… (skeleton/log.ts:12)'. */
const STUDENTS_FILE = /\bskeleton\/\S/;
/** All other causes of a failure mean that a process has died or has not repeated itself. */
const PLAIN_CAUSES: ReadonlySet<string> = new Set(['rule', 'fault', 'grader']);

/** Returns what is wrong with the result, or undefined if it is as expected. */
export async function runControl(
  sandbox: Sandbox, control: Control, options: ControlOptions,
): Promise<string | undefined> {
  const {furtherTests = []} = options;
  const tests = [...controlTests(options.labs), ...furtherTests];
  if (tests.length === 0) return undefined;
  const labs = allLabs().filter(({number}) => tests.some(({lab}) => lab === number));
  const folder = fs.mkdtempSync(path.join(options.workFolder, 'control-'));
  try {
    writeFilesInto(folder, controlFiles(control, labs));
    const found = await findIn(sandbox, {name: control, path: folder}, {
      labs, policy: POLICY, only: tests.map(({name}) => name),
      workFolder: options.workFolder, sandbox: options.sandbox, isKitCode: true,
      // A doubtful failure of a student's own tests may come from any implementation.
      ...furtherTests.every(testsCode) ? {wrapServedTests: onOneBrokenImplementation} : {},
      ...definedFields({kit: options.kit, order: options.order}),
    });
    return control === 'reference' ? judgeReference(found, tests) : judgeSkeleton(found, tests);
  } catch (error) {
    if (error instanceof FailedStart) return error.message;
    throw error;
  } finally {
    removeFolder(folder);
  }
}

/** Runs both controls, one after the other. @throws ControlFailed */
export async function expectControls(sandbox: Sandbox, options: ControlOptions): Promise<void> {
  for (const control of CONTROLS) {
    const problem = await runControl(sandbox, control, options);
    if (problem !== undefined) throw new ControlFailed(problem);
    await sandbox.clear();
  }
}

/**
 * Grades a submission. If a failure may be the kit's, the reference runs the control again, and
 * that test. The sandbox may have broken since the run began, or in a place that no control visits.
 *
 * @throws ControlFailed
 */
export async function findWithControl(
  sandbox: Sandbox, submission: Submission, options: GradingOptions,
): Promise<SubmissionFound> {
  const found = await findIn(sandbox, submission, options).catch(blameGrader);
  found.labs.forEach(expectWorkingTests);
  const furtherTests = found.labs.flatMap(firstDoubtfulTests);
  if (furtherTests.length === 0 && !sandbox.hadSilentEnd) return found;
  await sandbox.clear();
  const problem = await runControl(sandbox, 'reference', {...options, furtherTests});
  if (problem !== undefined) throw new ControlFailed(problem);
  return found;
}

function blameGrader(error: unknown): never {
  throw error instanceof FailedStart ? new ControlFailed(error.message) : error;
}

/** The reference has already failed such a test, on the same seed. @throws ControlFailed */
function expectWorkingTests({lab, scenarios}: LabFound): void {
  for (const test of scenarios) {
    const run = [test, test.stoodIn].find(found => found?.rule === ERROR_OF_TEST);
    if (run?.cause !== 'grader') continue;
    if (!testsOfKit(labNumbered(lab)!).some(({name}) => name === test.name)) continue;
    const problem = `the kit's own solution fails the test ${lab}-${test.name} (${run.reason})`;
    throw new ControlFailed(problem, {isOfTest: true});
  }
}

/** A student's own tests meet other files of the kit than their code does, so both kinds count. */
function firstDoubtfulTests({lab, scenarios}: LabFound): readonly ScenarioDefinition[] {
  const names = scenarios.filter(isDoubtful).map(({name}) => name);
  const doubtful = testsOfKit(labNumbered(lab)!).filter(({name}) => names.includes(name));
  const firstOfEachKind = [doubtful.find(testsCode), doubtful.find(test => !testsCode(test))];
  return firstOfEachKind.filter(test => test !== undefined);
}

/** A process has died, or an error has no place in the student's files. */
function isDoubtful({cause, reason = '', stoodIn}: ScenarioFound): boolean {
  if (cause === 'fault') return !STUDENTS_FILE.test(reason);
  return [cause, stoodIn?.cause].some(some => some !== undefined && !PLAIN_CAUSES.has(some));
}

/** Files of other labs are left out, because compiling them would only take time. */
function controlFiles(control: Control, labs: readonly Lab[]): ReadonlyMap<string, Buffer> {
  const used = withUsedLabs(labs);
  const files = new Map<string, Buffer>();
  for (const file of listFilesDeep(path.join(root, control))) {
    const name = file.replaceAll(path.sep, '/');
    const owner = allLabs().find(lab => belongsToLab(lab, name));
    if (!name.endsWith('.ts') || owner !== undefined && !used.includes(owner)) continue;
    const text = fs.readFileSync(path.join(root, control, file));
    // An instructor may have solved a lab in the kit's own skeleton.
    const isSolved = control === 'skeleton' && owner !== undefined && !isAsGiven(name, text);
    files.set(name, isSolved ? Buffer.from('export {};\n') : text);
  }
  return files;
}

function judgeReference(
  found: SubmissionFound, tests: readonly ScenarioDefinition[],
): string | undefined {
  if (found.refused !== undefined) return `the kit's own solution is refused (${found.refused})`;
  for (const test of tests) {
    const {verdict, reason = 'it did not run'} = resultOfTest(found, test) ?? {};
    if (verdict === 'passed') continue;
    return `the kit's own solution fails the test ${test.lab}-${test.name} (${reason})`;
  }
  const [typeError] = found.typeErrors;
  return typeError && `the kit's own solution gets a type error (${typeError})`;
}

function judgeSkeleton(
  found: SubmissionFound, tests: readonly ScenarioDefinition[],
): string | undefined {
  if (found.refused !== undefined) return `the untouched skeleton is refused (${found.refused})`;
  const passesAll = tests.every(test => resultOfTest(found, test)?.verdict === 'passed');
  return passesAll ? 'the untouched skeleton passes tests that it should fail' : undefined;
}

function resultOfTest(found: SubmissionFound, test: ScenarioDefinition): ScenarioFound | undefined {
  return found.labs.find(({lab}) => lab === test.lab)?.scenarios
    .find(({name}) => name === test.name);
}

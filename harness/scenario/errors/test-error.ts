/**
 * Reports an error in a test of a lab or a course, with the test's file.
 *
 * Promises: such a failure has the kind 'kit', so it names no suspect and the grader flags it.
 * Read next: test-control.ts; own-test-error.ts, for a test that a student wrote.
 */
import {parseStack} from '../../host/stack-frames';
import {kitModules, path, root, scripts} from '../../host/surroundings';
import {WrongUse} from '../../system/wrong-use';
import type {FailureParts, RuleId} from '../../world/lab-failure';
import {courseTestName} from '../course/course-tests';
import type {ScenarioDefinition} from '../definition';

export const ERROR_OF_TEST: RuleId = 'error-of-the-test';
export const TEST_STOPPED: RuleId = 'test-runs-to-its-end';
/** This finds the two messages below in a text that a worker of the grader has sent. */
export const BROKEN_TEST = /The test itself failed in |\btests\/\S+ cannot be loaded: /;
const REMEDY = 'Correct or remove the file. If it loaded before you updated the kit, read ' +
  '"To upgrade" in the kit\'s CHANGELOG.md.';

export function partsOfTestError(place: string, problem: string): FailureParts {
  return {
    kind: 'kit', rule: ERROR_OF_TEST, form: place, namesItsMistake: true, code: [],
    claim: `The test itself failed in ${place}, so it has not judged your code: ${problem}`,
  };
}

/** Returns undefined if nothing points to the test. */
export function locateTestError(
  {courseFile}: ScenarioDefinition, error: unknown, specFile = '',
): FailureParts['testError'] {
  // In the site's bundle a stack names no file.
  const isBundled = kitModules.ofNode === undefined;
  const knownFile = isBundled ? nameTestCode(specFile) : undefined;
  const place = findTestLine(error) ?? (courseFile && `tests/${courseFile}`) ?? knownFile;
  return place === undefined ? undefined : {file: place, problem: readProblem(error)};
}

/** Names the test that does not load. An error of the system is returned as it is. */
export function blameUnloadedTest(error: unknown, specFile: string): unknown {
  const spec = nameTestCode(specFile);
  // An example of a unit test imports the student's files.
  if (spec === undefined || !spec.endsWith('.spec.ts') || error instanceof WrongUse) return error;
  const {requireStack: [importer] = [], syscall} =
    Object(error) as {requireStack?: readonly string[]; syscall?: string};
  const place = (importer && nameTestCode(importer)) ?? findTestLine(error);
  const isOfCourse = courseTestName(specFile) !== undefined;
  if (!isOfCourse && syscall !== undefined) return error;
  const owner = isOfCourse ? 'the course\'s' : 'the test file';
  const where = place === undefined || place === spec ? '' : `${place}: `;
  const problem = `${where}${readProblem(error)}`.replace(/\.$/, '');
  return new WrongUse(`${owner} ${spec} cannot be loaded: ${problem}. ${REMEDY}`);
}

/** Returns a path such as 'tests/1-log/a.ts', or undefined for a file of no lab and no course. */
export function nameTestCode(file: string): string | undefined {
  const inCourse = courseTestName(file);
  if (inCourse !== undefined) return `tests/${inCourse}`;
  const name = path.relative(root, file).replaceAll(path.sep, '/');
  return /^tests\/(?!kit\/)/.test(name) ? name : undefined;
}

/** The outermost file counts, because a helper throws if the test calls it wrongly. */
function findTestLine(error: unknown): string | undefined {
  if (!(error instanceof Error)) return undefined;
  let found: {readonly name: string; readonly line: number} | undefined;
  const frames = parseStack(scripts.mapStack(error.stack ?? ''));
  for (const {functionName, isAwaiting, file, line} of frames) {
    // A test beyond such a frame has only waited for the code that threw, or has only imported it.
    if (isAwaiting || functionName === 'loadTypeScript') break;
    const name = nameTestCode(file);
    if (name !== undefined && name !== found?.name) found = {name, line};
  }
  return found && `${found.name}:${found.line}`;
}

function readProblem(error: unknown): string {
  const message = error instanceof Error ? error.message : String(error);
  const lines = message.replace(/\u001b\[[\d;]*m/g, '').split('\n');
  return lines.find(line => /error TS\d/.test(line)) ?? lines[0]!;
}

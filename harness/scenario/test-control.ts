/**
 * Decides whether an error is the test's or the student's, by running the test on the reference.
 *
 * Promises: a verdict never changes. No test is blamed unless the reference fails it too.
 * Read next: test-error.ts; host/test-imports.js.
 */
import {kitModules} from '../host/surroundings';
import type {FailureParts, RuleId} from '../world/lab-failure';
import {testsCode} from './definition';
import type {ScenarioDefinition} from './definition';
import {ERROR_RULES, MISSING_FILE} from './fault-watch';
import {registry} from './registry';
import {findReference} from './subject';
import type {Subject} from './subject';
import {TEST_STOPPED, nameTestCode, partsOfTestError} from './test-error';

type Control = Promise<FailureParts | undefined>;

interface FailedTest {
  readonly definition: ScenarioDefinition;
  readonly subject: Subject;
  readonly seed: number;
  readonly runOn: (test: ScenarioDefinition, reference: Subject) => Control;
}

/** The diagnosis repeats a failed test many times, and this work is needed only once. */
interface KnownOfTest {
  readonly missingName: string | undefined;
  readonly controlsBySeed: Map<number, Control>;
}

const knownByTest = new WeakMap<ScenarioDefinition, KnownOfTest>();

/** Returns `parts` itself if it needs no other words. */
export async function assignBlame(parts: FailureParts, failed: FailedTest): Promise<FailureParts> {
  const {test, file, isDirect} = registry.findSource(failed.definition) ?? {};
  const place = parts.testError?.file ?? (file && nameTestCode(file));
  if (test === undefined || place === undefined) return parts;
  const {missingName, controlsBySeed} = recall(test, file);
  const isInDoubt = missingName !== undefined || isOutsideStudentsCode(parts, failed);
  // A direct test calls the student's functions itself, so its arguments can make them throw.
  if (!isInDoubt && !(isDirect && isError(parts.rule))) return parts;

  const reference = findReference();
  if (reference === undefined) {
    // A site is built only if the reference passes its direct tests.
    const isProved = isDirect && kitModules.ofNode === undefined;
    if (!isInDoubt || isProved || parts.rule === MISSING_FILE) return parts;
    return blameNobody(parts, place, describeProblem(parts, missingName));
  }
  const running = controlsBySeed.get(failed.seed) ?? failed.runOn(test, reference);
  controlsBySeed.set(failed.seed, running);
  const control = await running;
  if (control === undefined) return blameStudent(parts);
  const problem = `the kit's own solution fails it too. ${describeProblem(control, missingName)}`;
  return {
    ...partsOfTestError(control.testError?.file ?? place, problem),
    // The test may have called a faulty function of the kit.
    ...parts.kind === 'kit' && {stack: parts.stack ?? []},
  };
}

function recall(test: ScenarioDefinition, file: string | undefined): KnownOfTest {
  const known = knownByTest.get(test) ?? {
    missingName: file && kitModules.findMissingName?.(file, nameTestCode),
    controlsBySeed: new Map<number, Control>(),
  };
  knownByTest.set(test, known);
  return known;
}

function isError(rule: RuleId | undefined): boolean {
  return rule !== undefined && ERROR_RULES.includes(rule);
}

function isOutsideStudentsCode(parts: FailureParts, {definition, subject}: FailedTest): boolean {
  const {testError, rule, stack = [], brokenFile} = parts;
  if (testError !== undefined) return true;
  const showsFrames = subject.program === undefined && subject.isUnreadable !== true;
  const hasPlace = stack.length > 0 || brokenFile !== undefined;
  return isError(rule) && testsCode(definition) && showsFrames && !hasPlace;
}

/** A fault's claim ends with a rule for students, and calls all code in the box theirs. */
function describeProblem(parts: FailureParts, missingName: string | undefined): string {
  const {testError, rule, claim} = parts;
  const fact = !isError(rule) ? claim : claim.replace(/ — .*$/s, '');
  const problem = (testError?.problem ?? fact)
    .replace('Your code', 'The run')
    .replace('your code', 'the run')
    .replace(/\.?$/, '.');
  return missingName === undefined ? problem : `${problem} Note that ${missingName}.`;
}

function blameStudent(parts: FailureParts): FailureParts {
  const {testError, stack: [innermost = ''] = []} = parts;
  // The kit's own checks must not throw, whatever the code does.
  if (testError === undefined || /\bharness[\\/]/.test(innermost)) return parts;
  const {file, problem} = testError;
  return {
    kind: 'contract', rule: TEST_STOPPED, form: file, namesItsMistake: true, code: [],
    claim: `The test passes on the kit's own solution, but with your code it threw in ${file} — ` +
      problem.replace(/\.?$/, '.'),
    hint: 'Does your code throw there, or return a value that the test does not expect?',
  };
}

function blameNobody({facts = []}: FailureParts, place: string, problem: string): FailureParts {
  return {
    kind: 'contract', rule: TEST_STOPPED, form: place, namesItsMistake: true, code: [], facts,
    claim: `The kit cannot tell whether the mistake is in your code or in ${place} — this copy ` +
      `has no solution to try the test on. ${problem}`,
  };
}

/**
 * Decides whether an error is the test's or the student's, by running the test on the reference.
 *
 * Promises: a verdict never changes. No test is blamed unless the reference fails it too.
 * Read next: test-error.ts; host/test-imports.js.
 */
import {kitModules} from '../../host/surroundings';
import type {FailureParts, RuleId} from '../../world/lab-failure';
import {testsCode} from '../definition';
import type {ScenarioDefinition} from '../definition';
import {ERROR_RULES, MISSING_FILE} from './fault-watch';
import {registry} from '../registry';
import {findReference} from '../subject';
import type {Subject} from '../subject';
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

const BUILT_IN_FRAME = /\(<anonymous>\)|\bnode:/;

const knownByTest = new WeakMap<ScenarioDefinition, KnownOfTest>();

/** Returns `parts` itself if it needs no other words. */
export async function assignBlame(parts: FailureParts, failed: FailedTest): Promise<FailureParts> {
  const {test, file, isDirect} = registry.findSource(failed.definition) ?? {};
  const place = parts.testError?.file ?? (file && nameTestCode(file));
  if (test === undefined || place === undefined) return parts;
  const {missingName, controlsBySeed} = recall(test, file);
  const lacksName = missingName !== undefined;
  const isInDoubt = lacksName || isOutsideStudentsCode(parts, failed);
  // A direct test calls the student's functions itself, so its arguments can make them throw.
  if (!isInDoubt && !(isDirect && isError(parts.rule))) return parts;

  const reference = findReference();
  if (reference === undefined) {
    // A site is built only if the reference passes its direct tests.
    const isProved = isDirect && kitModules.ofNode === undefined;
    if (!isInDoubt || isProved || parts.rule === MISSING_FILE) return parts;
    if (!lacksName && parts.testError === undefined) return addDoubt(parts, place);
    const problem = describeProblem(parts, missingName);
    return blameNobody(parts, place, `this copy has no solution to try the test on. ${problem}`);
  }
  // The reference cannot be its own control for an error in one of its lines.
  const {folder, overlay} = failed.subject;
  if (!isInDoubt && folder === reference.folder && overlay === undefined) return parts;
  const running = controlsBySeed.get(failed.seed) ?? failed.runOn(test, reference);
  controlsBySeed.set(failed.seed, running);
  const control = await running;
  if (control === undefined) return describePassedControl(parts);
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

/** A scenario that throws may be wrong, because correct code can differ from the reference. */
function describePassedControl(parts: FailureParts): FailureParts {
  const {testError, stack = []} = parts;
  const innermost = stack.find(frame => !BUILT_IN_FRAME.test(frame)) ?? '';
  // The kit's own checks must not throw, whatever the code does.
  if (testError === undefined || /\bharness[\\/]/.test(innermost)) return parts;
  const problem = describeProblem(parts, undefined);
  return blameNobody(parts, testError.file,
    `the test passes on the kit's own solution, but it threw with your code. ${problem}`);
}

/** A wrong value of the student's often ends like this, so the failure keeps its diagnosis. */
function addDoubt(parts: FailureParts, place: string): FailureParts {
  const doubt = `This error names no line of yours, so the mistake could also be in ${place}.`;
  return {...parts, claim: `${parts.claim} ${doubt}`};
}

/** The grader flags a failure of this kind. */
function blameNobody({facts = []}: FailureParts, place: string, reason: string): FailureParts {
  return {
    kind: 'kit', rule: TEST_STOPPED, form: place, namesItsMistake: true, code: [], facts,
    claim: `The kit cannot tell whether the mistake is in your code or in ${place} — ${reason}`,
  };
}

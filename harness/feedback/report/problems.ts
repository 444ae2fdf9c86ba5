/**
 * Groups failures into problems, and sorts these.
 *
 * A problem is the failures of one lab that broke the same rule in the same form.
 * Promises: it compares ids, and reads no sentence.
 * Read next: order-of-problems.ts; problem-lines.ts; scenario/protection.ts.
 */
import {endedInTimeout} from '../../scenario/errors/loops';
import type {ScenarioResult} from '../../scenario/outcome';
import {protectedBy} from '../../scenario/protection';
import {formOf, ruleOf} from '../../world/broken-rule';
import type {FailureParts, Protection} from '../../world/lab-failure';
import {sortFailures, withWidestCrashFirst} from './order-of-problems';

type ProblemHarm = 'data' | 'crash' | 'progress' | 'nothing';

/** A rule with more forms than this has one for each value, so its forms are not told apart. */
const FORMS_MAX = 2;
/** Tests of a single object catch its exceptions themselves, and report these rules. */
const RULES_OF_EXCEPTIONS = /-throws?-nothing$/;

/** The facts about a failure that decide which problem it belongs to, and its place. */
export interface Symptom {
  /** Failures are kept apart if this differs: '5', or '7a' where each part counts by itself. */
  readonly lab: string;
  readonly rule: string;
  readonly form: string;
  readonly harm: ProblemHarm;
  readonly isDirect?: boolean;
  /** True if the test was stopped by its set-up or by the clock. */
  readonly isStopped?: boolean;
  /** Only a test of one function or object has it. A cluster can fail for any step's mistake. */
  readonly step?: {readonly lab: number; readonly partIndex: number; readonly number: number};
  /** True if the test's step may stay open, and a later lab fails too. */
  readonly canWait?: boolean;
}

export interface Problem<Failure = ScenarioResult> {
  readonly harm: ProblemHarm;
  /** The first of them is the one to tell. */
  readonly failures: readonly [Failure, ...Failure[]];
}

/** @param failures in the order of their tests. */
export function groupIntoProblems<Failure>(
  failures: readonly Failure[], symptomOf: (failure: Failure) => Symptom,
): readonly Problem<Failure>[] {
  const sorted = sortFailures(failures, symptomOf);
  const groupsByRule = Map.groupBy(sorted, failure => {
    const {lab, rule, harm} = symptomOf(failure);
    return `${lab} ${rule} ${harm}`;
  });
  const groups = [...groupsByRule.values()].flatMap(group => {
    const groupsByForm = Map.groupBy(group, failure => symptomOf(failure).form);
    const isDirect = symptomOf(group[0]!).isDirect === true;
    return groupsByForm.size > FORMS_MAX && !isDirect ? [group] : [...groupsByForm.values()];
  }) as [Failure, ...Failure[]][];
  return groups.sort(([a], [b]) => sorted.indexOf(a) - sorted.indexOf(b))
    .map(group => ({harm: symptomOf(group[0]).harm, failures: group}));
}

/** The problems of a run. Results that did not fail are ignored. */
export function findProblems(
  results: readonly ScenarioResult[],
  symptomOf: (failure: ScenarioResult) => Symptom = resultSymptom,
): readonly Problem[] {
  const failures = results.filter(({verdict}) => verdict === 'failed');
  return withWidestCrashFirst(groupIntoProblems(failures, symptomOf));
}

/** A result does not know its step. progress/test-steps.ts adds that. */
export function resultSymptom({lab, shown}: Pick<ScenarioResult, 'lab' | 'shown'>): Symptom {
  const symptom = failureSymptom(String(lab), shown.failure!.parts);
  return endedInTimeout(shown) ? {...symptom, isStopped: true} : symptom;
}

function failureSymptom(lab: string, parts: FailureParts): Symptom {
  const rule = ruleOf(parts);
  const harm = rankHarm(protectedBy(parts), {rule, hasStopped: parts.cause !== undefined});
  // An exception is known by its line, whichever call led there.
  const thrownAt = harm === 'crash' ? parts.stack?.[0] : undefined;
  return {
    lab, rule, harm, form: thrownAt ?? formOf(parts), isDirect: parts.isDirect === true,
    isStopped: parts.isInSetUp === true || parts.cause === 'time',
  };
}

/** Code that throws or loops is worse than other ways to make no progress. */
export function rankHarm(
  protection: Protection, {rule, hasStopped}: {readonly rule: string; readonly hasStopped: boolean},
): ProblemHarm {
  if (protection !== 'progress') return protection;
  return hasStopped || RULES_OF_EXCEPTIONS.test(rule) ? 'crash' : 'progress';
}

/**
 * Groups failures into problems, and puts the worst problem first.
 *
 * A problem is the failures of one lab that broke the same rule in the same form. A direct test's
 * failure comes first, because it needs no guess and often causes the others. Damage that a run
 * showed comes before a risk. Other ties keep the order of the tests. In a run's report, a
 * problem that only reports a limit comes after those that name a line, even if it is direct.
 * Promises: it compares ids, and reads no sentence.
 * Read next: problem-lines.ts; scenario/protection.ts.
 */
import type {RuleRow} from '../rules/row';
import {RULE_TABLE} from '../rules/table';
import {labNumbered} from '../scenario/labs';
import type {ScenarioResult} from '../scenario/outcome';
import {protectedBy} from '../scenario/protection';
import {formOf, ruleOf} from '../world/broken-rule';
import type {FailureParts, Protection} from '../world/lab-failure';

/** The worst comes first. */
const HARMS = ['data', 'crash', 'progress', 'nothing'] as const;
type ProblemHarm = (typeof HARMS)[number];

/** A rule with more forms than this has one for each value, so its forms are not told apart. */
const FORMS_MAX = 2;
/** Tests of a single object catch its exceptions themselves, and report these rules. */
const RULES_OF_EXCEPTIONS = /-throws?-nothing$/;

/** The facts about a failure that decide which problem it belongs to. */
export interface Symptom {
  /** Failures are kept apart if this differs: '5', or '7a' where each part counts by itself. */
  readonly lab: string;
  readonly rule: string;
  readonly form: string;
  readonly harm: ProblemHarm;
  readonly isDirect?: boolean;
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
  const groupsByRule = groupByKey(failures, failure => {
    const {lab, rule, harm} = symptomOf(failure);
    return `${lab} ${rule} ${harm}`;
  });
  const groups = groupsByRule.flatMap(group => {
    const groupsByForm = groupByKey(group, failure => symptomOf(failure).form);
    const isDirect = symptomOf(group[0]).isDirect === true;
    return groupsByForm.length > FORMS_MAX && !isDirect ? [group] : groupsByForm;
  });
  const problems = groups
    .sort(([a], [b]) => failures.indexOf(a) - failures.indexOf(b))
    .sort(([a], [b]) => Number(showsDamage(symptomOf(b))) - Number(showsDamage(symptomOf(a))))
    .map(group => ({harm: symptomOf(group[0]).harm, failures: group}))
    .sort((a, b) => HARMS.indexOf(a.harm) - HARMS.indexOf(b.harm));
  const direct = problems.filter(problem => symptomOf(problem.failures[0]).isDirect === true)
    .sort((a, b) => failures.indexOf(a.failures[0]) - failures.indexOf(b.failures[0]));
  return [...new Set([...direct, ...problems])];
}

/** The problems of a run. Results that did not fail are ignored. */
export function findProblems(results: readonly ScenarioResult[]): readonly Problem[] {
  const failures = results.filter(({verdict}) => verdict === 'failed');
  const problems = groupIntoProblems(failures,
    result => failureSymptom(String(result.lab), result.shown.failure!.parts));
  return withLimitsAfterLines(withWidestCrashFirst(problems));
}

/** A limit is a symptom, and a line of the same lab that breaks a rule may be its cause. */
function withLimitsAfterLines(problems: readonly Problem[]): readonly Problem[] {
  const reports = ({failures: [told]}: Problem): RuleRow['reports'] =>
    RULE_TABLE.get(ruleOf(told.shown.failure!.parts))?.reports;
  const placed = problems.map((problem, position) => {
    if (reports(problem) !== 'limit') return {problem, position, isLimit: false};
    const lastLine = problems.findLastIndex(other =>
      reports(other) === 'line' && other.failures[0].lab === problem.failures[0].lab);
    return {problem, position: Math.max(position, lastLine), isLimit: true};
  });
  placed.sort((a, b) => a.position - b.position || Number(a.isLimit) - Number(b.isLimit));
  return placed.map(({problem}) => problem);
}

/** In a lab from scratch, a crash that fails more tests than the worst problem hides the most. */
function withWidestCrashFirst(problems: readonly Problem[]): readonly Problem[] {
  let [first] = problems;
  if (first === undefined) return problems;
  const {lab} = first.failures[0];
  if (labNumbered(lab)?.isFromScratch !== true) return problems;
  for (const problem of problems) {
    const isCrash = problem.harm === 'crash' && problem.failures[0].lab === lab;
    if (isCrash && problem.failures.length > first.failures.length) first = problem;
  }
  return [...new Set([first, ...problems])];
}

export function failureSymptom(lab: string, parts: FailureParts): Symptom {
  const rule = ruleOf(parts);
  const harm = rankHarm(protectedBy(parts), {rule, hasStopped: parts.cause !== undefined});
  // An exception is known by its line, whichever call led there.
  const thrownAt = harm === 'crash' ? parts.stack?.[0] : undefined;
  return {lab, rule, harm, form: thrownAt ?? formOf(parts), ...parts.isDirect && {isDirect: true}};
}

/** Code that throws or loops is worse than other ways to make no progress. */
export function rankHarm(
  protection: Protection, {rule, hasStopped}: {readonly rule: string; readonly hasStopped: boolean},
): ProblemHarm {
  if (protection !== 'progress') return protection;
  return hasStopped || RULES_OF_EXCEPTIONS.test(rule) ? 'crash' : 'progress';
}

function showsDamage({harm, rule}: Symptom): boolean {
  return harm === 'data' && RULE_TABLE.get(rule)?.isDamage === true;
}

function groupByKey<Item>(
  items: readonly Item[], keyOf: (item: Item) => string,
): [Item, ...Item[]][] {
  const groupsByKey = new Map<string, [Item, ...Item[]]>();
  for (const item of items) {
    const key = keyOf(item);
    const group = groupsByKey.get(key);
    if (group === undefined) groupsByKey.set(key, [item]);
    else group.push(item);
  }
  return [...groupsByKey.values()];
}

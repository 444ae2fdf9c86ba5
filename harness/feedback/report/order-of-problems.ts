/**
 * The order of a run's problems: one sort key, and one experiment.
 *
 * 1. A failing earlier lab that the failure used comes first, unless its step may stay open.
 * 2. The tests of one function or object follow, step by step, if they got as far as their own
 *    check or name a line.
 * 3. The first of them gives way to a failed direct test, if it passes once that test's function
 *    is emptied. The experiment also tries the functions of later steps, on any first problem.
 * 4. The other problems go by harm: lost data, a risk to data, a crash, another named line, a
 *    stall, and the harmless ones.
 * 5. A test that its set-up, a general limit or the clock has stopped is the first of the stalls,
 *    even if it is direct.
 *
 * Ties keep the order of the tests. Graded failures have no step, so only 4 and 5 apply to them.
 * Promises: the order compares ids, and reads no sentence.
 * Read next: problems.ts; runner/experiments/problem-order.ts, which makes the runs.
 */
import {RULE_TABLE} from '../../scenario/rules/table';
import type {FixFirst, OpenSearch, Trial} from '../../scenario/diagnosis';
import {labNumbered} from '../../scenario/labs';
import type {ScenarioResult} from '../../scenario/outcome';
import type {Problem, Symptom} from './problems';

/** The first rank is that of sentence 2. The others are those of sentences 4 and 5. */
const RANKS = [
  'own check', 'lost data', 'risk to data', 'crash', 'named line', 'stopped', 'stall', 'harmless',
] as const;
type Rank = (typeof RANKS)[number];

const TRIALS_MAX = 4;

/** Sentences 1 and 3 need these further runs. A function is named like 'timing.read'. */
export interface OrderingRuns {
  symptomOf(failure: ScenarioResult): Symptom;
  /** Checks the earlier labs that the problem has used. */
  openSearch(problem: Problem): Promise<OpenSearch | undefined>;
  /** Lists the functions whose direct tests begin in a later step, and have not run. */
  listLaterFunctions(failure: ScenarioResult): readonly string[];
  /** Repeats a failed test without one function at a time, for as long as the caller asks. */
  emptyInTurn(failure: ScenarioResult, functions: readonly string[]): AsyncIterable<Trial>;
  /** Runs the direct tests of a later function that has cured a failure. */
  testAhead(later: string, cured: ScenarioResult): Promise<readonly Problem[]>;
}

/** It has at most one of `earlierLab` and `search`. Both are about the first problem. */
export interface Order {
  readonly problems: readonly Problem[];
  readonly earlierLab?: FixFirst;
  readonly search?: OpenSearch | undefined;
}

export function sortFailures<Failure>(
  failures: readonly Failure[], symptomOf: (failure: Failure) => Symptom,
): readonly Failure[] {
  return failures.map(failure => ({failure, key: sortKey(symptomOf(failure))}))
    .sort((a, b) => compareKeys(a.key, b.key))
    .map(({failure}) => failure);
}

/** Whether sentence 2 applies to a failure. */
export function pointsAtItsCode(symptom: Symptom): boolean {
  return rankOf(symptom) === 'own check';
}

/** Within one step, a test of one function says more than a test of a whole object. */
function sortKey(symptom: Symptom): readonly number[] {
  const {canWait = false, isDirect = false, step} = symptom;
  const key = [Number(canWait), RANKS.indexOf(rankOf(symptom))];
  if (!pointsAtItsCode(symptom) || step === undefined) return key;
  return [...key, step.lab, step.partIndex, step.number, Number(!isDirect)];
}

function rankOf({rule, harm, isDirect = false, isStopped = false, step}: Symptom): Rank {
  const {reports, isDamage = false} = RULE_TABLE.get(rule) ?? {};
  if (harm === 'nothing' && !isDirect) return 'harmless';
  if (isStopped || reports === 'limit') return 'stopped';
  if (isDirect || step !== undefined) return 'own check';
  if (harm === 'data') return isDamage ? 'lost data' : 'risk to data';
  if (harm === 'crash') return 'crash';
  return reports === 'line' ? 'named line' : 'stall';
}

function compareKeys(a: readonly number[], b: readonly number[]): number {
  const differences = a.map((value, position) => value - (b[position] ?? value));
  return differences.find(difference => difference !== 0) ?? 0;
}

/** This is the one exception. In a lab from scratch, the widest crash hides the most tests. */
export function withWidestCrashFirst(sorted: readonly Problem[]): readonly Problem[] {
  let [first] = sorted;
  if (first === undefined) return sorted;
  const {lab} = first.failures[0];
  if (labNumbered(lab)?.isFromScratch !== true) return sorted;
  for (const problem of sorted) {
    const isCrash = problem.harm === 'crash' && problem.failures[0].lab === lab;
    if (isCrash && problem.failures.length > first.failures.length) first = problem;
  }
  return withFirst(first, sorted);
}

/** Applies sentences 3 and 1 to sorted problems. There must be at least one. */
export async function putCauseFirst(
  sorted: readonly Problem[], runs: OrderingRuns,
): Promise<Order> {
  const first = await findCause(sorted, runs, TRIALS_MAX);
  return putEarlierLabFirst(first, withFirst(first, sorted), runs);
}

/**
 * Returns the first problem, unless the experiment clears it. Emptying finds code that does too
 * much, and never code that is missing.
 */
async function findCause(
  problems: readonly Problem[], runs: OrderingRuns, trialsMax: number,
): Promise<Problem> {
  const first = problems[0]!;
  const [told] = first.failures;
  const isAtOwnCheck = ({failures}: Problem): boolean =>
    pointsAtItsCode(runs.symptomOf(failures[0]));
  const rivals = !isAtOwnCheck(first) ? [] : problems.filter(other => isAtOwnCheck(other) &&
    other.failures[0].lab === told.lab && blamedBy(other) !== blamedBy(first));
  const failing = rivals.flatMap(rival => blamedBy(rival) ?? []);
  const suspects = [...new Set([...failing, ...runs.listLaterFunctions(told)])];
  if (suspects.length === 0 || trialsMax === 0) return first;

  let trialsLeft = trialsMax;
  let cause: Problem | undefined;
  for await (const {emptied, hasPassed} of runs.emptyInTurn(told, suspects)) {
    trialsLeft--;
    if (hasPassed) {
      cause = rivals.find(rival => blamedBy(rival) === emptied) ??
        (await runs.testAhead(emptied, told)).find(isAtOwnCheck);
    }
    if (cause !== undefined || trialsLeft === 0) break;
  }
  if (cause === undefined) return first;
  // The emptied function may itself be a victim, which a later one calls at the wrong time.
  const later = problems.includes(cause) ? problems.slice(problems.indexOf(cause)) : [cause];
  return findCause(later, runs, trialsLeft);
}

/** A problem waits if it ran on an earlier lab that has a harmful problem in this run. */
async function putEarlierLabFirst(
  first: Problem, all: readonly Problem[], runs: OrderingRuns,
): Promise<Order> {
  const problems = withFirst(first, all);
  const search = await runs.openSearch(first);
  const failing = search?.earlierLab;
  if (failing === undefined) return {problems, search};
  const earlier = all.find(({failures}) => failures.some(({lab, part}) =>
    lab === failing.lab.number && part?.letter === failing.part?.letter));
  if (earlier === undefined || earlier === first) {
    return {problems, earlierLab: {kind: 'earlier lab', ...failing}};
  }
  return earlier.harm === 'nothing' ? {problems, search} : putEarlierLabFirst(earlier, all, runs);
}

/** Names the function that a direct test blames. Other tests blame none. */
function blamedBy({failures: [told]}: Problem): string | undefined {
  const {isDirect, functions: [name] = []} = told.shown.failure!.parts;
  return isDirect === true && typeof name === 'string' ? name : undefined;
}

function withFirst(first: Problem, problems: readonly Problem[]): readonly Problem[] {
  return [first, ...problems.filter(problem => problem !== first)];
}

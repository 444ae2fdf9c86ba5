/**
 * Runs all seeds of a scenario and says what they came to together.
 *
 * Promises: a random scenario passes only if every seed passes; the first seed that fails is shown,
 * with the kinds of fault without which it passes. Seeds are run in order.
 * Read next: run.ts.
 */
import {LabFailure} from '../world/lab-failure';
import type {Host} from '../host/box';
import {labNumbered, partNamed} from './labs';
import {hasCases} from './definition';
import type {ScenarioDefinition} from './definition';
import {explainSafely} from './diagnosis';
import {isCostly, wasEnded} from './errors/loops';
import type {Outcome, ScenarioResult} from './outcome';
import {runKeepingPrints, runSeed} from './run';
import type {RunOptions, SeedRun} from './run';
import type {Subject} from './subject';
import {kitVersion, writeToken} from './token';
import {announceWork, runUnderWatch} from './watched-test';

/** The whole trace of a longer run would take seconds to describe. */
const WHOLE_EVENTS_MAX = 50_000;

export interface ResultOptions {
  readonly subject: Subject;
  readonly host: Host;
  /** Replaces the default seeds of scenarios with more than one. */
  readonly seeds?: readonly number[] | undefined;
  /** Told of each result before it is reported: writes traces. */
  readonly onResult?: (definition: ScenarioDefinition, result: ScenarioResult) => Promise<void>;
  /** Whether to find out which kinds of fault a failing seed needs; yes if absent. */
  readonly explain?: boolean;
  /** How many worlds to run at a time; only a process host gains from more than one. */
  readonly together?: number;
  /** Limits the runs that explain a failure. */
  readonly budget?: RunOptions['budget'];
  /** Whether a result holds the test's prints, for feedback/report/print-lines.ts. */
  readonly keepsPrints?: boolean;
}

/** Runs a scenario on its seeds. */
export async function resultOf(
  definition: ScenarioDefinition, options: ResultOptions,
): Promise<ScenarioResult> {
  const seeds = seedsFor(definition, options);
  return runUnderWatch(definition, {subject: options.subject, runCount: seeds.length},
    async () => resultFrom(definition, await runSeeds(definition, seeds, options), options));
}

/** What runs of a scenario's seeds, in order, come to together; at least one. */
export async function resultFrom(
  definition: ScenarioDefinition, ran: readonly SeedRun[], options: ResultOptions,
): Promise<ScenarioResult> {
  const runs = await untilGoalsAreReached(definition, ran, options);
  const failing = runs.find(run => run.outcome.verdict !== 'passed');
  const passed = runs.filter(run => run.outcome.verdict === 'passed').length;
  const remarked = runs.find(run => run.outcome.remark !== undefined) ?? runs[0]!;
  const shown = failing === undefined
    ? missedGoals(definition, options, runs) ?? remarked.outcome
    : await explained(definition, failing.outcome, options);
  const prints = runs.flatMap(run => run.prints ?? []);
  return {
    ...describeScenario(definition),
    ...prints.length === 0 ? {} : {prints},
    verdict: shown.verdict,
    seedsRun: runs.length,
    seedsPassed: shown.verdict === 'passed' ? passed : Math.min(passed, runs.length - 1),
    shown,
  };
}

/** The result of one run that is told by itself. */
export function resultOfRun(
  definition: ScenarioDefinition, shown: ScenarioResult['shown'],
): ScenarioResult {
  const {verdict} = shown;
  const seedsPassed = verdict === 'passed' ? 1 : 0;
  return {...describeScenario(definition), verdict, seedsRun: 1, seedsPassed, shown};
}

/** What a result takes from its scenario. */
export function describeScenario(definition: ScenarioDefinition): Omit<
  ScenarioResult, 'verdict' | 'seedsRun' | 'seedsPassed' | 'shown'
> {
  const {lab, labName, section, group, name, title, points, isHidden} = definition;
  return {
    lab, labName, ...partNamed(lab, definition.part), ...isHidden === true ? {isHidden} : {},
    section, group, name, title, points,
  };
}

/**
 * `--seed` and `--seeds` are for random worlds; a story has one schedule, and keeps it. Of cases
 * there are no more than there are: behind the last one they begin anew, and each is run once.
 */
function seedsFor(definition: ScenarioDefinition, {seeds}: ResultOptions): readonly number[] {
  const {length} = definition.seeds;
  if (seeds === undefined || length === 1) return definition.seeds;
  if (!hasCases(definition)) return seeds;
  return [...new Set(seeds.map(seed => caseOf(seed, length)))];
}

/** Seed n is case n, and so is n + `cases`. */
function caseOf(seed: number, cases: number): number {
  return (seed + cases - 1) % cases + 1;
}

/** A course's test runs alone, because a rejection names no world (unawaited-work.ts). */
function countTogether({courseFile}: ScenarioDefinition, {together = 1}: ResultOptions): number {
  return courseFile === undefined ? together : 1;
}

/** Runs seeds in order, and stops after the first group in which one failed. */
async function runSeeds(
  definition: ScenarioDefinition, seeds: readonly number[], options: ResultOptions,
): Promise<readonly SeedRun[]> {
  const together = countTogether(definition, options);
  const runs: SeedRun[] = [];
  for (let first = 0; first < seeds.length; first += together) {
    const group = seeds.slice(first, first + together);
    const ran = await Promise.all(group.map(seed => runJudgedSeed(definition, seed, options)));
    // Only the first trace is read later, and kept ones make garbage collection slow.
    runs.push(...first === 0 ? ran : ran.map(run => ({...run, trace: run.trace.last(1)})));
    if (runs.some(run => run.outcome.verdict !== 'passed')) break;
  }
  return runs;
}

/** Only the runs that decide the verdict keep prints. Those that explain it would repeat them. */
function runJudgedSeed(
  definition: ScenarioDefinition, seed: number, {subject, host, keepsPrints}: ResultOptions,
): Promise<SeedRun> {
  announceWork(undefined);
  const run = keepsPrints === true ? runKeepingPrints : runSeed;
  return run(definition, {subject, host, seed});
}

/** Repeats a run in which heartbeats have pushed the steps that matter out of the trace. */
async function withEarlySteps(
  definition: ScenarioDefinition, outcome: Outcome, options: ResultOptions,
): Promise<Outcome> {
  const {subject, host, budget, explain} = options;
  const {failure, seed, events} = outcome;
  if (failure === undefined || explain === false) return outcome;
  const {kind, rule, stateSteps} = failure.parts;
  // Lab 12 knows a server's log only from its boot on.
  const needsLogs = kind === 'progress' && labNumbered(definition.lab)?.isFromScratch === true;
  if (rule !== 'client-gets-an-answer' && stateSteps === undefined && !needsLogs) return outcome;
  const isWhole = failure.trace.length === failure.trace.steps.length;
  if (isWhole || events > WHOLE_EVENTS_MAX || budget?.allows(events) === false) return outcome;
  const whole = await runSeed(definition, {subject, host, seed, budget, wholeTrace: true});
  return whole.outcome.failure?.parts.claim === failure.parts.claim ? whole.outcome : outcome;
}

/**
 * Adds which kinds of fault the failing seed needs. A loop or a runaway names its line, and each
 * further run of it would take long.
 */
export async function explained(
  definition: ScenarioDefinition, found: Outcome, options: ResultOptions,
): Promise<Outcome> {
  const outcome = await withEarlySteps(definition, found, options);
  const {failure} = outcome;
  const faults = definition.options.faults ?? [];
  if (failure === undefined || faults.length === 0 || options.explain === false) return outcome;
  const {subject, host, budget} = options;
  const isAffordable = (): boolean => budget?.allows(outcome.events) !== false;
  if (isCostly(outcome) || !isAffordable()) return outcome;
  const without = async (off: readonly string[]): Promise<Outcome> => {
    const run: RunOptions = {subject, host, seed: outcome.seed, off, budget};
    return (await runSeed(definition, run)).outcome;
  };
  // What fails in a world without any fault needs none of them, and that is soon known.
  if ((await without(faults)).verdict !== 'passed') return outcome;
  const needs: string[] = [];
  const together = countTogether(definition, options);
  for (let first = 0; first < faults.length; first += together) {
    // Half a list would say that the other faults are not needed.
    if (!isAffordable()) return outcome;
    const group = faults.slice(first, first + together);
    const found = await Promise.all(group.map(fault => without([fault])));
    for (const [n, fault] of group.entries()) {
      const last = group.length > 1 && mayBeByNeighbour(found[n]!) ? await without([fault])
        : found[n]!;
      if (last.verdict === 'passed') needs.push(fault);
    }
  }
  return {...outcome, failure: {...failure, needs}};
}

/** One that keeps silent takes too long to be tried twice. */
function mayBeByNeighbour(outcome: Outcome): boolean {
  return wasEnded(outcome) && outcome.failure?.parts.cause !== 'time';
}

/**
 * Goals are what all default seeds together must reach. Where only some of them ran, and missed
 * one, others follow until one gets there: nobody is to lose by which seeds came first.
 */
async function untilGoalsAreReached(
  definition: ScenarioDefinition, ran: readonly SeedRun[], options: ResultOptions,
): Promise<readonly SeedRun[]> {
  const runs = [...ran];
  const others = definition.seeds.filter(seed => ran.every(({outcome}) => outcome.seed !== seed));
  for (const seed of others) {
    if (runs.some(({outcome}) => outcome.verdict !== 'passed')) break;
    if (goalsMissed(definition, options, runs).length === 0) break;
    runs.push(await runJudgedSeed(definition, seed, options));
  }
  return runs;
}

/** None if somebody chose the seeds. */
function goalsMissed(
  definition: ScenarioDefinition, options: ResultOptions, runs: readonly SeedRun[],
): readonly string[] {
  if (options.seeds !== undefined && definition.seeds.length > 1) return [];
  const reached = new Set(runs.flatMap(run => [...run.goals]));
  return (definition.options.mustReach ?? []).filter(goal => !reached.has(goal));
}

/** A pass of all default seeds that never reached a goal is no pass, and is ours to mend. */
function missedGoals(
  definition: ScenarioDefinition, options: ResultOptions, runs: readonly SeedRun[],
): Outcome | undefined {
  const missed = goalsMissed(definition, options, runs);
  const first = runs[0]?.outcome;
  if (missed.length === 0 || first === undefined) return undefined;
  const {lab, name} = definition;
  const goals = missed.map(goal => goal.replace(/^an? /, '')).join(', no ');
  // A search of all schedules takes no virtual time.
  const limit = first.virtualMs === 0 ? 'in any order of steps that was tried'
    : `within ${first.virtualMs}ms of virtual time`;
  const {parts} = new LabFailure({
    kind: 'progress', rule: 'worlds-reach-their-goals', form: missed.join(', '),
    claim: runs.length === 1 ? `No ${goals} ${limit}.`
      : `No ${goals} in ${runs.length} random worlds of about ` +
        `${first.virtualMs}ms of virtual time.`,
    why: {
      source: '§5',
      text: 'No rule was broken, but the servers never got this far, so the test proves nothing.',
    },
  });
  const {subject} = options;
  const {trace} = runs[0]!;
  const explanation = explainSafely(
    {parts, lab, definition, subject, atMs: first.virtualMs, steps: trace.steps, servers: []});
  return {
    ...first, verdict: 'failed',
    failure: {
      parts: {...explanation, ...parts},
      atMs: first.virtualMs, servers: [], trace, needs: [],
      token: writeToken({lab, name, seed: first.seed, off: [], version: kitVersion()}),
      conditions: null,
      ...options.subject.named === undefined ? {} : {subject: options.subject.named},
    },
  };
}

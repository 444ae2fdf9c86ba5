/**
 * What is to be run for a lab: its scenarios, and on which seeds.
 *
 * Promises: a pure function of the kit and the policy, so that every machine runs the same. Hidden
 * seeds come from the policy's secret; nobody who does not know it can tell them.
 * Read next: run-tasks.ts.
 */
import crypto from 'node:crypto';
import {hasCases, isRandom} from '../../scenario/definition';
import type {ScenarioDefinition} from '../../scenario/definition';
import type {Lab} from '../../scenario/labs';
import {registry} from '../../scenario/registry';
import {weighTests} from '../../handout/snapshot-tests';
import {gradesSnapshots} from '../model/left-out-labs';
import type {Policy} from '../model/policy';

export interface Task {
  readonly lab: Lab;
  readonly definition: ScenarioDefinition;
  readonly isHidden: boolean;
  /** The default is the test's points. It is more where tests of the same part are left out. */
  readonly weight?: number;
  readonly seeds: readonly number[];
  /** Whether the policy asks for so few seeds that goals may be missed. */
  readonly hasFewSeeds: boolean;
  /** Those whose runs are confirmed: the code cannot know which. */
  readonly confirmedSeeds: ReadonlySet<number>;
}

const SEED_MOST = 2 ** 31 - 1;

/**
 * A public scenario runs on all of its known seeds, so what fails at home fails in grading. Nobody
 * ran a hidden one at home, so it gets only the first of its list, which catches and reaches most.
 */
const KNOWN_OF_HIDDEN = 1;
/** With fewer known seeds than these, a scenario need not reach its goals. */
const KNOWN_FOR_GOALS = {public: 3, hidden: 1} as const;
/** How many of the hidden seeds a hidden test gets at most: its others are as good as hidden. */
const SECRET_OF_HIDDEN = 1;
/** Of the hidden seeds, known seeds and cases that run, so many are confirmed. */
const SECRET_CONFIRMED = 1;
const KNOWN_CONFIRMED = {public: 2, hidden: 1} as const;
const CASES_CONFIRMED = 3;

/** All scenarios of a lab that the course grades, public ones first. */
export function tasksOf(lab: Lab, policy: Policy): readonly Task[] {
  const hasSnapshots = gradesSnapshots(policy);
  return [registry.scenariosOf(lab), registry.hiddenScenariosOf(lab)]
    .flatMap(tests => [...weighTests(tests, {hasSnapshots})])
    .map(([definition, weight]) => ({
      lab, definition, weight, isHidden: definition.isHidden === true,
      ...seedsOf(definition, policy),
    }));
}

/** The sample class is the kit's own code, so it needs no confirming, and one case shows enough. */
export function onFirstSeed(task: Task): Task {
  return {...task, seeds: task.seeds.slice(0, 1), hasFewSeeds: true, confirmedSeeds: new Set()};
}

function seedsOf(
  definition: ScenarioDefinition, policy: Policy,
): Pick<Task, 'seeds' | 'hasFewSeeds' | 'confirmedSeeds'> {
  const known = knownSeedsOf(definition, policy);
  const secret = secretSeedsOf(definition, policy);
  const knownConfirmed = hasCases(definition)
    ? CASES_CONFIRMED : KNOWN_CONFIRMED[kindOf(definition)];
  return {
    seeds: [...new Set([...known, ...secret])],
    hasFewSeeds:
      known.length < Math.min(definition.seeds.length, KNOWN_FOR_GOALS[kindOf(definition)]),
    confirmedSeeds: new Set([
      ...chosenOf(secret, SECRET_CONFIRMED, {definition, policy}),
      // Code may behave in the seeds that nobody knows, and cheat in those that everybody does.
      ...chosenOf(known, knownConfirmed, {definition, policy}),
    ]),
  };
}

/** A story has one schedule and keeps its seed, and of cases none is left out or run twice. */
function knownSeedsOf(definition: ScenarioDefinition, policy: Policy): readonly number[] {
  const {seeds} = definition;
  if (!isRandom(definition)) return seeds;
  const count = policy.seeds ?? (definition.isHidden === true ? KNOWN_OF_HIDDEN : seeds.length);
  return [...seeds, ...furtherSeeds(seeds, count - seeds.length)].slice(0, count);
}

/** The next whole numbers that are no seeds yet. */
function furtherSeeds(seeds: readonly number[], count: number): readonly number[] {
  const last = Math.max(...seeds);
  return Array.from({length: Math.max(0, count)}, (_, n) => last + n + 1);
}

/** Random worlds get further ones. */
function secretSeedsOf(definition: ScenarioDefinition, policy: Policy): readonly number[] {
  if (!isRandom(definition)) return [];
  const {lab, name, isHidden} = definition;
  const {count} = policy.hiddenSeeds;
  return Array.from({length: isHidden === true ? Math.min(SECRET_OF_HIDDEN, count) : count},
    (_, n) => numberFrom(policy, `seed ${lab} ${name} ${n}`));
}

function kindOf({isHidden}: ScenarioDefinition): 'hidden' | 'public' {
  return isHidden === true ? 'hidden' : 'public';
}

/** Some of the seeds, which only the policy's secret tells. */
function chosenOf(
  seeds: readonly number[], count: number,
  {definition: {lab, name}, policy}: {
    readonly definition: ScenarioDefinition; readonly policy: Policy;
  },
): readonly number[] {
  const rank = (seed: number): number => numberFrom(policy, `confirm ${lab} ${name} ${seed}`);
  return seeds.map(seed => ({seed, rank: rank(seed)}))
    .sort((a, b) => a.rank - b.rank).slice(0, count).map(({seed}) => seed);
}

/** In which order students' own tests meet correct and broken implementations. */
export function testsSeed(policy: Policy): number {
  return numberFrom(policy, 'tests');
}

function numberFrom({hiddenSeeds}: Policy, what: string): number {
  const digest = crypto.createHmac('sha256', hiddenSeeds.secret).update(what).digest();
  return digest.readUInt32BE(0) % SEED_MOST;
}

/**
 * Grades mutants in this process, as a new course would: public and hidden tests, with its cap.
 *
 * A mutant of a lab with parts is graded in its own part: the first whose tests catch it.
 * Hides: sandboxes, confirming and secret seeds. These can only take further points.
 * No stand-ins run here. With them, a mistake that fails an earlier lab costs points only there.
 * Read next: mutant-points.ts, the command.
 */
import type {Mutant} from '../../tests/kit/mutants/mutant';
import {findingOf} from '../grade/engine/finding';
import {labFound} from '../grade/engine/lab-found';
import {tasksOf} from '../grade/engine/tasks';
import type {Task} from '../grade/engine/tasks';
import {labGrade} from '../gradebook/points/settle-lab';
import {safetyBrokenBy} from '../grade/model/safety';
import {InProcessHost} from '../host/in-process-host';
import {Reach} from '../host/reach';
import type {Watchdog} from '../host/limits/watchdog';
import {functionToFix} from '../feedback/diagnosis/fix-first';
import {DEFAULT_POLICY} from '../grade/model/policy';
import type {Policy} from '../grade/model/policy';
import type {ScenarioDefinition} from '../scenario/definition';
import {judgedAs} from '../scenario/diagnosis';
import {findLab} from '../scenario/labs';
import type {ScenarioResult} from '../scenario/outcome';
import {DEFAULT_CAP} from '../scenario/points';
import {registry} from '../scenario/registry';
import {RepeatedLoop} from '../scenario/errors/repeated-loop';
import {resultOf} from '../scenario/results';
import type {Subject} from '../scenario/subject';
import {ruleOf} from '../world/broken-rule';

/** A lab, or a part of one, with its tests. */
export interface GradedUnit {
  /** '5', '7a'. */
  readonly name: string;
  readonly tasks: readonly Task[];
}

/** All of a unit's tests have run. */
export interface FullGrade {
  /** The share of the points that is kept with the cap, from 0 to 1. */
  readonly kept: number;
  readonly keptWithoutCap: number;
  readonly safetyBroken: readonly string[];
  /** Names of the tests that fail, by the rule that breaks first in them. */
  readonly failedByRule: Readonly<Record<string, readonly string[]>>;
  /** CPU time of the public tests. */
  readonly cpuSeconds: number;
  /** The place that "Fix first" names, or null if it names none. Absent if nobody asked. */
  readonly fixFirst?: string | null;
}

const POLICY: Policy = {
  ...DEFAULT_POLICY, hiddenSeeds: {...DEFAULT_POLICY.hiddenSeeds, count: 0},
  safety: {labAtMost: DEFAULT_CAP},
};

type Results = Map<Task, ScenarioResult>;

/** Hundreds of mutants ask for the tasks of one lab, and each list takes thousands of digests. */
const tasksByLab = new Map<number, readonly Task[]>();

export function unitOfMutant({lab: number, caughtBy}: Mutant): GradedUnit {
  const lab = findLab(String(number));
  const all = tasksByLab.get(number) ?? tasksOf(lab, POLICY);
  tasksByLab.set(number, all);
  const findTest = (name: string): ScenarioDefinition =>
    all.find(({definition}) => definition.name === name)?.definition ?? registry.find(lab, name);
  const [part] = caughtBy.flatMap(name => findTest(name).part ?? []).sort();
  return {
    name: `${number}${part ?? ''}`,
    tasks: part === undefined ? all : all.filter(({definition}) => definition.part === part),
  };
}

/** A mutant's own catchers come first, then the tests that catch most harm to data in its file. */
export function likeliestFirst(
  {tasks}: GradedUnit, mutant: Mutant, others: readonly Mutant[],
): readonly Task[] {
  const similar = others.filter(({lab, file, harms}) =>
    lab === mutant.lab && file === mutant.file && harms === 'data');
  const rank = ({definition: {name}}: Task): number => {
    if (mutant.caughtBy.includes(name)) return similar.length + 1;
    return similar.filter(({caughtBy}) => caughtBy.includes(name)).length;
  };
  return [...tasks].sort((a, b) => rank(b) - rank(a));
}

export class MutantGrader {
  constructor(private readonly watchdog: Watchdog | undefined) {}

  async grade(
    subject: Subject, {tasks}: GradedUnit, {withFixFirst = false} = {},
  ): Promise<FullGrade> {
    const before = process.cpuUsage();
    const atHome = await this.run(subject, tasks.filter(({isHidden}) => !isHidden));
    const {user, system} = process.cpuUsage(before);
    const hidden = await this.run(subject, tasks.filter(({isHidden}) => isHidden));
    return {
      ...countPoints(tasks, new Map([...atHome, ...hidden])),
      cpuSeconds: Math.round((user + system) / 1e4) / 100,
      ...withFixFirst ? {fixFirst: await this.placeToFix(subject, atHome)} : {},
    };
  }

  /** Runs tests in this order until the cap is certain. Only code that escapes it gets a grade. */
  async gradeUntilCapped(
    subject: Subject, {tasks}: GradedUnit, order: readonly Task[],
  ): Promise<Partial<FullGrade>> {
    const results = await this.run(subject, order, {stopsAtCap: true});
    const safetyBroken = brokenIn([...results.values()]);
    return safetyBroken.length > 0 ? {safetyBroken} : countPoints(tasks, results);
  }

  /** As at home, the tests after three endless loops are left out. They earn nothing. */
  private async run(
    subject: Subject, tasks: readonly Task[], {stopsAtCap = false} = {},
  ): Promise<Results> {
    const host = new InProcessHost({watchdog: this.watchdog});
    const loops = new RepeatedLoop();
    const results: Results = new Map();
    for (const task of tasks) {
      const {definition, isHidden, seeds} = task;
      if (loops.placeIn(definition.lab) !== undefined) break;
      const result = await resultOf(definition, {
        subject, host, explain: false, seeds: isHidden ? seeds : undefined,
      });
      loops.note(result);
      results.set(task, result);
      if (stopsAtCap && brokenIn([result]).length > 0) break;
    }
    await host.close();
    return results;
  }

  private async placeToFix(subject: Subject, results: Results): Promise<string | null> {
    const judged = [...results].map(([{definition}, {shown}]) => judgedAs(definition, shown));
    const host = new InProcessHost({watchdog: this.watchdog, reach: new Reach()});
    const named = await functionToFix(judged, subject, {host}).finally(() => host.close());
    return named?.place ?? null;
  }
}

function brokenIn(results: readonly ScenarioResult[]): readonly string[] {
  return safetyBrokenBy(results.flatMap(({shown}) => shown.failure?.parts ?? []));
}

function countPoints(tasks: readonly Task[], results: Results): Omit<FullGrade, 'cpuSeconds'> {
  const {lab} = tasks[0]!;
  const failedByRule: Record<string, string[]> = {};
  const own = tasks.map(task => {
    const result = results.get(task);
    if (result === undefined) {
      return {task, verdict: 'failed', seedsRun: 0, seedsPassed: 0, told: {}} as const;
    }
    const {failure} = result.shown;
    if (failure !== undefined) (failedByRule[ruleOf(failure.parts)] ??= []).push(result.name);
    return findingOf(task, result, {mayTell: false, picture: null, broke: brokenIn([result])});
  });
  const {scenarios, safetyBroken = []} =
    labGrade(labFound({lab, own}), {...POLICY, labs: {[lab.number]: {points: lab.points}}});
  const sum = (points: readonly number[]): number => points.reduce((all, one) => all + one, 0);
  const worth = sum(scenarios.map(({pointsMost}) => pointsMost));
  const shareOf = (points: readonly number[]): number =>
    Math.round(sum(points) / worth * 1e3) / 1e3;
  return {
    kept: shareOf(scenarios.map(({points}) => points)),
    keptWithoutCap: shareOf(scenarios.map(one => (one.verdict === 'passed' ? one.pointsMost : 0))),
    safetyBroken, failedByRule,
  };
}

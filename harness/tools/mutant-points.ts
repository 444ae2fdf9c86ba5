/**
 * `flotilla mutants --points`: the share of points that each mutant keeps, by what it harms.
 *
 * Promises: a sample only thins out the medians. The exit code depends on all mutants: those that
 * harm nothing always run in full, and the others run until the cap is certain.
 * With `--cap-only`, no others run, and there are no medians.
 * With `--json`, each row is saved at once, and rows that the file has already are not run again.
 * Read next: mutant-grades.ts, which measures; points-table.ts, which prints.
 */
import fs from 'node:fs';
import {Baseline} from '../../tests/kit/mutants/baselines/baseline';
import {allMutants, compileAll, layOver} from '../../tests/kit/mutants/lay-over';
import type {Mutant} from '../../tests/kit/mutants/mutant';
import {MISTAKES, asMutant} from '../../tests/kit/mutants/steps/direct-mutants';
import {leave, print} from '../cli/leave';
import {Watchdog} from '../host/limits/watchdog';
import {allLabs, findGraded} from '../scenario/labs';
import {findSubject} from '../scenario/subject';
import {WrongUse} from '../system/wrong-use';
import {MutantGrader, likeliestFirst, unitOfMutant} from './mutant-grades';
import type {GradedUnit} from './mutant-grades';
import {harmlessResults, judgeCap, judgeGoals, pointsTable} from './points-table';
import type {MutantRow} from './points-table';
import {readRows} from './saved-rows';

const BASELINE = new Baseline('A harmless mutant keeps most of its points');

export interface PointsOptions {
  /** Only every n-th mutant that harms data or progress runs in full. */
  readonly sample?: string | undefined;
  /** Runs only the mutants that harm data, each until the cap is certain. */
  readonly capOnly?: boolean | undefined;
  /** The file for the raw figures, with a JSON object per line. */
  readonly json?: string | undefined;
  /** Also notes the function that "Fix first" names. */
  readonly fixFirst?: boolean | undefined;
}

export async function mutantPointsCommand(
  labsNamed: readonly string[], options: PointsOptions,
): Promise<void> {
  if (options.capOnly === true) return checkCap(labsNamed, options);
  const rows = await measureMutants(mutantsNamed(labsNamed), options);
  const {isMet, lines} = judgeGoals(rows);
  const isSelection = labsNamed.length > 0;
  const {holds, report} = BASELINE.judge(harmlessResults(rows), {isSelection});
  print(...pointsTable(rows), '', ...lines, report);
  await leave(isMet && holds ? 0 : 1);
}

async function checkCap(labsNamed: readonly string[], options: PointsOptions): Promise<void> {
  if ((options.sample ?? options.fixFirst) !== undefined) {
    throw new WrongUse('--cap-only stops at the cap: leave out --sample and --fix-first');
  }
  const harmful = mutantsNamed(labsNamed).filter(({harms}) => harms === 'data');
  const {isMet, lines} = judgeCap(await measureMutants(harmful, options));
  print(...lines);
  await leave(isMet ? 0 : 1);
}

/** A direct test's mistake counts only if it harms data, because the others may keep all points. */
export function mutantsNamed(words: readonly string[]): readonly Mutant[] {
  const direct = MISTAKES.filter(({harms}) => harms === 'data').map(asMutant);
  const mutants = [...allMutants(), ...direct];
  const named = words.length === 0
    ? allLabs().map(lab => ({lab, part: undefined})) : words.map(findGraded);
  return [...new Set(named.flatMap(({lab, part}) => mutants.filter(mutant =>
    mutant.lab === lab.number &&
    (part === undefined || unitOfMutant(mutant).name === `${lab.number}${part.letter}`))))];
}

/** @throws WrongUse */
export async function measureMutants(
  mutants: readonly Mutant[],
  {sample = '1', json, fixFirst = false, capOnly = false}: PointsOptions,
): Promise<readonly MutantRow[]> {
  if (!/^[1-9]\d*$/.test(sample)) {
    throw new WrongUse(`--sample takes a whole number from 1, not "${sample}"`);
  }
  const saved = json === undefined ? [] : readRows<MutantRow>(json);
  const savedRow = (mutant: Mutant): MutantRow | undefined =>
    saved.findLast(({lab, id}) => id === mutant.id && parseInt(lab, 10) === mutant.lab);
  compileAll(mutants.filter(mutant => savedRow(mutant) === undefined));
  const watchdog = Watchdog.start();
  const pass = new Pass(new MutantGrader(watchdog), fixFirst);
  const countByKind = new Map<string, number>();
  const rows: MutantRow[] = [];
  for (const mutant of mutants) {
    const {harms} = mutant;
    const unit = unitOfMutant(mutant);
    const count = countByKind.get(`${unit.name} ${harms}`) ?? 0;
    countByKind.set(`${unit.name} ${harms}`, count + 1);
    const isInSample = !capOnly && (harms === 'nothing' || count % Number(sample) === 0);
    const known = savedRow(mutant);
    const isEnough = (isInSample ? known?.cpuSeconds : known?.safetyBroken) !== undefined;
    const figures = isEnough ? known : await pass.measure(mutant, unit, isInSample);
    const {harms: _former, ...rest} = {...figures};
    const row = {
      ...rest, lab: unit.name, id: mutant.id, file: mutant.file, isInSample,
      ...harms === undefined ? {} : {harms},
    };
    if (!isEnough && json !== undefined) fs.appendFileSync(json, `${JSON.stringify(row)}\n`);
    rows.push(row);
  }
  await watchdog?.stop();
  return rows;
}

class Pass {
  private readonly referenceSecondsByUnit = new Map<string, number>();

  constructor(private readonly grader: MutantGrader, private readonly withFixFirst: boolean) {}

  async measure(mutant: Mutant, unit: GradedUnit, isInFull: boolean): Promise<Partial<MutantRow>> {
    const {grader, withFixFirst} = this;
    const subject = layOver(mutant);
    if (!isInFull) {
      return grader.gradeUntilCapped(subject, unit, likeliestFirst(unit, mutant, allMutants()));
    }
    const referenceCpuSeconds = await this.referenceSeconds(unit);
    return {...await grader.grade(subject, unit, {withFixFirst}), referenceCpuSeconds};
  }

  /** The reference runs twice, because the first run also warms up the compiler of Node.js. */
  private async referenceSeconds({name, tasks}: GradedUnit): Promise<number> {
    if (!this.referenceSecondsByUnit.has(name)) {
      const atHome = {name, tasks: tasks.filter(({isHidden}) => !isHidden)};
      await this.grader.grade(findSubject('reference'), atHome);
      const {cpuSeconds} = await this.grader.grade(findSubject('reference'), atHome);
      this.referenceSecondsByUnit.set(name, cpuSeconds);
    }
    return this.referenceSecondsByUnit.get(name)!;
  }
}

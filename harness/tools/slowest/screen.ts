/**
 * Estimates how long a lab takes on each of many mutants, from the first seed of each public test.
 *
 * Promises: a larger sample contains every smaller one. A mutant that hangs or ends its process is
 * a result, and counts as the slowest.
 * Does not: see the cost of the report, of hidden tests, or of a hang in a later seed.
 * Read next: timed-runs.ts, which times the slowest ones in full.
 */
import fs from 'node:fs';
import {allMutants, layOver} from '../../../tests/kit/mutants/lay-over';
import {digestOf, makeMutants} from '../../../tests/kit/mutants/made/made-mutants';
import {layOver as layOverText} from '../../../tests/kit/mutants/made/made-run';
import type {TestCost} from '../../../tests/kit/mutants/made/trial-process';
import {ENDED, Trials} from '../../../tests/kit/mutants/made/trials';
import {FAILURES_MAX} from '../../grade/engine/lab-runs';
import {compileAhead} from '../../host/register.js';
import {findNamed} from '../../scenario/labs';
import {unitOfMutant} from '../mutant-grades';
import {readRows} from '../saved-rows';

export interface Candidate {
  readonly id: string;
  /** Maps the name of the changed file to the path of its text. */
  readonly overlay: Readonly<Record<string, string>>;
}

export interface Screened extends Candidate {
  readonly homeMs: number;
  readonly gradingMs: number;
}

export interface ScreenOptions {
  /** The file that keeps the costs. Mutants that it has already are not run again. */
  readonly json?: string | undefined;
  /** The CPU time after which a mutant counts as hanging. */
  readonly cpuMsMax?: number;
}

interface CostRow {
  readonly lab: string;
  readonly id: string;
  readonly costs?: readonly TestCost[] | typeof ENDED;
}

/** The reference needs at most 5 s. */
const HANG_MS = 30_000;
/** These generated changes stall servers or leave loops without an end more often than others. */
const STALLING_CHANGE = /left out|^always|^without/;

/** Samples the mutants of a lab or part, such as '7a'. Those that tend to stall come first. */
export function sampleMutants(unit: string, count: number): readonly Candidate[] {
  const {lab, part} = findNamed(unit);
  const files = part?.files ?? lab.files.map(({file}) => file);
  const written = allMutants()
    .filter(mutant => mutant.lab === lab.number && unitOfMutant(mutant).name === unit)
    .map(mutant => ({
      id: mutant.id, mayStall: mutant.harms !== 'data', layOver: () => layOver(mutant).overlay!,
    }));
  const generated = makeMutants(file => files.includes(file)).flatMap(({mutants}) => mutants)
    .map(({file, text, inside, change, statement}) => ({
      id: `${inside || file}: ${change} in ${statement}`, mayStall: STALLING_CHANGE.test(change),
      layOver: () => ({[file]: layOverText(file, text)}),
    }));
  return [...written, ...generated]
    .map(mutant => ({...mutant, rank: `${mutant.mayStall ? 0 : 1}${digestOf([mutant.id])}`}))
    .sort((a, b) => (a.rank < b.rank ? -1 : 1)).slice(0, count)
    .map(mutant => ({id: mutant.id, overlay: mutant.layOver()}));
}

/** @throws WrongUse */
export async function screenMutants(
  unit: string, candidates: readonly Candidate[], {json, cpuMsMax = HANG_MS}: ScreenOptions = {},
): Promise<readonly Screened[]> {
  const saved = json === undefined ? [] : readRows<CostRow>(json).filter(({lab}) => lab === unit);
  compileAhead(candidates.flatMap(({overlay}) => Object.values(overlay)));
  const trials = new Trials(1);
  const screened: Screened[] = [];
  let isWarm = false;
  for (const {id, overlay} of candidates) {
    let costs = saved.findLast(row => row.id === id)?.costs;
    if (costs === undefined) {
      // The first run in a process also pays for loading and optimizing the kit.
      if (!isWarm) await trials.costs({unit, overlay: {}, cpuMsMax: HANG_MS});
      costs = await trials.costs({unit, overlay, cpuMsMax});
      isWarm = costs !== ENDED;
      const row: CostRow = {lab: unit, id, costs};
      if (json !== undefined) fs.appendFileSync(json, `${JSON.stringify(row)}\n`);
    }
    screened.push({id, overlay, ...estimate(costs)});
  }
  trials.end();
  return screened;
}

/** At home a test stops at its first failing seed. Grading runs several, and each one twice. */
function estimate(costs: NonNullable<CostRow['costs']>): Omit<Screened, keyof Candidate> {
  if (costs === ENDED) return {homeMs: Number.MAX_VALUE, gradingMs: Number.MAX_VALUE};
  const total = (failingRuns: (seeds: number) => number): number => costs.reduce(
    (sum, {cpuMs, seeds, hasPassed}) => sum + cpuMs * (hasPassed ? seeds : failingRuns(seeds)), 0);
  return {homeMs: total(() => 1), gradingMs: total(seeds => 2 * Math.min(seeds, FAILURES_MAX))};
}

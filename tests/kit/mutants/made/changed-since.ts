/**
 * Runs the made mutants whose fate may have changed since the whole run that was recorded.
 *
 * Promises: all mutants of a changed function run, and all whose tests have changed run against the
 * scenario that caught them. Of the others a few do, since the harness may have changed as well.
 * A mutant that gets through that scenario runs against all others. Listed survivors run against
 * the new scenarios of their lab.
 * Read next: made.long.spec.ts.
 */
import {compileAhead} from '../../../../harness/host/register.js';
import {problemOf, unfitProblem, List} from './judge';
import {scenariosOf} from './known-scenarios';
import type {ScenarioNamesByLab} from './known-scenarios';
import {nameOf} from './listed';
import type {Entry} from './listed';
import {digestOf} from './made-mutants';
import type {MadeFunction, MadeMutant} from './made-mutants';
import {digestOfTests, digestWithList, keyOf, recordOf} from './made-record';
import type {FunctionRecord, MadeRecord} from './made-record';
import {layOver, runMutants} from './made-run';
import type {Fate} from './made-run';
import type {Trials} from './trials';

export interface Since {
  readonly record: MadeRecord;
  readonly knownScenarios: ScenarioNamesByLab;
  readonly entries: readonly Entry[];
  readonly trials: Trials;
  /** How many mutants run although nothing of theirs has changed. */
  readonly sample: number;
}

export interface Review {
  /** A line for each survivor that is not in the list, and for each entry that is wrong. */
  readonly problems: readonly string[];
  /** The record as it is today. It is true only if there are no problems. */
  readonly record: MadeRecord;
  readonly knownScenarios: ScenarioNamesByLab;
}

/** @param functions all of the reference. */
export async function reviewSince(
  functions: readonly MadeFunction[], since: Since,
): Promise<Review> {
  const {entries, trials, record} = since;
  const list = new List(entries);
  const changed = functions.filter(made =>
    record[keyOf(made)]?.digest !== digestWithList(made, entries));
  const unchanged = functions.filter(made => !changed.includes(made));
  const lost = await findLostCatches(unchanged, since);
  const survivors = unchanged.flatMap(({mutants}) => mutants).filter(one => list.has(one));
  const fates = [
    ...await runByLab([...changed.flatMap(({mutants}) => mutants), ...lost.keys()], {list, trials}),
    ...await runAgainstNewScenarios(survivors, since),
  ];
  const weaker = fates.filter(({mutant, caughtIn}) => caughtIn === 'later lab' &&
    lost.get(mutant)?.startsWith(`${mutant.lab} `) === true);
  const problems = [
    ...list.unfit(functions).map(unfitProblem),
    ...weaker.map(({mutant}) =>
      `WEAKER    ${nameOf(mutant)}: ${lost.get(mutant)} caught it, and now only a later lab does`),
    ...fates.map(fate => problemOf(list.judge(fate))).filter(problem => problem !== undefined),
  ];
  const catchersByMutant = new Map([
    ...unchanged.flatMap(made => listCatches(made, record))
      .map(({mutant, by}) => [mutant, by] as const),
    ...fates.map(({mutant, caughtBy}) => [mutant, caughtBy] as const),
  ]);
  const today = functions.map(made => [keyOf(made), recordOf(made,
    made.mutants.map(mutant => ({mutant, caughtBy: catchersByMutant.get(mutant)})), entries,
  )] as const);
  const labs = new Set(functions.flatMap(({mutants}) => mutants.map(({lab}) => lab)));
  const knownScenarios = Object.fromEntries(
    [...labs].map(lab => [lab, scenariosOf(lab).map(({name}) => name)]));
  return {problems, record: Object.fromEntries(today), knownScenarios};
}

async function runAgainstNewScenarios(
  survivors: readonly MadeMutant[], {knownScenarios, trials}: Since,
): Promise<readonly Fate[]> {
  const fates: Fate[] = [];
  for (const lab of new Set(survivors.map(one => one.lab))) {
    const names = scenariosOf(lab).map(({name}) => name)
      .filter(name => knownScenarios[lab]?.includes(name) !== true);
    if (names.length === 0) continue;
    fates.push(...await runMutants(
      lab, survivors.filter(one => one.lab === lab), {trials, names, isKnown: () => true}));
  }
  return fates;
}

/** Mutants that get through their recorded scenario, each with that scenario. */
async function findLostCatches(
  functions: readonly MadeFunction[], since: Since,
): Promise<ReadonlyMap<MadeMutant, string>> {
  const lost = new Map<MadeMutant, string>();
  const tried = mutantsToTry(functions, since);
  const laidOver = tried.map(({mutant: {file, text}}) => layOver(file, text));
  compileAhead(laidOver);
  for (const [n, {mutant, by}] of tried.entries()) {
    const [, lab = '', name = ''] = /^(\d+) (.*)/.exec(by) ?? [];
    const found = await since.trials.firstToCatch({
      file: mutant.file, laidOver: laidOver[n]!, scenarios: [[Number(lab), name]],
    });
    if (found === -1) lost.set(mutant, by);
  }
  return lost;
}

interface Tried {
  readonly mutant: MadeMutant;
  readonly by: string;
}

function listCatches(made: MadeFunction, record: MadeRecord): readonly Tried[] {
  return Object.entries(record[keyOf(made)]?.caughtBy ?? {})
    .flatMap(([by, places]) => places.map(n => ({mutant: made.mutants[n]!, by})));
}

function mutantsToTry(
  functions: readonly MadeFunction[], {record, sample}: Since,
): readonly Tried[] {
  const caught = (made: MadeFunction): readonly Tried[] =>
    listCatches(made, record).filter(({by}) => /^\d/.test(by));
  const hasOtherTests = (made: MadeFunction): boolean => {
    const {tests, caughtBy} = record[keyOf(made)] as FunctionRecord;
    return tests !== digestOfTests(caughtBy);
  };
  const rank = ({mutant: {text}}: Tried): string => digestOf([text]);
  return [
    ...functions.filter(hasOtherTests).flatMap(caught),
    ...functions.filter(made => !hasOtherTests(made)).flatMap(caught)
      .map(one => [rank(one), one] as const).sort(([a], [b]) => (a < b ? -1 : 1))
      .slice(0, sample).map(([, one]) => one),
  ];
}

async function runByLab(
  mutants: readonly MadeMutant[], {list, trials}: {readonly list: List; readonly trials: Trials},
): Promise<readonly Fate[]> {
  const isKnown = (mutant: MadeMutant): boolean => list.has(mutant);
  const fates: Fate[] = [];
  for (const lab of new Set(mutants.map(one => one.lab))) {
    fates.push(...await runMutants(
      lab, mutants.filter(one => one.lab === lab), {trials, isKnown}));
  }
  return fates;
}

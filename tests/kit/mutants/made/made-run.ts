/**
 * Runs made mutants: each against the scenarios of its own lab, and one that gets through them
 * against those of the later labs that use its file.
 *
 * Promises: the first scenario to catch a mutant is the same at each run. What caught others of the
 * file, and costs little, is tried first; a scenario in which the mutant would do nothing else is
 * not tried. Hidden scenarios come last, so the record shows what only they catch.
 * Read next: probes.ts; trials.ts, where they run.
 */
import fs from 'node:fs';
import path from 'node:path';
import {buildFolder} from '../../../../harness/host/folders.js';
import {compileAhead, root} from '../../../../harness/host/register.js';
import {allLabs, needsOf} from '../../../../harness/scenario/labs';
import {writeSharedFile} from '../../../../harness/system/cache-file.js';
import {digestOf} from './made-mutants';
import type {MadeMutant} from './made-mutants';
import {withProbes} from './probes';
import {ENDED} from './trials';
import type {Trials} from './trials';
import type {ReachingScenario} from './trial-process';

export interface Fate {
  readonly mutant: MadeMutant;
  /** The first scenario that catches it, such as '5 votes'; undefined if none does. */
  readonly caughtBy: string | undefined;
  readonly caughtIn: 'own lab' | 'later lab' | undefined;
}

export interface LabRun {
  readonly trials: Trials;
  /** Whether a mutant has been through the later labs before; none has if absent. */
  readonly isKnown?: (mutant: MadeMutant) => boolean;
  /** Names of the scenarios of the own lab to run. The default is all. */
  readonly names?: readonly string[] | undefined;
  /** The solution that the mutants were made of, if it is not the reference. */
  readonly folder?: string | undefined;
}

/** The fates of mutants of one lab, in their order. */
export async function runMutants(
  lab: number, mutants: readonly MadeMutant[], run: LabRun,
): Promise<readonly Fate[]> {
  const {trials, isKnown = () => false, names, folder} = run;
  const own = await runAgainst([lab], mutants, {trials, names, folder});
  const left = mutants.filter(mutant => !own.has(mutant) && !isKnown(mutant));
  const later = await runAgainst(laterLabs(lab), left, {trials, folder});
  return mutants.map(mutant => ({
    mutant, caughtBy: own.get(mutant) ?? later.get(mutant),
    caughtIn: own.has(mutant) ? 'own lab' : later.has(mutant) ? 'later lab' : undefined,
  }));
}

/** Labs whose servers run the files of a lab. */
function laterLabs(own: number): readonly number[] {
  return allLabs().map(({number}) => number).filter(lab => needsOf(lab).labs.includes(own));
}

/** The mutants that are caught, each with the first scenario to do it. */
export async function runAgainst(
  labs: readonly number[], mutants: readonly MadeMutant[], {trials, names, folder}: LabRun,
): Promise<ReadonlyMap<MadeMutant, string>> {
  if (labs.length === 0 || mutants.length === 0) return new Map();
  const files = [...byFile(mutants)];
  const probed: Record<string, string> = {};
  const firsts = new Map<string, number>();
  let probes = 0;
  for (const [file, ofFile] of files) {
    const text = fs.readFileSync(path.join(folder ?? path.join(root, 'reference'), file), 'utf8');
    probed[file] = layOver(file, withProbes(text, ofFile, probes));
    firsts.set(file, probes);
    probes += ofFile.length;
  }
  const scenarios = (await Promise.all([...labs].reverse().map(lab =>
    trials.reach({lab, probed, probes, names, folder})))).flat();
  const caught = await Promise.all(files.map(([file, ofFile]) =>
    runFile(ofFile, {scenarios, trials, folder, first: firsts.get(file)!})));
  return new Map(caught.flatMap(ofFile => [...ofFile]));
}

async function runFile(
  mutants: readonly MadeMutant[], {scenarios, trials, folder, first}: {
    readonly folder: string | undefined;
    readonly scenarios: readonly ReachingScenario[]; readonly trials: Trials;
    /** The number of the first mutant's probe. */
    readonly first: number;
  },
): Promise<ReadonlyMap<MadeMutant, string>> {
  const laidOver = mutants.map(({file, text}) => layOver(file, text));
  compileAhead(laidOver);
  const catches = new Map<string, number>();
  const worth = (one: ReachingScenario): number =>
    ((catches.get(keyOf(one)) ?? 0) + 0.1) / (one.events + 100);
  const caught = new Map<MadeMutant, string>();
  for (const [n, mutant] of mutants.entries()) {
    const tried = scenarios
      .filter(({reached}) => reached === 'all' || reached.includes(first + n))
      .sort((a, b) => Number(a.isHidden) - Number(b.isHidden) || worth(b) - worth(a));
    const found = await trials.firstToCatch({
      folder, file: mutant.file, laidOver: laidOver[n]!,
      scenarios: tried.map(({lab, name}) => [lab, name] as const),
    });
    if (found === -1) continue;
    const by = found === ENDED ? ENDED : keyOf(tried[found]!);
    catches.set(by, (catches.get(by) ?? 0) + 1);
    caught.set(mutant, by);
  }
  return caught;
}

function keyOf({lab, name}: Pick<ReachingScenario, 'lab' | 'name'>): string {
  return `${lab} ${name}`;
}

function byFile(mutants: readonly MadeMutant[]): ReadonlyMap<string, readonly MadeMutant[]> {
  const found = new Map<string, MadeMutant[]>();
  for (const one of mutants) found.set(one.file, [...found.get(one.file) ?? [], one]);
  return found;
}

/** The file that takes the place of the reference's. Equal texts share one, compiled once. */
export function layOver(file: string, text: string): string {
  const laid = path.join(buildFolder, 'mutants/made', digestOf([text]), file);
  writeSharedFile(laid, text);
  return laid;
}

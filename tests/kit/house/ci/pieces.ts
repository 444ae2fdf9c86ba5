/**
 * Cuts the work of .ci/run into pieces of about equal CPU time.
 *
 * Promises: each job is in exactly one piece. Only committed files decide, so all machines agree.
 * Read next: harness/tools/spec-runner/spec-costs.ts.
 */
import type {KitPath} from '../../../../harness/parts/declaration';
import {toKitPath} from '../../../../harness/parts/kit-files';
import {chooseSpecs, isLong, kitSpecs} from '../../../../harness/runner/spec-choice';
import {COMMITTED_COSTS, readCosts} from '../../../../harness/tools/spec-runner/spec-costs';
import type {SpecCosts} from '../../../../harness/tools/spec-runner/spec-costs';

export interface Job {
  /** Each is a spec file, 'usual' for `npm test`, or 'versions'. */
  readonly words: readonly string[];
  readonly cpuSeconds: number;
}

/** These are rough CPU seconds of the work that has no record. They affect only the balance. */
const ESTIMATES = {usualLabs: 25, furtherLabs: 85, versions: 200, longFile: 4, quickFile: 0.7};
/** A file shares the cores with others, so it gets about this much of one. */
const CORES_PER_FILE = 0.5;

export function listJobs(costs: SpecCosts): readonly Job[] {
  const {labs, kit} = chooseSpecs([], {withLong: true, withUsual: false});
  const toJob = (file: KitPath): Job => ({words: [file], cpuSeconds: estimateCpu(file, costs)});
  const quick = kitSpecs().filter(file => !isLong(file)).map(toKitPath).map(toJob);
  return [
    {words: ['usual'], cpuSeconds: ESTIMATES.usualLabs + sumCpuSeconds(quick)},
    {words: ['versions'], cpuSeconds: ESTIMATES.versions},
    {words: labs.map(toKitPath), cpuSeconds: ESTIMATES.furtherLabs},
    ...kit.map(toKitPath).map(toJob),
  ];
}

function estimateCpu(file: KitPath, costs: SpecCosts): number {
  const cost = costs.get(file);
  if (cost === undefined) return isLong(file) ? ESTIMATES.longFile : ESTIMATES.quickFile;
  return cost.cpuSeconds ?? cost.seconds * CORES_PER_FILE;
}

export function sumCpuSeconds(jobs: readonly Job[]): number {
  return jobs.reduce((sum, job) => sum + job.cpuSeconds, 0);
}

/** Gives the dearest job that is left to the cheapest piece. A piece keeps the jobs' order. */
export function cutIntoPieces(jobs: readonly Job[], count: number): readonly (readonly Job[])[] {
  const pieces = Array.from({length: count}, (): Job[] => []);
  for (const job of jobs.toSorted((a, b) => b.cpuSeconds - a.cpuSeconds)) {
    const sums = pieces.map(sumCpuSeconds);
    const cheapest = sums.indexOf(Math.min(...sums));
    pieces[cheapest]!.push(job);
  }
  return pieces.map(piece => jobs.filter(job => piece.includes(job)));
}

/** @param piece counts from 1. */
export function listPiece(piece: number, count: number): readonly string[] {
  const pieces = cutIntoPieces(listJobs(readCosts(COMMITTED_COSTS)), count);
  return pieces[piece - 1]!.flatMap(job => job.words);
}

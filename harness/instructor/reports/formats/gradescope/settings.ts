/**
 * What an autograder zip was built to do: autograder.json in it.
 *
 * Read next: autograder-zip.ts, which writes it; commands/grade-one.ts, which reads it.
 */
import {readGivenFile} from '../../../people/lists/given-file';
import {readJson} from '../../../points/json-text';
import type {Policy} from '../../../points/policy';
import type {Tier} from '../../../grader/sandbox/confinement';
import {counted} from '../../../../world/text-layout';

export interface AutograderSettings {
  /** Numbers of the labs that this assignment grades. */
  readonly labs: readonly number[];
  /** What Gradescope allows. When it ends a grader it keeps no results, so grading stops before. */
  readonly seconds: number;
  /** Also grades code that the container cannot confine. */
  readonly allowUnconfined?: boolean;
  readonly sandboxAtMost?: Tier;
  /** The bench sets this, to get the sandbox that a container would allow. */
  readonly sandboxDeno?: boolean;
  readonly policy: Policy;
}

/** What grading leaves of it: for starting up, and for run_autograder, which leaves the half. */
export const RESERVE_SECONDS = 60;

export interface AssignmentPolicy {
  readonly policy: Policy;
  /** The parts of the course that this assignment does not count, in words. */
  readonly leftOut: readonly string[];
}

/** The build narrows the policy, and the grader does not, so older zips score as before. */
export function narrowToLabs(whole: Policy, labs: readonly number[]): AssignmentPolicy {
  const {quiz: _quiz, hunt: _hunt, columns = {}, ...rest} = whole;
  const own = Object.entries(columns).filter(([, {lab}]) => labs.some(number => number === lab));
  const policy = own.length === 0 ? rest : {...rest, columns: Object.fromEntries(own)};
  const kept = nameExtras(policy);
  return {policy, leftOut: nameExtras(whole).filter(name => !kept.includes(name))};
}

/** Names the parts that have points besides the labs: 'the exam (10 points)'. */
export function nameExtras({quiz, hunt, columns = {}}: Policy): readonly string[] {
  const parts = [
    ['the exam', quiz] as const, ['the hunt', hunt] as const,
    ...Object.entries(columns).map(([name, column]) => [`the column "${name}"`, column] as const),
  ];
  return parts.flatMap(([name, part]) =>
    (part === undefined ? [] : `${name} (${counted(part.points, 'point')})`));
}

export function readSettings(file: string): AutograderSettings {
  return readJson(readGivenFile(file, 'json')) as AutograderSettings;
}

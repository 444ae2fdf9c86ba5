/**
 * What an autograder zip was built to do: autograder.json in it.
 *
 * Read next: autograder-zip.ts, which writes it; commands/grade/grade-one.ts, which reads it.
 */
import {counted} from '../../../../world/text-layout';
import {readJson} from '../../../inputs/json-text';
import {readGivenFile} from '../../../inputs/lists/given-file';
import type {Policy} from '../../../../grade/model/policy';
import type {Tier} from '../../../../grade/model/sandbox-identity';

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
export function narrowToLabs(whole: Policy): AssignmentPolicy {
  const {quiz: _quiz, hunt: _hunt, columns: _columns, ...policy} = whole;
  return {policy, leftOut: nameExtras(whole)};
}

/** Names what an autograder can score besides the labs. It has no marks for a course's columns. */
export function nameExtras({quiz, hunt}: Policy): readonly string[] {
  const parts = [['the exam', quiz], ['the hunt', hunt]] as const;
  return parts.flatMap(([name, part]) =>
    (part === undefined ? [] : `${name} (${counted(part.points, 'point')})`));
}

export function readSettings(file: string): AutograderSettings {
  return readJson(readGivenFile(file, 'json')) as AutograderSettings;
}

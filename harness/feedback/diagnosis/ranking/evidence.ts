/**
 * The evidence against the functions of a lab: what ran in each test, and how the tests failed.
 *
 * Promises: it says nothing about how the reference is written.
 * Read next: ranking.ts, which draws the conclusion.
 */
import {parseFrame} from '../../../host/stack-frames';
import type {FailureParts} from '../../../world/lab-failure';
import type {SourceFunction} from './functions';

/** Numbers of the marks that a scenario has set; see host/reach.ts. */
export type RanStatements = ReadonlySet<number>;

export interface WatchedFailure {
  readonly ran: RanStatements;
  /** Statements of its last input. */
  readonly ranLast: RanStatements;
  readonly parts: FailureParts;
}

export interface Evidence {
  readonly functions: readonly SourceFunction[];
  /** The failures of the problem that is told, with the told one first. There is at least one. */
  readonly failing: readonly WatchedFailure[];
  /** The failures of other problems, which may or may not have the same mistake. */
  readonly otherFailing: readonly WatchedFailure[];
  readonly passing: readonly RanStatements[];
  /** Whether a function is in a file of the failing lab or part, or is a helper that those use. */
  isOfLab(known: SourceFunction): boolean;
  /** Absent if nothing is known of the student's earlier runs, as in grading. */
  readonly history?: WorkHistory | undefined;
}

export interface WorkHistory {
  isOfStep(known: SourceFunction): boolean;
  /** Whether it has passed its own step, and has not changed since. */
  isUnchanged(known: SourceFunction): boolean;
}

/** Finds the function that holds a frame: 'RaftLog.append (skeleton/log.ts:61)'. */
export function holderOf(
  frame: string, functions: readonly SourceFunction[],
): SourceFunction | undefined {
  const {file = '', line = 0} = parseFrame(frame) ?? {};
  return functions.findLast(holder => file.endsWith(holder.file) && holder.line <= line);
}

export function ranIn({linesByMark}: SourceFunction, ran: RanStatements): boolean {
  return [...linesByMark.keys()].some(mark => ran.has(mark));
}

export function withHelpers(callers: readonly SourceFunction[]): ReadonlySet<SourceFunction> {
  const all = new Set(callers);
  for (const {callees} of all) {
    for (const callee of callees) all.add(callee);
  }
  return all;
}

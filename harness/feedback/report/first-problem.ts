/**
 * Finds a run's first problem, so that the editor's marker and a small screen agree on it.
 *
 * Read next: problem-marker.ts; short-ending.ts.
 */
import type {ScenarioResult} from '../../scenario/outcome';
import type {Subject} from '../../scenario/subject';
import {LabFailure} from '../../world/lab-failure';
import {claimSentences} from '../failure/failure-card';
import {findLoadErrors} from './load-report';
import type {LoadError} from './load-report';
import type {PlainTest} from './plain-test';
import type {TypeErrorLine} from './report-ending';

export interface FinishedRun {
  readonly results: readonly ScenarioResult[];
  readonly plainTests: readonly PlainTest[];
  readonly typeErrors?: readonly TypeErrorLine[];
  readonly subject?: Subject | undefined;
}

export type FirstProblem =
  | {readonly kind: 'load error'; readonly error: LoadError}
  | {readonly kind: 'scenario'}
  | {readonly kind: 'unit test'; readonly test: PlainTest}
  | {readonly kind: 'type error'; readonly error: TypeErrorLine}
  | {readonly kind: 'unwritten'; readonly result: ScenarioResult};

/** Returns undefined for a run that has passed. A `todo()` is no mistake, so it comes last. */
export function findFirstProblem(run: FinishedRun): FirstProblem | undefined {
  const {results, plainTests, typeErrors = [], subject} = run;
  const [error] = findLoadErrors(results, typeErrors, subject);
  const hasStoppedTests = error !== undefined && error.testCount > 0;
  const hasFailed = results.some(({verdict}) => verdict === 'failed');
  if (hasFailed && !hasStoppedTests) return {kind: 'scenario'};
  if (error !== undefined) return {kind: 'load error', error};
  const test = plainTests.find(({state}) => state === 'failed');
  if (test !== undefined) return {kind: 'unit test', test};
  if (typeErrors.length > 0) return {kind: 'type error', error: typeErrors[0]!};
  const waiting = results.filter(({shown}) => shown.notWritten !== undefined);
  const [result] = waiting.toSorted((a, b) => a.shown.notWritten!.lab - b.shown.notWritten!.lab);
  return result && {kind: 'unwritten', result};
}

export function describeThrown(error: unknown): string {
  if (error instanceof LabFailure) return claimSentences(error.parts).join(' ');
  if (error instanceof Error) return error.message || error.name;
  return `thrown: ${String(error)}`;
}

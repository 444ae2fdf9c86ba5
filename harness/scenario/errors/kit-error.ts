/**
 * What becomes of an error that nobody meant: a failure that says it is the kit's.
 *
 * Promises: a run has an outcome also where the kit itself cannot tell what happened, so that one
 * error costs one scenario a question to the instructor, and no submission its grade.
 * Read next: run.ts.
 */
import {USUAL_NAME} from '../../protocols';
import type {FailureParts, RuleId} from '../../world/lab-failure';
import {Trace} from '../../world/trace';
import type {ScenarioDefinition} from '../definition';
import type {Outcome} from '../outcome';
import {registry} from '../registry';
import type {Subject} from '../subject';
import {locateTestError} from './test-error';
import {kitVersion, writeToken} from '../token';

const FRAMES_TOLD = 5;

/** The rule of a failure that says by itself that it is the kit's. */
export const ERROR_OF_KIT: RuleId = 'error-of-the-kit';

export function partsOfKitError(error: unknown): FailureParts {
  const {message, stack} = error instanceof Error ? error : new Error(String(error));
  return {
    kind: 'kit', rule: ERROR_OF_KIT,
    claim: `This is a bug in the lab kit, not in your ${USUAL_NAME}: ${message}`,
    stack: (stack ?? '').split('\n').slice(1, 1 + FRAMES_TOLD)
      .map(line => line.trim().replace(/^at /, '')),
  };
}

/** An unexpected error is the kit's, unless it came from a test. See test-control.ts. */
export function partsOfUnexpected(
  definition: ScenarioDefinition, error: unknown, subject?: Subject,
): FailureParts {
  const {partsOfOwnTestError} = require('./own-test-error') as typeof import('./own-test-error');
  const ofStudent = partsOfOwnTestError(definition, error, subject);
  if (ofStudent !== undefined) return ofStudent;
  const testError = locateTestError(definition, error, registry.fileOf(definition));
  return {...partsOfKitError(error), ...testError && {testError}};
}

/** Makes the failed outcome of a run that threw an unexpected error. It has no trace. */
export function kitErrorOf(definition: ScenarioDefinition, seed: number, error: unknown): Outcome {
  const {lab, name} = definition;
  const parts = partsOfUnexpected(definition, error);
  return {
    verdict: 'failed', seed, virtualMs: 0, messages: 0, requests: 0, bytes: 0, events: 0,
    failure: {
      parts, atMs: 0, servers: [], trace: new Trace(0), needs: [],
      token: writeToken({lab, name, seed, off: [], version: kitVersion()}), conditions: null,
    },
  };
}

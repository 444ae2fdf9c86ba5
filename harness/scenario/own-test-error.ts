/**
 * Reports an error in a scenario that a student wrote: a failed assertion, or a misused verb.
 *
 * Promises: an error in a test of the kit or of a course is never blamed on the student.
 * Read next: kit-error.ts, which reports those.
 */
import {path, root} from '../host/surroundings';
import type {FailureParts} from '../world/lab-failure';
import type {ScenarioDefinition} from './definition';
import {registry} from './registry';

/** This captures 'my.spec.ts:12' in the line '    at body (/kit/skeleton/my.spec.ts:12:5)'. */
const TEST_FRAME = /^\s+at .*?([^\\/]+\.(?:spec|test)\.[jt]s:\d+):\d+\)?$/;

/** Undefined unless the scenario is a student's own. */
export function partsOfOwnTestError(
  definition: ScenarioDefinition, error: unknown,
): FailureParts | undefined {
  if (definition.courseFile !== undefined) return undefined;
  const file = registry.findOwnFile(definition);
  const place = findOwnFrame(error) ?? (file && path.basename(file));
  if (place === undefined) return undefined;
  const [firstLine = ''] = String(error).split('\n');
  return {
    kind: 'contract', rule: 'own-test-runs', form: place, stack: [place],
    claim: `Your own test stopped with an error — ${firstLine.replace(/\.$/, '')}.`,
  };
}

function findOwnFrame(error: unknown): string | undefined {
  if (!(error instanceof Error)) return undefined;
  const kitTests = path.join(root, 'tests') + path.sep;
  const frame = error.stack?.split('\n').find(line => TEST_FRAME.test(line));
  if (frame === undefined || frame.includes(kitTests)) return undefined;
  return TEST_FRAME.exec(frame)?.[1];
}

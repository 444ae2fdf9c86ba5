/** Makes `flotilla grade` and `grade-one` cheap, for tests that are not about a lab's scenarios. */
import path from 'node:path';
import {useVariables} from '../../variables';

const PRELOADED = path.join(__dirname, 'fixtures/short-grading.js');

/** In this environment a grader runs only these scenarios, with no type check or confirming. */
export function shortGrading(...scenarios: readonly string[]): NodeJS.ProcessEnv {
  return {
    NODE_OPTIONS: `${process.env['NODE_OPTIONS'] ?? ''} --require ${JSON.stringify(PRELOADED)}`,
    ONLY_SCENARIOS: scenarios.join(),
  };
}

/** Sets that environment for the workers of a suite. Call it inside a `describe`. */
export function useShortGrading(...scenarios: readonly string[]): void {
  useVariables(shortGrading(...scenarios));
}

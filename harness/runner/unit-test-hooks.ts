/**
 * Collects mocha's root hooks for unit tests: the student's own, and the labs' examples.
 *
 * Read next: unit-test-limits.ts; example-hooks.ts.
 */
import type {Subject} from '../scenario/subject';
import {ExampleHooks} from './example-hooks';
import {leadSolutionImports} from './solution-imports';
import {limitUnitTests} from './unit-test-limits';

interface HookOptions {
  /** These are the run's files and folders. */
  readonly tests: readonly string[];
  /** This resolves when the kit has no other work under way. */
  readonly beforeExamples?: () => Promise<void>;
}

interface RootHooks {
  readonly beforeEach: (Mocha.Func | Mocha.AsyncFunc)[];
  readonly afterEach: Mocha.Func[];
  readonly afterAll: Mocha.Func[];
}

/** Call this before mocha loads any file. */
export function unitTestHooks(subject: Subject, {tests, beforeExamples}: HookOptions): RootHooks {
  const limits = limitUnitTests(leadSolutionImports(subject, tests));
  const examples = new ExampleHooks(subject, beforeExamples);
  return {
    beforeEach: [...limits.beforeEach, function prepareExample(this: Mocha.Context) {
      return examples.beforeTest(this);
    }],
    afterEach: [function endExample() {
      examples.afterTest(this.currentTest!);
    }, limits.afterEach as Mocha.Func],
    afterAll: [...limits.afterAll, () => examples.forgetResults()],
  };
}

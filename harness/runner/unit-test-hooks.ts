/**
 * Collects mocha's root hooks for unit tests: the student's own, and the labs' examples.
 *
 * Read next: unit-test-limits.ts; example-hooks.ts; file-hooks.ts.
 */
import type {Subject} from '../scenario/subject';
import {computedOnce} from '../system/computed-once';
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
  readonly beforeAll: Mocha.Func;
  readonly beforeEach: (Mocha.Func | Mocha.AsyncFunc)[];
  readonly afterEach: Mocha.Func[];
  readonly afterAll: Mocha.Func[];
}

/** Mocha does not note which file has added a root hook. */
const watchFileHooks = computedOnce((): true => {
  const {prototype} = (require('mocha') as typeof import('mocha')).Suite;
  const emit = Reflect.get(prototype, 'emit') as (...values: unknown[]) => boolean;
  let hooksBefore: readonly Mocha.Hook[] = [];
  prototype.emit = function emitWatched(this: Mocha.Suite, event: unknown, ...values: unknown[]) {
    if (event === 'pre-require') hooksBefore = listEachHooks(this);
    if (event === 'post-require') {
      const added = listEachHooks(this).filter(hook => !hooksBefore.includes(hook));
      for (const hook of added) loadFileHooks().keepHookToFile(hook, String(values[1]));
    }
    return emit.call(this, event, ...values);
  };
  return true;
});

function listEachHooks(suite: Mocha.Suite): readonly Mocha.Hook[] {
  return [...suite['_beforeEach'] as Mocha.Hook[], ...suite['_afterEach'] as Mocha.Hook[]];
}

function loadFileHooks(): typeof import('./file-hooks') {
  return require('./file-hooks') as typeof import('./file-hooks');
}

/** Call this before mocha loads any file. */
export function unitTestHooks(subject: Subject, {tests, beforeExamples}: HookOptions): RootHooks {
  const limits = limitUnitTests(leadSolutionImports(subject, tests));
  const examples = new ExampleHooks(subject, beforeExamples);
  watchFileHooks();
  return {
    beforeAll: limits.beforeAll,
    beforeEach: [...limits.beforeEach, function prepareExample(this: Mocha.Context) {
      return examples.beforeTest(this);
    }],
    afterEach: [function endExample() {
      examples.afterTest(this.currentTest!);
    }, limits.afterEach as Mocha.Func],
    afterAll: [...limits.afterAll, () => examples.forgetResults()],
  };
}

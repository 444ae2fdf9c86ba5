/**
 * Collects mocha's root hooks for unit tests: the student's own, and the labs' examples.
 *
 * Read next: unit-test-limits.ts; example-hooks.ts; file-hooks.ts.
 */
import type {Subject} from '../../scenario/subject';
import {computedOnce} from '../../system/computed-once';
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
  const filesByHook = new Map<Mocha.Hook, string>();
  let testFile: string | undefined;
  prototype.emit = function emitWatched(this: Mocha.Suite, event: unknown, ...values: unknown[]) {
    if (event === 'pre-require') testFile = String(values[1]);
    if ((event === 'beforeEach' || event === 'afterEach') && this.root && testFile !== undefined) {
      filesByHook.set(values[0] as Mocha.Hook, loadFileHooks().findLoadingFile(testFile));
    }
    if (event === 'post-require') {
      for (const [hook, file] of filesByHook) loadFileHooks().keepHookToFile(hook, file);
      filesByHook.clear();
      testFile = undefined;
    }
    return emit.call(this, event, ...values);
  };
  return true;
});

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

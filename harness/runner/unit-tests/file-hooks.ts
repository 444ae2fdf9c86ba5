/**
 * Keeps a file's top-level `beforeEach` and `afterEach` to that file's tests.
 *
 * Mocha would run them for every test of the run, and two fake clocks cannot be installed at once.
 * Promises: a file without tests keeps its hooks for all files, except for those of the labs.
 * Read next: unit-tests/unit-test-hooks.ts; unit-tests/fake-clock.ts.
 */
import type {TestWithResult} from '../../scenario/mocha-bridge';
import {isLabExample} from '../unit-tests/lab-examples';

/** Returns the file whose top level is running. That is `testFile`, or a file that it imports. */
export function findLoadingFile(testFile: string): string {
  const loading = Object.keys(require.cache).filter(file => require.cache[file]?.loaded === false);
  return loading.includes(testFile) ? loading.at(-1)! : testFile;
}

/** Call this when the file has loaded. */
export function keepHookToFile(hook: Mocha.Hook, file: string): void {
  const isShared = !hasTestsOf(hook.parent!, file);
  const run = hook.run.bind(hook);
  hook.run = finish => {
    const test: Mocha.Test & TestWithResult = hook.ctx!.currentTest!;
    const isOfLab = test.scenario !== undefined || isLabExample(test.file ?? '');
    const applies = isShared ? !isOfLab : test.file === file;
    if (applies) run(finish);
    else finish();
  };
}

function hasTestsOf({tests, suites}: Mocha.Suite, file: string): boolean {
  return [...tests, ...suites].some(part => part.file === file);
}

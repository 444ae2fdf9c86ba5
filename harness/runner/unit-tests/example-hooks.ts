/**
 * Runs the labs' examples of unit tests after their scenarios.
 *
 * Promises: an example leaves it to its lab's scenarios to tell of an unwritten function, of code
 * that does not load, and of prints. Without those scenarios, it is a unit test like any other.
 * Read next: example-imports.ts; example-globals.ts; mocha/mocha-reporter.ts.
 */
import type {FaultKind} from '../../host/box';
import {toKitPath} from '../../parts/kit-files';
import type {FlotillaTest} from '../mocha/mocha-reporter';
import {isRunaway, lastEffect} from '../../scenario/errors/loops';
import {failedToLoad} from '../../scenario/outcome';
import type {ScenarioResult} from '../../scenario/outcome';
import type {Subject} from '../../scenario/subject';
import {computedOnce} from '../../system/computed-once';
import {replaceGlobals} from './example-globals';
import {ExampleImports} from './example-imports';
import {unitOfTestFile, isLabExample} from './lab-examples';
import {countWorkIn} from './unit-test-limits';

type Test = Mocha.Test & FlotillaTest;

/** Code with any other fault might hang or end this process, where no box stops it. */
const HARMLESS_FAULTS: ReadonlySet<FaultKind> =
  new Set<FaultKind>(['throw', 'rejection', 'contract', 'chance', 'not written']);

const loadImports = computedOnce(() => new ExampleImports());

export class ExampleHooks {
  private readonly imports = loadImports();
  private readonly resultsByUnit = new Map<string, ScenarioResult[]>();
  private undo: (() => void) | undefined;

  /** @param beforeExamples resolves when the kit has no other work under way. */
  constructor(
    private readonly subject: Subject, private readonly beforeExamples?: () => Promise<void>,
  ) {}

  async beforeTest(hook: Mocha.Context): Promise<void> {
    const test: Test = hook.currentTest!;
    if (test.file === undefined || !isLabExample(test.file)) return;
    test.exampleFile = toKitPath(test.file);
    // The kit's own tests may take longer than any limit.
    hook.timeout(0);
    await this.beforeExamples?.();
    const results = this.resultsByUnit.get(unitOfTestFile(test.file));
    if (results?.some(needsBox) === true) hook.skip();
    if (results !== undefined) this.leaveToScenarios(test, results);
    countWorkIn(this.subject.folder);
    this.imports.beginTest(this.subject);
    this.undo = replaceGlobals({isSilent: results !== undefined});
  }

  afterTest({flotilla, file}: Test): void {
    if (flotilla !== undefined && file !== undefined) {
      const unit = unitOfTestFile(file);
      if (!this.resultsByUnit.has(unit)) this.resultsByUnit.set(unit, []);
      this.resultsByUnit.get(unit)!.push(flotilla);
    }
    if (this.undo === undefined) return;
    this.undo();
    this.undo = undefined;
    this.imports.endTest(this.subject);
  }

  /** `mocha --watch` uses these hooks for run after run. */
  forgetResults(): void {
    this.resultsByUnit.clear();
  }

  /** The student's code may catch the error of a `todo()`, so the scenarios are asked too. */
  private leaveToScenarios(test: Test, results: readonly ScenarioResult[]): void {
    const isUnfinished = results.some(({verdict}) => verdict === 'not written');
    const run = test.run.bind(test);
    // The tick keeps this file out of a failure's stack.
    test.run = finish => process.nextTick(run, (error?: unknown) => {
      const isUnwritten = error instanceof Error && error.name === 'NotWritten';
      const mustWait = isUnfinished || isUnwritten || this.imports.hasFailedToLoad;
      if (error !== undefined && mustWait) {
        test.pending = true;
        test.skipReason = 'it needs code that is not written yet, or does not load';
      }
      finish(error);
    });
  }
}

function needsBox({shown}: ScenarioResult): boolean {
  const effect = lastEffect(shown);
  if (effect?.kind === 'fault' && !HARMLESS_FAULTS.has(effect.fault)) return true;
  return failedToLoad(shown) || isRunaway(shown);
}

/**
 * The interface through which `flotilla test` uses the makers' tools. A students' copy lacks them.
 *
 * Read next: mocha/kit-report-run.ts; cli/test.ts.
 */
import {loadService} from '../parts/all-parts';
import type {KitPath} from '../parts/declaration';
import {isKitFile} from '../parts/kit-files';
import type {PlainTest} from '../feedback/report/plain-test';
import type {ChooseChanged, TestOptions} from './test-options';

export interface MakersTools {
  readonly chooseChanged: ChooseChanged;
  readonly describeSpecsOfSources:
    (files: readonly KitPath[], options: TestOptions) => readonly string[];
  readonly startKitSpecs: (files: readonly string[], options: {withLong: boolean}) => KitSpecRun;
}

/** The kit's own spec files, while they run in other processes. */
export interface KitSpecRun {
  /** Adds a process, and passes on each file's tests in order. The labs must be over. */
  finish(report: (tests: readonly PlainTest[]) => void): Promise<void>;
}

export function hasMakersTools(): boolean {
  return isKitFile('harness/tools/part.ts');
}

export function loadMakersTools(): MakersTools {
  return loadService('tools') as MakersTools;
}

/** Makes mocha run the first scenario of each spec file, on one seed. Load it with `--require`. */
import type {Context, RootHookObject, Suite} from 'mocha';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {Watchdog} from '../../../harness/host/watchdog';
import {registry} from '../../../harness/scenario/registry';
import {findSubject} from '../../../harness/scenario/subject';

registry.options = {
  subject: findSubject(), host: new InProcessHost({watchdog: Watchdog.start()}), seeds: [1],
};

export const mochaHooks: RootHookObject = {
  beforeAll(this: Context): void {
    keepFirstTests(this.runnable().parent!, new Set());
  },
};

function keepFirstTests(suite: Suite, seenFiles: Set<string | undefined>): void {
  suite.tests = suite.tests.filter(({file}) => !seenFiles.has(file) && seenFiles.add(file));
  for (const inner of suite.suites) keepFirstTests(inner, seenFiles);
}

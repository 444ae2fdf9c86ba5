/**
 * Makes mocha run the first scenario of each spec file in `sample.json`, on one seed.
 *
 * Load it with `--require`.
 */
import type {Runner, Suite} from 'mocha';
import fs from 'node:fs';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {Watchdog} from '../../../harness/host/limits/watchdog';
import {registry} from '../../../harness/scenario/registry';
import {findSubject} from '../../../harness/scenario/subject';

registry.options = {
  subject: findSubject(), host: new InProcessHost({watchdog: Watchdog.start()}), seeds: [1],
};

/** The choice is made before the run starts, because a run fails if a hook drops chosen tests. */
export function mochaGlobalSetup(this: Runner): void {
  const files = JSON.parse(fs.readFileSync('sample.json', 'utf8')) as string[];
  keepFirstTests(this.suite, new Set(files));
}

function keepFirstTests(suite: Suite, waitingFiles: Set<string | undefined>): void {
  suite.tests = suite.tests.filter(({file}) => waitingFiles.delete(file));
  for (const inner of suite.suites) keepFirstTests(inner, waitingFiles);
}

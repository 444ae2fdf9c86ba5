/**
 * Runs the kit's own spec files beside the labs' tests, and records their costs.
 *
 * Read next: spec-processes.ts; runner/mocha/kit-report-run.ts, which reports the tests.
 */
import os from 'node:os';
import type {KitSpecRun} from '../../runner/makers-tools';
import {recordCosts} from './spec-costs';
import {SpecProcesses} from './spec-processes';

export function startKitSpecs(
  files: readonly string[], {withLong}: {readonly withLong: boolean},
): KitSpecRun {
  const specProcesses = new SpecProcesses(files);
  // Long tests wait for other processes half of their time.
  const count = os.availableParallelism() - (withLong ? 0 : 1);
  for (let started = 0; started < count; started++) void specProcesses.work();
  return {
    async finish(report) {
      // The labs are over, so their core is free.
      void specProcesses.work();
      for await (const tests of specProcesses.all()) report(tests);
      recordCosts(specProcesses.costsOfPassedFiles());
    },
  };
}

/**
 * Runs every test with every seed, on several cores.
 *
 * Promises: runs are reported by seed and then by test, whichever ends first.
 * Read next: test-output.ts.
 */
import type {GoTestJob, GoTestRun} from './test-program';

export interface SeededRuns {
  readonly tests: readonly string[];
  readonly seeds: readonly number[];
  readonly jobs: number;
  run(job: GoTestJob): Promise<GoTestRun>;
  report(run: GoTestRun): Promise<void>;
}

export async function runAllSeeds({tests, seeds, jobs, run, report}: SeededRuns): Promise<void> {
  const total = tests.length * seeds.length;
  const runsByPosition = new Map<number, GoTestRun>();
  let started = 0;
  let reported = 0;

  async function reportInOrder(): Promise<void> {
    for (;;) {
      const next = runsByPosition.get(reported);
      if (next === undefined) return;
      // Other workers find nothing to report until this run is printed.
      runsByPosition.delete(reported);
      await report(next);
      reported++;
    }
  }

  async function work(): Promise<void> {
    while (started < total) {
      const position = started++;
      const test = tests[position % tests.length]!;
      const seed = seeds[Math.floor(position / tests.length)]!;
      runsByPosition.set(position, await run({test, seed}));
      await reportInOrder();
    }
  }

  await Promise.all(Array.from({length: jobs}, work));
}

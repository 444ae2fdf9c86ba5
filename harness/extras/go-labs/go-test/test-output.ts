/**
 * Prints the runs of `go-test` as they end, and keeps the files of those that matter.
 *
 * The first seed is printed as `go test` would. A later seed gets one line, and the output of a
 * failure that has a new reason.
 * Read next: failure-groups.ts.
 */
import {once} from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import {print} from '../../../cli/leave';
import {rename} from '../../../system/held-files.js';
import {removeFolder, removeNow} from '../../../system/remove-folder.js';
import {counted} from '../../../world/text-layout';
import {groupKey, wasOnlySlow} from './failure-groups';
import {goOnCommand} from './next-steps';
import type {AskedTests} from './test-flags';
import {OUTPUT_FILE} from './test-program';
import type {GoTestRun} from './test-program';

interface OutputPlan extends AskedTests {
  readonly tests: readonly string[];
  readonly seeds: readonly number[];
  readonly keptFolder: string;
}

export class TestOutput {
  /** These include the runs that were only slow. */
  readonly failures: GoTestRun[] = [];
  private readonly reasons = new Set<string>();
  private runsOfSeed: GoTestRun[] = [];
  private runCount = 0;
  private skipCount = 0;

  constructor(private readonly plan: OutputPlan) {}

  async add(run: GoTestRun): Promise<void> {
    const {tests, seeds} = this.plan;
    const hasFailed = run.verdict === 'fail';
    const isNewFailure = hasFailed && !this.reasons.has(groupKey(run));
    if (isNewFailure || run.seed === seeds[0]) await printFile(path.join(run.folder, OUTPUT_FILE));
    let {folder} = run;
    if (isNewFailure || seeds.length === 1) folder = this.keepFiles(run);
    else removeFolder(folder);

    this.runCount++;
    if (run.verdict === 'skip') this.skipCount++;
    if (hasFailed) {
      this.reasons.add(groupKey(run));
      this.failures.push({...run, folder});
    }
    this.runsOfSeed.push(run);
    if (this.runsOfSeed.length === tests.length) this.endSeed(run.seed);
  }

  printSummary(): void {
    const passedCount = this.runCount - this.failures.length - this.skipCount;
    const counts = [`${counted(passedCount, 'run')} passed`, this.countFailures()];
    if (this.skipCount > 0) counts.push(`${this.skipCount} skipped`);
    print('', counts.join(', '), ...this.unfinishedLines());
  }

  countFailures(): string {
    const slowCount = this.failures.filter(wasOnlySlow).length;
    const failed = `${this.failures.length - slowCount} failed`;
    return slowCount === 0 ? failed : `${failed}, ${slowCount} missed a deadline in a slow run`;
  }

  private unfinishedLines(): readonly string[] {
    const {tests, seeds} = this.plan;
    const seed = seeds[Math.floor(this.runCount / tests.length)];
    if (seed === undefined) return [];
    const left = counted(tests.length * seeds.length - this.runCount, 'run');
    return [
      `Stopped in ${tests[this.runsOfSeed.length]}, seed ${seed}, with ${left} to go. To go on:`,
      `  ${goOnCommand(this.plan, seed, seeds.at(-1)!)}`,
    ];
  }

  private keepFiles({folder, test, seed}: GoTestRun): string {
    const kept = path.join(this.plan.keptFolder, `${test}-seed-${seed}`);
    fs.mkdirSync(this.plan.keptFolder, {recursive: true});
    removeNow(kept);
    rename(folder, kept);
    return kept;
  }

  private endSeed(seed: number): void {
    const {seeds, packageFolder} = this.plan;
    const failed = this.runsOfSeed.filter(({verdict}) => verdict === 'fail');
    const seconds = this.runsOfSeed.reduce((sum, run) => sum + run.seconds, 0);
    const hasPassed = failed.length === 0;
    if (seeds.length === 1) print(hasPassed ? 'PASS' : 'FAIL');
    const failedWord = failed.every(wasOnlySlow) ? 'SLOW' : 'FAIL';
    const names = failed.map(run => (wasOnlySlow(run) ? `${run.test} (slow run)` : run.test));
    const cells = [hasPassed ? 'ok  ' : failedWord, path.basename(packageFolder)];
    cells.push(`${seconds.toFixed(3)}s`, [`seed ${seed}`, ...names].join(' '));
    print(cells.join('\t'));
    this.runsOfSeed = [];
  }
}

/** A debug log can have gigabytes, so it is never read whole. */
async function printFile(file: string): Promise<void> {
  for await (const chunk of fs.createReadStream(file)) {
    if (!process.stdout.write(chunk as Buffer)) await once(process.stdout, 'drain');
  }
}

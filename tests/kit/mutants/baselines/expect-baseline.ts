/** Lets a test print a figure of quality, and fail if it is clearly below its baseline. */
import {expect} from 'chai';
import type {Baseline, ResultsByCase} from './baseline';

export function expectBaseline(
  baseline: Baseline, results: ResultsByCase, {isSelection = false} = {},
): void {
  const {holds, report} = baseline.judge(results, {isSelection});
  process.stdout.write(`${report}\n`);
  expect(holds, report).to.equal(true);
}

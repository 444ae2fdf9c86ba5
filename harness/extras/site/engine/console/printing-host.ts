/**
 * The host of the site's tests. It sends each test's prints to the page's Console tab.
 *
 * Read next: ../tasks.ts; ../../page/console/test-prints.ts.
 */
import type {Print} from '../../../../host/box';
import {InProcessHost} from '../../../../host/in-process-host';
import {printedText} from '../../../../feedback/report/print-lines';
import type {ScenarioResult} from '../../../../scenario/outcome';
import {output} from '../worker-output';
import type {PrintedLine} from './console-messages';

/** A test sends this many of its first prints, and as many of its last. */
const END_PRINTS_MAX = {alone: 2_000, amongOthers: 50};

export class PrintingHost extends InProcessHost {
  /** Runs a test, and sends its prints. @param testCount the number of tests in the whole run. */
  async sendPrints(
    runTest: () => Promise<ScenarioResult>, testCount = Infinity,
  ): Promise<ScenarioResult> {
    const result = await runTest();
    sendToPage(result, testCount);
    return result;
  }
}

function sendToPage({title, verdict, prints}: ScenarioResult, testCount: number): void {
  if (prints === undefined) return;
  const endMax = testCount === 1 ? END_PRINTS_MAX.alone : END_PRINTS_MAX.amongOthers;
  const kept = prints.flatMap(run => [...run.first, ...run.last]);
  const first = kept.slice(0, endMax).map(toLine);
  const last = kept.slice(endMax).slice(-endMax).map(toLine);
  const count = prints.reduce((sum, run) => sum + run.count, 0);
  const omittedCount = count - first.length - last.length;
  const hasFailed = verdict === 'failed';
  const isAlone = testCount === 1;
  output.send({kind: 'prints', prints: {title, hasFailed, isAlone, first, omittedCount, last}});
}

function toLine(print: Print): PrintedLine {
  return {server: print.who, atMs: print.atMs, text: printedText(print)};
}

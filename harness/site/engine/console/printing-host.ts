/**
 * A host that collects the lines that a student's code prints in a test.
 *
 * Promises: only the test's own run counts, and not those that a report makes to explain it.
 * Read next: ../tasks.ts; ../../page/console/test-prints.ts.
 */
import type {BatchEffects, BoxInput} from '../../../host/box';
import {InProcessHost} from '../../../host/in-process-host';
import type {ScenarioResult} from '../../../scenario/outcome';
import {output} from '../worker-output';
import type {PrintedLine} from './console-messages';

/** A test keeps this many of its first lines, and as many of its last. */
const END_LINES_MAX = 50;

interface Collected {
  readonly first: PrintedLine[];
  readonly last: PrintedLine[];
  omittedCount: number;
}

export class PrintingHost extends InProcessHost {
  private readonly serversByBox = new Map<number, string>();
  private collected: Collected | undefined;

  /** Runs a test, and sends its lines to the page. */
  async sendPrints(runTest: () => Promise<ScenarioResult>): Promise<ScenarioResult> {
    const collected: Collected = {first: [], last: [], omittedCount: 0};
    this.collected = collected;
    const result = await runTest();
    this.collected = undefined;
    this.serversByBox.clear();
    if (collected.first.length > 0) {
      const hasFailed = result.verdict === 'failed';
      output.send({kind: 'prints', prints: {...collected, title: result.title, hasFailed}});
    }
    return result;
  }

  override step(batch: readonly BoxInput[]): BatchEffects | Promise<BatchEffects> {
    const effects = super.step(batch);
    if (effects instanceof Promise) return effects.then(done => this.collect(batch, done));
    return this.collect(batch, effects);
  }

  private collect(batch: readonly BoxInput[], effects: BatchEffects): BatchEffects {
    if (this.collected === undefined) return effects;
    for (const [position, {box, spec, input}] of batch.entries()) {
      if (spec !== undefined) this.serversByBox.set(box, spec.id);
      for (const effect of effects[position]!) {
        if (effect.kind !== 'log') continue;
        const server = this.serversByBox.get(box) ?? '';
        addLine(this.collected, {server, atMs: input.nowMs, text: effect.line});
      }
    }
    return effects;
  }
}

function addLine(collected: Collected, line: PrintedLine): void {
  const {first, last} = collected;
  if (first.length < END_LINES_MAX) first.push(line);
  else last.push(line);
  if (last.length <= END_LINES_MAX) return;
  last.shift();
  collected.omittedCount++;
}

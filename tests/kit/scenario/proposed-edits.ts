/**
 * Tries the trial edits of one function against one failing test, without any search for suspects.
 *
 * It takes a tenth of the time of a whole "Fix first", and shows that a kind of edit is proposed
 * and works.
 * Read next: repair.long.spec.ts.
 */
import {editsOf} from '../../../harness/host/edits/all-edits';
import type {Edit} from '../../../harness/host/edits/function-edits';
import {ParsedFile} from '../../../harness/host/edits/parsed-file';
import {Probes} from '../../../harness/host/edits/probes';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {compile} from '../../../harness/host/register.js';
import type {Watchdog} from '../../../harness/host/watchdog';
import {nameOfTop} from '../../../harness/host/function-facts';
import {judgedAs} from '../../../harness/scenario/fix-first';
import {findNamed} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {TrialRuns} from '../../../harness/scenario/repair/trial-runs';
import {TrialTests} from '../../../harness/scenario/repair/trial-tests';
import {RerunBudget} from '../../../harness/scenario/rerun-budget';
import {resultOf} from '../../../harness/scenario/results';
import {findReference} from '../../../harness/scenario/subject';
import {layOver} from '../mutants/made/made-run';

export interface Mistake {
  readonly file: string;
  /** The whole file with the mistake. */
  readonly text: string;
  /** The line that the mistake changed. */
  readonly line: number;
  readonly lab: string;
  /** The name of a test that fails. */
  readonly test: string;
  /** True if the line has a condition that comes out the same in all tests. */
  readonly isStuck?: boolean;
}

/**
 * Returns whether an edit of the function around the line makes the test pass.
 *
 * @param isTried selects among the edits that are proposed.
 */
export async function isRepairedBy(
  {file, text, line, lab, test, isStuck}: Mistake, isTried: (edit: Edit) => boolean,
  watchdog: Watchdog,
): Promise<boolean> {
  const changed = layOver(file, text);
  const subject = {...findReference()!, overlay: {[file]: changed}};
  const definition = registry.find(findNamed(lab).lab, test);
  const host = new InProcessHost({watchdog});
  const {shown} = await resultOf(definition, {subject, host, explain: false});
  await host.close();
  if (shown.verdict !== 'failed') throw new Error(`${test} does not fail with this mistake`);
  const parsed = new ParsedFile(changed, compile(changed));
  const around = parsed.nodes
    .filter(node => /^(?:Method|FunctionDecl)/.test(node.type) && nameOfTop(node) !== '')
    .filter(node => parsed.lineOf(node)! <= line).sort((a, b) => b.start - a.start)[0]!;
  const probes = new Probes(parsed, [around]);
  const runs = new TrialRuns(subject, watchdog, new RerunBudget());
  const tests = new TrialTests([judgedAs(definition, shown)], runs);
  try {
    await tests.runFailuresWith(probes);
    const stuckLines = isStuck === true ? [line] : [];
    const edits = editsOf(around, {file: parsed, probes, failureWords: [], stuckLines});
    for (const edit of edits.filter(isTried)) {
      if (await tests.allPass(parsed.edited(edit))) return true;
    }
    return false;
  } finally {
    await runs.close();
  }
}

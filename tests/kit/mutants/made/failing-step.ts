/**
 * Narrows a lab's results to those that a student sees who follows the page step by step.
 *
 * Read next: named-first.ts.
 */
import {labOf} from '../../../../harness/feedback/diagnosis/ranking/earlier-labs';
import {readUnit} from '../../../../harness/feedback/progress/read-unit';
import {findStepNumber} from '../../../../harness/feedback/progress/units';
import {fullTitleOf} from '../../../../harness/feedback/report/scenario-list';
import type {Judged} from '../../../../harness/scenario/diagnosis';

/** Returns the tests of the page's first step that fails. @throws Error if no step does. */
export function firstFailingStep(judged: readonly Judged[]): readonly Judged[] {
  const unit = readUnit(labOf(judged[0]!.definition));
  for (const {number} of unit.steps) {
    const tests = judged.filter(test =>
      findStepNumber(unit, fullTitleOf(test.definition)) === number);
    if (tests.some(({verdict}) => verdict === 'failed')) return tests;
  }
  throw new Error(`no step of lab ${unit.id} has a failed test`);
}

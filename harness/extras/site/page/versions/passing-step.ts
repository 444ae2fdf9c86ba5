/**
 * Names the version that a run of tests has earned.
 *
 * Read next: version-store.ts.
 */
import type {TestRecord, UnitRecord} from '../../../../feedback/progress/records';
import {testsOfStep} from '../../../../feedback/progress/units';
import type {Unit} from '../../../../feedback/progress/units';

/** Names the furthest step that passed in the record's last run. Earlier runs had other code. */
export function namePassingStep(unit: Unit, record: UnitRecord | undefined): string | undefined {
  if (record === undefined) return undefined;
  const tests = record.tests.filter(test => !test.needsNode);
  const hasJustPassed = (test: TestRecord): boolean =>
    test.order === record.order && test.verdict === 'passed';
  const step = unit.steps.findLast(({number}) => {
    const ofStep = testsOfStep(unit, number, tests);
    return ofStep.length > 0 && ofStep.every(hasJustPassed);
  });
  if (step === undefined) return undefined;
  const [lab] = unit.heading.split(' · ');
  return `${lab}, step ${step.number} passed: ${step.title}`;
}

/**
 * Takes a lab's findings back by one stage. A stage is the tests that have one visibility.
 *
 * Promises: the result keeps nothing that the lab's last stage has caused.
 * Does not: undo the choice of the files that stand-ins replace, which follows from all tests.
 * Read next: settle-lab.ts, which grades each stage; ../reports/feedback.ts.
 */
import {labNumbered} from '../../scenario/labs';
import type {BrokenLabFound, LabFound, ScenarioFound} from '../../grade/model/found';
import {visibilityOf} from '../../grade/model/policy';
import type {Policy, Visibility} from '../../grade/model/policy';

/** Students see the stages in this order. */
export const STAGES: readonly Visibility[] =
  ['visible', 'after_due_date', 'after_published', 'hidden'];

/** The list is empty if students see all tests at once. */
export function listLastStage(
  {lab, scenarios}: LabFound, policy: Policy,
): readonly ScenarioFound[] {
  const stages = scenarios.map(({name, isHidden}) => visibilityOf(policy, lab, name, isHidden));
  const last = STAGES.findLast(stage => stages.includes(stage));
  return last === 'visible' ? [] : scenarios.filter((_, position) => stages[position] === last);
}

/** Any failure makes a part run on stand-ins, so that run stays only if these tests need it. */
export function withOnlyTests(found: LabFound, tests: readonly ScenarioFound[]): LabFound {
  const repeatedParts = new Set(tests
    .filter(({verdict, stoodIn}) => verdict !== 'passed' && stoodIn !== undefined)
    .map(({part}) => part));
  const scenarios = tests.map(test => {
    const {stoodIn: _stoodIn, ...own} = test;
    return repeatedParts.has(test.part) ? test : own;
  });
  const {former: _pointsOfAllTests, ...lab} = found;
  if (repeatedParts.size > 0) return {...lab, scenarios};
  return {...lab, scenarios, standIns: 'not needed', brokenEarlier: listSharedBroken(found, tests)};
}

/** A broken lab can fail a test that is never repeated, if its part goes on in that lab's file. */
function listSharedBroken(
  {lab, brokenEarlier = []}: LabFound, tests: readonly ScenarioFound[],
): readonly BrokenLabFound[] {
  const failures = tests.filter(({verdict}) => verdict === 'failed');
  const sharedFiles = (labNumbered(lab)?.parts ?? [])
    .filter(({letter}) => failures.some(({part}) => part === letter))
    .flatMap(({goesOnIn = []}) => goesOnIn);
  return brokenEarlier.filter(({files}) => files.some(file => sharedFiles.includes(file)));
}

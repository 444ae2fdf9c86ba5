/**
 * Works out how far a student is in each unit.
 *
 * Read next: next.ts.
 */
import type {NotWrittenYet} from '../../scenario/outcome';
import {addPoints, roundPoints, scorePart} from '../../scenario/points';
import type {ScoredTest, StepGain} from '../../scenario/points';
import {findStepOfTitle} from '../../scenario/course/test-step';
import {filesChangedSince, findNewestRun, listChangesForTest} from './records';
import type {DigestsByFile, RunNumber, TestRecord, UnitRecord} from './records';
import {NO_STEP, canStayOpen, findStepNumber} from './units';
import type {Step, Unit} from './units';
import {isLabOnShortWay, isPostponedTest, isSkippedStep} from './ways';
import type {WayName} from './ways';

export interface Tally {
  readonly state: 'done' | 'begun' | 'waiting';
  readonly passed: number;
  readonly failed: number;
  readonly total: number;
  /** The number of tests that have no verdict, because they have never run. */
  readonly unrun: number;
  readonly waitsFor: NotWrittenYet | undefined;
  /** True if a test passed on code that has changed since. */
  readonly isOutdated: boolean;
  /** True if tests have failed, but none of them on today's code. */
  readonly mayBeFixed: boolean;
}

export interface CurrentTest extends TestRecord {
  readonly stepNumber: number;
  /** Empty if its verdict is about today's code. */
  readonly changedFiles: readonly string[];
  /** True if it needs a step that the way skips. It then keeps no step open. */
  readonly isPostponed: boolean;
}

/** A step that was done, and no longer is. */
export interface BrokenStep {
  readonly number: number;
  readonly failures: readonly TestRecord[];
  /** True if its code has changed since all of those failures. */
  readonly mayBeFixed: boolean;
}

/** These count the tests that have no verdict on today's code. Postponed tests are left out. */
export interface Untested {
  /** Their last verdicts still count. */
  readonly outdated: number;
  readonly unrun: number;
  /** These earn nothing, even if they have passed on other code. */
  readonly skippedAfterLoop: number;
}

export interface Standing extends Tally {
  readonly unit: Unit;
  /** The number of its last run, or 0 if it has never run. */
  readonly order: RunNumber;
  readonly points: number;
  readonly pointsMax: number;
  /** Present if step points add to the sum of the passed tests. */
  readonly stepGain: StepGain | undefined;
  /** True if the course's cap has taken points. */
  readonly isCapped: boolean;
  readonly steps: readonly (Tally & {readonly step: Step})[];
  /** The edits in these files may change a verdict. */
  readonly changedFiles: readonly string[];
  /** These files differ from those of the unit's newest run, even if only in a comment. */
  readonly editedFiles: readonly string[];
  /** The numbers of the steps that are done, or have been. */
  readonly passedSteps: readonly number[];
  readonly brokenSteps: readonly BrokenStep[];
  /** These tests should run again, because their code has changed since they ran. */
  readonly outdatedTests: readonly CurrentTest[];
  /** Empty unless the unit lacks only steps that later labs do not need. */
  readonly stepsLeftOpen: readonly Step[];
  /** The way skips these steps, and they have never passed. Steps without tests are not listed. */
  readonly postponedSteps: readonly Step[];
  /** These tests are in steps on the way, but need a skipped one. No tally counts them. */
  readonly postponedTests: readonly CurrentTest[];
  readonly untested: Untested;
  readonly hasTypeErrors: boolean;
  /** True if a file has changed since the type errors were found. */
  readonly mayHaveFixedTypes: boolean;
  /** The numbers of the steps whose tests its last run had. */
  readonly lastRunSteps: readonly number[];
}

export function standingOf(
  unit: Unit, record: UnitRecord | undefined, filesNow: DigestsByFile, way: WayName = 'full',
): Standing {
  const tests = record ? listCurrentTests(record, {unit, filesNow, way}) : [];
  const passedOnWay = way === 'short' ? record?.passedOnShortWay : undefined;
  const review = reviewSteps(tests, [...record?.passedSteps ?? [], ...passedOnWay ?? []]);
  const postponedSteps = unit.steps.filter(({number, greps}) =>
    greps.length > 0 && isSkippedStep(unit, number, way) && !review.passedSteps.includes(number));
  const postponedTests = tests.filter(test => test.isPostponed);
  const isOnWay = (test: CurrentTest): boolean =>
    !postponedSteps.some(({number}) => number === test.stepNumber);
  const outdatedTests = review.outdatedTests.filter(isOnWay);
  const tally = tallyOf(tests);
  const scored = withScoredSteps(unit, withCountedVerdicts(unit, tests, postponedSteps));
  const {earned, uncapped, stepGains} = scorePart(scored, {cap: unit.cap});
  const steps = unit.steps.map(step =>
    ({step, ...tallyOf(tests.filter(test => test.stepNumber === step.number))}));
  const ranTests =
    tests.filter(test => test.verdict !== 'not written' || test.order === record?.order);
  const lastRunTests = tests.filter(test => test.order === record?.order);
  return {
    ...tally, ...review, unit, steps, outdatedTests, postponedSteps, postponedTests,
    lastRunSteps: [...new Set(lastRunTests.map(test => test.stepNumber))],
    untested: countUntested(tests.filter(isCounted).filter(isOnWay)),
    hasTypeErrors: record?.hasTypeErrors === true,
    mayHaveFixedTypes: record?.hasTypeErrors === true &&
      filesChangedSince(record, record.order, filesNow).length > 0,
    state: tally.state === 'done' && record?.hasTypeErrors ? 'begun' : tally.state,
    order: record?.order ?? 0,
    points: roundPoints(earned),
    stepGain: stepGains[0],
    isCapped: earned < uncapped,
    pointsMax: sumPoints(record?.tests ?? [unit]),
    changedFiles: [...new Set(ranTests.flatMap(test => test.changedFiles))],
    editedFiles: record ? filesChangedSince(record, findNewestRun(record), filesNow) : [],
    stepsLeftOpen: listStepsLeftOpen(unit, steps),
  };
}

/**
 * Drops the verdicts that earn nothing. A run of a lab on the way leaves its postponed steps out,
 * so trying one changes no points.
 */
function withCountedVerdicts(
  {lab}: Unit, tests: readonly CurrentTest[], postponedSteps: readonly Step[],
): readonly TestRecord[] {
  const openSteps = isLabOnShortWay(lab.number) ? postponedSteps : [];
  return tests.map(test => {
    const {name, title, points, stepNumber, verdict} = test;
    const isOpen = openSteps.some(({number}) => number === stepNumber);
    const hasLostPass = verdict === 'passed' && test.isSkippedAfterLoop === true;
    return isOpen || hasLostPass ? {name, title, points} : test;
  });
}

function countUntested(tests: readonly CurrentTest[]): Untested {
  const others = tests.filter(test => test.isSkippedAfterLoop !== true);
  return {
    outdated: others.filter(test => test.verdict !== 'not written' && hasChanged(test)).length,
    unrun: others.filter(({verdict}) => verdict === undefined).length,
    skippedAfterLoop: tests.length - others.length,
  };
}

/** A step counts the same verdicts as the sum, even outdated ones. */
function withScoredSteps(
  {lab, part, hasStepPoints}: Unit, tests: readonly TestRecord[],
): readonly ScoredTest[] {
  if (hasStepPoints !== true) return tests;
  const table = (part ?? lab).testsByStep;
  return tests.map(test =>
    ({...test, part: part?.letter, step: findStepOfTitle(table, test.title)}));
}

function listCurrentTests(
  record: UnitRecord, {unit, filesNow, way}: {unit: Unit; filesNow: DigestsByFile; way: WayName},
): readonly CurrentTest[] {
  return record.tests.map((test): CurrentTest => {
    const changedFiles = listChangesForTest(record, test, filesNow);
    const stepNumber = findStepNumber(unit, test.title);
    const isPostponed = (way === 'short' && test.postponedForLab !== undefined) ||
      isPostponedTest({lab: unit.lab.number, step: stepNumber, waitsFor: test.waitsFor}, way);
    // The function may be written by now.
    const waitsFor = changedFiles.length > 0 && !isPostponed ? undefined : test.waitsFor;
    // The student may have undone the edit that brought the loop.
    const isSkippedAfterLoop = test.isSkippedAfterLoop === true &&
      (test.verdict === undefined || changedFiles.length > 0);
    return {...test, waitsFor, changedFiles, stepNumber, isPostponed, isSkippedAfterLoop};
  });
}

function reviewSteps(
  tests: readonly CurrentTest[], passedBefore: readonly number[],
): Pick<Standing, 'passedSteps' | 'brokenSteps' | 'outdatedTests'> {
  const passedSteps: number[] = [];
  const brokenSteps: BrokenStep[] = [];
  const outdatedTests: CurrentTest[] = [];
  // The record may be from a release in which the unit had no steps yet.
  const hasPassedAsWhole = passedBefore.includes(NO_STEP);
  const testsByStep = Map.groupBy(tests.filter(isCounted), test => test.stepNumber);
  for (const [number, ofStep] of [...testsByStep].sort(([a], [b]) => a - b)) {
    const failures = ofStep.filter(({verdict}) => verdict !== undefined && verdict !== 'passed');
    const currentFailures = failures.filter(test => !hasChanged(test));
    const mayBeFixed = currentFailures.length === 0;
    if (hasPassedAsWhole || passedBefore.includes(number) || tallyOf(ofStep).state === 'done') {
      passedSteps.push(number);
      outdatedTests.push(...ofStep.filter(hasChanged));
      if (failures.length === 0) continue;
      brokenSteps.push({number, mayBeFixed, failures: mayBeFixed ? failures : currentFailures});
    } else if (mayBeFixed) {
      // The failures come first, because one of them may show that the step is still open.
      const passes = ofStep.filter(test => test.verdict === 'passed' && hasChanged(test));
      outdatedTests.push(...failures, ...passes);
    }
  }
  return {passedSteps, brokenSteps, outdatedTests};
}

function isCounted({needsNode, isPostponed}: CurrentTest): boolean {
  return needsNode !== true && !isPostponed;
}

function hasChanged({changedFiles}: CurrentTest): boolean {
  return changedFiles.length > 0;
}

function listStepsLeftOpen(unit: Unit, steps: Standing['steps']): readonly Step[] {
  const open = steps.filter(({passed, total}) => passed < total).map(({step}) => step);
  return open.every(({number}) => canStayOpen(unit, number)) ? open : [];
}

/** Lists the units of the newest run. Before the first run, these are all units. */
export function listLastRun(all: readonly Standing[]): readonly Standing[] {
  const lastRunNumber = Math.max(...all.map(standing => standing.order));
  return all.filter(standing => standing.order === lastRunNumber);
}

export function sumPoints(items: readonly {readonly points: number}[]): number {
  return roundPoints(addPoints(items));
}

function tallyOf(all: readonly CurrentTest[]): Tally {
  const tests = all.filter(isCounted);
  const passed = tests.filter(({verdict}) => verdict === 'passed').length;
  const failures = tests.filter(({verdict}) => verdict === 'failed');
  const failed = failures.length;
  let state: Tally['state'] = passed === tests.length ? 'done' : 'begun';
  if (passed + failed === 0) state = 'waiting';
  // The report also sends the student to the earliest lab that is missing.
  const [waitsFor] = tests.flatMap(test => test.waitsFor ?? []).sort((a, b) => a.lab - b.lab);
  const isOutdated = tests.some(test => test.verdict === 'passed' && hasChanged(test));
  const mayBeFixed = failed > 0 && failures.every(hasChanged);
  const unrun = tests.filter(({verdict}) => verdict === undefined).length;
  return {state, passed, failed, total: tests.length, unrun, waitsFor, isOutdated, mayBeFixed};
}

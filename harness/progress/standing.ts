/**
 * Works out how far a student is in each unit, and what comes next.
 *
 * Read next: progress-lines.ts.
 */
import type {NotWrittenYet} from '../scenario/outcome';
import {addPoints, roundPoints, scorePart} from '../scenario/points';
import {filesChangedSince} from './records';
import type {DigestsByFile, RunNumber, TestRecord, UnitRecord} from './records';
import {isFinale, testsOfStep} from './units';
import type {Step, Unit} from './units';

export interface Tally {
  readonly state: 'done' | 'begun' | 'waiting';
  readonly passed: number;
  readonly failed: number;
  readonly total: number;
  readonly waitsFor: NotWrittenYet | undefined;
}

export interface Standing extends Tally {
  readonly unit: Unit;
  /** The number of its last run, or 0 if it has never run. */
  readonly order: RunNumber;
  readonly points: number;
  readonly pointsMax: number;
  /** True if the course's cap has taken points. */
  readonly isCapped: boolean;
  readonly steps: readonly (Tally & {readonly step: Step})[];
  readonly changedFiles: readonly string[];
}

export interface Next {
  readonly standing: Standing;
  readonly step: Step | undefined;
  /** These steps come right before it. They have no tests, so no run can tick them. */
  readonly paperSteps: readonly Step[];
  readonly command: string;
}

export function standingOf(
  unit: Unit, record: UnitRecord | undefined, filesNow: DigestsByFile,
): Standing {
  const changedFiles = new Set<string>();
  const tests = record?.tests.map(test => {
    const changed = filesChangedSince(record, test.order, filesNow);
    if (test.verdict !== 'not written' || test.order === record.order) {
      for (const file of changed) changedFiles.add(file);
    }
    // The function may be written by now.
    return changed.length > 0 ? {...test, waitsFor: undefined} : test;
  }) ?? [];
  const tally = tallyOf(tests);
  const {earned, uncapped} = scorePart(tests, {cap: unit.cap});
  return {
    ...tally, unit,
    state: tally.state === 'done' && record?.hasTypeErrors ? 'begun' : tally.state,
    order: record?.order ?? 0,
    points: roundPoints(earned),
    isCapped: earned < uncapped,
    pointsMax: sumPoints(record?.tests ?? [unit]),
    steps: unit.steps.map(step => ({step, ...tallyOf(testsOfStep(unit, step.number, tests))})),
    changedFiles: [...changedFiles],
  };
}

export function sumPoints(items: readonly {readonly points: number}[]): number {
  return roundPoints(addPoints(items));
}

function tallyOf(all: readonly TestRecord[]): Tally {
  const tests = all.filter(test => !test.needsNode);
  const passed = tests.filter(({verdict}) => verdict === 'passed').length;
  const failed = tests.filter(({verdict}) => verdict === 'failed').length;
  let state: Tally['state'] = passed === tests.length ? 'done' : 'begun';
  if (passed + failed === 0) state = 'waiting';
  // The report also sends the student to the earliest lab that is missing.
  const [waitsFor] = tests.flatMap(test => test.waitsFor ?? []).sort((a, b) => a.lab - b.lab);
  return {state, passed, failed, total: tests.length, waitsFor};
}

/** Undefined if the finale is done, and only electives are left that nobody has begun. */
export function nextOf(standings: readonly Standing[]): Next | undefined {
  let standing = nextUnit(standings);
  if (standing === undefined) return undefined;
  standing = missingBase(standing, standings) ?? standing;
  const {unit, steps, order: lastRunNumber} = standing;
  let step = steps.find(({passed, total}) => passed < total)?.step;
  if (lastRunNumber === 0) step = unit.steps.find(({greps}) => greps.length > 0);
  const command = `npx flotilla test ${unit.word}${step ? ` --step ${step.number}` : ''}`;
  return {standing, step, paperSteps: paperStepsBefore(standing, step), command};
}

/** Once a student has begun a step, the steps before it count as done. */
function paperStepsBefore({steps}: Standing, step: Step | undefined): readonly Step[] {
  const position = steps.findIndex(tally => tally.step === step);
  if (steps[position]?.state !== 'waiting') return [];
  const earlier = steps.slice(0, position).map(tally => tally.step);
  return earlier.slice(earlier.findLastIndex(({greps}) => greps.length > 0) + 1);
}

/** The student stays with the last run's unit until it passes as a whole, and then goes forward. */
function nextUnit(all: readonly Standing[]): Standing | undefined {
  const lastRunNumber = Math.max(...all.map(standing => standing.order));
  const lastRun = all.filter(standing => standing.order === lastRunNumber);
  const last = lastRun.at(-1)!;

  // A first run of all labs is no choice to skip the warm-up.
  if (isWarmingUp(all) && lastRun[0]!.unit.lab !== last.unit.lab) return all[0];

  const unfinished = lastRun.find(isOpen);
  if (unfinished) return unfinished;

  // A unit that has passed must pass again after an edit.
  const edited = lastRun.find(isStale);
  if (edited) return edited;

  return unitAfter(last, all);
}

/** Chooses the unit that follows a finished one. The first rule that finds a unit decides. */
function unitAfter(finished: Standing, all: readonly Standing[]): Standing | undefined {
  const wanted = listWantedUnits(finished, all);
  const open = wanted.filter(isOpen);

  // The other parts of the same lab come first.
  const otherPart = open.find(({unit}) => unit.lab === finished.unit.lab);
  if (otherPart) return otherPart;

  // A student who went back to fix an earlier lab returns to the lab that they left last.
  const [interrupted] = all.slice(all.indexOf(finished))
    .filter(({unit, state}) => unit.kind === 'core' && state === 'begun')
    .sort((a, b) => b.order - a.order);
  if (interrupted) return interrupted;

  // Core labs come before electives.
  const core = open.find(({unit}) => unit.kind === 'core');
  if (core) return core;

  const [elective] = open;
  if (elective) return elective;

  // All wanted units have passed, but an edit may have broken one since.
  const edited = wanted.find(isStale);
  if (edited) return edited;

  // The finale is offered even if the student has not begun it.
  return all.filter(isOpen).find(({unit}) => isFinale(unit));
}

/** Lists the core units and the chosen electives. The list begins at `start`, and wraps around. */
function listWantedUnits(start: Standing, all: readonly Standing[]): readonly Standing[] {
  const hasCore = all.some(({unit}) => unit.kind === 'core');
  const position = all.indexOf(start);
  const rotated = [...all.slice(position), ...all.slice(0, position)];
  return rotated.filter(({unit, state}) => {
    if (unit.kind === 'warm-up') return false;
    if (unit.kind === 'core') return true;
    // A copy without core labs was made for its electives.
    if (!hasCore) return true;
    // A student chooses an elective by beginning it.
    return state !== 'waiting' || unit.lab === start.unit.lab;
  });
}

function isWarmingUp([first, ...labs]: readonly Standing[]): boolean {
  if (first?.unit.kind !== 'warm-up') return false;
  return isOpen(first) && labs.every(({state}) => state === 'waiting');
}

function isOpen({state}: Standing): boolean {
  return state !== 'done';
}

function isStale({changedFiles}: Standing): boolean {
  return changedFiles.length > 0;
}

/** Finds the unfinished lab whose function a unit waits for, if that is another lab. */
function missingBase({unit, waitsFor}: Standing, all: readonly Standing[]): Standing | undefined {
  if (waitsFor === undefined) return undefined;
  return all.slice(0, all.findIndex(other => other.unit === unit)).find(other => {
    const {lab, part} = other.unit;
    const isWaitedFor = (file: string): boolean => waitsFor.file?.endsWith(`/${file}`) === true;
    // An added file does not say which part it is for, so any part may be the one.
    const isAdded = waitsFor.file !== null && !lab.files.some(({file}) => isWaitedFor(file));
    const hasFile = isAdded || (part?.files.some(isWaitedFor) ?? true);
    return other.state !== 'done' && lab.number === waitsFor.lab && hasFile;
  });
}

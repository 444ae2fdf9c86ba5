/**
 * Works out how far a student is in each unit, and what comes next.
 *
 * Read next: progress-lines.ts.
 */
import type {NotWrittenYet} from '../scenario/outcome';
import {addPoints, roundPoints, scorePart} from '../scenario/points';
import {filesChangedSince} from './records';
import type {DigestsByFile, TestRecord, UnitRecord} from './records';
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
  /** The order of its last run, or 0. */
  readonly order: number;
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
  const {unit, steps, order} = standing;
  let step = steps.find(({passed, total}) => passed < total)?.step;
  if (order === 0) step = unit.steps.find(({greps}) => greps.length > 0);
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
  const isOpen = ({state}: Standing): boolean => state !== 'done';
  const isStale = ({changedFiles}: Standing): boolean => changedFiles.length > 0;
  const lastOrder = Math.max(...all.map(({order}) => order));
  const lastRun = all.filter(({order}) => order === lastOrder);
  // A first run of all labs is no choice to skip the warm-up.
  const isWarmingUp = all[0]?.unit.kind === 'warm-up' && isOpen(all[0]) &&
    all.slice(1).every(({state}) => state === 'waiting');
  if (isWarmingUp && lastRun[0]!.unit.lab !== lastRun.at(-1)!.unit.lab) return all[0];
  const current = lastRun.find(isOpen) ?? lastRun.find(isStale);
  if (current) return current;

  const last = lastRun.at(-1)!;
  const hasCore = all.some(({unit}) => unit.kind === 'core');
  const position = all.indexOf(last);
  const wanted = [...all.slice(position), ...all.slice(0, position)].filter(({unit, state}) => {
    if (unit.kind !== 'elective') return unit.kind === 'core';
    return !hasCore || state !== 'waiting' || unit.lab === last.unit.lab;
  });
  const open = wanted.filter(isOpen);
  const begunLater = all.slice(position)
    .filter(({unit, state}) => unit.kind === 'core' && state === 'begun')
    .sort((a, b) => b.order - a.order);
  return open.find(({unit}) => unit.lab === last.unit.lab) ?? begunLater[0] ??
    open.find(({unit}) => unit.kind === 'core') ?? open[0] ?? wanted.find(isStale) ??
    all.filter(isOpen).find(({unit}) => isFinale(unit));
}

/** Finds the unfinished lab whose function a unit waits for, if that is another lab. */
function missingBase({unit, waitsFor}: Standing, all: readonly Standing[]): Standing | undefined {
  if (waitsFor === undefined) return undefined;
  return all.slice(0, all.findIndex(other => other.unit === unit)).find(other => {
    const {lab, part} = other.unit;
    const hasFile = part?.files.some(file => waitsFor.file?.endsWith(`/${file}`)) ?? true;
    return other.state !== 'done' && lab.number === waitsFor.lab && hasFile;
  });
}

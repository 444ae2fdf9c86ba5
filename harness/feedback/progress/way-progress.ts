/**
 * Works out how much of the short way is left.
 *
 * Promises: the standings must have been made for the short way; see `standingOf`.
 * Read next: next.ts.
 */
import {counted} from '../../world/text-layout';
import {listLastRun} from './standing';
import type {Standing} from './standing';
import {isFinale} from './units';
import {LAST_LAB_OF_SHORT_WAY, SHORT_WAY, isOnShortWay} from './ways';

export interface WayProgress {
  /** Only steps with tests count, including the warm-up's. */
  readonly steps: number;
  readonly stepsLeft: number;
  /** An estimate. */
  readonly linesLeft: number;
}

/** A copy that lacks one of the way's labs has only the full order. */
export function hasShortWay(all: readonly Pick<Standing, 'unit'>[]): boolean {
  return SHORT_WAY.every(({lab}) => all.some(({unit}) => unit.lab.number === lab));
}

/** Lists a unit's steps that are on the short way and have tests. */
export function listStepsOnWay({unit, steps}: Standing): Standing['steps'] {
  return steps.filter(({step}) =>
    step.greps.length > 0 && isOnShortWay(unit.lab.number, step.number));
}

export function measureShortWay(all: readonly Standing[]): WayProgress {
  let {steps, stepsLeft} = measureWarmUp(all);
  let linesLeft = 0;
  for (const standing of all) {
    const part = SHORT_WAY.find(({lab}) => lab === standing.unit.lab.number);
    for (const {step, state} of listStepsOnWay(standing)) {
      steps++;
      if (state === 'done') continue;
      stepsLeft++;
      // A step that an edit has broken already has its lines.
      const isWritten = standing.passedSteps.includes(step.number);
      if (!isWritten) linesLeft += part?.linesByStep[step.number] ?? 0;
    }
  }
  return {steps, stepsLeft, linesLeft};
}

/** A learner who has begun a lab has left the warm-up, so its open steps no longer count. */
function measureWarmUp([first, ...labs]: readonly Standing[]): Omit<WayProgress, 'linesLeft'> {
  if (first?.unit.kind !== 'warm-up') return {steps: 0, stepsLeft: 0};
  const tested = first.steps.filter(({step}) => step.greps.length > 0);
  const open = tested.filter(({state}) => state !== 'done');
  const hasBegunLab = labs.some(({state}) => state !== 'waiting');
  return {steps: tested.length, stepsLeft: hasBegunLab ? 0 : open.length};
}

export function isShortWayFinished(all: readonly Standing[]): boolean {
  return hasShortWay(all) && measureShortWay(all).stepsLeft === 0;
}

/** True from the way's last green step until the learner runs a step beyond it. */
export function isAtEndOfShortWay(all: readonly Standing[]): boolean {
  if (!isShortWayFinished(all) || hasPassedLaterStep(all)) return false;
  const lastLab = all.find(({unit}) => unit.lab.number === LAST_LAB_OF_SHORT_WAY);
  if (lastLab?.state === 'done') return false;
  const ran = listLastRun(all).filter(({unit, lastRunSteps}) =>
    lastRunSteps.some(number => isOnShortWay(unit.lab.number, number)));
  return ran.length > 0 && ran.every(({hasTypeErrors}) => !hasTypeErrors);
}

/** True if a step of a core lab after the way's last lab has passed. */
export function hasPassedLaterStep(all: readonly Standing[]): boolean {
  return all.some(({unit, passedSteps}) =>
    unit.kind === 'core' && unit.lab.number > LAST_LAB_OF_SHORT_WAY && passedSteps.length > 0);
}

/**
 * True if the last run was of an elective that has an open part. It belongs to neither order.
 * No lab follows the finale, so a learner stays in it.
 */
export function staysInElective(all: readonly Standing[]): boolean {
  const ran = listLastRun(all).map(({unit}) => unit);
  if (ran.some(({kind}) => kind !== 'elective')) return false;
  const hasOpenPart =
    all.some(({unit, state}) => state !== 'done' && ran.some(({lab}) => lab === unit.lab));
  return hasOpenPart || ran.every(isFinale);
}

/** True if the unit's last run had tests of a step that is not on the short way. */
export function hasRunSkippedStep({unit, lastRunSteps}: Standing): boolean {
  return unit.kind === 'core' &&
    lastRunSteps.some(number => !isOnShortWay(unit.lab.number, number));
}

/** Returns '12 of 21 steps left, about 90 lines'. */
export function describeWayLeft({steps, stepsLeft, linesLeft}: WayProgress): string {
  const left = `${stepsLeft} of ${counted(steps, 'step')} left`;
  if (linesLeft === 0) return left;
  return `${left}, about ${Math.ceil(linesLeft / 5) * 5} lines`;
}

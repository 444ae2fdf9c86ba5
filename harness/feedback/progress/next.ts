/**
 * Chooses the unit and the step that a student should work on next.
 *
 * Read next: progress-lines.ts.
 */
import {listLastRun} from './standing';
import type {CurrentTest, Standing} from './standing';
import {canStayOpen, isFinale, isLeftOutStep} from './units';
import type {Step} from './units';
import {
  hasRunSkippedStep, hasShortWay, staysInElective, isShortWayFinished, listStepsOnWay,
} from './way-progress';
import {LAST_LAB_OF_SHORT_WAY, isLabOnShortWay} from './ways';
import type {WayName} from './ways';

export interface Next {
  readonly standing: Standing;
  readonly step: Step | undefined;
  /** These steps come right before it. They have no tests, so no run can tick them. */
  readonly paperSteps: readonly Step[];
  /** These name the subject and its program in the command that runs the step. */
  readonly commandOptions?: readonly string[];
}

type Place = Pick<Next, 'standing' | 'step'>;

/**
 * Undefined after the finale, and when only electives are left that nobody has begun.
 * @param standings have been made for the same way.
 */
export function nextOf(standings: readonly Standing[], way: WayName = 'full'): Next | undefined {
  const isShort = way === 'short' && hasShortWay(standings);
  const place = isShort ? placeOnShortWay(standings) : placeInFullOrder(standings);
  if (place === undefined) return undefined;
  const {standing, step} = place;
  return {standing, step, paperSteps: paperStepsBefore(standing, step)};
}

function placeInFullOrder(all: readonly Standing[]): Place | undefined {
  const standing = nextUnit(all);
  return standing && placeIn(missingBase(standing, all) ?? standing);
}

function placeIn(standing: Standing): Place {
  return {standing, step: findOpenStep(standing)};
}

/** The first rule that finds a place decides. */
function placeOnShortWay(all: readonly Standing[]): Place | undefined {
  if (isWarmingUp(all) && nextUnit(all) === all[0]) return placeIn(all[0]!);
  if (staysInElective(all)) return placeInFullOrder(all);

  const lastRun = listLastRun(all);
  const last = lastRun.at(-1)!;
  const onWay = all.filter(({unit}) => isLabOnShortWay(unit.lab.number));
  const ran = onWay.filter(standing => lastRun.includes(standing));

  const [broken] = onWay.flatMap(standing => listOpenPlaces(standing)
    .filter(({step}) => standing.brokenSteps.some(({number}) => number === step?.number)));
  if (broken) return broken;

  // The learner stays with the last run's lab, unless it waits for an earlier one.
  const [unfinished] = ran.flatMap(listOpenPlaces);
  if (unfinished) {
    const {standing, step} = unfinished;
    const waitsFor = standing.steps.find(tally => tally.step === step)?.waitsFor;
    const base = onWay.find(({unit}) => unit.lab.number === waitsFor?.lab);
    return (base && listOpenPlaces(base)[0]) ?? unfinished;
  }

  const untidy = ran.find(standing => standing.hasTypeErrors || hasOutdatedStepOnWay(standing));
  if (untidy && !hasRunSkippedStep(untidy)) return {standing: untidy, step: undefined};

  if (isShortWayFinished(all)) return placeAfterShortWay(all, last);
  return onWay.flatMap(listOpenPlaces)[0];
}

/** The rest of the way's last lab comes first, then the skipped steps, and then the later labs. */
function placeAfterShortWay(all: readonly Standing[], last: Standing): Place | undefined {
  const isWaitOver = ({waitsFor, postponedForLab = waitsFor?.lab}: CurrentTest): boolean =>
    all.some(({unit, state}) => unit.lab.number === postponedForLab && state === 'done');
  for (const standing of all) {
    const resumed = standing.postponedTests.find(isWaitOver);
    const step = standing.unit.steps.find(({number}) => number === resumed?.stepNumber);
    if (step) return {standing, step};
  }

  const lastLab = LAST_LAB_OF_SHORT_WAY;
  const open = all.filter(({unit, state}) =>
    unit.kind === 'core' && unit.lab.number <= lastLab && state !== 'done');
  if (open.includes(last) && hasRunSkippedStep(last)) return placeIn(last);
  const isInLaterLab = last.unit.lab.number > lastLab &&
    all.some(standing => standing.unit.lab === last.unit.lab && isOpen(standing));
  if (isInLaterLab && listLastRun(all).length === 1) return placeInFullOrder(all);

  const skipped = open.find(({unit}) => unit.lab.number === lastLab) ?? open[0];
  return skipped ? placeIn(skipped) : placeInFullOrder(all);
}

/** Lists a unit's steps on the short way that are not done. */
function listOpenPlaces(standing: Standing): readonly Place[] {
  const open = listStepsOnWay(standing).filter(({state}) => state !== 'done');
  return open.map(({step}) => ({standing, step}));
}

function hasOutdatedStepOnWay(standing: Standing): boolean {
  return listStepsOnWay(standing).some(({isOutdated}) => isOutdated);
}

/** A step that an edit has broken comes before those that are not done yet. */
export function findOpenStep(standing: Standing): Step | undefined {
  const {unit, steps, brokenSteps, order: lastRunNumber} = standing;
  const broken = unit.steps.find(step => step.number === brokenSteps[0]?.number);
  if (broken !== undefined) return broken;
  if (lastRunNumber === 0) return unit.steps.find(({greps}) => greps.length > 0);
  return steps.find(({passed, total}) => passed < total)?.step;
}

/** Once a student has begun a step, the steps before it count as done. */
function paperStepsBefore({steps}: Standing, step: Step | undefined): readonly Step[] {
  const position = steps.findIndex(tally => tally.step === step);
  if (steps[position]?.state !== 'waiting') return [];
  const earlier = steps.slice(0, position).map(tally => tally.step)
    .filter(before => !isLeftOutStep(before));
  return earlier.slice(earlier.findLastIndex(({greps}) => greps.length > 0) + 1);
}

/** The student stays with the last run's unit until it passes as a whole, and then goes forward. */
function nextUnit(all: readonly Standing[]): Standing | undefined {
  const lastRun = listLastRun(all);
  const last = lastRun.at(-1)!;

  // A first run of all labs is no choice to skip the warm-up.
  if (isWarmingUp(all) && lastRun[0]!.unit.lab !== last.unit.lab) return all[0];

  // The finale needs no other lab, and none comes after it.
  const isOtherLabOpen = lastRun.some(standing => !isFinale(standing.unit) && isOpen(standing));
  if (isFinale(last.unit) && !isOtherLabOpen) return nextPartOfFinale(lastRun, all);

  // A later lab stands on the earlier ones.
  const broken = all.slice(0, all.indexOf(last)).find(({unit, brokenSteps}) =>
    unit.kind === 'core' && brokenSteps.some(({number}) => !canStayOpen(unit, number)));
  if (broken) return broken;

  const unfinished = lastRun.find(isOpen);
  if (unfinished) return unfinished;

  // A unit that has passed must pass again after an edit.
  const edited = lastRun.find(isStale);
  if (edited) return edited;

  return unitAfter(last, all);
}

/** Returns undefined once all parts have passed, even if they did so on different code. */
function nextPartOfFinale(
  lastRun: readonly Standing[], all: readonly Standing[],
): Standing | undefined {
  const parts = all.filter(({unit}) => isFinale(unit));
  if (!parts.some(isOpen)) return undefined;
  const ran = parts.filter(part => lastRun.includes(part));
  const position = parts.indexOf(ran.at(-1)!);
  const earlier = parts.slice(0, position);
  return earlier.find(({brokenSteps}) => brokenSteps.length > 0) ??
    ran.find(isOpen) ??
    ran.find(isStale) ??
    parts.slice(position).find(isOpen) ??
    earlier.find(isOpen);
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
    .filter(isCoreInProgress)
    .sort((a, b) => b.order - a.order);
  if (interrupted) return interrupted;

  // An elective's page leads on to the following one.
  const following = all[all.indexOf(finished) + 1];
  const isAmongElectives =
    [finished, following].every(standing => standing?.unit.kind === 'elective');
  if (isAmongElectives && isOpen(following!) && !all.some(isCoreInProgress)) return following;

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

/** Steps that later labs do not need hold nobody up. */
function isOpen({state, stepsLeftOpen}: Standing): boolean {
  return state !== 'done' && stepsLeftOpen.length === 0;
}

function isCoreInProgress(standing: Standing): boolean {
  return standing.unit.kind === 'core' && standing.state === 'begun' && isOpen(standing);
}

function isStale({state, changedFiles}: Standing): boolean {
  return state === 'done' && changedFiles.length > 0;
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

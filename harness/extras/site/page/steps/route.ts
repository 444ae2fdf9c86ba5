/**
 * The screens that "Next" and "Previous" lead through, on the short way or in the full order.
 *
 * Read next: screens.ts; step-bar.ts; ../../../../feedback/progress/ways.ts.
 */
import {nextOf} from '../../../../feedback/progress/next';
import type {Next} from '../../../../feedback/progress/next';
import type {Standing} from '../../../../feedback/progress/standing';
import {isShortWayFinished} from '../../../../feedback/progress/way-progress';
import {
  LAST_LAB_OF_SHORT_WAY, isOnShortWay, isSkippedStep,
} from '../../../../feedback/progress/ways';
import type {WayName} from '../../../../feedback/progress/ways';
import {RUN_MY_CODE_LINK} from '../player/own-code-address';
import {ENDING, labelLink} from './screens';
import type {Screen} from './screens';

export const RUN_MY_CODE: Link = {href: RUN_MY_CODE_LINK, label: 'Run my code'};

export interface Link {
  readonly href: string;
  readonly label: string;
}

export interface Position {
  readonly screens: readonly Screen[];
  readonly current: Screen;
  readonly way: WayName;
}

/** A lab's last screen is about all its steps, so it is skipped along with the last of them. */
export function isSkippedScreen({unit, name, step}: Screen, way: WayName): boolean {
  const shownStep = step ?? unit.steps.at(name === ENDING ? -1 : 0);
  return isSkippedStep(unit, shownStep?.number ?? 0, way);
}

/** A skipped screen has its neighbours in the full order. */
export function listRoute({screens, current, way}: Position): readonly Screen[] {
  if (isSkippedScreen(current, way)) return screens;
  return screens.filter(screen => !isSkippedScreen(screen, way));
}

export function isLastStepOfShortWay({unit: {lab}, step}: Screen): boolean {
  if (step === undefined || lab.number !== LAST_LAB_OF_SHORT_WAY) return false;
  return isOnShortWay(lab.number, step.number) && !isOnShortWay(lab.number, step.number + 1);
}

/** True for the screen that closes the short way's last lab. */
export function isBeforeLaterLabs({current: {unit, name}, way}: Position): boolean {
  return way === 'short' && name === ENDING && unit.lab.number === LAST_LAB_OF_SHORT_WAY;
}

export function linkBack(position: Position): Link | undefined {
  return linkToNeighbour(position, -1);
}

/**
 * A skipped screen leads back to the short way until that is finished. The later labs build on the
 * steps that it has skipped, so those come next.
 */
export function linkOn(position: Position, standings: readonly Standing[]): Link | undefined {
  const {current, way} = position;
  if (way === 'short' && isLastStepOfShortWay(current)) return RUN_MY_CODE;
  const hasLeftWay = isSkippedScreen(current, way) && !isShortWayFinished(standings);
  const next = hasLeftWay || isBeforeLaterLabs(position) ? nextOf(standings, way) : undefined;
  const isEarlier = next !== undefined && next.standing.unit.lab.number <= LAST_LAB_OF_SHORT_WAY;
  return isEarlier ? linkToStep(next, position.screens) : linkToNeighbour(position, 1);
}

/** Links to the step that `flotilla status` would name. An elective has no screen. */
export function linkToStep(next: Next | undefined, screens: readonly Screen[]): Link | undefined {
  const ofUnit = screens.filter(({unit}) => unit.id === next?.standing.unit.id);
  const step = next?.paperSteps[0] ?? next?.step;
  const screen = ofUnit.find(found => found.step?.number === step?.number) ?? ofUnit[0];
  if (screen === undefined) return undefined;
  const suffix = screen.step === undefined ? '' : `, step ${screen.step.number}`;
  const [lab] = screen.unit.heading.split(' · ');
  return {href: `#${screen.address}`, label: lab + suffix};
}

function linkToNeighbour(position: Position, distance: 1 | -1): Link | undefined {
  const {current} = position;
  const route = listRoute(position);
  const target = route[route.indexOf(current) + distance];
  return target && {href: `#${target.address}`, label: labelLink(target, current.unit)};
}

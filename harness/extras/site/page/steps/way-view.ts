/**
 * Offers the short way, says how much of it is left, and has the buttons that change the way.
 *
 * Read next: ../way-choice.ts; route.ts; ../../../../feedback/progress/way-progress.ts.
 */
import {
  button, byId, closeDialog, makeTag, paragraph,
} from '../../../../tutor/player/page/elements';
import type {Child} from '../../../../tutor/player/page/elements';
import {nextOf} from '../../../../feedback/progress/next';
import {sumPoints} from '../../../../feedback/progress/standing';
import {
  describeWayLeft, isShortWayFinished, measureShortWay,
} from '../../../../feedback/progress/way-progress';
import {SHORT_WAY, WEAKNESSES_PAGE} from '../../../../feedback/progress/ways';
import type {WayName} from '../../../../feedback/progress/ways';
import {counted} from '../../../../world/text-layout';
import {NAMES_BY_WAY} from '../way-choice';
import type {WayChoice} from '../way-choice';
import type {CourseState} from './course-map';
import {RUN_MY_CODE, isSkippedScreen, linkToStep} from './route';
import type {Link} from './route';
import {ENDING, OVERVIEW} from './screens';

export const WHAT_IS_LEFT: Link = {href: `#${WEAKNESSES_PAGE}`, label: 'What is left'};

const ABOUT_SHORT_WAY = 'It takes only the steps that a working Raft needs, and ends with five ' +
  'servers that run your code. The other steps wait until you want them.';
const ABOUT_FULL_ORDER = 'It takes every step of every lab. The short way leads to a working ' +
  'Raft first. A change loses nothing.';

export function drawLink({href, label}: Link, className = ''): HTMLElement {
  return makeTag('a', {href, className, onclick: closeDialog}, label);
}

/** Two lines fit a narrow header. */
export function describeStepsLeft({standings}: CourseState): string {
  const {stepsLeft} = measureShortWay(standings);
  return `${counted(stepsLeft, 'step')} left\n${counted(sumPoints(standings), 'point')}`;
}

/** The switch in the header. */
export function drawWaySwitch(choice: WayChoice): void {
  byId('ways').hidden = !choice.isOffered;
  for (const way of ['short', 'full'] as const) {
    const option = byId(`${way}-way`);
    option.ariaPressed = String(way === choice.current);
    option.onclick = () => choice.choose(way);
  }
}

/** The head of the map. */
export function drawWaySummary(course: CourseState): readonly HTMLElement[] {
  const {way, choice, standings, screens} = course;
  if (!choice.isOffered) return [];
  const links: HTMLElement[] = [];
  const isFinished = way === 'short' && isShortWayFinished(standings);
  if (isFinished) {
    links.push(drawLink(RUN_MY_CODE, 'button primary'), drawLink(WHAT_IS_LEFT, 'button'));
  }
  const next = way === 'short' ? linkToStep(nextOf(standings, way), screens) : undefined;
  if (next !== undefined) {
    const look = isFinished ? 'button' : 'button primary';
    links.push(drawLink({...next, label: `Next: ${next.label}`}, look));
  }
  const buttons = makeTag('div', {className: 'row'}, ...links, drawChangeButton(course, ''));
  return [makeTag('div', {id: 'way-summary'}, paragraph(...describeWay(course)), buttons)];
}

/** The note above a screen's text. */
export function drawWayNote(course: CourseState): void {
  const drawn = makeTag('div', {}, ...writeNote(course));
  const note = byId('way-note');
  // The note keeps the focus while its text is the same.
  if (note.innerHTML !== drawn.innerHTML) note.replaceChildren(...drawn.childNodes);
}

function writeNote(course: CourseState): readonly Child[] {
  const {current, way, choice, standings, screens} = course;
  if (!choice.isOffered) return [];
  const isBeforeFirstLab = current.unit.kind === 'warm-up'
    ? current.name === ENDING
    : current.name === OVERVIEW && current.unit.lab.number === SHORT_WAY[0]!.lab;
  if (isBeforeFirstLab) return [...describeWay(course), ' ', drawChangeButton(course, 'link')];
  if (!isSkippedScreen(current, way) || isShortWayFinished(standings)) return [];
  const next = linkToStep(nextOf(standings, way), screens);
  const back = next === undefined ? [] : [' Next on the way: ', drawLink(next), '.'];
  return [makeTag('b', {}, 'The short way leaves this for later.'), ...back];
}

function describeWay({way, standings}: CourseState): readonly Child[] {
  if (way === 'full') return [makeTag('b', {}, 'You follow the full order. '), ABOUT_FULL_ORDER];
  if (isShortWayFinished(standings)) {
    return [makeTag('b', {}, 'You have finished the short way. '), 'Your Raft can run by itself.'];
  }
  const left = describeWayLeft(measureShortWay(standings));
  return [makeTag('b', {}, `You are on the short way: ${left}. `), ABOUT_SHORT_WAY];
}

function drawChangeButton({way, choice}: CourseState, className: string): HTMLElement {
  const other: WayName = way === 'short' ? 'full' : 'short';
  return button(`Change to ${NAMES_BY_WAY[other]}`, () => choice.choose(other), className);
}

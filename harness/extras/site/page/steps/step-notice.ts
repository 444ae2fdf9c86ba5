/**
 * The line above the result: an earlier step that an edit has broken, or the way on.
 *
 * Promises: it takes nothing away from the card below it.
 * Read next: ../../../../feedback/progress/step-words.ts.
 */
import {byId, makeTag} from '../../../../tutor/player/page/elements';
import type {Child} from '../../../../tutor/player/page/elements';
import {nextOf} from '../../../../feedback/progress/next';
import {
  describeBrokenStep, describeFailure, describeStepsLeftOpen, listSteps,
} from '../../../../feedback/progress/step-words';
import {canStayOpen} from '../../../../feedback/progress/units';
import {isShortWayFinished} from '../../../../feedback/progress/way-progress';
import {prose} from '../problems/prose';
import type {CourseState} from './course-map';
import {markScreen} from './marks';
import {isLastStepOfShortWay, isSkippedScreen, linkToStep, listRoute} from './route';
import {ENDING} from './screens';
import {drawLink} from './way-view';

export function drawStepNotice(course: CourseState): void {
  const broken = findBrokenStep(course);
  const children = broken ?? describeEndOfWay(course) ?? offerNextLab(course) ?? [];
  const drawn = makeTag('div', {}, ...children);
  const notice = byId('step-notice');
  notice.hidden = children.length === 0;
  notice.className = broken === undefined ? '' : 'broken';
  // A screen reader repeats the notice whenever it is replaced.
  if (notice.innerHTML !== drawn.innerHTML) notice.replaceChildren(...drawn.childNodes);
}

function findBrokenStep({standings, screens, current}: CourseState): Child[] | undefined {
  const earlierScreens = screens.slice(0, screens.indexOf(current));
  for (const {unit, brokenSteps} of standings) {
    if (unit.kind === 'warm-up' && unit.id !== current.unit.id) continue;
    const ofUnit = earlierScreens.filter(screen => screen.unit.id === unit.id);
    for (const step of brokenSteps) {
      const screen = ofUnit.find(({name}) => name === String(step.number) || name === ENDING);
      if (screen === undefined) continue;
      return [
        makeTag('b', {}, describeBrokenStep(unit, step)), ' ',
        ...prose(describeFailure(step)), ' ',
        makeTag('a', {href: `#${screen.address}`}, 'Go there'),
      ];
    }
  }
  return undefined;
}

/** The way's last step can pass while an earlier one is open. */
function describeEndOfWay(course: CourseState): Child[] | undefined {
  const {standings, screens, current, way, outdatedUnits} = course;
  if (way !== 'short' || !isLastStepOfShortWay(current)) return undefined;
  if (isShortWayFinished(standings)) return ['You have finished the short way, and built Raft.'];
  const standing = standings.find(({unit}) => unit.id === current.unit.id)!;
  if (markScreen(current, standing) !== 'done' || outdatedUnits.length > 0) return undefined;
  const open = linkToStep(nextOf(standings, way), screens);
  return open && ['The short way still has an open step. ', drawLink(open)];
}

function offerNextLab(course: CourseState): Child[] | undefined {
  const {standings, current, way} = course;
  if (isSkippedScreen(current, way)) return undefined;
  const screens = listRoute(course);
  const standing = standings.find(({unit}) => unit.id === current.unit.id)!;
  const stepNumber = current.name === ENDING ? Infinity : current.step?.number ?? 0;
  const isFarEnough = canStayOpen(standing.unit, stepNumber + 1);
  const next = screens.slice(screens.indexOf(current)).find(({unit}) => unit !== current.unit);
  if (standing.stepsLeftOpen.length === 0 || !isFarEnough || next === undefined) return undefined;
  const link = makeTag('a', {href: `#${next.unit.address}`}, `Go to ${next.unit.name}`);
  if (way === 'full') return [`${describeStepsLeftOpen(standing)} `, link];
  return [`${listSteps(standing.stepsLeftOpen.map(({number}) => number))} postponed. `, link];
}

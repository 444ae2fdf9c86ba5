/**
 * The line above the result: an earlier step that an edit has broken, or the way to the next lab.
 *
 * Promises: it takes nothing away from the card below it.
 * Read next: ../../../progress/step-words.ts.
 */
import {
  describeBrokenStep, describeFailure, describeStepsLeftOpen,
} from '../../../progress/step-words';
import {canStayOpen} from '../../../progress/units';
import {byId, makeTag} from '../elements';
import type {Child} from '../elements';
import {prose} from '../problems/prose';
import type {CourseState} from './course-map';
import {ENDING} from './screens';

export function drawStepNotice(course: CourseState): void {
  const broken = findBrokenStep(course);
  const children = broken ?? offerNextLab(course) ?? [];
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

function offerNextLab({standings, screens, current}: CourseState): Child[] | undefined {
  const standing = standings.find(({unit}) => unit.id === current.unit.id)!;
  const stepNumber = current.name === ENDING ? Infinity : current.step?.number ?? 0;
  const isFarEnough = canStayOpen(standing.unit, stepNumber + 1);
  const next = screens.slice(screens.indexOf(current)).find(({unit}) => unit !== current.unit);
  if (standing.stepsLeftOpen.length === 0 || !isFarEnough || next === undefined) return undefined;
  const link = makeTag('a', {href: `#${next.unit.address}`}, `Go to ${next.unit.name}`);
  return [`${describeStepsLeftOpen(standing)} `, link];
}

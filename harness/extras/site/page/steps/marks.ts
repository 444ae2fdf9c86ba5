/**
 * The signs for a test, a step or a lab that is done, has failed, or is still open.
 *
 * Read next: step-tests.ts; course-map.ts.
 */
import {makeTag} from '../../../../tutor/player/page/elements';
import type {Standing} from '../../../../feedback/progress/standing';
import {PREDICTING_STEP} from '../../../../feedback/progress/units';
import {ENDING, hasOwnTests} from './screens';
import type {Screen} from './screens';

export const MARKS = {
  done: {sign: '✓', look: 'passed', words: 'passed'},
  stale: {sign: '✓', look: 'open', words: 'passed before your last change'},
  failed: {sign: '✕', look: 'failed', words: 'failed'},
  begun: {sign: '◐', look: 'open', words: 'begun'},
  waiting: {sign: '○', look: 'open', words: 'to do'},
  postponed: {sign: '»', look: 'open', words: 'postponed'},
  untested: {sign: '–', look: 'open', words: 'not tested here'},
} as const;

export interface SiteStanding extends Standing {
  /** This says how far the reader is with the predictions of the lab's chapter. */
  readonly predicting: Standing['state'];
}

export type MarkName = keyof typeof MARKS;

export function drawMark(name: MarkName): HTMLElement {
  const {sign, look, words} = MARKS[name];
  return makeTag('i', {className: `mark ${look}`, role: 'img', title: words}, sign);
}

/** A screen without tests counts as done once a later step of its lab is. */
export function markScreen(screen: Screen, standing: SiteStanding): MarkName {
  const predicting = screen.title === PREDICTING_STEP ? standing.predicting : 'waiting';
  if (predicting === 'done') return 'done';
  if (isPostponed(screen, standing)) return 'postponed';
  if (screen.name === ENDING) {
    const isStale = standing.state === 'done' && standing.changedFiles.length > 0;
    return isStale ? 'stale' : standing.state;
  }
  // The overview gets -1, so all steps come after it.
  const position = standing.steps.findIndex(tally => tally.step.number === screen.step?.number);
  const broken = standing.brokenSteps.find(({number}) => number === screen.step?.number);
  if (broken !== undefined) return broken.mayBeFixed ? 'begun' : 'failed';
  if (hasOwnTests(screen)) {
    const {state, isOutdated} = standing.steps[position] ?? standing;
    return state === 'done' && isOutdated ? 'stale' : state;
  }
  const later = [...standing.steps.slice(position + 1), standing];
  return later.some(tally => tally.state === 'done') ? 'done' : predicting;
}

/** A screen without tests is postponed if all the tests of its lab are. */
function isPostponed({step}: Screen, {unit, postponedSteps}: Standing): boolean {
  if (step?.greps.length) return postponedSteps.some(({number}) => number === step.number);
  const tested = unit.steps.filter(({greps}) => greps.length > 0);
  return postponedSteps.length > 0 && postponedSteps.length === tested.length;
}

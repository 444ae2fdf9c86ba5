/**
 * The map of the whole course: every lab with its steps, points and date.
 *
 * Read next: ../../../../feedback/progress/standing.ts, which `flotilla status` uses too.
 */
import {closeDialog, makeTag, paragraph} from '../../../../tutor/player/page/elements';
import {sumPoints} from '../../../../feedback/progress/standing';
import type {Standing} from '../../../../feedback/progress/standing';
import {describeLoopSkips} from '../../../../feedback/progress/untested-words';
import {stepGainInWords} from '../../../../scenario/course/step-point-words';
import {counted} from '../../../../world/text-layout';
import type {SiteUnit, StartData} from '../../site-data';
import type {WayChoice} from '../way-choice';
import {drawMark, markScreen} from './marks';
import type {SiteStanding} from './marks';
import {isSkippedScreen} from './route';
import type {Position} from './route';
import {drawWaySummary} from './way-view';

const ABOUT_POINTS = 'These points count only the public tests that can run in a browser.';
const ABOUT_GRADES = 'A course\'s grader also runs the others and hidden ones, so a grade may ' +
  'differ.';

export interface CourseState extends Position {
  readonly choice: WayChoice;
  readonly standings: readonly SiteStanding[];
  /** These units will be tested again in the background. */
  readonly outdatedUnits: readonly SiteUnit[];
}

export function describePoints(standings: readonly Standing[]): string {
  const maximums = standings.map(standing => ({points: standing.pointsMax}));
  return `${sumPoints(standings)} of ${sumPoints(maximums)} points`;
}

/** True if tests that are outdated or have not run may still change the sum of points. */
export function hasUntestedPoints({standings, outdatedUnits}: CourseState): boolean {
  return standings.some(({unit, pointsMax}) =>
    pointsMax > 0 && outdatedUnits.some(({id}) => id === unit.id));
}

/** The labs that the way skips come last. */
export function drawMap(course: CourseState): HTMLElement {
  const {standings, screens, way} = course;
  const onWay = standings.filter(({unit}) =>
    screens.some(screen => screen.unit.id === unit.id && !isSkippedScreen(screen, way)));
  const skipped = standings.filter(standing => !onWay.includes(standing));
  const map = makeTag('div', {id: 'map'},
    ...drawWaySummary(course), ...onWay.map(standing => drawLab(standing, course)));
  if (skipped.length > 0) map.append(makeTag('h3', {}, 'After the short way'));
  map.append(...skipped.map(standing => drawLab(standing, course)));
  return map;
}

export function drawMapNotes(site: StartData): readonly HTMLElement[] {
  const others = site.otherLabs.map(lab => paragraph(`${lab} needs `,
    makeTag('a', {href: 'kit.html'}, 'the kit'), ' on your own computer.'));
  const credits = makeTag('p', {className: 'aside'}, `Flotilla ${site.kit} · `,
    makeTag('a', {href: '#HANDOUT.md', onclick: closeDialog}, 'Handout'), ' · ',
    makeTag('a', {href: 'licences.txt', target: '_blank'}, 'Licences'));
  const note = site.isCourse ? `${ABOUT_POINTS} ${ABOUT_GRADES}` : ABOUT_POINTS;
  return [...others, makeTag('p', {className: 'aside'}, note), credits];
}

function drawLab(
  standing: SiteStanding, {screens, current, outdatedUnits}: CourseState,
): HTMLElement {
  const ownScreens = screens.filter(screen => screen.unit.id === standing.unit.id);
  const ending = ownScreens.at(-1)!;
  const {unit} = ending;
  const mark = markScreen(ending, standing);
  const link = {href: `#${unit.address}`, className: mark, onclick: closeDialog};
  const heading = makeTag('h3', {}, makeTag('a', link, drawMark(mark), unit.name));

  const facts = [standing.pointsMax > 0 ? describePoints([standing]) : 'no points'];
  if (standing.isCapped) facts.push('capped, because data can be lost');
  facts.push(...describePostponed(standing));
  const loopNotes = describeLoopSkips([standing]);
  if (outdatedUnits.includes(unit) && loopNotes.length === 0) facts.push('waiting to be tested');
  if (unit.due !== undefined) facts.push(`due ${unit.due}`);

  const steps = ownScreens.filter(screen => screen.step !== undefined).map(screen => makeTag('a', {
    href: `#${screen.address}`,
    className: markScreen(screen, standing) === 'postponed' ? 'postponed' : '',
    ariaCurrent: screen === current ? 'step' : 'false',
    onclick: closeDialog,
  }, drawMark(markScreen(screen, standing)), screen.title));
  const notes = [facts.join(' · '), ...loopNotes];
  if (standing.stepGain) notes.push(stepGainInWords(unit.lab.number, standing.stepGain));
  return makeTag('section', {className: unit === current.unit ? 'current' : ''},
    heading, ...notes.map(note => makeTag('p', {className: 'aside'}, note)), ...steps);
}

function describePostponed({postponedSteps, postponedTests}: Standing): readonly string[] {
  const amounts: string[] = [];
  if (postponedSteps.length > 0) amounts.push(counted(postponedSteps.length, 'step'));
  if (postponedTests.length > 0) amounts.push(counted(postponedTests.length, 'test'));
  return amounts.map(amount => `${amount} postponed`);
}

/**
 * The map of the whole course: every lab with its steps, points and date.
 *
 * Read next: ../../../progress/standing.ts, which `flotilla status` uses too.
 */
import {sumPoints} from '../../../progress/standing';
import type {Standing} from '../../../progress/standing';
import type {SiteUnit, StartData} from '../../site-data';
import {closeDialog, makeTag, paragraph} from '../elements';
import {drawMark, markScreen} from './marks';
import type {Screen} from './screens';

const ABOUT_POINTS = 'These points count only the public tests that can run in a browser. A ' +
  'course\'s grader also runs the others and hidden ones, so a grade may differ.';

export interface CourseState {
  readonly screens: readonly Screen[];
  readonly current: Screen;
  readonly standings: readonly Standing[];
  /** These units will be tested again in the background. */
  readonly outdatedUnits: readonly SiteUnit[];
}

export function describePoints(standings: readonly Standing[]): string {
  const maximums = standings.map(standing => ({points: standing.pointsMax}));
  return `${sumPoints(standings)} of ${sumPoints(maximums)} points`;
}

export function drawMap(course: CourseState): HTMLElement {
  return makeTag('div', {id: 'map'}, ...course.standings.map(lab => drawLab(lab, course)));
}

export function drawMapNotes(site: StartData): readonly HTMLElement[] {
  const others = site.otherLabs.map(lab => paragraph(`${lab} needs `,
    makeTag('a', {href: 'kit.html'}, 'the kit'), ' on your own computer.'));
  const credits = makeTag('p', {className: 'aside'}, `Flotilla ${site.kit} · `,
    makeTag('a', {href: '#HANDOUT.md', onclick: closeDialog}, 'Handout'), ' · ',
    makeTag('a', {href: 'licences.txt', target: '_blank'}, 'Licences'));
  return [...others, makeTag('p', {className: 'aside'}, ABOUT_POINTS), credits];
}

function drawLab(standing: Standing, {screens, current, outdatedUnits}: CourseState): HTMLElement {
  const ownScreens = screens.filter(screen => screen.unit.id === standing.unit.id);
  const ending = ownScreens.at(-1)!;
  const {unit} = ending;
  const mark = markScreen(ending, standing);
  const link = {href: `#${unit.address}`, className: mark, onclick: closeDialog};
  const heading = makeTag('h3', {}, makeTag('a', link, drawMark(mark), unit.name));

  const facts = [standing.pointsMax > 0 ? describePoints([standing]) : 'no points'];
  if (standing.isCapped) facts.push('capped, because data can be lost');
  if (outdatedUnits.includes(unit)) facts.push('waiting to be tested');
  if (unit.due !== undefined) facts.push(`due ${unit.due}`);

  const steps = ownScreens.filter(screen => screen.step !== undefined).map(screen => makeTag('a', {
    href: `#${screen.address}`,
    ariaCurrent: screen === current ? 'step' : 'false',
    onclick: closeDialog,
  }, drawMark(markScreen(screen, standing)), screen.title));
  return makeTag('section', {className: unit === current.unit ? 'current' : ''},
    heading, makeTag('p', {className: 'aside'}, facts.join(' · ')), ...steps);
}

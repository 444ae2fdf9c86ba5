/**
 * Shows where a student is: the lab's name and steps above the text, and the ways on below it.
 *
 * Read next: route.ts; course-map.ts.
 */
import {byId, makeTag} from '../../../../tutor/player/page/elements';
import type {CourseState} from './course-map';
import {MARKS, markScreen} from './marks';
import type {SiteStanding} from './marks';
import {linkBack, linkOn, listRoute} from './route';
import type {Link} from './route';
import {hasOwnTests} from './screens';

export function drawStepBar(place: CourseState, standing: SiteStanding): void {
  const {current} = place;
  const {unit, step} = current;
  const screens = place.screens.filter(screen => screen.unit === unit);
  const steps = listRoute(place).filter(screen => screen.unit === unit && screen.step);
  byId('lab-name').textContent = unit.name;
  byId('step-count').textContent = step ? `step ${step.number} of ${steps.length}` : '';

  // The links are kept where possible, so a new result does not take the focus away.
  const bar = byId('step-bar');
  if (bar.children.length !== screens.length) {
    bar.replaceChildren(...screens.map(() => makeTag('a', {})));
  }
  for (const [position, screen] of screens.entries()) {
    const mark = markScreen(screen, standing);
    Object.assign(bar.children[position]!, {
      href: `#${screen.address}`,
      className: mark,
      title: `${screen.title}: ${MARKS[mark].words}`,
      ariaCurrent: screen === current ? 'step' : 'false',
    });
  }

  pointLink('previous-step', linkBack(place), label => `← ${label}`);
  pointLink('next-step', linkOn(place, place.standings), label => `${label} →`);
  const mayGoOn = !hasOwnTests(current) || markScreen(current, standing) === 'done';
  byId('next-step').classList.toggle('primary', mayGoOn);
}

function pointLink(
  id: string, target: Link | undefined, addArrow: (label: string) => string,
): void {
  const link = byId<HTMLAnchorElement>(id);
  link.hidden = target === undefined;
  if (target === undefined) return;
  link.href = target.href;
  link.textContent = addArrow(target.label);
}

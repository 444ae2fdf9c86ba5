/**
 * Shows where a student is: the lab's name and steps above the text, and the ways on below it.
 *
 * Read next: screens.ts; course-map.ts.
 */
import type {Standing} from '../../../progress/standing';
import {byId, makeTag} from '../elements';
import {MARKS, markScreen} from './marks';
import {hasOwnTests, labelLink} from './screens';
import type {Screen} from './screens';

export function drawStepBar(current: Screen, all: readonly Screen[], standing: Standing): void {
  const {unit, step} = current;
  const screens = all.filter(screen => screen.unit === unit);
  byId('lab-name').textContent = unit.name;
  byId('step-count').textContent = step ? `step ${step.number} of ${unit.steps.length}` : '';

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

  const position = all.indexOf(current);
  pointLink('previous-step', all[position - 1], screen => `← ${labelLink(screen, unit)}`);
  pointLink('next-step', all[position + 1], screen => `${labelLink(screen, unit)} →`);
  const mayGoOn = !hasOwnTests(current) || markScreen(current, standing) === 'done';
  byId('next-step').classList.toggle('primary', mayGoOn);
}

function pointLink(
  id: string, target: Screen | undefined, makeLabel: (screen: Screen) => string,
): void {
  const link = byId<HTMLAnchorElement>(id);
  link.hidden = target === undefined;
  if (target === undefined) return;
  link.href = `#${target.address}`;
  link.textContent = makeLabel(target);
}

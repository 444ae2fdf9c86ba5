/**
 * Cuts a lab's page into the texts of its screens.
 *
 * Promises: every paragraph of the page is on some screen.
 * Read next: ../../lab-pages.ts, which made the HTML; ../reader.ts.
 */
import {makeTag} from '../../../../tutor/player/page/elements';
import {ENDING} from './screens';
import type {Screen} from './screens';

/** These match the last lines of a page, as handout/pages/pages.ts writes them. */
const NEXT_LINES_BY_WAY = {short: /^Next \w+ the short way:/, full: /^Next in the full order:/};

/** @param screens those of the page's lab. */
export function splitPage(
  page: HTMLElement, screens: readonly Screen[],
): ReadonlyMap<Screen, HTMLElement> {
  const partsByScreen = new Map(screens.map(screen => [screen, makeTag('div', {})]));
  const ending = screens.find(screen => screen.name === ENDING)!;
  const rules = listSection(page.querySelector('#page-rules'));
  let current = screens[0]!;
  let hasSeenStep = false;
  for (const element of [...page.children]) {
    const begun = screens.find(screen => isHeadingOf(screen, element));
    if (begun !== undefined) {
      current = begun;
      hasSeenStep = true;
      // The screen has the heading as its title, and old links still name it.
      partsByScreen.get(begun)!.id = element.id;
      continue;
    }
    if (hasSeenStep && element.matches('h2')) current = ending;
    if (element.id !== 'page-steps') partsByScreen.get(current)!.append(element);
  }
  for (const [{step}, part] of partsByScreen) {
    if (rules.length === 0 || !step?.greps.length) continue;
    const copies = rules.map(element => element.cloneNode(true));
    part.append(makeTag('details', {}, makeTag('summary', {}, 'For the whole lab'), ...copies));
  }
  markNextLines(partsByScreen.get(ending)!);
  return partsByScreen;
}

/** steps.css hides the line of the way that the learner has not chosen. */
function markNextLines(ending: HTMLElement): void {
  for (const line of ending.querySelectorAll('p')) {
    for (const [way, start] of Object.entries(NEXT_LINES_BY_WAY)) {
      if (start.test(line.textContent)) line.dataset['way'] = way;
    }
  }
}

/** A step's heading begins like 'Step 3: ' or '3. '. */
function isHeadingOf({step}: Screen, element: Element): boolean {
  if (step === undefined || !element.matches('h2, h3, h4')) return false;
  return new RegExp(`^(Step )?${step.number}[.:] `).test(element.textContent);
}

function listSection(heading: Element | null): readonly Element[] {
  const elements: Element[] = [];
  let next = heading?.nextElementSibling;
  while (next && !next.matches('h2, h3')) {
    elements.push(next);
    next = next.nextElementSibling;
  }
  return elements;
}

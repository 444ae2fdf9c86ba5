/**
 * Adds to the class's page how many students are left, where to begin, and the marks to settle.
 *
 * Promises: after a change of the course, the whole page shows today's figures. The filters, the
 * sorting, the open folds and the focus stay.
 * Read next: unmarked.ts; doubt-list.ts; ../../reports/html/class/upload-box.ts.
 */
import {studentAddress} from './addresses';
import {doubtList} from './doubt-list';
import {textTag, makeRow, setText} from './elements';
import {redrawOnChange} from './redraw';
import type {Session} from './session';
import {chosenSection, countLeftInWords, findNextUnmarked} from './unmarked';

export function markClass(session: Session): void {
  const start = startingPoint(session);
  const doubts = doubtList(session, () => session.lab.doubts);
  const tableHead = document.querySelector('.table-head')!;
  const addParts = (): void => {
    document.querySelector('main > .lead')!.after(start);
    document.querySelector('[aria-labelledby=look]')!.append(doubts);
  };
  addParts();
  redrawOnChange(session, fresh => {
    if (fresh.querySelector('table.class') === null) return;
    const restoreView = rememberView();
    document.title = fresh.title;
    document.querySelector('main')!.replaceChildren(...fresh.querySelector('main')!.childNodes);
    document.querySelector('.table-head')!.replaceWith(tableHead);
    addParts();
    // The table's own script sorts and filters the new rows.
    dispatchEvent(new Event('redrawn'));
    restoreView();
  });
}

function startingPoint(session: Session): HTMLElement {
  const count = textTag('b', {});
  const link = textTag('a', {className: 'button primary'});
  const draw = (): void => {
    const {lab} = session.lab;
    const section = chosenSection(session);
    const next = findNextUnmarked(session);
    setText(count, `Lab ${lab}${section && `, ${section}`}: ${countLeftInWords(session)} to mark`);
    link.hidden = next === undefined;
    if (next === undefined) return;
    link.href = studentAddress(next, lab);
    setText(link, `Begin with ${next.label}`);
  };
  draw();
  session.on('status', draw);
  const rule = textTag('span', {className: 'quiet small'}, session.lab.unmarkedRule);
  return textTag('div', {className: 'starting-point'}, makeRow(count, link, rule));
}

/** Returns a function that finds the open folds and the focus again, by their words. */
function rememberView(): () => void {
  const listInMain = (selector: string): readonly HTMLElement[] =>
    [...document.querySelectorAll<HTMLElement>(`main :is(${selector})`)];
  // A count in a fold's title may have changed.
  const wordsOf = (element: Element): string => element.textContent.replace(/\d+/g, '');
  const openTitles = listInMain('details[open] > summary').map(wordsOf);
  const focused = listInMain(':focus')[0];
  const {scrollX, scrollY} = window;
  return () => {
    for (const summary of listInMain('details:not(.doubts *) > summary')) {
      summary.closest('details')!.open = openTitles.includes(wordsOf(summary));
    }
    const successor = focused?.isConnected === false
      ? listInMain(focused.localName).find(other => isSameControl(other, focused)) : focused;
    successor?.focus({preventScroll: true});
    scrollTo(scrollX, scrollY);
  };
}

function isSameControl(one: HTMLElement, other: HTMLElement): boolean {
  return one.textContent === other.textContent &&
    one.getAttribute('href') === other.getAttribute('href');
}

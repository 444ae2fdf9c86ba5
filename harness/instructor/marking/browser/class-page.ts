/**
 * Adds to the class's page how many students are left, where to begin, and the marks to settle.
 *
 * Read next: unmarked.ts; doubt-list.ts; ../../reports/html/class/upload-box.ts.
 */
import {studentAddress} from './addresses';
import {doubtList} from './doubt-list';
import {textTag, makeRow, setText} from './elements';
import {copyParts, redrawOnChange} from './redraw';
import type {Session} from './session';
import {chosenSection, countLeftInWords, findNextUnmarked} from './unmarked';

const UPLOAD_BOX = '[aria-labelledby=look]';
const ROWS = 'table.class > tbody > tr';

export function markClass(session: Session): void {
  document.querySelector('main > .lead')!.after(startingPoint(session));
  const doubts = doubtList(session, () => session.lab.doubts);
  const box = document.querySelector(UPLOAD_BOX)!;
  box.append(doubts);
  redrawOnChange(session, fresh => {
    const freshBox = fresh.querySelector(UPLOAD_BOX);
    if (freshBox === null) return;
    for (const part of [...box.children].filter(child => child !== doubts)) part.remove();
    box.prepend(...freshBox.childNodes);
    box.className = freshBox.className;
    copyParts(fresh, ['main > .lead', '[aria-labelledby=claims]', '[aria-labelledby=points]']);
    copyParts(fresh, ['#rubrics']);
    copyPoints(fresh);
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

/** The table's own script holds on to the rows, so only their cells are replaced. */
function copyPoints(fresh: Document): void {
  const headings = (page: Document): number => page.querySelectorAll('table.class th.sorts').length;
  // A first adjustment adds a column, which that script could not sort.
  if (headings(fresh) !== headings(document)) {
    location.reload();
    return;
  }
  const linkOf = (tableRow: Element): unknown => tableRow.querySelector('a')?.getAttribute('href');
  const rowsByLink = new Map([...fresh.querySelectorAll<HTMLElement>(ROWS)]
    .map(source => [linkOf(source), source]));
  for (const target of document.querySelectorAll<HTMLElement>(ROWS)) {
    const source = rowsByLink.get(linkOf(target));
    if (source === undefined || source.textContent === target.textContent) continue;
    Object.assign(target.dataset, source.dataset);
    target.replaceChildren(...source.childNodes);
  }
}

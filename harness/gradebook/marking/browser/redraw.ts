/**
 * Renews the parts of a page that show points, without touching those in which the marker types.
 *
 * The command draws them, so the script has no arithmetic of its own.
 * Read next: student-page.ts; class-page.ts.
 */
import {fetchThisPage} from './requests';
import type {Session} from './session';

/** Calls `redraw` with a new copy of the page after each change of the marks. */
export function redrawOnChange(session: Session, redraw: (fresh: Document) => void): void {
  let askedCount = 0;
  const renew = async (): Promise<void> => {
    const asked = ++askedCount;
    const fresh = await fetchThisPage();
    if (fresh !== undefined && asked === askedCount) redraw(fresh);
  };
  session.on('marks', () => void renew());
}

export function copyParts(fresh: Document, selectors: readonly string[]): void {
  for (const selector of selectors) {
    const source = fresh.querySelector(selector);
    const target = document.querySelector(selector);
    if (source === null || target === null || source.textContent === target.textContent) continue;
    target.replaceChildren(...source.childNodes);
  }
}

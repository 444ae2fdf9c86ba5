/**
 * The script of a class's page while a run is under way: it loads the page again now and then.
 *
 * Promises: it waits while a reader types, points or scrolls, has something unfolded, or looks at
 * another page. The address keeps the filters, and the entry of the history keeps the place and
 * the field that is being filled in. The page of a run that has ended has no such script, so that
 * its loading is the last.
 * Read next: filter-script.ts, which goes back to the field; ../../running-page.ts.
 */
const RENEWED_MS = 10_000;

export const RENEWAL_SCRIPT = `'use strict';
const timer = {};

function wait() {
  clearTimeout(timer.next);
  timer.next = setTimeout(renew, ${RENEWED_MS});
}

function renew() {
  if (document.hidden || document.querySelector('details[open]') !== null) {
    wait();
    return;
  }
  // The lists above the table grow, so the browser's own memory of the place would drift.
  const table = scrollY > 0 ? document.querySelector('table.class') : null;
  const tableY = table?.getBoundingClientRect().y;
  history.replaceState({field: document.activeElement.name, tableY}, '');
  history.scrollRestoration = 'manual';
  location.reload();
}

for (const event of ['keydown', 'pointerdown', 'scroll']) addEventListener(event, wait);
wait();
`;

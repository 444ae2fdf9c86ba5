/**
 * The script of a student's page. It adds two comforts, and the page works without it.
 *
 * It scrolls the code to its suspect, and it keeps the open tab when staff go to the next student.
 * It is a text, because it runs in the page. It makes no HTML, loads nothing and stores nothing.
 * Read next: ../page.ts, which allows it by its hash.
 */
export const STUDENT_SCRIPT = `'use strict';
const scrolled = new Set();

function followTab() {
  const tab = [...document.querySelectorAll('section.tab')].find(shown => shown.offsetWidth > 0);
  for (const link of document.querySelectorAll('a.neighbour')) link.hash = tab.id;
  const pane = tab.querySelector('.code');
  const suspect = pane?.querySelector('.suspect');
  if (!suspect || scrolled.has(pane) || pane.querySelector(':target')) return;
  scrolled.add(pane);
  const offset = suspect.getBoundingClientRect().top - pane.getBoundingClientRect().top;
  if (offset > pane.clientHeight / 2) pane.scrollTop += offset - pane.clientHeight / 4;
}

addEventListener('hashchange', followTab);
addEventListener('load', followTab);
`;

/**
 * Sends a visitor of index.html on to the page that the address means.
 *
 * The labs used to be at index.html, so every hash that is not the cluster's belongs to them.
 * Read next: ../site-pages.ts.
 */
import type {OpeningPage} from '../site-data';

const CLUSTER_HASH = /^#((state|break|situation)-|run-my-code$)/;

export function forwardVisitor(openingPage: OpeningPage): void {
  addEventListener('hashchange', event => forward(openingPage, event));
  forward(openingPage);
}

function findWantedPage(openingPage: OpeningPage): OpeningPage {
  if (location.hash === '') return openingPage;
  return CLUSTER_HASH.test(location.hash) ? 'play' : 'labs';
}

function forward(openingPage: OpeningPage, event?: Event): void {
  const wanted = findWantedPage(openingPage);
  const isShownHere = wanted === 'play' && openingPage === 'play';
  if (isShownHere) return;
  event?.stopImmediatePropagation();
  // This address must not stay in the history, or Back would lead forward again.
  location.replace(`${wanted}.html${location.search}${location.hash}`);
}

/**
 * Sends a visitor of index.html on to the page that the address means.
 *
 * The labs used to be at index.html, so every hash that is not the cluster's belongs to them.
 * Read next: ../site-pages.ts.
 */
import type {OpeningPage} from '../site-data';

const CLUSTER_HASH = /^#(state|break)-/;
const openingPage = document.currentScript!.dataset['openOn'] as OpeningPage;

function findWantedPage(): OpeningPage {
  if (location.hash === '') return openingPage;
  return CLUSTER_HASH.test(location.hash) ? 'play' : 'labs';
}

function forward(event?: Event): void {
  const wanted = findWantedPage();
  const isShownHere = wanted === 'play' && openingPage === 'play';
  if (isShownHere) return;
  event?.stopImmediatePropagation();
  // This address must not stay in the history, or Back would lead forward again.
  location.replace(`${wanted}.html${location.search}${location.hash}`);
}

addEventListener('hashchange', forward);
forward();

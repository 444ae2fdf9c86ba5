/**
 * Starts each page of the site. It is written into the page, so it runs even if no script loads.
 *
 * Read next: ../../start-script.ts; site-scripts.ts; release-watch.ts.
 */
import type {StartOptions} from '../../site-data';
import {forwardVisitor} from '../forward';
import {offerSearch} from '../search/opener';
import {watchReleases} from './release-watch';
import {loadScript} from './site-scripts';

const {toTop = '', scripts = [], openOn} =
  JSON.parse(document.currentScript!.dataset['options']!) as StartOptions;

/**
 * Hosts serve `raft/index.html` as `raft`, or `raft/labs.html` as `raft/labs/`. Links and the
 * storage need the true folder. A redirect would not do, because such a host redirects back.
 */
function correctAddress(): void {
  const address = new URL(location.href);
  const isIndex = openOn !== undefined;
  if (isIndex) {
    const endsInSlashOrFile = /(\/|\/index|\.html?)$/i.test(address.pathname);
    if (!endsInSlashOrFile) address.pathname += '/';
  } else {
    address.pathname = address.pathname.replace(/(\.html)?\/$/, '.html');
  }
  if (address.href !== location.href) history.replaceState(history.state, '', address);
}

async function loadScripts(): Promise<void> {
  for (const name of scripts) await loadScript(name);
}

correctAddress();
if (openOn !== undefined) forwardVisitor(openOn);
addEventListener('DOMContentLoaded', () => {
  watchReleases(toTop);
  offerSearch();
  // A banner has already told the visitor of a failure.
  loadScripts().catch(() => undefined);
});

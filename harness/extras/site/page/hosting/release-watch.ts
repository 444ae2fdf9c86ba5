/**
 * Notices that the host has another release than this page.
 *
 * Promises: a page reloads by itself only when the visitor has just followed a link, and only once
 * per release. In all other cases it offers a button.
 * Read next: site-scripts.ts.
 */
import {NEWER_RELEASE, offerReload, pageRelease, runScript} from './site-scripts';

const CHECK_EVERY_MS = 15 * 60_000;

/** @param toTop the way from the page to the site's top folder. */
export function watchReleases(toTop: string): void {
  // The labs' page may rewrite the address of a lab that it does not know yet.
  let followedLink: string | undefined = location.href;
  const check = async (): Promise<void> => {
    const release = await runScript(`${toTop}scripts/release.js?${Date.now()}`);
    const link = followedLink;
    followedLink = undefined;
    if (release === undefined || release === pageRelease()) return;
    offerReload(NEWER_RELEASE);
    if (link === undefined || !claimReload(release)) return;
    history.replaceState(history.state, '', link);
    location.reload();
  };
  const checkIfVisible = (): void => {
    if (!document.hidden) void check();
  };
  const forgetLink = (): void => {
    followedLink = undefined;
  };
  for (const type of ['keydown', 'pointerdown']) addEventListener(type, forgetLink, true);
  for (const type of ['focus', 'visibilitychange']) addEventListener(type, checkIfVisible);
  addEventListener('hashchange', ({newURL}) => {
    followedLink = newURL;
    void check();
  });
  setInterval(checkIfVisible, CHECK_EVERY_MS);
  void check();
}

/** A host may go on serving the old page, which must not reload forever. */
function claimReload(release: string): boolean {
  const key = `flotilla-reloaded:${location.pathname}:${release}`;
  try {
    if (sessionStorage.getItem(key) !== null) return false;
    sessionStorage.setItem(key, 'true');
    return true;
  } catch {
    return false;
  }
}

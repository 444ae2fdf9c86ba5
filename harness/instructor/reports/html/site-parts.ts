/**
 * The look and the player that graded pages share with the site.
 *
 * The site needs this part, so its files are reached through its declaration, and not imported.
 * Read next: site/graded-pages.ts, which implements the interface.
 */
import {loadService} from '../../../parts/all-parts';
import {computedOnce} from '../../../system/computed-once';

export interface SiteParts {
  /** The type, the controls and the header. */
  frameStyle(): string;
  playerScript(): string;
}

function loadSiteParts(): SiteParts {
  return loadService('site') as SiteParts;
}

/** A browser hashes a style or a script after it has changed all line ends to \n. */
function withUnixLineEnds(text: string): string {
  return text.replaceAll('\r\n', '\n');
}

export const frameStyle = computedOnce(() => withUnixLineEnds(loadSiteParts().frameStyle()));
export const playerScript = computedOnce(() => withUnixLineEnds(loadSiteParts().playerScript()));

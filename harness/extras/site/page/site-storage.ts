/**
 * This site's share of the browser's storage.
 *
 * Promises: keys begin with the site's path, so sites on one host stay apart, and a new release
 * finds the work of the last.
 * Read next: versions/mirrored-storage.ts; versions/save-status.ts, which says when to save.
 */
import {MirroredStorage, tryStorage} from './versions/mirrored-storage';

export {tryStorage};

/** A unit's record of runs is stored under this, followed by the unit's id. */
export const RECORD = 'record-1/';
export const LAST_LAB = 'last-lab';
/** The name of a unit's last screen is stored under this, followed by the unit's id. */
export const LAST_SCREEN = 'screen/';

export class SiteStorage extends MirroredStorage {
  constructor() {
    super(`flotilla:${findSitePath()}:`, tryStorage(() => localStorage));
  }
}

/** The browser's storage has the solved challenges under this key, with spaces between them. */
export function challengesKey(): string {
  return `flotilla-challenges:${findSitePath()}`;
}

function findSitePath(): string {
  return new URL(`./${document.body.dataset['top'] ?? ''}`, location.href).pathname;
}

/**
 * A visitor's wish for less motion. Pages then wait to be started, and show a run in stills.
 *
 * Read next: viewer.js.
 */

/** The kit is checked with the types of Node.js, which lack this name. */
declare function matchMedia(query: string): {readonly matches: boolean};

/** The real time between two stills. */
export const STILL_MS = 600;

export function prefersStills(): boolean {
  return matchMedia('(prefers-reduced-motion: reduce)').matches;
}

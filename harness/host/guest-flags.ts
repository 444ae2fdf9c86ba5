/**
 * Options of Node.js for a process that runs servers. They stand before the file that it runs.
 *
 * A program can set most of them itself, but what it needs for that takes longer to load than all
 * boxes do.
 * Read next: process-host.ts; inline-little.ts.
 */
import {INLINE_LITTLE, OPTIMIZE_LATE} from './inline-little';

/** MB for new objects. A process that is over at once would fill more, and clear it never. */
const SMALL_SPACE = '--max-semi-space-size=1';
/** A grader's worker and its servers share one core, where helper threads only add work. */
const ONE_COLLECTOR = '--single-threaded-gc';

/**
 * A process with a watchdog gets no flags for the optimizer, because it sets them itself.
 *
 * @param isBrief whether the process lives for a moment, and has no watchdog.
 */
export function flagsOfGuest(isBrief: boolean): readonly string[] {
  return isBrief ? [INLINE_LITTLE, ONE_COLLECTOR, ...OPTIMIZE_LATE, SMALL_SPACE] : [ONE_COLLECTOR];
}

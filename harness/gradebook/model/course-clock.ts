/**
 * What the clocks of a course showed: from a time on the wall to a moment.
 *
 * Promises: daylight saving is the zone's own; a time that was there twice, since clocks were put
 * back, is its first, so that it makes nobody late; one that was skipped is the one after.
 * Read next: inputs/lists/moments.ts.
 */
import {dueDatesIn} from '../../grade/model/policy';
import type {Policy} from '../../grade/model/policy';
import {minutesIn, momentWith, offsetMs, offsetText} from './calendar';

const MINUTE_MS = 60_000;
const DAY_MS = 24 * 60 * MINUTE_MS;

export class CourseClock {
  private constructor(
    /** For messages: 'Europe/Berlin'. */
    readonly name: string, private readonly offsetAt: (ms: number) => number,
  ) {}

  /** Undefined if the policy names no zone, and its due dates have several offsets or none. */
  static of(policy: Pick<Policy, 'timeZone' | 'labs' | 'sections'>): CourseClock | undefined {
    const {timeZone} = policy;
    if (timeZone !== undefined) {
      return new CourseClock(timeZone, ms => offsetMs(ms, timeZone) / MINUTE_MS);
    }
    const [offset, ...others] = new Set(dueDatesIn(policy).map(minutesIn));
    return offset === undefined || others.length > 0 ? undefined
      : new CourseClock(`UTC${offsetText(offset)}, as due dates are`,
        () => offset);
  }

  /** @param wallMs as if the clocks showed UTC. @returns ISO 8601 with the offset of that day. */
  momentAt(wallMs: number): string {
    const offsets = [wallMs - DAY_MS, wallMs + DAY_MS].map(this.offsetAt);
    const fitting = offsets.filter(offset =>
      this.offsetAt(wallMs - offset * MINUTE_MS) === offset);
    // The larger offset is the earlier moment. Of a skipped time, the former offset says the later.
    const offset = fitting.length > 0 ? Math.max(...fitting) : offsets[0]!;
    const utcMs = wallMs - offset * MINUTE_MS;
    return momentWith(utcMs, this.offsetAt(utcMs));
  }
}

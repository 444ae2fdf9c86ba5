/**
 * How many days late something is, by the clock of the course; offsets from UTC.
 *
 * Promises: pure, but for the time zones that Node.js knows. With a time zone, a day ends when the
 * clock on the wall shows the same time again, so the night in which summer time ends is one day
 * and no more. Without one all days have 24 hours.
 * Read next: points/time/late-days.ts.
 */

const MINUTE_MS = 60_000;
const DAY_MS = 24 * 60 * MINUTE_MS;

/** Making a format takes a hundred times as long as using it. */
const offsetFormats = new Map<string, Intl.DateTimeFormat>();

export interface Deadline {
  /** ISO 8601. */
  readonly dueAt: string;
  readonly graceMinutes: number;
  /** 'Europe/Berlin'. */
  readonly timeZone?: string | undefined;
}

/** Whole days begun, once the grace is over. */
export function daysLate(
  submittedAt: string, {dueAt, graceMinutes, timeZone}: Deadline,
): number {
  const [submitted, due] = [Date.parse(submittedAt), Date.parse(dueAt)];
  if (submitted - due <= graceMinutes * MINUTE_MS) return 0;
  const [shown, dueShown] = [submitted, due].map(ms => ms + offsetMs(ms, timeZone));
  // An hour that comes twice may show a time before the one that was due.
  return Math.max(1, Math.ceil((shown! - dueShown!) / DAY_MS));
}

/** Counts the hours begun, once the grace is over. Summer time makes no difference to them. */
export function hoursLate(submittedAt: string, {dueAt, graceMinutes}: Deadline): number {
  const lateMs = Date.parse(submittedAt) - Date.parse(dueAt);
  return lateMs <= graceMinutes * MINUTE_MS ? 0 : Math.ceil(lateMs / (60 * MINUTE_MS));
}

/**
 * The moment so many days later at which the clock on the wall shows the same time. Of a time that
 * is there twice it is the second, and in place of one that is skipped the one after.
 */
export function daysLater(
  iso: string, days: number, timeZone: string | undefined,
): string {
  const ms = Date.parse(iso);
  if (timeZone === undefined) return momentWith(ms + days * DAY_MS, minutesIn(iso));
  const wallMs = ms + offsetMs(ms, timeZone) + days * DAY_MS;
  const moments = [wallMs - DAY_MS, wallMs + DAY_MS].map(near => wallMs - offsetMs(near, timeZone));
  const fitting = moments.filter(one => one + offsetMs(one, timeZone) === wallMs);
  const latest = Math.max(...fitting.length > 0 ? fitting : moments);
  return momentWith(latest, offsetMs(latest, timeZone) / MINUTE_MS);
}

export function hoursLater(iso: string, hours: number, timeZone: string | undefined): string {
  const ms = Date.parse(iso) + hours * 60 * MINUTE_MS;
  const offset = timeZone === undefined ? minutesIn(iso) : offsetMs(ms, timeZone) / MINUTE_MS;
  return momentWith(ms, offset);
}

export function isTimeZone(name: string): boolean {
  // `Intl` takes an offset for a time zone, which knows no summer time.
  if (!/^[A-Za-z]/.test(name)) return false;
  try {
    offsetFormat(name);
    return true;
  } catch {
    return false;
  }
}

/** How far the clocks of a time zone are ahead of UTC at a moment. */
export function offsetMs(ms: number, timeZone: string | undefined): number {
  return timeZone === undefined ? 0 : minutesIn(offsetFormat(timeZone).format(ms)) * MINUTE_MS;
}

/** @throws RangeError if there is no such time zone. */
function offsetFormat(timeZone: string): Intl.DateTimeFormat {
  const format = offsetFormats.get(timeZone) ??
    new Intl.DateTimeFormat('en', {timeZone, timeZoneName: 'longOffset'});
  offsetFormats.set(timeZone, format);
  return format;
}

/** ISO 8601, by an offset in minutes: '2026-11-03T21:04:00+01:00'. */
export function momentWith(utcMs: number, offset: number): string {
  const local = new Date(utcMs + offset * MINUTE_MS).toISOString().replace(/(\.000)?Z$/, '');
  return `${local}${offsetText(offset)}`;
}

/** Writes a moment with the offset that the zone had then. The default is UTC. */
export function momentIn(utcMs: number, timeZone: string | undefined): string {
  return momentWith(utcMs, offsetMs(utcMs, timeZone) / MINUTE_MS);
}

/** '+01:00'. */
export function offsetText(offset: number): string {
  const minutes = Math.abs(offset);
  const two = (count: number): string => String(count).padStart(2, '0');
  return `${offset < 0 ? '-' : '+'}${two(Math.floor(minutes / 60))}:${two(minutes % 60)}`;
}

/** 'GMT+05:30', '2026-11-03T21:04+0530' and '+05' end in an offset; 'GMT' and 'Z' are none. */
export function minutesIn(text: string): number {
  const [, sign, hours = '0', minutes = '0'] = /([+-])(\d\d):?(\d\d)?$/.exec(text) ?? [];
  const count = Number(hours) * 60 + Number(minutes);
  return sign === '-' ? -count : count;
}

const MOMENT = /^\d{4}-\d\d-\d\dT\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z|[+-]\d\d:\d\d)$/;

/** An ISO 8601 moment that says its offset: a deadline without one is another one elsewhere. */
export function isMoment(text: string): boolean {
  return MOMENT.test(text) && !Number.isNaN(Date.parse(text));
}

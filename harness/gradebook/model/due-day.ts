/**
 * Finds the last moment at which work is on time, before any grace.
 *
 * A date that is due at 23:59 lasts until midnight, and 00:00:00 is late. It may be 23:59 as it is
 * written, or in the course's time zone. Any other date ends at the moment that it states.
 * Promises: pure.
 * Read next: calendar.ts, which counts days and hours from there; points/time/due-dates.ts.
 */
import {daysLater, minutesIn, momentWith, offsetMs} from './calendar';
import type {Deadline} from './calendar';
import type {Policy} from '../../grade/model/policy';

export type DueRules = Pick<Policy, 'timeZone'>;

/** A student has this date if an override in Moodle has removed hers. */
export const NEVER_DUE = '9999-01-01T00:00:00Z';

export const DATE_ORIGINS = {
  'extension': 'an extension', 'tutor group': 'the date of a tutor group',
  'override': 'an override in Moodle',
} as const;

const MINUTE_MS = 60_000;
const DAY_MS = 24 * 60 * MINUTE_MS;

/** Asking a time zone is slow, and a class has few different dates. */
const knownEnds = new Map<string, string>();

/** Both dates are ISO 8601, and have the same offset. */
export function lastMoment(dueAt: string, {timeZone}: DueRules): string {
  const key = `${dueAt} ${timeZone}`;
  const end = knownEnds.get(key) ?? findEnd(dueAt, timeZone);
  knownEnds.set(key, end);
  return end;
}

export function lastMomentMs(dueAt: string, rules: DueRules): number {
  return Date.parse(lastMoment(dueAt, rules));
}

export function deadlineFor(dueAt: string, policy: Policy): Deadline {
  const {late: {graceMinutes}, timeZone} = policy;
  return {dueAt: lastMoment(dueAt, policy), graceMinutes, timeZone};
}

/** Moves a date. One that lasted until midnight keeps its last minute, wherever it lands. */
export function moveDueDate(
  dueAt: string, move: (moment: string) => string, rules: DueRules,
): string {
  const moved = move(dueAt);
  const end = move(lastMoment(dueAt, rules));
  return lastMomentMs(moved, rules) >= Date.parse(end) ? moved : end;
}

/** Without a time zone, the offset of a lab's usual date is the course's clock. */
export function onCourseClock(dueAt: string, usualDueAt: string, rules: DueRules): string {
  if (rules.timeZone !== undefined) return dueAt;
  const rewritten = momentWith(Date.parse(dueAt), minutesIn(usualDueAt));
  return lastMomentMs(rewritten, rules) > lastMomentMs(dueAt, rules) ? rewritten : dueAt;
}

function findEnd(dueAt: string, timeZone: string | undefined): string {
  const dueMs = Date.parse(dueAt);
  if (Number.isNaN(dueMs)) return dueAt;
  const offset = minutesIn(dueAt);
  if (timeZone !== undefined && isLastMinute(dueMs + offsetMs(dueMs, timeZone))) {
    // Some zones put their clocks back at midnight, so that 23:59 comes twice.
    const secondMs = Date.parse(daysLater(dueAt, 0, timeZone));
    return momentWith(secondMs + MINUTE_MS - 1, offset);
  }
  if (!isLastMinute(dueMs + offset * MINUTE_MS)) return dueAt;
  return momentWith(dueMs + MINUTE_MS - 1, offset);
}

function isLastMinute(wallMs: number): boolean {
  return (wallMs + MINUTE_MS) % DAY_MS === 0;
}

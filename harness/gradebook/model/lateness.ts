/**
 * Lateness and moments as people read them; ISO 8601 is for machines.
 *
 * Promises: pure; what is handed in and what was due are told by one clock, the course's own, with
 * its offset. A moment that cannot be read is told as it stands.
 * Read next: points/time/late-days.ts, which reckons; reports/html/student/lab-points.ts and
 * reports/formats/summary.ts, which tell.
 */
import {counted} from '../../world/text-layout';
import type {Grade, Lateness} from '../../grade/model/grade';
import {shareInWords} from '../../grade/model/late-rule';
import {minutesIn, momentWith, offsetMs, offsetText} from './calendar';
import {dayInWords} from './calendar-days';

const WITH_OFFSET = /T.*(?:Z|[+-]\d\d:?\d\d)$/;
const MINUTE_MS = 60_000;

/** '2 days late, 1 of them free', or '30 hours late, which costs 20% of the points earned'. */
export function daysInWords(lateness: Lateness): string {
  const {daysLate, daysFree, daysMost, hours, penalty, isForfeited} = lateness;
  const unit = hours === undefined ? 'day' : 'hour';
  const {late: count, free, most} = hours ?? {late: daysLate, free: daysFree, most: daysMost};
  const late = `${counted(count, unit)} late`;
  if (isForfeited === true) {
    return `${late}; it earns nothing and uses no free ${unit}s. To count, it would have to use ` +
      'them, and that would not raise the total';
  }
  if (most !== undefined) {
    return `${late}; later than ${counted(most, unit)} (excused ones apart) a lab is worth ` +
      'nothing';
  }
  return late + (free === 0 ? '' : `, ${free} of them free`) +
    (penalty === undefined ? '' : `, which costs ${shareInWords(penalty.share, penalty.of)}`);
}

/** The excused and the free time of a lab, in the unit that the course counts in. */
export function coveredTime(late: Lateness | undefined): number {
  return late?.hours?.free ?? late?.daysFree ?? 0;
}

export interface FreeTime {
  readonly unit: 'late day' | 'late hour';
  readonly used: number;
  /** Undefined if the policy gives no free time. */
  readonly left: number | undefined;
}

/** Sums up a student's free time, in the unit that the course counts in. */
export function freeTime({late, daysLeft, hoursLeft}: Grade): FreeTime {
  return {
    unit: hoursLeft === undefined ? 'late day' : 'late hour', left: hoursLeft ?? daysLeft,
    used: late.reduce((sum, lateness) => sum + coveredTime(lateness), 0),
  };
}

/** 'handed in 16 November 2026, 02:12 UTC+01:00, due 14 November 2026, 23:59 UTC+01:00'. */
export function datesInWords(lateness: Lateness): string {
  const {submittedAt, dueAt, isByFileTimes, isTimeUnknown, timeZone} = lateness;
  const [handedIn, due] = [submittedAt, dueAt].map(iso => courseMoment(iso, {timeZone, dueAt}));
  if (isTimeUnknown === true) return `marked late by Canvas, which gives no time; due ${due}`;
  const told = `handed in ${handedIn}, due ${due}`;
  return isByFileTimes === true ? `${told}; only the files' own times say so` : told;
}

/** Without a time zone, the offset of a lab's due date is the course's clock. */
export interface LabClock {
  readonly timeZone?: string | undefined;
  readonly dueAt?: string | undefined;
}

export function labClock({timeZone, accounts}: Grade, lab: number): LabClock {
  return {timeZone, dueAt: accounts?.find(account => account.lab === lab)?.dueAt};
}

/** Words a moment by the course's clock. */
export function courseMoment(iso: string, {timeZone, dueAt}: LabClock): string {
  return momentInWords(iso, timeZone === undefined ? dueAt : inTimeZone(iso, timeZone));
}

/** The moment by the clock of a time zone, which changes its offset twice a year. */
function inTimeZone(iso: string, timeZone: string): string {
  const ms = Date.parse(iso);
  if (Number.isNaN(ms)) return iso;
  return momentWith(ms, offsetMs(ms, timeZone) / MINUTE_MS);
}

/**
 * '16 November 2026, 02:12 UTC+01:00'; seconds only if there are any.
 *
 * @param like a moment by whose offset it is told, if not its own.
 */
export function momentInWords(iso: string, like = iso): string {
  const told = [like, iso].find(one => WITH_OFFSET.test(one));
  const utcMs = Date.parse(iso);
  if (told === undefined || Number.isNaN(utcMs)) return iso;
  const offset = minutesIn(told);
  const local = new Date(utcMs + offset * MINUTE_MS);
  const day = dayInWords({
    day: local.getUTCDate(), month: local.getUTCMonth() + 1, year: local.getUTCFullYear(),
  });
  const time = local.toISOString().slice('2026-11-16T'.length, '2026-11-16T02:12:00'.length);
  return `${day}, ${time.replace(/:00$/, '')} UTC${offset === 0 ? '' : offsetText(offset)}`;
}

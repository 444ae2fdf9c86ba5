/**
 * Reads hand-in times without a year, as Canvas's SpeedGrader shows them: 'Oct 17 at 2:05pm'.
 *
 * The year is the one that puts the time nearest to the lab's due date.
 * Promises: staff are asked for the year if the lab has no due date, or the time would be in the
 * future, or over 60 days from the student's deadline. A time that her work has or had is not
 * measured against her deadline again.
 * Read next: moments.ts; people/rosters/roster.ts.
 */
import type {Submission} from '../../../grade/intake/submission';
import {dueDatesIn} from '../../../grade/model/policy';
import type {Policy} from '../../../grade/model/policy';
import {readDay} from '../../model/calendar-days';
import type {CourseClock} from '../../model/course-clock';
import {momentInWords} from '../../model/lateness';
import {ListMistake} from './list-mistake';
import {momentOf, splitMoment} from './moments';
import type {TimeCell} from './moments';

export interface YearlessTime extends TimeCell {
  /** ISO 8601, with the year that was taken. */
  readonly moment: string;
  /** The name of the clock that read it, unless the time has an offset of its own. */
  readonly zone: string | undefined;
  /** It is absent if the time is for all labs of the command. */
  readonly lab?: string | undefined;
}

interface Calendar {
  readonly clock: CourseClock | undefined;
  /** The due dates of the labs that the time is for. */
  readonly dueDates: readonly string[];
  /** It is absent if the time is for all labs of the command. */
  readonly lab?: string | undefined;
}

const DAYS_FROM_DEADLINE_MAX = 60;
const DAY_MS = 24 * 60 * 60_000;
/** Every day of the calendar exists in this year. */
const LEAP_YEAR = 2_000;
const NOTES_MAX = 20;

/** Lists the due dates of one lab, or without one those of all labs of the command. */
export type ListDueDates = (lab?: string) => readonly string[];

export function makeDueDateLister(policy: Policy, labs: readonly number[]): ListDueDates {
  return lab => (lab === undefined ? labs : [Number(lab)]).flatMap(own => dueDatesIn(policy, own));
}

export function isYearless(text: string): boolean {
  const date = splitMoment(text)?.date ?? '';
  // '3 11' and '3.11.' could have the day or the month first.
  return /\p{L}/u.test(date) && readDay(`${date} ${LEAP_YEAR}`)['day first'] !== undefined;
}

/** @param cell must pass `isYearless`. @throws ListMistake */
export function readYearless(cell: TimeCell, {clock, dueDates, lab}: Calendar): YearlessTime {
  if (dueDates.length === 0) {
    askForYear(cell, `${lab === undefined ? 'the lab' : `lab ${lab}`} has no due date`);
  }
  const [moment, ...others] = new Set(dueDates.map(due => findNearest(cell, due, clock)));
  if (others.length > 0) askForYear(cell, 'the due dates suggest different years');
  if (moment === undefined) askForYear(cell, 'no year near the due date has that day');
  if (Date.parse(moment) > Date.now()) {
    askForYear(cell, `${momentInWords(moment)} is in the future`);
  }
  const hasOffset = splitMoment(cell.text)!.offset !== '';
  return {...cell, moment, zone: hasOffset ? undefined : clock?.name};
}

function findNearest(
  cell: TimeCell, dueAt: string, clock: CourseClock | undefined,
): string | undefined {
  const {date, ...time} = splitMoment(cell.text)!;
  const dueYear = new Date(dueAt).getUTCFullYear();
  const moments = [dueYear - 1, dueYear, dueYear + 1]
    .map(year => readDay(`${date} ${year}`))
    .filter(days => days['day first'] !== undefined)
    .map(days => momentOf({...cell, ...time, days}, 'day first', clock));
  return moments.toSorted((one, other) => daysApart(one, dueAt) - daysApart(other, dueAt))[0];
}

/**
 * Checks the years once the submissions' students are known, because they may have extensions.
 *
 * @param labs are those of the command.
 * @throws ListMistake
 */
export function refuseDistantTimes(
  times: readonly YearlessTime[],
  {submissions, labs}: {submissions: readonly Submission[]; labs: readonly number[]},
  findDeadline: (submission: Submission, lab: number) => string | undefined,
  listStoredTimes: (submission: Submission, lab: number) => readonly string[],
): void {
  for (const time of times) {
    const {moment, lab} = time;
    const ownLabs = lab === undefined ? labs : [Number(lab)];
    for (const submission of submissions.filter(dated => hasTime(dated, time))) {
      const deadlines = ownLabs.flatMap(own => findDeadline(submission, own) ?? []);
      if (deadlines.some(due => daysApart(moment, due) <= DAYS_FROM_DEADLINE_MAX)) continue;
      const given = ownLabs.flatMap(own => listStoredTimes(submission, own));
      if (given.some(other => daysApart(moment, other) === 0)) continue;
      if (deadlines.length === 0) askForYear(time, `${submission.name} has no due date`);
      askForYear(time, `${momentInWords(moment)} is over ${DAYS_FROM_DEADLINE_MAX} days from the ` +
        `deadline of ${submission.name}`);
    }
  }
}

function hasTime(submission: Submission, {moment, lab}: YearlessTime): boolean {
  if (lab === undefined) return submission.submittedAt === moment;
  return submission.submittedAtByLab?.[lab] === moment;
}

/** SpeedGrader shows the viewer's clock, which need not be the course's. So the zone is named. */
export function notesOnYears(times: readonly YearlessTime[]): readonly string[] {
  const notes = times.slice(0, NOTES_MAX).map(({place, text, moment, zone}) => {
    const reading = momentInWords(moment) + (zone === undefined ? '' : ` (${zone})`);
    return `${place}: "${text.trim()}" has no year, and is read as ${reading}`;
  });
  if (times.length <= NOTES_MAX) return notes;
  return [...notes, `Without a year, and read in the same way: ${times.length - NOTES_MAX} more`];
}

function daysApart(one: string, other: string): number {
  return Math.abs(Date.parse(one) - Date.parse(other)) / DAY_MS;
}

function askForYear({place, text}: TimeCell, reason: string): never {
  throw new ListMistake(`${place}: "${text.trim()}" has no year, and ${reason}: write it with ` +
    'its year, such as 2026-11-30 23:59');
}

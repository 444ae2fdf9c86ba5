/**
 * Dates a hand-in for which no list has a time.
 *
 * A platform's verdict beats the times of files, because single files have the time of the
 * download. A hand-in that is marked late counts as late by the least amount, until a roster says
 * when it came, unless it was graded before the deadline. A zip without a time zone is read by the
 * course's clock.
 * Read next: versions.ts, which asks the lists first; points/settle.ts.
 */
import {hoursLate} from '../model/calendar';
import {CourseClock} from '../model/course-clock';
import {deadlineFor, lastMomentMs} from '../model/due-day';
import type {LabFiles} from '../../grade/model/found';
import type {OwnDueDate} from '../../grade/model/grade';
import type {Policy} from '../../grade/model/policy';
import type {Stated} from './journal';

export interface HandInTime {
  /** ISO 8601, if it is known. */
  readonly submittedAt?: string;
  /** True if only the files' own times say so. */
  readonly isByFileTimes?: boolean;
  /** True if no platform and no list says when it came, or whether it was late. */
  readonly isUndated?: true;
  /** True if `submittedAt` is the time on the student's clock, written as if it were UTC. */
  readonly isWallTime?: true;
  /** True if a platform says that it was late, and nobody says when it came. */
  readonly isTimeUnknown?: true;
  /** True if a kit before 0.13.0 has graded that mark first. It keeps the rules of that kit. */
  readonly isFormerMark?: true;
  /** ISO 8601: when it was first graded. It cannot have come later than that. */
  readonly gradedAt?: string | undefined;
  /** Absent if the order of the runs is the order of the hand-ins, as it was before schema 5. */
  readonly dated?: {
    /** Stands for the lab's files. */
    readonly files: string;
    /** ISO 8601: the time of the newest of them. */
    readonly writtenAt: string | undefined;
    /** Lines before schema 8 lack this, and keep the order of their gradings. */
    readonly upload?: UploadTimes;
  };
}

/** These times belong to a whole upload, and to no lab. An unknown one is 0. */
export interface UploadTimes {
  /** A platform or a list has given this time. */
  readonly statedMs: number;
  /** The date of the newest file that belongs to any lab. */
  readonly writtenMs: number;
}

type Mark = Pick<Stated, 'isMarkedLate' | 'markedFor'>;

const MINUTE_MS = 60_000;

/** Returns Canvas's verdict, unless that is about the due date of another lab. True is late. */
export function findMark({isMarkedLate, markedFor}: Mark, lab: number): boolean | undefined {
  return markedFor?.includes(lab) === false ? undefined : isMarkedLate;
}

/**
 * @param marks the platform's verdicts on the hand-ins of one version, the oldest first.
 * @param files the lab's files in each of these hand-ins.
 */
export function timeWithoutList(
  lab: number, marks: readonly Mark[], files: readonly (LabFiles | undefined)[],
): HandInTime & {readonly isByFileTimes: boolean} {
  if (marks.some(mark => findMark(mark, lab) === false)) return {isByFileTimes: false};
  const late = marks.find(mark => findMark(mark, lab) === true);
  if (late !== undefined) {
    return {isByFileTimes: false, isTimeUnknown: true, ...!late.markedFor && {isFormerMark: true}};
  }
  const [first] = files.filter(one => one?.writtenAt !== undefined)
    .sort((a, b) => Date.parse(a!.writtenAt!) - Date.parse(b!.writtenAt!));
  if (first?.writtenAt === undefined) return {isByFileTimes: false, isUndated: true};
  const {writtenAt, isWallTime} = first;
  return {
    submittedAt: writtenAt, isByFileTimes: true, isUndated: true, ...isWallTime && {isWallTime},
  };
}

/** Gives the moment from which lateness is counted. */
export function withMoment<Time extends HandInTime>(
  time: Time, lab: number, {policy, own}: {policy: Policy; own: readonly OwnDueDate[]},
): Time {
  const {submittedAt, isWallTime, isTimeUnknown} = time;
  const clock = isWallTime ? CourseClock.of(policy) : undefined;
  if (clock !== undefined && submittedAt !== undefined) {
    return {...time, submittedAt: clock.momentAt(Date.parse(submittedAt))};
  }
  const ownDate = own.find(date => date.lab === lab);
  const {dueAt = policy.labs[lab]?.due, because} = ownDate ?? {};
  // The platform may not know of an extension.
  if (!isTimeUnknown || dueAt === undefined || because === 'extension') return time;
  if (wasGradedInTime(time, lab, {policy, own})) return time;
  const afterDueMs = Math.max(Date.parse(dueAt) + MINUTE_MS, lastMomentMs(dueAt, policy) + 1);
  const firstLateMs = afterDueMs + policy.late.graceMinutes * MINUTE_MS;
  return {...time, submittedAt: new Date(firstLateMs).toISOString()};
}

/** Work that was graded before the student's deadline is punctual, whatever Canvas says. */
export function wasGradedInTime(
  {gradedAt, isFormerMark}: HandInTime, lab: number,
  {policy, own}: {policy: Policy; own: readonly OwnDueDate[]},
): boolean {
  const {dueAt = policy.labs[lab]?.due, because} = own.find(date => date.lab === lab) ?? {};
  if (gradedAt === undefined || dueAt === undefined) return false;
  if (!isFormerMark) return hoursLate(gradedAt, deadlineFor(dueAt, policy)) === 0;
  return because === 'tutor group' && Date.parse(gradedAt) <= lastMomentMs(dueAt, policy);
}

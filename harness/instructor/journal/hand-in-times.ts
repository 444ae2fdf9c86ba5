/**
 * Dates a hand-in for which no list has a time.
 *
 * A platform's verdict beats the times of files, because single files have the time of the
 * download. A hand-in that is marked late counts as late by the least amount, until a roster says
 * when it came. A zip without a time zone is read by the course's clock.
 * Read next: versions.ts, which asks the lists first; points/settle.ts.
 */
import {CourseClock} from '../model/course-clock';
import {lastMomentMs} from '../model/due-day';
import type {DueRules} from '../model/due-day';
import type {LabFiles} from '../model/found';
import type {OwnDueDate} from '../model/grade';
import type {Policy} from '../model/policy';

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

const MINUTE_MS = 60_000;

/**
 * @param marks the platform's verdicts on the hand-ins of one version: true is late.
 * @param files the lab's files in each of these hand-ins.
 */
export function timeWithoutList(
  marks: readonly (boolean | undefined)[], files: readonly (LabFiles | undefined)[],
): HandInTime & {readonly isByFileTimes: boolean} {
  if (marks.includes(false)) return {isByFileTimes: false};
  if (marks.includes(true)) return {isByFileTimes: false, isTimeUnknown: true};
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
  if (cameBeforeOwnDate(time, ownDate, policy)) return time;
  const afterDueMs = Math.max(Date.parse(dueAt) + MINUTE_MS, lastMomentMs(dueAt, policy) + 1);
  const firstLateMs = afterDueMs + policy.late.graceMinutes * MINUTE_MS;
  return {...time, submittedAt: new Date(firstLateMs).toISOString()};
}

/** A platform may mark a hand-in late by the class's date, before the student's own has come. */
export function cameBeforeOwnDate(
  {gradedAt}: HandInTime, ownDate: OwnDueDate | undefined, rules: DueRules,
): boolean {
  if (gradedAt === undefined || ownDate?.because !== 'tutor group') return false;
  return Date.parse(gradedAt) <= lastMomentMs(ownDate.dueAt, rules);
}

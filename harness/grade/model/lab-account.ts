/**
 * The account of one lab: every graded attempt, the due date, and the time that cost nothing.
 *
 * Promises: plain data, which explains points and decides none. Only `forStaff` says whose date or
 * days applied, and gradebook/reports/feedback.ts removes it for students.
 * Read next: gradebook/points/list-attempts.ts and gradebook/points/time/account-sources.ts, which
 * make it.
 */
import type {Lateness, OwnDueDate} from './grade';
import type {Visibility} from './policy';

export interface LabAccount {
  readonly lab: number;
  /** ISO 8601. It is absent if the lab is never due. */
  readonly dueAt?: string | undefined;
  /** Absent if the date is the class's. */
  readonly because?: OwnDueDate['because'] | undefined;
  /** The earliest is first. */
  readonly attempts: readonly Attempt[];
  /** True if an upload of other labs was passed over. It is no attempt at this lab. */
  readonly hasPassedOver?: true;
  /** The attempts' points include tests with these visibilities. */
  readonly visibilities: readonly Visibility[];
  readonly forStaff?: StaffAccount;
}

/** The reason why an attempt counts, or does not. */
export type Standing =
  | 'only' | 'first of equals' | 'last' | 'last on time' | 'best without order' | 'best late'
  | 'forfeited' | 'replaced' | 'unordered' | 'beaten by late' | 'fewer points' | 'no gain'
  | 'repeated' | 'withdrawn' | 'excused' | 'best undated' | 'not better';

export interface Attempt {
  /** ISO 8601, if it is known. */
  readonly submittedAt?: string | undefined;
  readonly isByFileTimes?: boolean | undefined;
  /** True if Canvas marks it late and gives no time. */
  readonly isTimeUnknown?: boolean | undefined;
  /** True if only a file's date could tell whether it was late, and that date does not count. */
  readonly isLatenessUnknown?: true;
  readonly isCounted: boolean;
  /** True if it has no file of any lab of its assignment. */
  readonly isOfOtherLabs?: true | undefined;
  readonly standing: Standing;
  /** Absent if it was on time. */
  readonly delay?: Pick<Lateness, 'daysLate'> & {readonly hoursLate?: number | undefined};
  /** Absent for a student who may not see all of the lab's tests. */
  readonly result?: AttemptResult;
  /** Present if type errors cost points, and it has some. */
  readonly typeErrorCount?: number;
  /** True if the grade's type penalty is for this attempt's errors. */
  readonly isChargedForTypes?: true;
}

/** An attempt that does not count has the result that it would have if it did. */
export interface AttemptResult {
  /** The points of the tests. */
  readonly points: number;
  readonly late?: Lateness | undefined;
}

/** Days or hours that cost nothing, in the unit of the course's rule. */
export interface SpareTime {
  /** This is negative once a partner's days have been used. */
  readonly excused: number;
  readonly free: number;
}

export interface StaffAccount {
  /** ISO 8601: the class's date. */
  readonly classDueAt?: string | undefined;
  /** Absent if the lab used none. */
  readonly spent?: SpentTime | undefined;
  /** The students whose excused days were spent. It is empty if the policy names a group. */
  readonly excusedStudents?: readonly string[];
  readonly tutorGroups?: readonly TutorGroupDate[];
  readonly extensions?: readonly GrantedExtension[];
  /** Everybody who handed in this lab together. */
  readonly members?: readonly string[];
  /** Each has its time in ISO 8601, and its author if the journal has one. */
  readonly withdrawals?: readonly {readonly at: string; readonly by?: string | undefined}[];
  /** The sentences on the cost of lateness. It is empty if no attempt was late. */
  readonly lateCosts?: readonly string[];
}

export interface SpentTime extends SpareTime {
  readonly unit: 'day' | 'hour';
  /** The free time that the course gives, and the part of it that is left after this lab. */
  readonly freeGiven: number;
  readonly freeLeft: number;
  /** The excused days for the whole course, from which this attempt could draw. */
  readonly excusedDaysGiven: number;
}

export interface TutorGroupDate {
  /** Empty for students without a tutor group. */
  readonly name: string;
  readonly dueAt: string | undefined;
  /** It is empty if only an earlier list had a member in this group. */
  readonly students: readonly string[];
}

export interface GrantedExtension {
  /** Absent if the extension names a group, or a partner who has been forgotten. */
  readonly student?: string;
  readonly source: 'policy' | 'command' | 'Moodle' | 'forgotten partner';
  /** ISO 8601: the date that it gives. */
  readonly dueAt: string;
}

export function describePassedOver(
  accounts: readonly Pick<LabAccount, 'lab' | 'hasPassedOver'>[] = [],
): readonly string[] {
  return accounts
    .filter(({hasPassedOver}) => hasPassedOver)
    .map(({lab}) => `A submission with no file of lab ${lab} was passed over, so another counts`);
}

export interface LabRefusal {
  readonly lab: number;
  readonly reason: string;
  /** ISO 8601. Only a resubmission with a known time has it. */
  readonly submittedAt?: string;
}

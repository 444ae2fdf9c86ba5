/**
 * Finds the times from a roster or from --at that decide a late penalty, and are probably wrong.
 *
 * Promises: pure. Such a time still counts as it was given.
 * Read next: commands/items/guess-items.ts, which lists them.
 */
import {checksumOf} from '../../../runner/submission/checksum';
import {inputsCameAt} from '../../journal/arrivals';
import type {HandIn} from '../../journal/hand-ins';
import {labInputsKey, ownFilesKey} from '../../journal/lab-inputs';
import {lastMomentMs} from '../../model/due-day';
import {lateRuleInWords} from '../../../grade/model/late-rule';
import {dueDatesIn} from '../../../grade/model/policy';
import type {Policy} from '../../../grade/model/policy';
import type {ClassGrades} from '../class-grades';

export interface DoubtfulTime {
  readonly submission: string;
  readonly lab: number;
  /** ISO 8601. */
  readonly submittedAt: string;
  readonly doubt: 'reused' | 'other semester';
}

interface GivenTime {
  /** The first line about these files. A later one may have corrected their time. */
  readonly handIn: HandIn;
  readonly lab: number;
  readonly submittedAt: string;
}

const SEMESTER_MS = 183 * 24 * 60 * 60 * 1_000;

export function findDoubtfulTimes(classGrades: ClassGrades): readonly DoubtfulTime[] {
  const {grades, standingOf, people, run: {policy}} = classGrades;
  if (lateRuleInWords(policy.late).length === 0) return [];
  const isCourse = people.listed.size > 0;
  const isWithdrawn = ({digest, submission}: HandIn, lab: number): boolean =>
    [...people.owners.keys()].some(handIn => handIn.digest === digest &&
      handIn.submission === submission && people.isWithdrawn(handIn, lab));
  return grades.flatMap(grade => {
    const times = listGivenTimes(standingOf(grade).handIns);
    return grade.labs.flatMap(({lab, checksum}): readonly DoubtfulTime[] => {
      const counted =
        times.find(time => time.lab === lab && checksumOf(time.handIn.digest) === checksum);
      const ownDate = grade.ownDueDates?.find(date => date.lab === lab);
      const dueAt = ownDate?.dueAt ?? policy.labs[lab]?.due;
      if (counted === undefined || dueAt === undefined) return [];
      const about = {submission: grade.submission, lab, submittedAt: counted.submittedAt};
      if (isOfOtherSemester(counted, dueAt, policy)) return [{...about, doubt: 'other semester'}];
      if (gradedMs(counted) <= lastMomentMs(dueAt, policy)) return [];
      // Without a course, staff repair a student's files in place and keep the roster.
      const others = times.filter(time => isCourse || time.lab !== lab);
      const isReused = others.some(other =>
        reusesTime(counted, other, policy) && !isWithdrawn(other.handIn, lab));
      return isReused ? [{...about, doubt: 'reused'}] : [];
    });
  });
}

/** Lists the newest given time for each submission and lab. */
function listGivenTimes(handIns: readonly HandIn[]): readonly GivenTime[] {
  const times = new Map<string, GivenTime>();
  for (const handIn of handIns) {
    const {stated, asked, digest} = handIn;
    const forAllLabs = stated.isTimeByRoster ? stated.submittedAt : undefined;
    for (const lab of asked) {
      const submittedAt = stated.submittedAtByLab?.[lab] ?? forAllLabs;
      if (submittedAt === undefined) continue;
      const key = `${lab} ${digest}`;
      times.set(key, {handIn: times.get(key)?.handIn ?? handIn, lab, submittedAt});
    }
  }
  return [...times.values()];
}

function gradedMs({handIn}: GivenTime): number {
  return Date.parse(handIn.at ?? '');
}

/** Work can really be a semester late, but then it was graded after it came. */
function isOfOtherSemester(time: GivenTime, dueAt: string, policy: Policy): boolean {
  const submittedMs = Date.parse(time.submittedAt);
  const lateMs = submittedMs - Date.parse(dueAt);
  const firstDueMs = Math.min(...[dueAt, ...dueDatesIn(policy)].map(Date.parse));
  if (submittedMs < firstDueMs - SEMESTER_MS) return true;
  return lateMs > SEMESTER_MS && submittedMs > gradedMs(time);
}

/** One time is plausible for the same files, and for labs that are due together. */
function reusesTime(time: GivenTime, earlier: GivenTime, {labs}: Policy): boolean {
  const {handIn, lab} = time;
  const submittedMs = Date.parse(time.submittedAt);
  if (submittedMs !== Date.parse(earlier.submittedAt)) return false;
  if (handIn.digest === earlier.handIn.digest || gradedMs(earlier) >= gradedMs(time)) return false;
  if (lab !== earlier.lab) return labs[lab]?.due !== labs[earlier.lab]?.due;
  const isSameRun = handIn.actIds[0] === earlier.handIn.actIds[0];
  return !isSameRun && hasUndatedChange(handIn, earlier.handIn, lab);
}

/** A change to an earlier lab's file may have its time in that lab's column. */
function hasUndatedChange(handIn: HandIn, earlier: HandIn, lab: number): boolean {
  if (ownFilesKey(handIn, lab) !== ownFilesKey(earlier, lab)) return true;
  return labInputsKey(handIn, lab) !== labInputsKey(earlier, lab) &&
    inputsCameAt(lab, [handIn]) === inputsCameAt(lab, [earlier]);
}

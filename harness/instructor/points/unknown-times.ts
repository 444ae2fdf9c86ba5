/**
 * Finds the hand-ins that Canvas marks late, and whose time nobody has given yet.
 *
 * Their points rest on a guess. Without an extension they count as late by the least amount, and
 * with one they count as in time.
 * Read next: journal/hand-in-times.ts, which guesses; commands/course-notes.ts, which lists them.
 */
import {cameBeforeOwnDate} from '../journal/hand-in-times';
import {versionsOf} from '../journal/versions';
import type {Grade} from '../model/grade';
import {dueDatesIn} from '../model/policy';
import type {ClassGrades} from './class-grades';

export interface UnknownTime {
  readonly grade: Grade;
  readonly lab: number;
  readonly hasExtension: boolean;
}

export function findUnknownTimes(classGrades: ClassGrades): readonly UnknownTime[] {
  return classGrades.grades.flatMap(grade => labsWithUnknownTime(grade, classGrades).map(lab => {
    const ownDate = grade.ownDueDates?.find(date => date.lab === lab);
    return {grade, lab, hasExtension: ownDate?.because === 'extension'};
  }));
}

/** Only the hand-in that counts and the newest one can still move the points. */
function labsWithUnknownTime(grade: Grade, classGrades: ClassGrades): readonly number[] {
  const handIns = classGrades.standingOf(grade).handIns;
  if (!handIns.some(({stated}) => stated.isMarkedLate)) return [];
  const versions = versionsOf(handIns).flat();
  const {policy} = classGrades.run;
  const datedLabs = grade.labs.filter(({lab}) => dueDatesIn(policy, lab).length > 0);
  return datedLabs.flatMap(({lab, checksum}) => {
    const ofLab = versions.filter(({found}) => found.lab === lab);
    const counted = ofLab.findLast(({found}) => found.checksum === checksum);
    const ownDate = grade.ownDueDates?.find(date => date.lab === lab);
    const isInDoubt = [counted, ofLab.at(-1)].some(version =>
      version?.isTimeUnknown === true && !cameBeforeOwnDate(version, ownDate, policy));
    return isInDoubt ? [lab] : [];
  });
}

/**
 * Finds the hand-ins that Canvas marks late, and whose time nobody has given yet.
 *
 * Their points rest on a guess. Without an extension they count as late by the least amount, and
 * with one they count as in time. Without a late rule the guess costs nothing, so none is listed.
 * Read next: journal/hand-in-times.ts, which guesses; commands/items/course-notes.ts, which lists
 * them.
 */
import {wasGradedInTime} from '../../journal/hand-in-times';
import {versionsOf} from '../../journal/versions';
import type {Version} from '../../journal/versions';
import type {Grade} from '../../../grade/model/grade';
import {lateRuleInWords} from '../../../grade/model/late-rule';
import {dueDatesIn} from '../../../grade/model/policy';
import type {ClassGrades} from '../class-grades';

export interface UnknownTime {
  readonly grade: Grade;
  readonly lab: number;
  readonly hasExtension: boolean;
  /** These uploads are in doubt. */
  readonly versions: readonly Version[];
  /** False if other work counts and earns at least as much, so that nobody need look up a time. */
  readonly needsTime: boolean;
}

export function findUnknownTimes(classGrades: ClassGrades): readonly UnknownTime[] {
  if (lateRuleInWords(classGrades.run.policy.late).length === 0) return [];
  return classGrades.grades.flatMap(grade => listUnknownTimes(grade, classGrades));
}

/** Only the hand-in that counts and the newest one can still move the points. */
function listUnknownTimes(grade: Grade, classGrades: ClassGrades): readonly UnknownTime[] {
  const handIns = classGrades.standingOf(grade).handIns;
  if (!handIns.some(({stated}) => stated.isMarkedLate)) return [];
  const all = versionsOf(handIns).flat();
  const {policy} = classGrades.run;
  const own = grade.ownDueDates ?? [];
  const datedLabs = grade.labs.filter(({lab}) => dueDatesIn(policy, lab).length > 0);
  return datedLabs.flatMap(({lab, checksum, points, handIns: attempts = []}) => {
    const ofLab = all.filter(({found}) => found.lab === lab);
    const counted = ofLab.findLast(({found}) => found.checksum === checksum);
    const versions = ofLab.filter(version => (version === counted || version === ofLab.at(-1)) &&
      version.isTimeUnknown === true && !wasGradedInTime(version, lab, {policy, own}));
    const hasExtension = own.find(date => date.lab === lab)?.because === 'extension';
    const penalty = grade.late.find(late => late.lab === lab)?.points ?? 0;
    const isNewestBetter = (attempts.at(-1)?.points ?? points) > points - penalty;
    const needsTime = hasExtension || isNewestBetter || versions.some(one => one === counted);
    return versions.length === 0 ? [] : {grade, lab, hasExtension, versions, needsTime};
  });
}

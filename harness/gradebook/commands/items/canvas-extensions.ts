/**
 * Lists the work that is late for the kit, although Canvas does not mark it LATE.
 *
 * Canvas marks work by each student's own due date, and no download has that date. So such a
 * student probably has an extension that the kit does not know.
 * Promises: no points change.
 * Read next: points/time/unknown-times.ts, for the mark without a time.
 */
import {checksumOf} from '../../../runner/submission/checksum';
import {findMark} from '../../journal/hand-in-times';
import {versionsOf} from '../../journal/versions';
import {hoursLate} from '../../model/calendar';
import {deadlineFor} from '../../model/due-day';
import type {Grade} from '../../../grade/model/grade';
import {lateRuleInWords} from '../../../grade/model/late-rule';
import {momentInWords} from '../../model/lateness';
import type {ClassGrades} from '../../points/class-grades';
import {canConfirm} from '../../points/confirmations';
import type {Item} from '../../reports/items/item';
import {listingItem, unlessConfirmed} from '../../reports/items/make';

export function findCanvasExtensions(classGrades: ClassGrades): readonly Item[] {
  if (lateRuleInWords(classGrades.run.policy.late).length === 0) return [];
  const subjects = classGrades.grades.flatMap(grade => grade.labs.flatMap(({lab}) => {
    const submittedAt = findUnmarkedLateTime(grade, lab, classGrades);
    if (submittedAt === undefined) return [];
    const {submission} = grade;
    const detail = `lab ${lab}, ${momentInWords(submittedAt)}`;
    const doubt = {kind: 'late without LATE', facts: [submittedAt]};
    return unlessConfirmed({submission, detail, labs: [lab]}, doubt, classGrades);
  }));
  const what = 'These count as late, but Canvas does not mark their files LATE, so they may have ' +
    'an extension there';
  const remedy =
    canConfirm(classGrades) ? undefined : 'Repeat each extension in the policy\'s students';
  return listingItem(what, subjects, 'lateness-differs', remedy);
}

/** Only the version that counts and the newest one can still move the points. */
function findUnmarkedLateTime(
  grade: Grade, lab: number, {standingOf, run: {policy}}: ClassGrades,
): string | undefined {
  const handIns = standingOf(grade).handIns;
  const marked = handIns.filter(({asked, stated}) =>
    asked.includes(lab) && findMark(stated, lab) !== undefined);
  const dueAt = grade.ownDueDates?.find(date => date.lab === lab)?.dueAt ?? policy.labs[lab]?.due;
  if (dueAt === undefined) return undefined;
  if (!marked.some(({stated}) => stated.submittedAt ?? stated.submittedAtByLab)) return undefined;
  const versions = versionsOf(handIns).flat().filter(({found}) => found.lab === lab);
  const {checksum} = grade.labs.find(graded => graded.lab === lab)!;
  const counted = versions.find(({found}) => found.checksum === checksum);
  return [counted, versions.at(-1)].find(version => {
    const newest = marked.findLast(({digest}) => checksumOf(digest) === version?.found.checksum);
    return newest?.stated.isMarkedLate === false &&
      hoursLate(version!.submittedAt ?? '', deadlineFor(dueAt, policy)) > 0;
  })?.submittedAt;
}

/**
 * The people who sit an exam: each member of a group is one of them.
 *
 * An examinee is a submission with one student, under the name of that student's sheet. Questions
 * are drawn by that name, so members of a group get different ones about the same code.
 * Promises: pure. A student who handed in alone keeps the submission's name.
 * Read next: exam.ts; ../points/extra-results.ts, which reads a member's name back.
 */
import type {Submission} from '../../grade/intake/submission';
import {studentsOf} from '../../grade/model/grade';
import type {Student} from '../../grade/model/grade';
import type {Sheet} from './sheet';

/** @param kept sheets that exist. A group that has one as a whole is not split afterwards. */
export function examineesAmong(
  submissions: readonly Submission[], kept: readonly Pick<Sheet, 'submission'>[] = [],
): readonly Submission[] {
  return submissions.flatMap(submission => {
    const members = studentsOf(submission);
    const {students: _group, ...alone} = submission;
    if (members.length < 2 || kept.some(sheet => sheet.submission === alone.name)) return [alone];
    return members.map((student, n) =>
      ({...alone, student, name: `${alone.name} / ${wordFor(student, members) ?? n + 1}`}));
  });
}

/** Finds a word that no other member has. */
function wordFor(student: Student, members: readonly Student[]): string | undefined {
  const key = (['id', 'email', 'name'] as const).find(one => student[one] !== undefined &&
    members.filter(member => member[one] === student[one]).length === 1);
  return key === undefined ? undefined : student[key];
}

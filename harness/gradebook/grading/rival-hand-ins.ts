/**
 * Tells whether a student's other submissions may change what a new one is worth.
 *
 * A progress line sees only one submission, so it must not announce a grade in that case.
 * Read next: grade-class.ts; commands/grade/grade-progress.ts.
 */
import type {HandIn} from '../journal/hand-ins';
import type {Grade} from '../../grade/model/grade';

/** @param grade is that of the submission alone. @param others are its students' hand-ins. */
export function hasRivalHandIns(grade: Grade, others: readonly HandIn[]): boolean {
  const isLate = grade.late.length > 0;
  const usesFreeTime = grade.late.some(({daysFree, hours}) => (hours?.free ?? daysFree) > 0);
  return others.some(({asked, digest}) => {
    const sharesLab = grade.labs.some(({lab}) => asked.includes(lab));
    if (!sharesLab) return usesFreeTime || grade.typePenalty > 0;
    // A late submission may repeat files that came on time.
    return digest !== grade.digest || isLate;
  });
}

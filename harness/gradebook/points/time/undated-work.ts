/**
 * Decides what becomes of a hand-in for which no platform and no list has a time.
 *
 * Promises: pure. A file's date makes nobody late unless staff have accepted it, but it still puts
 * a student's uploads in order. Files that were graded before her deadline are punctual. Under a
 * late rule, a lab waits if other undated work may count in place of her punctual work.
 * Read next: file-times.ts; settle.ts; commands/items/time-items.ts, which lists the labs that
 * wait.
 */
import type {HandedIn} from '../../journal/hand-in-order';
import {lateRuleInWords} from '../../../grade/model/late-rule';
import type {Policy} from '../../../grade/model/policy';
import type {FileTimesTest} from './file-times';
import {isHandInLate, lastPunctual, withoutWrongUploads} from './late-days';
import {typePenaltyFor} from '../type-penalty';

/** @param policy has the student's own due dates. */
export function judgeUndated(
  handIn: HandedIn, policy: Policy, acceptsFileTimes: FileTimesTest,
): HandedIn {
  const {isUndated, gradedAt, grade} = handIn;
  if (isUndated !== true || policy.labs[grade.lab]?.due === undefined) return handIn;
  if (lateRuleInWords(policy.late).length === 0) return {...handIn, hasNoDelay: true};
  if (acceptsFileTimes(grade.lab, gradedAt)) return handIn;
  const {submittedAt: _date, ...timeless} = handIn;
  if (gradedAt === undefined || isHandInLate({grade, submittedAt: gradedAt}, policy)) {
    return {...timeless, mayBeLate: true};
  }
  return isHandInLate(handIn, policy) ? timeless : handIn;
}

/** Lists the hand-ins of a lab that can count. A copy without a time must not beat its original. */
export function withoutUndatedCopies(handIns: readonly HandedIn[]): readonly HandedIn[] {
  const isCopy = ({mayBeLate, dated, grade}: HandedIn): boolean => mayBeLate === true &&
    dated !== undefined && handIns.some(other => other.mayBeLate !== true &&
      other.dated?.files === dated.files && other.grade.points === grade.points);
  return withoutWrongUploads(handIns).filter(handIn => !isCopy(handIn));
}

/** @param handIns are those of one lab that can count, in order of time. */
export function awaitsTime(handIns: readonly HandedIn[], policy: Policy): boolean {
  const undated = handIns.filter(({mayBeLate}) => mayBeLate);
  if (undated.length === 0) return false;
  const resultOf = (some: readonly HandedIn[]): {points: number; penalty: number} => {
    const {grade, typeErrors = []} = lastPunctual(some, policy) ?? {};
    return {points: grade?.points ?? 0, penalty: typePenaltyFor(typeErrors, policy)};
  };
  const sure = resultOf(handIns.filter(({mayBeLate}) => !mayBeLate));
  const ifPunctual = resultOf(handIns);
  return ifPunctual.points !== sure.points || ifPunctual.penalty !== sure.penalty ||
    undated.some(({grade}) => grade.points > sure.points);
}

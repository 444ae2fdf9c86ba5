/**
 * Says of each attempt at a lab what it earns after lateness, and why it counts or does not.
 *
 * Promises: pure. It describes the choice that settle.ts has made, and changes no points. An
 * attempt that does not count is priced with the spare time that the earlier labs have left.
 * Read next: grade/model/lab-account.ts; time/late-days.ts, which makes the choice.
 */
import {handedInMs} from '../journal/hand-in-order';
import type {HandedIn} from '../journal/hand-in-order';
import type {Lateness} from '../../grade/model/grade';
import type {
  Attempt, LabAccount, SpareTime, SpentTime, Standing,
} from '../../grade/model/lab-account';
import {lateRuleFrom} from '../../grade/model/late-rule';
import {coveredTime} from '../model/lateness';
import type {Policy, Visibility} from '../../grade/model/policy';
import {pointsAfterLateness} from '../../grade/model/score-sheet';
import {isHandInLate, lastPunctual, latenessIfCounted, withoutWrongUploads} from './time/late-days';
import {chargesTypeErrors} from './type-penalty';
import type {ChargedChoice} from './type-penalty';

export interface LabAttempts {
  readonly lab: number;
  /** These are in order of time, and include repetitions. */
  readonly standing: readonly HandedIn[];
  readonly withdrawn: readonly HandedIn[];
  /** The choice was made among these. An excused lab has none. */
  readonly candidates: readonly HandedIn[];
}

interface Terms {
  /** It has the student's own due dates. */
  readonly policy: Policy;
  readonly charged: ChargedChoice;
  readonly excusedDays: number;
}

interface LabChoice extends LabAttempts, Terms {
  readonly counted: HandedIn | undefined;
  readonly late: Lateness | undefined;
  /** The earlier labs have left this much. */
  readonly spare: SpareTime;
}

/** @param labs are in order. */
export function listAttempts(labs: readonly LabAttempts[], terms: Terms): readonly LabAccount[] {
  const {policy, charged: {choice}, excusedDays} = terms;
  const rule = lateRuleFrom(policy.late);
  let spare: SpareTime = {excused: excusedDays * rule.unitsPerDay, free: rule.free};
  return labs.map(attempts => {
    const {lab, withdrawn} = attempts;
    const standing = withoutWrongUploads(attempts.standing);
    const counted = choice.counted.find(({grade}) => grade.lab === lab);
    const late = choice.late.find(lateness => lateness.lab === lab);
    const labChoice = {...attempts, ...terms, standing, counted, late, spare};
    const spent = findSpentTime(labChoice);
    if (spent !== undefined) spare = {excused: spare.excused - spent.excused, free: spent.freeLeft};
    const all = [...standing, ...withdrawn].sort((a, b) => handedInMs(a) - handedInMs(b));
    const visibilities = new Set<Visibility>();
    for (const {grade} of all) {
      for (const {visibility} of grade.scenarios) visibilities.add(visibility);
    }
    return {
      lab,
      dueAt: policy.labs[lab]?.due,
      attempts: all.map(handIn => describeAttempt(handIn, labChoice)),
      ...standing.length < attempts.standing.length && {hasPassedOver: true},
      visibilities: [...visibilities],
      forStaff: {spent},
    };
  });
}

/** Excused time is spent before free time. */
function findSpentTime(choice: LabChoice): SpentTime | undefined {
  const {counted, late, spare, policy, excusedDays} = choice;
  const covered = coveredTime(late);
  if (covered === 0) return undefined;
  const {unit, unitsPerDay, free: freeGiven} = lateRuleFrom(policy.late);
  const partnerDays = counted?.partnerDays ?? 0;
  const excused = Math.min(covered, Math.max(0, spare.excused + partnerDays * unitsPerDay));
  const free = covered - excused;
  return {
    unit, excused, free, freeGiven,
    freeLeft: spare.free - free,
    excusedDaysGiven: excusedDays + partnerDays,
  };
}

function describeAttempt(handIn: HandedIn, choice: LabChoice): Attempt {
  const {counted, spare, policy} = choice;
  const {submittedAt, isByFileTimes, isTimeUnknown, isOfOtherLabs, typeErrors = []} = handIn;
  const isCounted = counted !== undefined && isSameAttempt(handIn, counted);
  const late = isCounted ? choice.late : latenessIfCounted(handIn, spare, policy);
  const hasCostlyErrors = chargesTypeErrors(policy) && typeErrors.length > 0;
  const isInDoubt = handIn.mayBeLate ?? (handIn.hasNoDelay && isHandInLate(handIn, policy));
  return {
    submittedAt: isTimeUnknown ? undefined : submittedAt,
    isByFileTimes, isTimeUnknown, isCounted,
    ...isOfOtherLabs && {isOfOtherLabs}, ...isInDoubt && {isLatenessUnknown: true},
    standing: isCounted ? whyItCounts(choice) : whyItDoesNotCount(handIn, late, choice),
    ...late && {delay: {daysLate: late.daysLate, hoursLate: late.hours?.late}},
    result: {points: handIn.grade.points, late},
    ...hasCostlyErrors && {typeErrorCount: typeErrors.length},
    ...hasChargedErrors(handIn, choice) && {isChargedForTypes: true},
  };
}

/** The choice works on copies, which share `dated` with their originals. */
function isSameAttempt(handIn: HandedIn, copy: HandedIn): boolean {
  if (handIn.dated === undefined) return handIn === copy;
  return handIn.dated === copy.dated && handIn.submittedAt === copy.submittedAt;
}

/** A punctual repetition brings its own type errors. */
function hasChargedErrors(handIn: HandedIn, {lab, withdrawn, charged}: LabChoice): boolean {
  const {source, typePenalty} = charged;
  if (typePenalty === 0 || source?.grade.lab !== lab || withdrawn.includes(handIn)) return false;
  if (source.repeatedMs === undefined) return isSameAttempt(handIn, source);
  return handedInMs(handIn) === source.repeatedMs && handIn.typeErrors === source.typeErrors;
}

function whyItCounts({lab, counted, late, standing, candidates, policy}: LabChoice): Standing {
  if (late?.isForfeited === true) return 'forfeited';
  if (standing.length === 1) return 'only';
  if (candidates.length === 1) return 'first of equals';
  if (late !== undefined) return 'best late';
  if (standing.some(one => one.hasNoDelay && isHandInLate(one, policy))) return 'best undated';
  const punctual = candidates.filter(handIn => !isHandInLate(handIn, policy));
  if (punctual.some(handIn => isUnordered(handIn, counted!))) return 'best without order';
  return policy.labs[lab]?.due === undefined ? 'last' : 'last on time';
}

function whyItDoesNotCount(
  handIn: HandedIn, late: Lateness | undefined, choice: LabChoice,
): Standing {
  const {counted, withdrawn, candidates, policy} = choice;
  if (withdrawn.includes(handIn)) return 'withdrawn';
  if (counted === undefined) return 'excused';
  const candidate = candidates.find(copy => isSameAttempt(handIn, copy));
  if (candidate === undefined) return 'repeated';
  if (late === undefined) {
    if (isHandInLate(handIn, policy)) return 'not better';
    const last = lastPunctual(candidates, policy)!;
    if (candidate === last) return counted.hasNoDelay ? 'not better' : 'beaten by late';
    const isLastOfItsKind = candidate === candidates.findLast(other =>
      !isHandInLate(other, policy) && !isUnordered(other, candidate));
    return isLastOfItsKind ? 'unordered' : 'replaced';
  }
  const earned = pointsAfterLateness({points: handIn.grade.points, late});
  const earnedByCounted = pointsAfterLateness({points: counted.grade.points, late: choice.late});
  return earned < earnedByCounted ? 'fewer points' : 'no gain';
}

/** The order of two attempts is unknown if only one has a time. */
function isUnordered(handIn: HandedIn, other: HandedIn): boolean {
  if (handIn.dated === undefined) return false;
  return (handIn.submittedAt === undefined) !== (other.submittedAt === undefined);
}

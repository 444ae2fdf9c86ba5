/**
 * Joins consecutive hand-ins that have the same files of a lab and earn the same points there.
 *
 * Promises: they keep the first time, and show the last punctual result. A late repetition changes
 * nothing.
 * Read next: settle.ts; time/late-days.ts, which chooses among the hand-ins that remain.
 */
import {handedInMs} from '../journal/hand-in-order';
import type {HandedIn} from '../journal/hand-in-order';
import type {Policy} from '../../grade/model/policy';
import {isHandInLate} from './time/late-days';
import {chargesTypeErrors} from './type-penalty';

/** @param handIns are in order of time. @param policy has the student's own due dates. */
export function joinRepeatedHandIns(
  handIns: readonly HandedIn[], policy: Policy,
): readonly HandedIn[] {
  if (handIns.every(({dated}) => dated === undefined)) return handIns;
  const late = handIns.filter(handIn => isHandInLate(handIn, policy));
  // A punctual download from Canvas may have files that are dated after a late one.
  const punctual = handIns.filter(handIn => !late.includes(handIn));
  const joined: HandedIn[] = [];
  for (const handIn of [...punctual, ...late]) {
    const previous = joined.at(-1);
    if (previous === undefined || !isRepetition(handIn, previous, policy)) {
      joined.push(handIn);
    } else if (punctual.includes(handIn)) {
      const {grade, typeErrors = []} = handIn;
      joined[joined.length - 1] = {...previous, grade, typeErrors, repeatedMs: handedInMs(handIn)};
    }
  }
  return joined;
}

function isRepetition(handIn: HandedIn, previous: HandedIn, policy: Policy): boolean {
  if (handIn.dated?.files !== previous.dated?.files) return false;
  if (handIn.grade.points !== previous.grade.points) return false;
  if (handIn.partnerDays !== previous.partnerDays && isHandInLate(handIn, policy)) return false;
  // Any late hand-in may become the one whose type errors count.
  return !chargesTypeErrors(policy) || !isHandInLate(handIn, policy);
}

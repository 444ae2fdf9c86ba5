/**
 * Finds the labs in which a student's newest hand-in was refused.
 *
 * Promises: a hand-in for one lab neither causes nor ends a refusal in another. No points change.
 * Read next: reports/lab-states.ts.
 */
import {definedFields} from '../../host/json';
import type {HandIn} from '../journal/hand-ins';
import type {LabRefusal} from '../../grade/model/lab-account';

/** @param handIns one student's, in the order in which they were graded. */
export function findRefusals(
  handIns: readonly HandIn[], labs: readonly number[],
): readonly LabRefusal[] {
  return labs.flatMap(lab => {
    const ofLab = handIns.filter(({assignment}) => assignment.includes(lab));
    const newest = findNewest(ofLab, lab);
    if (newest?.refused === undefined) return [];
    // A download that is graded again must not put its refused upload after a file from the mail.
    if (findNewest(withoutRepeatedRefusals(ofLab, lab), lab)?.refused === undefined) return [];
    const submittedAt = ofLab.length > 1 ? statedTime(newest, lab) : undefined;
    return [{lab, reason: newest.refused, ...definedFields({submittedAt})}];
  });
}

function findNewest(handIns: readonly HandIn[], lab: number): HandIn | undefined {
  return handIns.findLast(handIn => !handIns.some(other => isLater(other, handIn, lab)));
}

function withoutRepeatedRefusals(handIns: readonly HandIn[], lab: number): readonly HandIn[] {
  return handIns.filter((handIn, position) => {
    const {submission, refused} = handIn;
    const before = handIns.slice(0, position).findLast(other => other.submission === submission);
    if (refused === undefined || before?.refused !== refused) return true;
    return statedTime(before, lab) !== statedTime(handIn, lab);
  });
}

/** Returns false unless both times are known. */
function isLater(handIn: HandIn, other: HandIn, lab: number): boolean {
  return Date.parse(statedTime(handIn, lab) ?? '') > Date.parse(statedTime(other, lab) ?? '');
}

function statedTime({stated}: HandIn, lab: number): string | undefined {
  return stated.submittedAtByLab?.[lab] ?? stated.submittedAt;
}

/**
 * Takes withdrawn hand-ins out of a student's results.
 *
 * Promises: pure. A withdrawal names students, a lab and files, and no line of the journal. So it
 * also holds for the same files in a later download, a regrade or a merge.
 * Read next: people/people.ts, which asks; commands/course/course-withdraw.ts.
 */
import crypto from 'node:crypto';
import type {Withdrawal} from './acts';
import type {HandIn} from './hand-ins';
import {labInputsKey, ownFilesKey} from './lab-inputs';

/** A refused hand-in has no files, so the reason of its refusal identifies it. */
export function identifyHandIn(handIn: HandIn, lab: number): Withdrawal {
  if (handIn.refused === undefined) {
    // Before schema 8, all hand-ins with the same files of a lab had one result.
    const files = (handIn.schema ?? 0) >= 8 ? labInputsKey(handIn, lab) : ownFilesKey(handIn, lab);
    return {lab, digest: handIn.digest, files};
  }
  const digest = crypto.hash('sha256', handIn.refused);
  return {lab, digest, files: digest};
}

export function isWithdrawnBy(handIn: HandIn, withdrawal: Withdrawal): boolean {
  if (!handIn.assignment.includes(withdrawal.lab)) return false;
  const {digest} = identifyHandIn(handIn, withdrawal.lab);
  // A withdrawal before schema 8 names only the lab's own files.
  const keys = [labInputsKey(handIn, withdrawal.lab), ownFilesKey(handIn, withdrawal.lab)];
  return digest === withdrawal.digest || keys.includes(withdrawal.files);
}

/** Returns undefined if the hand-in was for no other lab. */
export function withoutLab(handIn: HandIn, withdrawn: number): HandIn | undefined {
  const assignment = handIn.assignment.filter(lab => lab !== withdrawn);
  if (assignment.length === 0) return undefined;
  return {
    ...handIn,
    assignment,
    asked: handIn.asked.filter(lab => lab !== withdrawn),
    labs: handIn.labs.filter(({lab}) => lab !== withdrawn),
  };
}

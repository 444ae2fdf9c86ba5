/**
 * Takes withdrawn hand-ins out of a student's results.
 *
 * Promises: pure. A withdrawal names students, a lab and files, and no line of the journal. So it
 * also holds for the same files in a later download, a regrade or a merge.
 * Read next: people/people.ts, which asks; commands/course-withdraw.ts.
 */
import crypto from 'node:crypto';
import type {Withdrawal} from './acts';
import {filesOf} from './hand-ins';
import type {HandIn} from './hand-ins';

/** A refused hand-in has no files, so the reason of its refusal identifies it. */
export function identifyHandIn(handIn: HandIn, lab: number): Withdrawal {
  if (handIn.refused === undefined) {
    return {lab, digest: handIn.digest, files: filesOf(handIn, lab)};
  }
  const digest = crypto.hash('sha256', handIn.refused);
  return {lab, digest, files: digest};
}

export function isWithdrawnBy(handIn: HandIn, withdrawal: Withdrawal): boolean {
  if (!handIn.assignment.includes(withdrawal.lab)) return false;
  const {digest, files} = identifyHandIn(handIn, withdrawal.lab);
  // A withdrawal before schema 8 names only the lab's own files.
  const ownFiles = handIn.labFiles[withdrawal.lab]?.ownDigest;
  return digest === withdrawal.digest || [files, ownFiles].includes(withdrawal.files);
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

/**
 * Identifies all code on which a lab runs: its own files, and those of the labs that it uses.
 *
 * Read next: grade/model/lab-files.ts, which computes the digests; versions.ts.
 */
import {labsUsedBy} from '../../scenario/labs';
import type {SubmissionFound} from '../../grade/model/found';

type Digests = Pick<SubmissionFound, 'digest' | 'labFiles'>;

/** Lists this lab and all that it uses, directly or not. */
export function listInputLabs(lab: number): readonly number[] {
  const reached = new Set([lab]);
  for (const number of reached) {
    for (const used of labsUsedBy({number})) reached.add(used.number);
  }
  return [...reached];
}

/** This digest means the same in all schemas. Before schema 8, no lab included continued files. */
export function ownFilesKey({digest, labFiles}: Digests, lab: number): string {
  return labFiles[lab]?.ownDigest ?? labFiles[lab]?.digest ?? digest;
}

/** Two submissions with the same key run the same code in this lab. */
export function labInputsKey(submission: Digests, lab: number): string {
  return listInputLabs(lab).map(input => ownFilesKey(submission, input)).join(' ');
}

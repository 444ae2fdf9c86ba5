/**
 * Puts submissions first that will take long, so that no core is idle while the last one is graded.
 *
 * A lab takes long if it was begun and nobody else has the same files for it: no verdict is known.
 * A lab that is worth more points takes longer.
 * The submission with the least work goes before them all, so that a first result comes soon.
 * Promises: only the order changes, and it is the same in each run.
 * Read next: grade-class.ts; ../verdicts/, for what need not be run.
 */
import {needsOf} from '../../scenario/labs';
import type {Lab} from '../../scenario/labs';
import {Refused, takenOrRefused} from '../../grade/intake/submission';
import type {Submission, Taken} from '../../grade/intake/submission';
import {labFilesOf} from '../../grade/model/lab-files';
import {isGivenText} from '../../grade/model/untouched';

/** In a larger class the end hardly matters, and reading all files would hold up the start. */
const CLASS_MOST = 60;

export interface QueuedSubmission {
  readonly submission: Submission;
  /** The numbers of the labs in which others have the same code. */
  readonly sharedLabs: readonly number[];
}

/** @param firstName names a submission to begin with, in place of the one with the least work. */
export async function longestFirst(
  submissions: readonly Submission[], labs: readonly Lab[], firstName?: string,
): Promise<readonly QueuedSubmission[]> {
  if (submissions.length > CLASS_MOST) {
    return submissions.map(submission => ({submission, sharedLabs: []}));
  }
  const codes = new Map<Submission, ReadonlyMap<Lab, string>>();
  for (const submission of submissions) codes.set(submission, await codesOf(submission, labs));
  const all = [...codes.values()].flatMap(byLab => [...byLab.values()]);
  const queue = [...codes].map(([submission, byLab]) => {
    const sharedLabs: number[] = [];
    let weight = 0;
    let begunPoints = 0;
    for (const [{number, points}, code] of byLab) {
      begunPoints += points;
      if (all.indexOf(code) === all.lastIndexOf(code)) weight += points;
      else sharedLabs.push(number);
    }
    return {submission, sharedLabs, weight, begunPoints};
  }).sort((a, b) => b.weight - a.weight);
  // Shared labs count here, because no verdict is known yet for the first to run them.
  const leastBegun = Math.min(...queue.map(({begunPoints}) => begunPoints));
  const first = queue.find(({submission}) => submission.name === firstName) ??
    queue.find(({begunPoints}) => begunPoints === leastBegun);
  if (first === undefined) return [];
  return [first, ...queue.filter(queued => queued !== first)];
}

/** One for each lab that was begun, the same for all who run the same code there. */
async function codesOf(
  submission: Submission, labs: readonly Lab[],
): Promise<ReadonlyMap<Lab, string>> {
  const taken = await takenOrRefused(submission);
  // Its worker says why it is refused.
  if (taken instanceof Refused) return new Map();
  const digests = labFilesOf(taken);
  const codeIn = ({number}: Lab): string =>
    [...needsOf(number).labs, number].map(one => digests[one]?.digest ?? '').join(' ');
  return new Map(labs.filter(lab => isBegun(lab, taken)).map(lab => [lab, codeIn(lab)]));
}

function isBegun({files}: Lab, {texts}: Taken): boolean {
  return files.some(({file}) => {
    const text = texts.get(file);
    return text !== undefined && !isGivenText(file, text);
  });
}

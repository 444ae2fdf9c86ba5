/**
 * Chooses the digests that are stored with one submission's grading.
 *
 * A lab's digest covers a course's added file only if the given code imports it. A student may
 * import that file in another lab too, and the grader supplies it if her upload lacks it. Such a
 * lab gets no digest of its own, so the kit's digest stands for it, which covers every file.
 * Read next: kit-digest.ts; journal/same-tests.ts.
 */
import {allLabs} from '../../scenario/labs';
import {followImports} from '../../scenario/own-imports';
import {courseSkeleton} from '../../handout/course-skeleton';
import {Refused, takenOrRefused} from '../../grade/intake/submission';
import type {Submission} from '../../grade/intake/submission';
import {listInputLabs} from '../journal/lab-inputs';
import {digestsIn} from '../journal/same-tests';
import type {KitDigests} from '../journal/same-tests';
import {asOwnFiles} from '../../grade/model/lab-files';
import {withSuppliedFiles} from '../../grade/engine/supplied-files';

export async function digestsOfSubmission(
  submission: Submission, run: KitDigests,
): Promise<KitDigests> {
  const hasAddedFiles = [...courseSkeleton().values()].some(({isAdded}) => isAdded);
  if (!hasAddedFiles || run.labDigests === undefined) return digestsIn(run);
  const taken = await takenOrRefused(submission);
  if (taken instanceof Refused) return digestsIn(run);
  const covering = Object.entries(run.labDigests)
    .filter(([lab]) => !needsUncoveredFile(Number(lab), taken.texts));
  return {kitDigest: run.kitDigest, labDigests: Object.fromEntries(covering)};
}

function needsUncoveredFile(lab: number, handedIn: ReadonlyMap<string, Buffer>): boolean {
  const texts = withSuppliedFiles(handedIn);
  if (texts.size === handedIn.size) return false;
  const inputs = allLabs().filter(({number}) => listInputLabs(lab).includes(number));
  const roots = inputs.flatMap(({files}) => files.map(({file}) => file));
  return [...followImports(roots, asOwnFiles(texts))].some(name =>
    !handedIn.has(name) && !courseSkeleton().get(name)!.labs.some(own => inputs.includes(own)));
}

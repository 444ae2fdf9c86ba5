/**
 * Tells whether the submission that somebody has marked is still the one that counts in a lab.
 *
 * Promises: pure. A regrade is no new submission. Nor is one that leaves the lab's files and its
 * results as they were.
 * Read next: marking/outdated-marks.ts, which tells the staff; staff-comments.ts, for students.
 */
import {checksumOf} from '../../../runner/submission/checksum';
import type {MarkBasis} from '../../journal/acts';
import {filesOf} from '../../journal/hand-ins';
import type {HandIn} from '../../journal/hand-ins';
import {ownFilesKey} from '../../journal/lab-inputs';
import type {LabFound} from '../../../grade/model/found';
import type {LabGrade, StaffComment} from '../../../grade/model/grade';

export interface StudentWork {
  /** The oldest comes first. Withdrawn ones are left out. */
  readonly handIns: readonly HandIn[];
  readonly labs: readonly LabGrade[];
}

/** Returns undefined if the marked submission counts, or if it is not known. */
export function describeReplacedSubmission(
  basis: MarkBasis | undefined, {handIns, labs}: StudentWork,
): StaffComment['writtenOn'] {
  if (basis?.checksum === undefined) return undefined;
  const {lab, checksum} = basis;
  const graded = labs.find(own => own.lab === lab);
  if (checksum === (graded?.checksum ?? '')) return undefined;

  const ofLab = handIns.filter(({assignment}) => assignment.includes(lab));
  if (checksum === '') {
    const wasRefused = ofLab[0]?.refused !== undefined;
    return wasRefused ? 'an earlier submission' : 'a missing submission';
  }
  const marked = ofLab.filter(({digest}) => checksumOf(digest) === checksum);
  const counting = ofLab.filter(({digest}) => checksumOf(digest) === graded?.checksum);
  if (marked.length === 0 || counting.length === 0) return 'a submission that does not count';
  if (isSameWork(marked, counting, lab)) return undefined;
  const isEarlier = ofLab.indexOf(marked[0]!) < ofLab.indexOf(counting.at(-1)!);
  return isEarlier ? 'an earlier submission' : 'a submission that does not count';
}

/** A submission has a line for each grading. A repair in another lab's file may change results. */
function isSameWork(marked: readonly HandIn[], counting: readonly HandIn[], lab: number): boolean {
  if (!marked.some(old => counting.some(handIn => haveSameFiles(old, handIn, lab)))) return false;
  const [before, now] = [marked, counting].map(lines =>
    lines.flatMap(({labs}) => labs).findLast(found => found.lab === lab));
  if (before === undefined || now === undefined) return true;
  return listFailedTests(before).join() === listFailedTests(now).join();
}

/** Since schema 8, a lab's digest includes the earlier files that it continues. */
function haveSameFiles(one: HandIn, other: HandIn, lab: number): boolean {
  const hasContinuedFiles = ({schema}: HandIn): boolean => (schema ?? 0) >= 8;
  const digestFiles = hasContinuedFiles(one) === hasContinuedFiles(other) ? filesOf : ownFilesKey;
  return digestFiles(one, lab) === digestFiles(other, lab);
}

function listFailedTests({scenarios}: LabFound): readonly string[] {
  return scenarios
    .filter(test => (test.stoodIn ?? test).verdict !== 'passed')
    .map(({name, weight}) => `${name} ${weight}`)
    .sort();
}

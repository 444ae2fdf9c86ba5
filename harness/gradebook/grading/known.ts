/**
 * What need not be graded again: the same bytes, graded in the same way.
 *
 * Read next: grade-class.ts, which asks; worker.ts, which knows the bytes.
 */
import crypto from 'node:crypto';
import {isDeepStrictEqual} from 'node:util';
import {gradingThatStands} from '../journal/former-versions';
import type {Grading, HandIn, HandIns} from '../journal/hand-ins';
import type {Stated} from '../journal/journal';
import {hasSameTests, hasSameTestsAndSeeds} from '../journal/same-tests';
import type {KitDigests} from '../journal/same-tests';
import type {LabFound} from '../../grade/model/found';
import type {Grade} from '../../grade/model/grade';
import {sandboxKey} from '../../grade/model/sandbox-identity';
import type {SandboxIdentity} from '../../grade/model/sandbox-identity';

/** By what a submission is graded: the kit, what the policy has it run, the sandbox. */
export interface GradedBy extends SandboxIdentity {
  readonly kitDigest: string;
  readonly runDigest: string;
}

/** Which bytes are graded, and by what: the same key needs no second run. */
export function keyOf(digest: string, by: GradedBy): string {
  const facts = [digest, by.kitDigest, by.runDigest, sandboxKey(by)];
  return crypto.hash('sha256', facts.join('\0')).slice(0, 16);
}

/** What stands for the bytes of a submission, refused ones too. */
export function digestOfBytes({digest, refused}: Pick<Grade, 'digest' | 'refused'>): string {
  return refused === undefined ? digest : `refused: ${refused}`;
}

export interface Asked {
  /** By number. */
  readonly labs: readonly number[];
  /** Whether what fails is to be judged with earlier labs stood in, too. */
  readonly standIns: boolean;
  /** With these, an earlier kit's grading counts for each lab whose tests are still the same. */
  readonly today?: KitDigests;
}

/** Keys under which all these labs of a submission are graded already. */
export function keysDone(
  handIns: readonly HandIn[], {labs, standIns, today}: Asked,
): readonly string[] {
  const refused = new Set<string>();
  const done = new Map<string, Set<number>>();
  for (const {grading, labs: graded} of handIns) {
    if (grading === undefined || grading.slips.length > 0) continue;
    if (grading.refused !== undefined) refused.add(grading.key);
    done.set(grading.key, done.get(grading.key) ?? new Set());
    for (const {lab} of graded.filter(found => isComplete(found, standIns))) {
      const key = today === undefined ? grading.key : keyForToday(grading, lab, today);
      done.set(key, (done.get(key) ?? new Set<number>()).add(lab));
    }
  }
  const isDone = ([, known]: readonly [string, ReadonlySet<number>]): boolean =>
    labs.every(lab => known.has(lab));
  return [...refused, ...[...done].filter(isDone).map(([key]) => key)];
}

/**
 * Returns a function that lists a submission's hand-ins, without their overruled labs.
 *
 * The same files may have a later grading by other tests under another name. That grading counts if
 * both names are one student's. Owners are not settled before a run, so every name is considered.
 */
export function withoutOverruled(known: HandIns): (submission: string) => readonly HandIn[] {
  const handInsByDigest = Map.groupBy(known.all, ({digest}) => digest);
  return submission => known.of(submission).map(handIn => {
    const rivals = handInsByDigest.get(handIn.digest)!;
    return {...handIn, labs: handIn.labs.filter(({lab}) => !isOverruled(handIn, lab, rivals))};
  });
}

/** Whether the grading that stands for these files, among `all`, had other tests or seeds. */
export function isOverruled(
  {digest, grading}: HandIn, lab: number, all: readonly HandIn[],
): boolean {
  const ofSameFiles = all.filter(other => other.digest === digest);
  const isAlike = (other: Grading): boolean => hasSameTestsAndSeeds(lab, grading!, other);
  // Many students may hand in the untouched skeleton, and then sorting would take long.
  if (ofSameFiles.every(other => other.grading === undefined || isAlike(other.grading))) {
    return false;
  }
  return !isAlike(gradingThatStands(lab, ofSameFiles, true)!.grading);
}

/** Returns the key that today's kit would give to this grading of a lab, if it still holds. */
function keyForToday(grading: Grading, lab: number, today: KitDigests): string {
  const {key, kitDigest, runDigest, sandbox} = grading;
  if (kitDigest === today.kitDigest || !hasSameTests(lab, grading, today)) return key;
  const keyBy = (digest: string): string =>
    keyOf(digestOfBytes(grading), {...sandbox, kitDigest: digest, runDigest});
  // The key of a run on one seed does not follow from its line.
  return keyBy(kitDigest) === key ? keyBy(today.kitDigest) : key;
}

export function isComplete(lab: LabFound, wantsStandIns: boolean): boolean {
  return lab.slips === undefined && (!wantsStandIns || lab.standIns !== 'left out');
}

type Seen = Pick<HandIn, 'digest' | 'refused' | 'stated' | 'labFiles'>;

/** Whether the journal does not say yet that this was handed in last, by whom and when. */
export function isNews(
  handIns: readonly HandIn[], labs: readonly number[],
  {digest, refused, stated, labFiles}: Seen,
): boolean {
  const isThis = (one: HandIn | undefined): boolean => one !== undefined &&
    one.digest === digest && one.refused === refused && isSame(one.stated, stated) &&
    // Copying makes the times of files later, so only an earlier one is news.
    labs.every(lab => (labFiles[lab]?.writtenAt ?? '') >= (one.labFiles[lab]?.writtenAt ?? ''));
  const isFor = (lab: number, handIn: HandIn): boolean =>
    (handIn.digest === '' ? handIn.assignment : handIn.asked).includes(lab);
  return !isThis(handIns.at(-1)) ||
    labs.some(lab => !isThis(handIns.findLast(handIn => isFor(lab, handIn))));
}

/** An earlier attempt need not be the journal's last line about its student. */
export function needsSeenLine(
  handIns: readonly HandIn[], labs: readonly number[], seen: Seen & {readonly isEarlier: boolean},
): boolean {
  if (!seen.isEarlier) {
    return mayCorrect(seen.stated) || isNews(handIns, labs, seen) ||
      isNewRecord(handIns, seen.stated);
  }
  const ofAttempt = handIns.filter(({stated, digest}) =>
    stated.attemptAt === seen.stated.attemptAt && digest === seen.digest);
  return isNews(ofAttempt, labs, seen);
}

/** Owners and times are recorded even if they are known, because a copy may have changed them. */
function mayCorrect({students, isTimeByRoster, submittedAtByLab}: Stated): boolean {
  return (students ?? isTimeByRoster ?? submittedAtByLab) !== undefined;
}

/** Whether some lab's newest record of attempts differs from this one. */
function isNewRecord(handIns: readonly HandIn[], {record}: Stated): boolean {
  return Object.keys(record?.codeByLab ?? {}).some(lab => {
    const newest = handIns.findLast(({stated}) => stated.record?.codeByLab[lab] !== undefined);
    return !isDeepStrictEqual(newest?.stated.record?.attempts, record?.attempts);
  });
}

function isSame(one: Stated, other: Stated): boolean {
  const said = (stated: Stated): string => JSON.stringify([
    stated.students ?? [], stated.submittedAt, stated.isTimeByRoster, stated.platformScores,
    Object.entries(stated.submittedAtByLab ?? {}).sort(),
  ]);
  return said(one) === said(other) && one.isMarkedLate === other.isMarkedLate &&
    (other.markedFor ?? []).every(lab => one.markedFor?.includes(lab) !== false);
}

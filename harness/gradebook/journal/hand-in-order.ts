/**
 * The order of what one student handed in, which says what is the newest.
 *
 * Promises: a lab's hand-ins are ordered by their times, whichever was graded first. Lines before
 * schema 5 keep the order of their runs, and only within one run does the time decide.
 * Read next: people/people.ts; points/time/late-days.ts, which says what counts.
 */
import type {LabGrade} from '../../grade/model/grade';
import type {HandInTime} from './hand-in-times';
import type {HandIn} from './hand-ins';

/** Returns the points that a hand-in's type errors cost. */
type FindPenalty = (handIn: HandedIn) => number;

/**
 * Sorts the hand-ins of one lab.
 *
 * In a course the better one wins a tie. Plain `grade` takes the one that it saw last, because
 * there an instructor replaces a student's files and keeps the roster.
 */
export function inOrderOfTime(
  handIns: readonly HandedIn[], {isCourse = false}: {readonly isCourse?: boolean},
  findPenalty: FindPenalty,
): readonly HandedIn[] {
  if (handIns[0]?.dated === undefined) return handIns;
  const byPoints = (a: HandedIn, b: HandedIn): number =>
    a.grade.points - b.grade.points || a.dated!.files.localeCompare(b.dated!.files) ||
    compareUploads(a, b, findPenalty);
  const tiesSettled = isCourse ? handIns.toSorted(byPoints) : handIns;
  return tiesSettled.toSorted((a, b) => handedInMs(a) - handedInMs(b));
}

/**
 * Orders uploads that differ only outside the lab's files, whichever was graded first.
 * The penalty decides first, because a time that is not the lab's must cost no points.
 */
function compareUploads(a: HandedIn, b: HandedIn, findPenalty: FindPenalty): number {
  const [one, other] = [a.dated!.upload, b.dated!.upload];
  if (!one || !other) return Number(one !== undefined) - Number(other !== undefined);
  return findPenalty(b) - findPenalty(a) ||
    one.statedMs - other.statedMs ||
    one.writtenMs - other.writtenMs ||
    (a.grade.checksum ?? '').localeCompare(b.grade.checksum ?? '');
}

export function handedInMs({submittedAt, dated}: HandInTime): number {
  return Date.parse(submittedAt ?? dated?.writtenAt ?? '') || 0;
}

/** @param handIns by time. @param begun ISO 8601: when each run began, in order. */
export function inOrder(
  handIns: readonly HandIn[], begun: readonly string[],
): readonly HandIn[] {
  if (new Set(handIns.map(({submission}) => submission)).size < 2) return handIns;
  const runOf = ({at = ''}: HandIn): number => begun.findLastIndex(one => one <= at);
  const runs = [...Map.groupBy(handIns, runOf)].sort(([a], [b]) => a - b);
  return runs.flatMap(([number, run]) => {
    if (number < 0) return run;
    const handInsBySubmission = Map.groupBy(run, ({submission}) => submission);
    return [...handInsBySubmission.values()].sort(compareNewest).flat();
  });
}

function compareNewest(one: readonly HandIn[], other: readonly HandIn[]): number {
  const [a, b] = [one.at(-1)!, other.at(-1)!];
  return msOf(a) - msOf(b) || sharesOf(a) - sharesOf(b) || (a.submission < b.submission ? -1 : 1);
}

/** Returns an order by the time at which files first came. Lines about the same files are equal. */
export function byFirstArrival(handIns: readonly HandIn[]): (a: HandIn, b: HandIn) => number {
  const firstMs = ({digest}: HandIn): number =>
    Math.min(...handIns.filter(other => other.digest === digest).map(msOf));
  return (a, b) => firstMs(a) - firstMs(b) || a.digest.localeCompare(b.digest);
}

function msOf({stated, labFiles, asked}: HandIn): number {
  const written = asked.flatMap(lab => labFiles[lab]?.writtenAt ?? []);
  return Math.max(0, ...(stated.submittedAt === undefined ? written : [stated.submittedAt])
    .map(iso => Date.parse(iso)));
}

function sharesOf({labs}: HandIn): number {
  return labs.flatMap(({scenarios}) => scenarios)
    .reduce((sum, {verdict, weight}) => sum + (verdict === 'passed' ? weight : 0), 0);
}

/** A lab as it was handed in at one time. Without a time it is not late. */
export interface HandedIn extends HandInTime {
  readonly grade: LabGrade;
  /** The type errors of the whole submission. */
  readonly typeErrors?: readonly string[];
  /** The time of the last punctual hand-in that repeated this one. */
  readonly repeatedMs?: number;
  /** The lab's adjustments. They may leave a free day nothing to save. */
  readonly adjustment?: number;
  /** The excused days that its partners have beyond the student's own. */
  readonly partnerDays?: number;
  /** True if it has no file of any lab of its assignment. */
  readonly isOfOtherLabs?: true;
  /** True if its files' date helps to choose among the hand-ins, but makes nobody late. */
  readonly hasNoDelay?: true;
  /** True if it has no time, and was first graded after the deadline. */
  readonly mayBeLate?: true;
}

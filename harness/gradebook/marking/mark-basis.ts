/**
 * Finds the work that a mark is given on: the submission, and the points that it lacks.
 *
 * Read next: outdated-marks.ts, which compares that with the work that counts today.
 */
import {findLab} from '../../scenario/labs';
import type {MarkBasis} from '../journal/acts';
import type {HandIn} from '../journal/hand-ins';
import {lineAt} from '../journal/journal-lines';
import {roundPoints, settledPoints} from '../../grade/model/grade';
import type {Grade} from '../../grade/model/grade';
import {worthOf} from '../../grade/model/policy';
import type {ClassGrades} from '../points/class-grades';
import type {Version} from '../points/marks/entries';
import {countingChecksum} from './sheet-students';

export interface SeenWork {
  /** The submission that the marker has seen. The default is the one that counts. */
  readonly checksum?: string | undefined;
  /** False if the lab's points have changed since the marker saw them. */
  readonly showsCurrentPoints?: boolean;
}

type NewMark = SeenWork & Pick<Version, 'kind' | 'lab' | 'points'>;

export function makeBasis(grades: ClassGrades, grade: Grade, mark: NewMark): MarkBasis {
  const {lab, kind, points = 0, checksum = countingChecksum(grade, lab)} = mark;
  const isBeforeGrading = grades.labs.every(graded => graded.lab !== lab);
  // The oldest journals have no checksums.
  const lacksChecksum = grade.labs.some(own => own.lab === lab && own.checksum === undefined);
  const isUnknown = checksum === '' && (isBeforeGrading || lacksChecksum);
  const basis = isUnknown ? {lab} : {lab, checksum};
  if (kind !== 'adjustment' && kind !== 'use') return basis;
  const pointsLacking = countLackingPoints(grades, grade, lab);
  if (mark.showsCurrentPoints !== false) return {...basis, pointsLacking};
  // The marker saw other points, and nothing says how many. So they may have risen since.
  if (kind === 'adjustment') {
    return {...basis, pointsLacking: roundPoints(pointsLacking + Math.max(0, points))};
  }
  // The marker saw other points, so an excess over the maximum may not be meant as a bonus.
  return {...basis, pointsLacking: Math.max(pointsLacking, points)};
}

/** A sheet and a page remember this, so that they can tell when an extension has come since. */
export function formatLatePenalty({late}: Grade, lab: number): string {
  return String(late.find(own => own.lab === lab && own.points > 0)?.points ?? '');
}

/** The largest adjustment that keeps the lab within its maximum. */
export function countLackingPoints({run}: ClassGrades, grade: Grade, lab: number): number {
  const points = settledPoints({...grade, adjustments: []}, lab) ?? 0;
  return roundPoints(worthOf(run.policy, findLab(String(lab))) - points);
}

/** An adjustment before schema 8 has no basis, so this works out the grade at its time. */
export function recoverBasis(grades: ClassGrades, grade: Grade, version: Version): MarkBasis {
  const {lab, act} = version;
  const {handIns} = grades.standingOf(grade);
  const gradeThen = grades.gradeFrom(grade, listHandInsAt(handIns, act.at));
  return {lab, pointsLacking: countLackingPoints(grades, gradeThen, lab)};
}

/** If `compact` has removed the results of that time, those of a later grading serve. */
function listHandInsAt(handIns: readonly HandIn[], time: string): readonly HandIn[] {
  const known = handIns.filter(({at = '', grading}) => (grading?.at ?? at) <= time);
  const arrived = handIns.filter(({at = ''}) => at <= time);
  const restored = new Map(known.map(handIn => [handIn, withOriginalResults(handIn)]));
  const isGraded = ({digest}: HandIn, lab: number): boolean => [...restored.values()]
    .some(old => old.digest === digest && old.labs.some(found => found.lab === lab));
  return handIns
    .filter(handIn => arrived.some(({digest}) => digest === handIn.digest))
    .map(handIn => restored.get(handIn) ??
      {...handIn, labs: handIn.labs.filter(({lab}) => !isGraded(handIn, lab))});
}

/** Results that a regrade has replaced are no longer in memory, but the journal has them. */
function withOriginalResults(handIn: HandIn): HandIn {
  const {grading, labs, asked} = handIn;
  if (grading === undefined || labs.length === asked.length) return handIn;
  const line = lineAt(grading.place);
  if (line.kind !== 'found') return handIn;
  return {...handIn, labs: line.found.labs.filter(({lab}) => asked.includes(lab))};
}

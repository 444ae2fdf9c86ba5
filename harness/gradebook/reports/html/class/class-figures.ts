/**
 * A class in numbers: how each lab went.
 *
 * Promises: pure functions of the grades. A lab that was not graded for someone does not count as
 * nothing for them.
 * Read next: class-page.ts.
 */
import {isWaitingSender} from '../../senders';
import {settledPoints} from '../../../../grade/model/grade';
import type {Grade, LabGrade} from '../../../../grade/model/grade';

export interface Bar {
  readonly label: string;
  readonly count: number;
}

/** Each member of a group counts, because even a comment may split the group's row. */
export function listStudentGrades(grades: readonly Grade[]): readonly Grade[] {
  return grades.filter(grade => !isWaitingSender(grade)).flatMap(({students, ...grade}) =>
    students?.map(student => ({...grade, student})) ?? grade);
}

/** Of several students' points: nothing, so many equal steps between, everything. */
export function barsOf(
  shares: readonly number[], steps: number,
): readonly Bar[] {
  const counts = Array.from({length: steps + 2}, () => 0);
  for (const share of shares) {
    const bar = share <= 0 ? 0 : share >= 1 ? steps + 1 : 1 + Math.floor(share * steps);
    counts[bar] = (counts[bar] ?? 0) + 1;
  }
  const width = 100 / steps;
  const labelOf = (bar: number): string => {
    if (bar === 0) return '0';
    if (bar === steps + 1) return 'all';
    return `${bar === 1 ? 1 : (bar - 1) * width}–${bar * width - 1}`;
  };
  return counts.map((count, bar) => ({label: labelOf(bar), count}));
}

export function medianOf(numbers: readonly number[]): number {
  const sorted = [...numbers].sort((a, b) => a - b);
  const middle = sorted.length / 2;
  const low = sorted[Math.ceil(middle) - 1] ?? 0;
  return (low + (sorted[Math.floor(middle)] ?? low)) / 2;
}

export function averageOf(numbers: readonly number[]): number {
  return numbers.reduce((sum, one) => sum + one, 0) / Math.max(1, numbers.length);
}

/** Of the points that there were to earn: labs that were not graded are none of them. */
export function shareOf({total, pointsMost}: Grade): number {
  return pointsMost === 0 ? 0 : total / pointsMost;
}

export interface Totals {
  /** Of those who have a total: whoever was never graded has none. */
  readonly values: readonly number[];
  /** What each could earn; undefined where that differs, and `values` are per cents. */
  readonly most: number | undefined;
  readonly full: number;
}

/** Totals that can be compared, also where students were graded in different labs. */
export function totalsOf(all: readonly Grade[]): Totals {
  const grades = all.filter(grade => settledPoints(grade) !== undefined);
  const [most, ...others] = new Set(grades.map(({pointsMost}) => pointsMost));
  const isSame = others.length === 0;
  return {
    values: grades.map(grade => (isSame ? grade.total : 100 * shareOf(grade))),
    most: isSame ? most ?? 0 : undefined,
    full: grades.filter(grade => grade.pointsMost > 0 && shareOf(grade) >= 1).length,
  };
}

export interface LabFigures {
  readonly lab: Pick<LabGrade, 'lab' | 'name' | 'title' | 'pointsMost'>;
  readonly points: readonly number[];
  readonly median: number;
  readonly average: number;
  /** This many of the scores belong to students who missed the lab. */
  readonly missed?: number;
  /** Nothing of it is written. */
  readonly notBegun: number;
  /** Better with earlier labs stood in than on the student's own. */
  readonly stoodIn: number;
}

/** After lateness and adjustments. A lab that was due and not handed in is there as 0. */
export function pointsInLab(grades: readonly Grade[], lab: number): readonly number[] {
  return grades.flatMap(grade => settledPoints(grade, lab) ?? []);
}

/** In the order of the labs. */
export function labFigures(grades: readonly Grade[]): readonly LabFigures[] {
  const byLab = Map.groupBy(grades.flatMap(grade => grade.labs), ({lab}) => lab);
  return [...byLab.values()].map(labs => figuresOf(labs, grades))
    .sort((a, b) => a.lab.lab - b.lab.lab);
}

function figuresOf(labs: readonly LabGrade[], grades: readonly Grade[]): LabFigures {
  const [lab] = labs;
  if (lab === undefined) throw new Error('figures of no lab');
  const points = pointsInLab(grades, lab.lab);
  return {
    lab, points, median: medianOf(points), average: averageOf(points),
    missed: grades.filter(({missed}) => missed?.includes(lab.lab)).length,
    notBegun: labs.filter(({scenarios}) => (
      scenarios.length > 0 && scenarios.every(({verdict}) => verdict === 'not written')
    )).length,
    stoodIn: labs.filter(({counted}) => counted === 'stand-ins').length,
  };
}

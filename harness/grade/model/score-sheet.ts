/**
 * Turns a grade into its score sheet: the lines that add up to its total, and its maximum.
 *
 * Promises: pure. A lab's lines add up to its cell in a gradebook, and all lines to the total.
 * Each lab is rounded to hundredths, and an override is never rounded.
 * Does not: keep a sheet. A stored one would give away hidden tests, so feedback calls these
 * functions on the smaller grade that a student may see.
 * Read next: cells.ts; gradebook/reports/formats/line-words.ts, which words the lines.
 */
import {roundPoints} from '../../scenario/points';
import type {GradeCell} from './cells';
import {gradedExtras} from './extras';
import type {GradedExtra} from './extras';
import type {Grade, LabAdjustment, LabGrade, Lateness} from './grade';
import type {AttemptResult} from './lab-account';

/** Each kind of line has its own data as a reason. */
export interface LineReasons {
  /** The points of a lab's tests include its step points and its safety cap. */
  readonly tests: LabGrade;
  /** The lab has no graded submission. It is a 0 only if the line is final. */
  readonly ungraded: undefined;
  /** The exam, the hunt, or one of the course's own columns. */
  readonly extra: GradedExtra;
  readonly lateness: Lateness;
  readonly adjustment: LabAdjustment;
  /** An adjustment may be finer than its lab's hundredths. */
  readonly rounding: undefined;
  readonly 'type errors': {readonly count: number};
  /** The line gives back the points that a lab or the total would have below 0. */
  readonly floor: undefined;
  /** The line has the difference between the override and all other lines. */
  readonly override: NonNullable<Grade['override']>;
}

export type LineKind = keyof LineReasons;

export type ScoreLine<Kind extends LineKind = LineKind> = {
  [Own in Kind]: {
    readonly kind: Own;
    /** The lab whose cell includes the line. Other lines count only in the total. */
    readonly lab?: number;
    /** A deduction is negative. */
    readonly points: number;
    /** Only tests and extras have a maximum. */
    readonly pointsMost?: number;
    /** An open line has no points yet. One that awaits a time counts as punctual so far. */
    readonly state: 'final' | 'awaiting time' | 'open';
    readonly reason: LineReasons[Own];
  }
}[Kind];

export interface ScoreSheet {
  /** The labs are first, in order. */
  readonly lines: readonly ScoreLine[];
  /** The sum of the tests and extras. */
  readonly earned: number;
  readonly total: number;
  /** The worth of the cells that are graded, missed or due. */
  readonly pointsMost: number;
}

type LabFacts =
  Pick<Grade, 'labs' | 'late' | 'adjustments' | 'missed' | 'notGraded' | 'awaitingTime'>;

type SheetFacts = LabFacts &
  Pick<Grade, 'cells' | 'quiz' | 'hunt' | 'columns' | 'typeErrors' | 'typePenalty' | 'override'>;

export function scoreSheet(grade: SheetFacts): ScoreSheet {
  const {typeErrors, typePenalty, override} = grade;
  const state = grade.awaitingTime?.length ? 'awaiting time' : 'final';
  const lines = listLabs(grade).flatMap(lab => labLines(grade, lab));
  for (const reason of gradedExtras(grade)) {
    const {points, pointsMost} = reason;
    lines.push({kind: 'extra', points, pointsMost, state: 'final', reason});
  }
  if (typePenalty > 0) {
    const reason = {count: typeErrors.length};
    lines.push({kind: 'type errors', points: -typePenalty, state, reason});
  }
  const sum = roundPoints(sumOfLines(lines));
  if (sum < 0) lines.push({kind: 'floor', points: -sum, state, reason: undefined});
  const total = Math.max(0, sum);
  if (override !== undefined) {
    const points = exactPoints(override.points - total);
    lines.push({kind: 'override', points, state: 'final', reason: override});
  }
  const earned = roundPoints(sumOfLines(lines.filter(line => !isChange(line))));
  // A lab's line has only the tests that its reader may see, so its cell's worth would be too high.
  const pointsMost = sumOfMaxima([...lines, ...grade.cells?.filter(isUnearnedLab) ?? []]);
  return {lines, earned, total: override?.points ?? total, pointsMost};
}

function isUnearnedLab({key, state}: GradeCell): boolean {
  return typeof key === 'number' && (state === 'missed' || state === 'due');
}

function sumOfMaxima(parts: readonly {readonly pointsMost?: number}[]): number {
  return roundPoints(parts.reduce((sum, {pointsMost = 0}) => sum + pointsMost, 0));
}

type SheetSums = Pick<Grade, 'cells' | 'total' | 'pointsMost' | 'override'>;

/** Returns the maximum that the student would have without her excuses. */
export function scaledMaximum({cells = [], pointsMost}: SheetSums): number {
  return sumOfMaxima([{pointsMost}, ...cells.filter(({wouldCount}) => wouldCount)]);
}

/**
 * Returns the total for a platform, whose column has one maximum for everybody. It makes up only
 * for excuses, because maxima also differ when somebody hands in early or has an extension.
 *
 * @returns 'excused' if she is excused from everything that counts so far, and has no points.
 */
export function scaleTotal(grade: SheetSums): number | 'excused' {
  const {total, pointsMost, override} = grade;
  if (override !== undefined || !grade.cells?.some(({wouldCount}) => wouldCount)) return total;
  if (pointsMost > 0) return roundPoints(total * scaledMaximum(grade) / pointsMost);
  // An adjustment in a lab that does not count yet gives points without a maximum.
  return total > 0 ? total : 'excused';
}

/** True if a platform gets her points out of a higher maximum than her own. */
export function isScaled(grade: SheetSums): boolean {
  const {pointsMost, override} = grade;
  return override === undefined && pointsMost > 0 && scaledMaximum(grade) > roundPoints(pointsMost);
}

/** Returns the part of the sheet that makes one lab's cell. */
export function labLines(grade: LabFacts, lab: number): readonly ScoreLine[] {
  const state = grade.awaitingTime?.includes(lab) ? 'awaiting time' : 'final';
  const graded = grade.labs.find(own => own.lab === lab);
  const lines: ScoreLine[] = [];
  if (graded !== undefined) {
    const {points, pointsMost} = graded;
    lines.push({kind: 'tests', lab, points, pointsMost, state, reason: graded});
  } else if (grade.missed?.includes(lab)) {
    lines.push({kind: 'ungraded', lab, points: 0, state: 'final', reason: undefined});
  } else if (grade.notGraded?.includes(lab)) {
    lines.push({kind: 'ungraded', lab, points: 0, state: 'open', reason: undefined});
  }
  for (const reason of grade.late) {
    if (reason.lab !== lab) continue;
    lines.push({kind: 'lateness', lab, points: 0 - reason.points, state, reason});
  }
  for (const reason of grade.adjustments ?? []) {
    if (reason.lab !== lab) continue;
    lines.push({kind: 'adjustment', lab, points: exactPoints(reason.points), state, reason});
  }
  const exact = sumOfLines(lines);
  const sum = roundPoints(exact);
  if (sum !== exact) {
    lines.push({kind: 'rounding', lab, points: exactPoints(sum - exact), state, reason: undefined});
  }
  if (sum < 0) lines.push({kind: 'floor', lab, points: -sum, state, reason: undefined});
  return lines;
}

function listLabs({labs, adjustments = [], missed = [], notGraded = []}: LabFacts): number[] {
  const withPoints = [...labs, ...adjustments].map(({lab}) => lab);
  return [...new Set([...withPoints, ...missed, ...notGraded])].sort((a, b) => a - b);
}

/** True for a line that comes on top of the points that were earned, such as a penalty. */
export function isChange({kind}: ScoreLine): boolean {
  return kind !== 'tests' && kind !== 'ungraded' && kind !== 'extra';
}

export function sumOfLines(lines: readonly ScoreLine[]): number {
  let sum = 0;
  for (const {points} of lines) sum += points;
  return exactPoints(sum);
}

/** Splits the line of a lab's tests. The three parts add up to its points. */
export function splitTestPoints({points, capped, stepGains = []}: LabGrade): {
  readonly ofTests: number; readonly ofSteps: readonly number[]; readonly ofCap: number;
} {
  const beforeCap = capped?.points ?? points;
  const ofSteps = stepGains.map(gain => roundPoints(gain.points));
  const ofTests = ofSteps.reduce((rest, gain) => rest - gain, beforeCap);
  return {ofTests, ofSteps, ofCap: points - beforeCap};
}

/** Attempts at one lab are compared by this number. */
export function pointsAfterLateness({points, late}: AttemptResult): number {
  return roundPoints(points - (late?.points ?? 0));
}

/** Drops the noise of floating point, and keeps enough digits for hundreds of rows to add up. */
export function exactPoints(points: number): number {
  return Math.round(points * 1e9) / 1e9 + 0;
}

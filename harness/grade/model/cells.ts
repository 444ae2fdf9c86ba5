/**
 * The cells of a grade. Each lab, each of the course's own columns, the exam and the hunt is one.
 *
 * Read next: gradebook/points/cell-states.ts, which decides their states; score-sheet.ts, which
 * adds them up.
 */
import type {ColumnGrade} from './extras';

/** A lab's number, the name of a column, 'quiz' or 'hunt'. */
export type CellKey = number | string;

/**
 * | state   | points          | in the maximum |
 * | ------- | --------------- | -------------- |
 * | excused | none            | no             |
 * | graded  | what she earned | yes            |
 * | missed  | 0               | yes            |
 * | due     | none yet        | yes            |
 * | open    | none yet        | no             |
 */
export type CellState = 'excused' | 'graded' | 'missed' | 'due' | 'open';

export interface GradeCell {
  readonly key: CellKey;
  /** A lab has none, because pages call it by its number. */
  readonly title?: string;
  /** Only a lab's column has this. */
  readonly lab?: number;
  readonly state: CellState;
  readonly pointsMost: number;
  /** True for an excused cell that would count by now. An excuse in advance does not have it. */
  readonly wouldCount?: true;
  /** True for a missed exam whose 0 staff have confirmed. That 0 makes a total by itself. */
  readonly isConfirmed?: true;
  /** An excused column keeps its mark here, where no sum reads it. */
  readonly ignoredMark?: ColumnGrade;
}

export interface WithCells {
  readonly cells?: readonly GradeCell[];
}

export function stateOf({cells}: WithCells, key: CellKey): CellState | undefined {
  return cells?.find(cell => cell.key === key)?.state;
}

/** Lists the excused cells that are no labs. */
export function listExcusedExtras({cells = []}: WithCells): readonly GradeCell[] {
  return cells.filter(({key, state}) => state === 'excused' && typeof key === 'string');
}

export function hasConfirmedZero({cells = []}: WithCells): boolean {
  return cells.some(({isConfirmed}) => isConfirmed);
}

/** True if she owes no lab, so nobody expects a submission from her. */
export function isExcusedFromEveryLab({cells = []}: WithCells): boolean {
  const labs = cells.filter(({key}) => typeof key === 'number');
  return labs.length > 0 && labs.every(({state}) => state === 'excused');
}

/** Lists the numbers of the labs that have one of these states. */
export function labsInState({cells = []}: WithCells, ...states: readonly CellState[]): number[] {
  return cells.flatMap(({key, state}) =>
    (typeof key === 'number' && states.includes(state) ? key : []));
}

/**
 * Decides the state of each of a student's cells, before any points are added up.
 *
 * Promises: pure. An excuse beats a mark, and a mark beats a 0 for missing work. A lab's column
 * follows its lab. No state is stored, so an extension or an undo takes a 0 away again.
 * Read next: grade/model/cells.ts; settle.ts, which gives the cells their points.
 */
import {definedFields} from '../../host/json';
import type {CellKey, CellState, GradeCell} from '../../grade/model/cells';
import {EXTRAS} from '../../grade/model/extras';
import type {Policy} from '../../grade/model/policy';

/** `course confirm` stores this kind for a student who has no line in the exam. */
export const ABSENT_FROM_EXAM = 'absent from exam';

/** A lab that the class has, as it stands for one student. */
export interface ExpectedLab {
  readonly lab: number;
  readonly pointsMost: number;
  /** It is 'missed' if the journal also knows that she handed in nothing. */
  readonly deadline: 'none' | 'ahead' | 'passed' | 'missed';
  /** True if the lab counts for the class by now. This stands in for a deadline of 'none'. */
  readonly hasBegun?: boolean;
}

export interface CellFacts {
  readonly labs: readonly ExpectedLab[];
  /** She has graded work, a mark or a line of a list in these cells. */
  readonly filled: readonly CellKey[];
  readonly excuses: readonly CellKey[];
  /** These columns have a mark that counts, from any student of the class. */
  readonly begunColumns: readonly string[];
  /** True for a sender whose other work is unknown. She lacks no exam. */
  readonly hasNoTerm: boolean;
  /** True if staff have confirmed that she was absent from the exam. */
  readonly isAbsent?: boolean;
}

export function decideCells(facts: CellFacts, policy: Policy): readonly GradeCell[] {
  const labs = decideLabs(facts);
  return [...labs, ...decideExtras(facts, policy), ...decideColumns(facts, labs, policy)];
}

/** An excuse from a lab covers the lab's columns too. */
export function isExcusedFrom(key: CellKey, excuses: readonly CellKey[], policy: Policy): boolean {
  const lab = typeof key === 'string' ? policy.columns?.[key]?.lab : undefined;
  return excuses.includes(key) || lab !== undefined && excuses.includes(lab);
}

function decideLabs({labs, filled, excuses}: CellFacts): readonly GradeCell[] {
  const worked = labs.filter(({lab}) => filled.includes(lab));
  const hasGrade = worked.some(({lab}) => !excuses.includes(lab));
  return labs.map(own => {
    const cell = {key: own.lab, pointsMost: own.pointsMost};
    const hasWork = worked.includes(own);
    if (!excuses.includes(own.lab)) {
      return {...cell, state: hasWork ? 'graded' : decideEmptyLab(own, {hasGrade})};
    }
    const isOwedByNow = own.deadline === 'none' ? own.hasBegun === true : own.deadline !== 'ahead';
    return excuse(cell, {wouldCount: hasWork || isOwedByNow});
  });
}

/** A student without any grade also owes the labs that can never become overdue. */
function decideEmptyLab(
  {deadline}: ExpectedLab, {hasGrade}: {readonly hasGrade: boolean},
): CellState {
  if (deadline === 'missed') return 'missed';
  return deadline === 'passed' || deadline === 'none' && !hasGrade ? 'due' : 'open';
}

/** An exam or a hunt has taken place once its list has a line. */
function decideExtras(
  {filled, excuses, hasNoTerm, isAbsent}: CellFacts, policy: Policy,
): readonly GradeCell[] {
  return EXTRAS.flatMap(({kind: key, heading: title}): GradeCell | [] => {
    const list = policy[key];
    if (list === undefined) return [];
    const cell = {key, title, pointsMost: list.points};
    const hasLine = filled.includes(key);
    const wouldCount = (list.lines ?? []).length > 0 && (hasLine || !hasNoTerm);
    if (excuses.includes(key)) return excuse(cell, {wouldCount});
    if (!wouldCount) return {...cell, state: 'open'};
    if (hasLine) return {...cell, state: 'graded'};
    return {...cell, state: 'missed', ...key === 'quiz' && isAbsent && {isConfirmed: true}};
  });
}

function decideColumns(
  {filled, excuses, begunColumns}: CellFacts, labs: readonly GradeCell[], policy: Policy,
): readonly GradeCell[] {
  return Object.entries(policy.columns ?? {}).map(([key, {title = key, points, lab}]) => {
    const cell = {key, title, ...definedFields({lab}), pointsMost: points};
    const hasMark = filled.includes(key);
    const hasBegun = begunColumns.includes(key);
    const ofLab = labs.find(own => own.key === lab);
    if (isExcusedFrom(key, excuses, policy)) {
      // An excused student gets no mark, so her empty cell counts as soon as its lab would.
      const isFree = lab === undefined || policy.labs[lab]?.points === 0;
      return excuse(cell, {wouldCount: hasBegun && (hasMark || isFree || isOwed(ofLab))});
    }
    if (hasMark) return {...cell, state: 'graded'};
    return {...cell, state: hasBegun && ofLab?.state === 'missed' ? 'missed' : 'open'};
  });
}

/** True if the lab is in her maximum, or would be without its excuse. */
function isOwed(lab: GradeCell | undefined): boolean {
  if (lab === undefined) return false;
  return lab.state === 'excused' ? lab.wouldCount === true : lab.state !== 'open';
}

function excuse(
  cell: Omit<GradeCell, 'state'>, {wouldCount}: {readonly wouldCount: boolean},
): GradeCell {
  return {...cell, state: 'excused', ...wouldCount && {wouldCount}};
}

/**
 * The end of every command that changes results: the points that moved, or that none did.
 *
 * Promises: every change is printed, however many there are. Only a first grade in a lab that the
 * command named is left out, because the table of grades has it.
 * Read next: points/point-changes.ts.
 */
import {definedFields} from '../../host/json';
import type {ClassGrades} from '../points/class-grades';
import {HandIns} from '../journal/hand-ins';
import {nameList} from '../people/name-list';
import {changesIn, pairStudents, pointsByStudent, SCALED_TOTAL} from '../points/point-changes';
import type {PointChange, StudentPair, StudentPoints} from '../points/point-changes';
import {explainStepPoints} from '../points/step-moves';
import {isUnmatched, sendersInWords} from '../reports/senders';

/** Says whether a command named this student's points in this cell. */
export type Scope = (student: StudentPoints, cell: string) => boolean;

export interface Moves {
  readonly lines: readonly string[];
  /** One sentence that sums up the moves outside the scope. */
  readonly verdict: string;
}

export interface MoveOptions {
  /** Absent for a command that names no student. */
  readonly scope?: Scope | undefined;
  /** True for a command that prints no table of grades. */
  readonly listsFirstGrades?: boolean;
}

export function gradedScope(labs: readonly number[], names: ReadonlySet<string>): Scope {
  return ({submissions}, cell) => submissions.some(name => names.has(name)) &&
    (cell === 'total' || labs.some(lab => cell === `lab ${lab}`));
}

/** A merge names the hand-ins that the other journals have, and this one lacks. */
export function mergedScope(file: string, others: readonly string[]): Scope {
  const known = new HandIns();
  const [labs, names] = [new Set<number>(), new Set<string>()];
  known.read(file);
  for (const other of others) {
    known.read(other, {onNew: line => {
      if (line.kind === 'run') for (const lab of line.labs) labs.add(lab);
      if (line.kind === 'found' || line.kind === 'seen') names.add(line.submission);
    }});
  }
  return gradedScope([...labs], names);
}

export function movesSince(
  before: readonly StudentPoints[], after: ClassGrades | undefined,
  {scope, listsFirstGrades = false}: MoveOptions = {},
): Moves {
  const pairs = joinRevealed(pairStudents(before, pointsByStudent(after)), after);
  const changes = pairs.flatMap(changesIn);
  const isInScope = ({student, cell}: PointChange): boolean => scope?.(student, cell) === true;
  const namedStudents = new Set(changes.filter(isInScope).map(({student}) => student));
  // A scaled total follows the cell that has moved it.
  const isNamed = (change: PointChange): boolean =>
    isInScope(change) || change.cell === SCALED_TOTAL && namedStudents.has(change.student);
  const named = changes.filter(isNamed);
  const others = changes.filter(change => !isNamed(change));
  const shown = named.filter(change => listsFirstGrades || change.before !== undefined);
  const moved = [...new Set(others.map(({student}) => student))];
  const listed = (title: string, some: readonly PointChange[]): readonly string[] =>
    (some.length === 0 ? [] : [title, ...some.map(changeInWords)]);
  return {
    lines: [
      ...before.length === 0 ? [] : classChanges(pairs), ...explainStepPoints(pairs),
      ...listed('Changed:', shown),
      ...listed(scope === undefined ? 'Changed:' : 'Also moved:', others),
    ],
    verdict: verdictInWords(moved, scope),
  };
}

/** Credits the points that a pseudonym had to its students, so a reveal alone is no move. */
function joinRevealed(
  pairs: readonly StudentPair[], grades: ClassGrades | undefined,
): readonly StudentPair[] {
  const gone = pairs.flatMap(({before, after}) =>
    (after === undefined && isUnmatched(before!.grade) ? before! : []));
  if (grades === undefined || gone.length === 0) return pairs;
  const claims = gone.flatMap(old => grades.people
    .find({...old.who, ...definedFields({checksum: old.grade.labs[0]?.checksum})})
    .map(author => ({author, old})));
  return pairs.filter(({before}) => claims.every(({old}) => old !== before)).map(pair => {
    const people = pair.after ? grades.peopleOf(pair.after.grade) : [];
    const own = claims.filter(({author}) => people.includes(author)).map(({old}) => old);
    return {...pair, before: own.reduce(addLackingCells, pair.before)};
  });
}

function addLackingCells(own: StudentPoints | undefined, other: StudentPoints): StudentPoints {
  if (own === undefined) return other;
  const added = [...other.cells].filter(([cell]) => !own.cells.has(cell));
  if (added.length === 0) return own;
  const total = added.reduce((sum, [, points]) => sum + points, own.total ?? 0);
  return {...own, cells: new Map([...own.cells, ...added]), total};
}

function verdictInWords(moved: readonly StudentPoints[], scope: Scope | undefined): string {
  const count = moved.length;
  const students = sendersInWords(moved.map(({grade}) => grade), ({length}) => length);
  if (scope === undefined) {
    return count === 0 ? 'Nobody\'s points moved.' : `The points of ${students} moved: see above.`;
  }
  return count === 0 ? 'Nobody else\'s points moved.'
    : `Other points of ${students} moved, too: see above.`;
}

function classChanges(pairs: readonly StudentPair[]): readonly string[] {
  const line = (what: string, fits: (pair: StudentPair) => boolean): readonly string[] => {
    const labels = pairs.filter(fits).map(({before, after}) => (after ?? before)!.label);
    return labels.length === 0 ? [] : [`${what}: ${nameList(labels)}`];
  };
  return [
    ...line('New in the class', ({before, after}) => isStudent(after) && !isStudent(before)),
    ...line('No longer in the class', ({before, after}) => isStudent(before) && !isStudent(after)),
    ...line('Held back now', ({before, after}) =>
      after?.isHeld === true && before?.isHeld !== true),
    ...line('No longer held back', ({before, after}) =>
      after?.isHeld === false && before?.isHeld === true),
  ];
}

function isStudent(points: StudentPoints | undefined): boolean {
  return points !== undefined && !points.grade.isUnlisted;
}

function changeInWords({student, cell, before, after}: PointChange): string {
  return `  ${student.label}  ${cell}: ${before ?? 'none'} -> ${after ?? 'none'}`;
}

/**
 * Finds the cells that somebody has changed in a marking sheet.
 *
 * A cell's starting point is the value that this very file last gave it, or else the value that it
 * was written with. Only a cell that differs from its starting point is a change.
 * Promises: a file that is given twice has no changes the second time. A copy of a sheet takes back
 * what another copy has given only if the user says so.
 * Read next: sheet-copies.ts; mark-entries.ts, which turns the changes into an act.
 */
import {groupedBy} from '../../system/grouped-by';
import {WrongUse} from '../../system/wrong-use';
import {counted} from '../../world/text-layout';
import {isTextCell} from '../journal/acts';
import type {Marking} from '../journal/acts';
import {nameList} from '../people/name-list';
import {naming} from '../people/who-is-who';
import type {ClassGrades} from '../points/class-grades';
import {listPassages} from '../points/staff-marks';
import type {CellVersion, Subject} from '../points/staff-marks';
import {describeCell, describeMark, nameMarker, quoteValue, quoteVersion} from './marking-words';
import {findOutdatedMark, isOnOtherWork} from './outdated-marks';
import type {GivenSheet, SheetCell} from './read-sheet';
import {hasLostLetters} from './sheet-cells';
import {
  findEarlierFile, isAsWritten, isCurrentValue, isInherited, isNewInCopy, isStartingValue,
  repeatsOtherCopy,
} from './sheet-copies';
import type {ComparedCell} from './sheet-copies';

export interface ChangedCell extends SheetCell {
  /** True if the value may be older than the one that it replaces. It then opens a dispute. */
  readonly isDoubtful?: boolean;
}

export interface SheetChanges {
  readonly changed: readonly ChangedCell[];
  /** The values from another copy. They are recorded as this file's starting points. */
  readonly repeated: readonly SheetCell[];
  /** The cells that the sheet showed under "to settle", and that have kept their values. */
  readonly confirmed: readonly SheetCell[];
  /** The values that `changed` would remove, although the file may be a colleague's copy. */
  readonly ambiguous: readonly CellVersion[];
  /** The id of the earlier versions of this file; undefined if it is given for the first time. */
  readonly copy: string | undefined;
  /** These lines are about cells that had been set before. */
  readonly notes: readonly string[];
}

/** The options of `course mark`, for a file that lacks values which its sheet has given before. */
export interface SheetReading {
  /** Removes the values that the earlier version of this file gave. */
  readonly correction?: boolean;
  /** Removes none. */
  readonly copy?: boolean;
  /** Removes the values that any copy gave. */
  readonly removeMissing?: boolean;
}

export interface Comparison {
  readonly grades: ClassGrades;
  readonly location: Marking['location'];
  readonly reading?: SheetReading | undefined;
  /** Removes forgotten students from a text, as the journal does. */
  filterText(text: string): string;
}

/** @throws WrongUse */
export function findChanges(sheet: GivenSheet, comparison: Comparison): SheetChanges {
  const {grades, location, reading = {}} = comparison;
  const cells = withoutRepeats(sheet, grades).map(cell => withHistory(cell, comparison));
  const earlier = findEarlierFile(cells, location);
  const isColleagues = reading.copy === true && earlier !== undefined &&
    earlier.lacking.length + earlier.replaced.length > 0;
  const {copy, lacking = [], replaced = [], isAmbiguous = false} =
    (isColleagues ? undefined : earlier) ?? {};
  const isAnswered = reading.correction === true || reading.removeMissing === true;

  const edits = findEdits(cells, copy, grades);
  const untouched = cells.filter(cell => isStartingValue(cell, copy, cell.value));
  const missing = untouched.filter(lacksValueOfOtherCopy);
  const removed = reading.removeMissing === true ? missing : [];
  const changed = [...edits.changed, ...removed];
  const confirmed = untouched.filter(cell => isNewInCopy(cell, copy)).filter(cell =>
    confirmsValue(cell, sheet, grades) ||
    becomesComment(cell, changed) && isKeptOnNewWork(cell, sheet, grades));
  const describe = (cell: ComparedCell): string => describeMark(grades, cell.history.at(-1)!);
  return {
    changed,
    repeated: changed.length > 0 || isColleagues ? edits.repeated : [],
    confirmed,
    ambiguous: isAmbiguous && !isAnswered ? lacking.map(({history}) => history.at(-1)!) : [],
    copy,
    notes: [
      ...edits.notes,
      ...naming('Taken back', [...lacking, ...removed].map(describe)),
      ...naming('Replaced', replaced.map(describe)),
      ...naming('Confirmed', confirmed.map(describe)),
      ...removed.length === 0 ? notesOnOtherCopies(missing, grades) : [],
    ],
  };
}

function findEdits(
  cells: readonly ComparedCell[], copy: string | undefined, grades: ClassGrades,
): Pick<SheetChanges, 'changed' | 'repeated' | 'notes'> {
  const isRepeated = repeatsOtherCopy(cells, copy);
  const changed: ChangedCell[] = [];
  const repeated: SheetCell[] = [];
  const notes: string[] = [];
  for (const cell of cells) {
    if (isStartingValue(cell, copy, cell.value)) continue;
    const current = cell.history.at(-1);
    const isNewValue = !isCurrentValue(cell);
    const mayBeOld = isInherited(cell, copy);
    if (mayBeOld && isRepeated) {
      repeated.push(cell);
      if (isNewValue) notes.push(noteOnOutdatedCell(cell, grades));
      continue;
    }
    changed.push({...cell, isDoubtful: mayBeOld && isNewValue});
    if (isNewValue && current !== undefined && !isStartingValue(cell, copy, current.value)) {
      notes.push(`Two people changed ${describeCell(grades, cell)}: ${quoteValue(cell)} from ` +
        `this sheet replaces ${quoteVersion(current)}.`);
    }
  }
  return {changed, repeated, notes};
}

/** @throws WrongUse if two rows of one student disagree. */
function withoutRepeats({file, cells}: GivenSheet, grades: ClassGrades): readonly SheetCell[] {
  const cellsBySubject = new Map<Subject, Map<string, SheetCell>>();
  for (const cell of cells) {
    const own = cellsBySubject.get(cell.subject) ?? new Map<string, SheetCell>();
    cellsBySubject.set(cell.subject, own);
    const other = own.get(cell.cell);
    if (other === undefined || isAsWritten(other)) {
      own.set(cell.cell, cell);
    } else if (!isAsWritten(cell) && cell.value !== other.value) {
      throw new WrongUse(`${file}: rows ${other.row} and ${cell.row} disagree about ` +
        `${describeCell(grades, cell)}. Delete one of them`);
    }
  }
  return [...cellsBySubject.values()].flatMap(own => [...own.values()]);
}

function withHistory(cell: SheetCell, {grades, filterText}: Comparison): ComparedCell {
  const history = grades.marks.history(cell);
  const given = history.flatMap(({act, ...version}) =>
    (act.type === 'mark' && act.sheet === cell.key.sheet ? [{...version, act}] : []));
  if (!isTextCell(cell.cell) || isAsWritten(cell)) return {...cell, history, given};
  const original = history.findLast(({value}) => hasLostLetters(cell.value, value));
  return {...cell, value: original?.value ?? filterText(cell.value), history, given};
}

/** A sheet settles only the doubts that it has shown. */
function confirmsValue(cell: ComparedCell, {subjects}: GivenSheet, grades: ClassGrades): boolean {
  const {key} = cell;
  if (!isCurrentValue(cell)) return false;
  if (grades.marks.dispute(cell) !== undefined) return key.disputed.includes(cell.cell);
  const student = subjects.studentByPerson.get(cell.subject);
  if (student === undefined || !key.outdated.includes(cell.cell)) return false;
  if (isOnOtherWork(grades, student, key)) return false;
  return findOutdatedMark(grades, student, cell) !== undefined;
}

/** A reason becomes a mark of its own when its adjustment loses its points. */
function becomesComment(reason: SheetCell, changed: readonly SheetCell[]): boolean {
  if (reason.cell !== 'reason' || reason.value === '') return false;
  return changed.some(({subject, cell, value}) =>
    subject === reason.subject && cell === 'adjustment' && Number(value) === 0);
}

/** The value was given on another submission, and the sheet shows the one that counts. */
function isKeptOnNewWork(cell: ComparedCell, {subjects}: GivenSheet, grades: ClassGrades): boolean {
  const student = subjects.studentByPerson.get(cell.subject);
  if (student === undefined || isOnOtherWork(grades, student, cell.key)) return false;
  if (!isCurrentValue(cell) || grades.marks.dispute(cell) !== undefined) return false;
  const passages = listPassages(cell.history.at(-1)!);
  return passages.some(({basis}) => isOnOtherWork(grades, student, basis));
}

function lacksValueOfOtherCopy(cell: ComparedCell): boolean {
  if (!isAsWritten(cell) || isCurrentValue(cell)) return false;
  const last = cell.given.at(-1);
  return last !== undefined && last.act === cell.history.at(-1)!.act;
}

function noteOnOutdatedCell(cell: ComparedCell, grades: ClassGrades): string {
  const newer = cell.history.at(-1)!;
  const outcome = newer.value === ''
    ? `but ${nameMarker(newer)} has emptied the cell since, and it stays empty`
    : `and the newer ${quoteVersion(newer)} stays`;
  return `Two people changed ${describeCell(grades, cell)}: ${quoteValue(cell)} was given ` +
    `before, ${outcome}. To change it, write a new sheet.`;
}

/** A marker who has renamed the file may expect an emptied cell to take a mark back. */
function notesOnOtherCopies(
  missing: readonly ComparedCell[], grades: ClassGrades,
): readonly string[] {
  if (missing.length === 0) return [];
  const staying = missing.map(({given}) => given.at(-1)!);
  const lines = [...groupedBy(staying, ({act}) => act.source)].map(([source, own]) =>
    `Another copy of this sheet (${source}) has changed ${counted(own.length, 'more cell')}: ${
      nameList(own.map(version => describeMark(grades, version)))}`);
  return [
    ...lines,
    'Those values stay. If they are a colleague\'s, there is nothing to do. Use --remove-missing ' +
      'only if all of them are your own, and you meant to remove them.',
  ];
}

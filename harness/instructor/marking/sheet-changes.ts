/**
 * Finds the cells that somebody has changed in a marking sheet.
 *
 * A cell's starting point is the value that this very file last gave it, or else the value that it
 * was written with. Only a cell that differs from its starting point is a change.
 * Promises: a file that is given twice has no changes the second time. A copy of a sheet never
 * takes back what another copy has given.
 * Read next: mark-entries.ts, which turns the changes into an act.
 */
import {groupedBy} from '../../system/grouped-by';
import {WrongUse} from '../../system/wrong-use';
import {isTextCell} from '../journal/acts';
import type {Marking} from '../journal/acts';
import type {ClassGrades} from '../points/class-grades';
import type {CellVersion, Subject} from '../points/staff-marks';
import {describeCell, quoteValue, quoteVersion} from './marking-words';
import type {GivenSheet, SheetCell} from './read-sheet';
import {wasWritten} from './row-key';
import {hasLostLetters} from './sheet-cells';

export interface SheetChanges {
  readonly changed: readonly SheetCell[];
  /** The id of the earlier versions of this file; undefined if it is given for the first time. */
  readonly copy: string | undefined;
  /** These lines are about cells that a colleague has set, too. */
  readonly notes: readonly string[];
}

export interface Comparison {
  readonly grades: ClassGrades;
  readonly location: Marking['location'];
  /** Removes forgotten students from a text, as the journal does. */
  filterText(text: string): string;
}

interface ComparedCell extends SheetCell {
  readonly history: readonly CellVersion[];
  /** The versions that any copy of this sheet has given. */
  readonly given: readonly (CellVersion & {readonly act: Marking})[];
}

/** A file that takes back so many rows, and keeps none, has been replaced by a colleague's. */
const REPLACED_FILE_ROWS_MIN = 3;

/** @throws WrongUse */
export function findChanges(sheet: GivenSheet, comparison: Comparison): SheetChanges {
  const {grades} = comparison;
  const cells = withoutRepeats(sheet, grades).map(cell => withHistory(cell, comparison));
  const copy = findOwnCopy(cells, comparison.location);
  const isRepeated = repeatsOtherCopy(cells, copy);
  const changed: SheetCell[] = [];
  const notes: string[] = [];
  for (const cell of cells) {
    const own = cell.given.findLast(({act}) => act.copy === copy);
    const current = cell.history.at(-1);
    const isStart = (value: string): boolean =>
      (own === undefined ? wasWritten(cell.key, cell.cell, value) : own.value === value);
    if (isStart(cell.value)) {
      if (own === undefined && settlesDispute(cell, grades)) changed.push(cell);
      continue;
    }
    const isNewValue = cell.value !== (current?.value ?? '');
    if (own === undefined && isRepeated && wasGivenByOtherCopy(cell, copy)) {
      if (isNewValue) notes.push(noteOnOutdatedCell(cell, grades));
      continue;
    }
    changed.push(cell);
    if (isNewValue && current !== undefined && !isStart(current.value)) {
      notes.push(`Two people changed ${describeCell(grades, cell)}: ${quoteValue(cell)} from ` +
        `this sheet replaces ${quoteVersion(current)}.`);
    }
  }
  return {changed, copy, notes: [...notes, ...notesOnOtherCopies(cells, copy)]};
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

function isAsWritten({key, cell, value}: SheetCell): boolean {
  return wasWritten(key, cell, value);
}

function withHistory(cell: SheetCell, {grades, filterText}: Comparison): ComparedCell {
  const history = grades.marks.history(cell);
  const given = history.flatMap(({act, ...version}) =>
    (act.type === 'mark' && act.sheet === cell.key.sheet ? [{...version, act}] : []));
  if (!isTextCell(cell.cell) || isAsWritten(cell)) return {...cell, history, given};
  const original = history.findLast(({value}) => hasLostLetters(cell.value, value));
  return {...cell, value: original?.value ?? filterText(cell.value), history, given};
}

/** A file is a later version of one that the same person has given from the same path. */
function findOwnCopy(cells: readonly ComparedCell[], location: string): string | undefined {
  const acts = cells.flatMap(({given}) => given.map(({act}) => act))
    .filter(act => act.location === location)
    .sort((a, b) => b.at.localeCompare(a.at));
  const [best] = [...new Set(acts.map(({copy}) => copy))]
    .map(copy => compareWithCopy(cells, copy))
    .sort((a, b) => b.keptCount - a.keptCount);
  if (best === undefined) return undefined;
  const isReplaced = best.keptCount === 0 && best.takenBackRowCount >= REPLACED_FILE_ROWS_MIN &&
    cells.some(cell => !isAsWritten(cell));
  return isReplaced ? undefined : best.copy;
}

/** True for a file that was renamed or passed on. Colleagues agree on few cells by chance. */
function repeatsOtherCopy(cells: readonly ComparedCell[], copy: string | undefined): boolean {
  const edited = cells.filter(cell => !isAsWritten(cell))
    .filter(({given}) => given.every(({act}) => act.copy !== copy));
  const repeated = edited.filter(cell => wasGivenByOtherCopy(cell, copy));
  return 2 * repeated.length > edited.length;
}

function wasGivenByOtherCopy(cell: ComparedCell, copy: string | undefined): boolean {
  return cell.given.some(({act, value}) => act.copy !== copy && value === cell.value);
}

interface Likeness {
  readonly copy: string;
  /** The cells that still have the value which the copy gave them. */
  readonly keptCount: number;
  /** The rows in which such a cell has its first value again. */
  readonly takenBackRowCount: number;
}

function compareWithCopy(cells: readonly ComparedCell[], copy: string): Likeness {
  let keptCount = 0;
  const takenBackRows = new Set<number>();
  for (const cell of cells) {
    const last = cell.given.findLast(({act}) => act.copy === copy);
    if (last === undefined || wasWritten(cell.key, cell.cell, last.value)) continue;
    if (last.value === cell.value) keptCount++;
    else if (isAsWritten(cell)) takenBackRows.add(cell.row);
  }
  return {copy, keptCount, takenBackRowCount: takenBackRows.size};
}

/** A sheet that has shown a dispute confirms the value that counts. */
function settlesDispute(cell: SheetCell, {marks}: ClassGrades): boolean {
  if (!cell.key.disputed.includes(cell.cell)) return false;
  return marks.dispute(cell)?.counting.value === cell.value;
}

function noteOnOutdatedCell(cell: ComparedCell, grades: ClassGrades): string {
  return `Two people changed ${describeCell(grades, cell)}: ${quoteValue(cell)} was given ` +
    `before, and the newer ${quoteVersion(cell.history.at(-1)!)} stays.`;
}

/** A marker who has renamed the file may expect an emptied cell to take a mark back. */
function notesOnOtherCopies(
  cells: readonly ComparedCell[], copy: string | undefined,
): readonly string[] {
  const staying = cells.filter(isAsWritten).flatMap(({given, history, value}) => {
    const last = given.at(-1);
    const isOthers = last !== undefined && given.every(({act}) => act.copy !== copy);
    return isOthers && last.act === history.at(-1)!.act && last.value !== value ? [last] : [];
  });
  return [...groupedBy(staying, ({act}) => act.source)].map(([source, {length}]) =>
    `Another copy of this sheet (${source}) has filled in ${length} more of its cells. They stay ` +
    'as they are: to change them, write a new sheet.');
}

/**
 * Tells a later version of a sheet's file from a colleague's copy that was saved over it.
 *
 * The file may lack values that were given from its path. A correction removes those, and a copy
 * leaves them.
 * Promises: pure. Only the user can say which it is, so taking those back needs an option.
 * Read next: sheet-changes.ts.
 */
import type {ActLine} from '../journal/acts';
import type {GivenCell, GivenFile} from '../journal/edits';
import type {ClassGrades} from '../points/class-grades';
import {compareActs} from '../points/marks/entries';
import type {Entry, Subject, Version} from '../points/marks/entries';
import type {SheetCell} from './read-sheet';
import {wasWritten} from './row-key';
import type {ShownEntry} from './row-key';

/** A cell that some copy of this sheet has given. */
export interface EarlierCell extends GivenCell {
  readonly subject: Subject;
  readonly act: ActLine;
  readonly file: GivenFile;
}

export interface ComparedCell extends SheetCell {
  /** Today's entries. */
  readonly entries: readonly Entry[];
  /** The value that a new sheet would have. */
  readonly current: string;
  readonly given: readonly EarlierCell[];
}

export interface EarlierFile {
  readonly copy: string;
  /** The cells that it gave a value, and that are now as the sheet was written. */
  readonly lacking: readonly ComparedCell[];
  /** The cells that it gave a value, and that now hold another one. */
  readonly replaced: readonly ComparedCell[];
  /** The lacking cells, and the replaced ones that are empty or have lost a comment's line. */
  readonly losing: readonly ComparedCell[];
}

/** The oldest comes first. A repeated value is left out if the act that gave it was undone. */
export function listEarlierCells(grades: ClassGrades, sheet: string): readonly EarlierCell[] {
  const cells = grades.acts.toSorted(compareActs).flatMap(act => {
    const file = findGivenFile(act);
    if (file?.id !== sheet) return [];
    return file.cells.flatMap(cell =>
      grades.entries.findSubjects(cell).map(subject => ({...cell, subject, act, file})));
  });
  const originals = Map.groupBy(cells.filter(({isRepeat}) => !isRepeat), ({subject}) => subject);
  return cells.filter(({isRepeat, subject, cell, value}) => !isRepeat ||
    originals.get(subject)?.some(original => original.cell === cell && original.value === value));
}

function findGivenFile(act: ActLine): GivenFile | undefined {
  if (act.type === 'mark') return {...act, id: act.sheet, cells: act.entries};
  return act.type === 'edit' ? act.sheet : undefined;
}

/** If this person has given several copies from this path, it returns the most similar one. */
export function findEarlierFile(
  cells: readonly ComparedCell[], given: readonly EarlierCell[], location: string,
): EarlierFile | undefined {
  const files = given.map(({file}) => file).filter(file => file.location === location);
  const [best] = [...new Set(files.reverse().map(({copy}) => copy))]
    .map(copy => ({copy, keptCount: countKeptEdits(cells, copy)}))
    .sort((a, b) => b.keptCount - a.keptCount);
  if (best === undefined) return undefined;

  const {copy} = best;
  const edited = cells.filter(cell => !isStartingValue(cell, copy));
  const lacking = edited
    .filter(cell => isAsWritten(cell) && !isCurrentValue(cell))
    .filter(cell => !isRefilledReason(cell, copy, edited));
  const replaced = edited
    .filter(cell => !isAsWritten(cell) && !isCurrentValue(cell) && !isNewInCopy(cell, copy));
  const losing = [...lacking, ...replaced.filter(cell => losesValue(cell, copy))];
  return {copy, lacking, replaced, losing};
}

function losesValue(cell: ComparedCell, copy: string): boolean {
  if (cell.cell !== 'comment') return cell.value === '';
  return findLastGiven(cell, copy)!.value.split('\n').some(line => !cell.value.includes(line));
}

/** An emptied adjustment may get other points, and the same reason that the sheet showed. */
function isRefilledReason(
  cell: ComparedCell, copy: string, edited: readonly ComparedCell[],
): boolean {
  if (cell.cell !== 'reason' || findLastGiven(cell, copy)!.value !== '') return false;
  return edited.some(other =>
    other.subject === cell.subject && other.cell === 'adjustment' && !isAsWritten(other));
}

function countKeptEdits(cells: readonly ComparedCell[], copy: string): number {
  return cells.filter(cell => !isAsWritten(cell) && isStartingValue(cell, copy)).length;
}

export function isAsWritten({key, cell, value}: SheetCell): boolean {
  return wasWritten(key, cell, value);
}

export function isCurrentValue({current, value}: ComparedCell): boolean {
  return value === current;
}

/** A cell starts from the value that this copy last gave it, or else from the written one. */
export function isStartingValue(cell: ComparedCell, copy: string | undefined): boolean {
  const own = findLastGiven(cell, copy);
  return own === undefined ? isAsWritten(cell) : own.value === cell.value;
}

export function findLastGiven(
  {given}: ComparedCell, copy: string | undefined,
): EarlierCell | undefined {
  return given.findLast(({file}) => file.copy === copy);
}

export function isNewInCopy(cell: ComparedCell, copy: string | undefined): boolean {
  return findLastGiven(cell, copy) === undefined;
}

/** True if the cell's value may have come from another copy, along with the file. */
export function isInherited(cell: ComparedCell, copy: string | undefined): boolean {
  return isNewInCopy(cell, copy) && cell.given.some(({value}) => value === cell.value);
}

export function isFromOtherCopy(
  {given}: ComparedCell, copy: string | undefined, version: Version,
): boolean {
  return given.some(({act, file}) => act.id === version.act.id && file.copy !== copy);
}

/** Lists what other copies have added, or made of the shown comments. The newest comes first. */
export function listCommentsOfCopies(
  cell: ComparedCell, copy: string | undefined, shown: readonly ShownEntry[],
): readonly Version[] {
  const shownIds = shown.flatMap(({seen}) => seen);
  return cell.entries.flatMap(({history}) => {
    const seen = history.filter(({id}) => shownIds.includes(id));
    return history
      .filter(version => !version.isRemoved && isFromOtherCopy(cell, copy, version))
      .filter(({replaces = []}) => seen.every(({id}) => replaces.includes(id)));
  }).reverse();
}

/** True for a file that was renamed or passed on. Colleagues agree on few cells by chance. */
export function repeatsOtherCopy(
  cells: readonly ComparedCell[], copy: string | undefined,
): boolean {
  const edited = cells.filter(cell => !isAsWritten(cell) && isNewInCopy(cell, copy));
  const repeated = edited.filter(cell => isInherited(cell, copy));
  return 2 * repeated.length > edited.length;
}

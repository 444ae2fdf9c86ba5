/**
 * Finds the cells that somebody has changed in a marking sheet.
 *
 * A cell's starting point is the value that this very file last gave it, or else the value that it
 * was written with. Only a cell that differs from its starting point is a change.
 * Promises: a file that is given twice has no changes the second time. A copy of a sheet takes back
 * what another copy has given only if the user says so.
 * Read next: sheet-copies.ts; sheet-edits.ts, which turns the changes into an act.
 */
import {WrongUse} from '../../system/wrong-use';
import {counted} from '../../world/text-layout';
import {isTextCell} from '../journal/acts';
import {nameList, naming} from '../people/name-list';
import type {ClassGrades} from '../points/class-grades';
import type {Subject} from '../points/marks/entries';
import {nameMarker, quoteSide} from './marking-words';
import type {GivenSheet, SheetCell} from './read-sheet';
import {wasWritten} from './row-key';
import {hasLostLetters, KEEP} from './sheet-cells';
import {
  findEarlierFile, findLastGiven, isAsWritten, isCurrentValue, isFromOtherCopy, isInherited,
  isNewInCopy, isStartingValue, listEarlierCells, repeatsOtherCopy,
} from './sheet-copies';
import type {ComparedCell, EarlierCell} from './sheet-copies';
import {describeCell, formatCell, listCellEntries, mainCell, quoteCell} from './sheet-view';

export interface SheetChanges {
  readonly changed: readonly ComparedCell[];
  /** The values from another copy. They are recorded as this file's starting points. */
  readonly repeated: readonly ComparedCell[];
  /** True if the file has only such values. They are recorded, and open no dispute. */
  readonly isOnlyRepeated: boolean;
  /** The "keep" cells that any copy has given. */
  readonly earlierKeeps: readonly EarlierCell[];
  /** The cells that this file has given, and those that it has taken over from other copies. */
  readonly seenBySubject: ReadonlyMap<Subject, readonly EarlierCell[]>;
  /** Names the values that `changed` would remove, although the file may be a colleague's copy. */
  readonly ambiguous: readonly string[];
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
  readonly location: string;
  readonly reading?: SheetReading | undefined;
  /** Removes forgotten students from a text, as the journal does. */
  filterText(text: string): string;
}

/** @throws WrongUse */
export function findChanges(sheet: GivenSheet, comparison: Comparison): SheetChanges {
  const {grades, location, reading = {}} = comparison;
  const given = listEarlierCells(grades, sheet.sheet);
  const givenBySubject = Map.groupBy(given, ({subject}) => subject);
  const cells = withoutRepeats(sheet, grades)
    .map(cell => compareCell(cell, givenBySubject.get(cell.subject) ?? [], comparison));
  const earlier = findEarlierFile(cells, given, location);
  const isColleagues = reading.copy === true && earlier !== undefined &&
    earlier.lacking.length + earlier.replaced.length > 0;
  const {copy, lacking = [], replaced = [], losing = []} =
    (isColleagues ? undefined : earlier) ?? {};
  const isAnswered = reading.correction === true || reading.removeMissing === true;

  const edited = cells.filter(cell => !isStartingValue(cell, copy));
  const isRepeated = repeatsOtherCopy(cells, copy);
  const repeated = edited.filter(cell => isRepeated && isInherited(cell, copy));
  const missing = cells.filter(cell => !repeated.includes(cell) && lacksValueOfCopy(cell, copy));
  const removed = reading.removeMissing === true ? missing : [];
  const changed = [...new Set([...edited.filter(cell => !repeated.includes(cell)), ...removed])];
  const takenOver = new Set([
    ...repeated.map(cell => cell.given.findLast(({value}) => value === cell.value)),
    ...removed.flatMap(cell => cell.given),
  ]);
  const seen = given.filter(cell => cell.file.copy === copy || takenOver.has(cell));
  const describe = (cell: ComparedCell): string => describeGiven(grades, cell, copy);
  const emptied = changed.filter(cell => !removed.includes(cell) && emptiesWritten(cell, copy))
    .map(cell => `${describeCell(grades, cell)}: ${quoteCell(cell.cell, cell.current)}`);
  return {
    changed, repeated,
    isOnlyRepeated: changed.length === 0 && !isColleagues,
    earlierKeeps: given.filter(({cell}) => cell === KEEP),
    seenBySubject: Map.groupBy(seen, ({subject}) => subject),
    ambiguous: isAnswered ? [] : losing.map(describe),
    copy,
    notes: [
      ...repeated.flatMap(cell => noteOnRepeat(cell, grades) ?? []),
      ...naming('Taken back', [...lacking.map(describe), ...emptied]),
      ...naming('Replaced', replaced.filter(cell => losesText(cell, copy)).map(describe)),
      ...notesOnOtherCopies(missing, copy, comparison),
    ],
  };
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

function compareCell(
  cell: SheetCell, givenInRow: readonly EarlierCell[], comparison: Comparison,
): ComparedCell {
  const {grades, filterText} = comparison;
  const entries = listCellEntries(grades, cell);
  const given = givenInRow.filter(earlier => earlier.cell === cell.cell);
  const compared = {...cell, entries, given, current: formatCell(cell.cell, entries)};
  if (!isTextCell(cell.cell) || isAsWritten(cell)) return compared;
  return {...compared, value: filterText(restoreLetters(compared, comparison))};
}

/** Two lines may have become the same question marks, so each original serves once, in order. */
function restoreLetters(compared: ComparedCell, {grades, location}: Comparison): string {
  const {subject, cell, key, value, given, current} = compared;
  if (!value.includes('?')) return value;
  const shown = (key.shownByCell.get(mainCell(cell)) ?? [])
    .flatMap(({seen}) => grades.entries.asSeen(subject, seen));
  const originals = [
    given.findLast(({file}) => file.location === location)?.value ?? '',
    formatCell(cell, shown),
    ...grades.entries.formerCells(compared)
      .map(former => former.value)
      .filter(text => wasWritten(key, cell, text)),
    ...given.map(earlier => earlier.value),
    current,
  ].flatMap(text => text.split('\n'));
  return value.split('\n').map(line => {
    const position = originals.findIndex(original => hasLostLetters(line, original));
    return position < 0 ? line : originals.splice(position, 1)[0];
  }).join('\n');
}

function lacksValueOfCopy(cell: ComparedCell, copy: string | undefined): boolean {
  const foreign = cell.entries.filter(({parts}) => isFromOtherCopy(cell, copy, parts.at(-1)!));
  if (foreign.length === 0 || isCurrentValue(cell)) return false;
  if (isAsWritten(cell)) return isStartingValue(cell, copy);
  const seen = findLastGiven(cell, copy)?.versions ?? [];
  return cell.cell === 'comment' &&
    foreign.some(entry => !seen.includes(entry.seen[0]!) && !cell.value.includes(entry.text));
}

function losesText(cell: ComparedCell, copy: string | undefined): boolean {
  return !`\n${cell.value}\n`.includes(`\n${findLastGiven(cell, copy)!.value}\n`);
}

function describeGiven(grades: ClassGrades, cell: ComparedCell, copy: string | undefined): string {
  const {value} = findLastGiven(cell, copy)!;
  return `${describeCell(grades, cell)}: ${quoteCell(cell.cell, value)}`;
}

/** Only an edit can empty a cell that the sheet was written with, so this needs no question. */
function emptiesWritten(cell: ComparedCell, copy: string | undefined): boolean {
  return cell.value === '' && isNewInCopy(cell, copy) &&
    wasWritten(cell.key, cell.cell, cell.current);
}

function noteOnRepeat(cell: ComparedCell, grades: ClassGrades): string | undefined {
  if (isCurrentValue(cell)) return undefined;
  const {act} = cell.given.findLast(({value}) => value === cell.value)!;
  const newer = cell.entries
    .findLast(entry => entry.act.at > act.at && entry.history[0]!.act.at <= act.at);
  if (newer === undefined) return undefined;
  const outcome = cell.current === ''
    ? `but ${nameMarker(newer)} has emptied the cell since, and it stays empty`
    : `and the newer ${quoteSide(newer)} stays`;
  return `Two people changed ${describeCell(grades, cell)}: ${quoteCell(cell.cell, cell.value)} ` +
    `was given before, ${outcome}. To change it, write a new sheet.`;
}

/** A marker who has renamed the file may expect an emptied cell to take a mark back. */
function notesOnOtherCopies(
  missing: readonly ComparedCell[], copy: string | undefined, {grades, reading}: Comparison,
): readonly string[] {
  if (missing.length === 0) return [];
  const values = missing.map(cell => {
    const {file} = cell.given.findLast(earlier => earlier.file.copy !== copy)!;
    return {source: file.source, text: describeGiven(grades, cell, file.copy)};
  });
  if (reading?.removeMissing === true) return naming('Taken back', values.map(({text}) => text));
  const lines = [...Map.groupBy(values, ({source}) => source)].map(([source, own]) =>
    `Another copy of this sheet (${source}) has changed ${counted(own.length, 'more cell')}: ${
      nameList(own.map(({text}) => text))}`);
  return [
    ...lines,
    'Those values stay. If they are a colleague\'s, there is nothing to do. Use --remove-missing ' +
      'only if all of them are your own, and you meant to remove them.',
  ];
}

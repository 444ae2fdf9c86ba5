/**
 * Finds the entries that the author of a sheet's file has seen in a cell.
 *
 * These are the entries in the row's key, with the changes that this file has given since.
 * Read next: sheet-edits.ts, whose changes replace only these versions.
 */
import type {CellName} from '../journal/acts';
import type {ClassGrades} from '../points/class-grades';
import {listLineage} from '../points/marks/entries';
import type {Entry} from '../points/marks/entries';
import type {FormerCell} from '../points/marks/former-marks';
import {wasWritten} from './row-key';
import type {RowKey, ShownEntry} from './row-key';
import type {EarlierCell} from './sheet-copies';
import {formatCell, listCellEntries, mainCell, showEntry} from './sheet-view';
import type {CellAddress} from './sheet-view';

export interface SeenCell extends CellAddress {
  readonly key: RowKey;
  /** The cell's value in the file. */
  readonly value?: string;
}

/** @param given the cells of this row that the file has given, the oldest first. */
export function listSeenEntries(
  grades: ClassGrades, address: SeenCell, given: readonly EarlierCell[],
): readonly ShownEntry[] {
  const {subject, key} = address;
  const cell = mainCell(address.cell);
  const written = key.shownByCell.get(cell) ?? [];
  const ids = [
    ...key.namesEntries ? written.flatMap(({seen}) => seen) : recoverIds(grades, address, given),
    ...given.flatMap(({versions = []}) => versions),
  ];
  const inCell = new Set(listCellEntries(grades, address)
    .flatMap(({history}) => history.flatMap(listLineage)));
  const known = grades.entries.asSeen(subject, ids.filter(id => inCell.has(id)));
  const knownIds = known.flatMap(({history}) => history.flatMap(listLineage));
  // The key also describes the versions that were undone, or that this clone does not have yet.
  const absent = written.filter(({seen}) => seen.some(id => !knownIds.includes(id)));
  const present = known.filter(entry => !absent.some(({seen}) => seen.includes(entry.seen[0]!)));
  const isDoubtful = (entry: Entry): boolean => {
    if (!key.namesEntries) return wasDoubtful(entry, key);
    return written.some(shown => shown.isDoubtful && shown.seen.includes(entry.seen.at(-1)!));
  };
  return [...absent, ...present.map(entry => showEntry(entry, isDoubtful(entry)))];
}

/** A key of format 1 flags a whole cell, although only some of its comments may be in doubt. */
function wasDoubtful({act, kind, rivals, parts}: Entry, {checksum}: RowKey): boolean {
  if (act.type === 'edit') return false;
  if (kind !== 'comment' || rivals.length > 0) return true;
  return parts.some(({basis}) => (basis?.checksum ?? checksum) !== checksum);
}

/** A key of format 1 has only the hashes of its cells, and a row that was typed in has no key. */
function recoverIds(
  grades: ClassGrades, address: SeenCell, given: readonly EarlierCell[],
): readonly string[] {
  const {cell, key, value} = address;
  if (cell === 'rubric') return [];
  const found = key.subject === '' ? undefined : findFormerIds(grades, {...address, cell}, given);
  // Otherwise the author has seen at least the entries that the cell spells out.
  return found ?? listCellEntries(grades, address)
    .filter(entry => `\n${value}\n`.includes(`\n${formatCell(cell, [entry])}\n`))
    .flatMap(({seen}) => seen);
}

function findFormerIds(
  grades: ClassGrades, address: SeenCell & {readonly cell: CellName}, given: readonly EarlierCell[],
): readonly string[] | undefined {
  const main = mainCell(address.cell);
  const cells: readonly CellName[] = main === 'adjustment' ? [main, 'reason'] : [main];
  const histories = cells.map(cell => grades.entries.formerCells({...address, cell}));
  const times = ['', ...histories.flat().map(({act}) => act.at).sort()];
  const stateAt = (time: string, n: number): FormerCell | undefined =>
    histories[n]!.findLast(({act}) => act.at <= time);
  const fits = (time: string, n: number): boolean => {
    const {value = ''} = stateAt(time, n) ?? {};
    const own = given.findLast(({cell, act}) => cell === cells[n] && act.type === 'mark');
    return own === undefined ? wasWritten(address.key, cells[n]!, value) : own.value === value;
  };
  const time = times.findLast(at => cells.every((_, n) => fits(at, n))) ??
    times.findLast(at => fits(at, 0));
  if (time === undefined) return undefined;
  if (!address.key.doubtful.map(mainCell).includes(main)) {
    return cells.flatMap((_, n) => stateAt(time, n)?.versions ?? []);
  }
  // The column "to settle" has also shown the other side of a dispute.
  return listCellEntries(grades, address)
    .flatMap(({history}) => history)
    .filter(({act}) => act.type !== 'edit' && act.at <= time)
    .map(({id}) => id);
}

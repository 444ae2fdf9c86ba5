/**
 * Turns the changed cells of a marking sheet, and its rows with "keep", into changes of entries.
 *
 * Promises: a change replaces only the versions that the file's author has seen.
 * Read next: seen-entries.ts; changes.ts; commands/course/course-mark.ts.
 */
import type {CellName} from '../journal/acts';
import type {Content, GivenCell} from '../journal/edits';
import {earnedPoints} from '../../grade/model/grade';
import type {ClassGrades} from '../points/class-grades';
import {addUp} from '../points/marks/entries';
import type {Entry} from '../points/marks/entries';
import {findNamedLines} from '../points/marks/staff-text';
import {Changes} from './changes';
import {placeComments} from './comment-anchors';
import type {MarkedCode} from './comment-anchors';
import type {ComparedSheet} from './compare-sheet';
import {formatLatePenalty} from './mark-basis';
import type {SeenWork} from './mark-basis';
import {describeSubject, quoteValue} from './marking-words';
import type {SheetRow} from './read-sheet';
import {wasWritten} from './row-key';
import type {ShownEntry} from './row-key';
import {listSeenEntries} from './seen-entries';
import type {SeenCell} from './seen-entries';
import {KEEP} from './sheet-cells';
import {compareComments, pairComments} from './sheet-comments';
import {isCurrentValue, listCommentsOfCopies} from './sheet-copies';
import type {ComparedCell, EarlierCell} from './sheet-copies';
import {countingChecksum} from './sheet-students';
import {mainCell, showEntry, toEntryAddress} from './sheet-view';
import type {CellAddress} from './sheet-view';

export class SheetEdits {
  readonly changes: Changes;
  readonly cells: GivenCell[] = [];
  readonly confirmed: Entry[] = [];
  readonly warnings: string[] = [];

  constructor(
    private readonly compared: ComparedSheet, private readonly grades: ClassGrades,
    private readonly readFiles: MarkedCode['readFiles'],
  ) {
    this.changes = new Changes(grades);
    const {changed, repeated, sheet} = compared;
    const cellsBySubject = Map.groupBy([...changed, ...repeated], ({subject}) => subject);
    for (const row of cellsBySubject.values()) {
      for (const cells of Map.groupBy(row, ({cell}) => mainCell(cell)).values()) this.give(cells);
    }
    for (const row of sheet.kept) this.keep(row);
  }

  /** @param cells one cell, or an adjustment and its reason. */
  private give(cells: readonly ComparedCell[]): void {
    const first = cells[0]!;
    const shown = this.listSeen(first);
    const seen = shown.flatMap(entry => entry.seen);
    const edited = cells.filter(cell => !this.compared.repeated.includes(cell));
    const made = first.cell === 'comment' ? edited.flatMap(cell => this.editComments(cell, shown))
      : this.editPoints(cells, edited, seen);
    const versions = [...seen, ...made];
    for (const own of cells) {
      const {cell, value} = own;
      this.record(own, {cell, value, versions, ...!edited.includes(own) && {isRepeat: true}});
    }
  }

  /** Returns the ids of the new versions. */
  private editPoints(
    cells: readonly ComparedCell[], edited: readonly ComparedCell[], seen: readonly string[],
  ): readonly string[] {
    const first = cells[0]!;
    const target = {...toEntryAddress(first), seen};
    const {parts = [], seen: standing = []} = first.entries[0] ?? {};
    const isRepeat = edited.length === 0;
    const isCorrected = !cells.every(isCurrentValue) && seen.some(id => !standing.includes(id));
    if (isRepeat && (!isCorrected || this.compared.isOnlyRepeated)) return [];

    const onTop = parts.filter(({isAdded, id, replaces = []}) =>
      isAdded && ![id, ...replaces].some(own => seen.includes(own)));
    if (onTop.length > 0) {
      this.warn(first, `the ${addUp(onTop).points} from course adjust still counts on top, ` +
        'because the sheet did not show it');
    }
    // Without the versions that the sheet showed, only the file knows the untouched cell's value.
    const isUnknown = seen.some(id => !this.wasRecorded(first, id));
    const stated = isUnknown || isRepeat ? this.compared.sheet.cells : [];
    const read = (name: CellName): string | undefined => [...edited, ...stated]
      .find(({subject, cell}) => subject === first.subject && cell === name)?.value;
    const others = parts.filter(part => !onTop.includes(part));
    const today: Content = others.length === 0 ? {text: ''} : addUp(others);
    const number = read(mainCell(first.cell)) ?? String(today.points ?? '');
    if (isUnknown && !isRepeat && target.kind === 'adjustment' && edited.length === 1) {
      this.warn(first, 'this clone lacks the adjustment that the sheet showed, so both its ' +
        'points and its reason come from the sheet');
    }
    const isEmptiedMark = target.kind === 'column' && number === '';
    if (isEmptiedMark && !isRepeat && today.text !== '') {
      this.warn(first, `the mark's reason ${quoteValue({text: today.text})} was removed with it`);
    }
    const reason = target.kind === 'column' ? undefined : read('reason');
    const content = {
      points: number === '' ? undefined : Number(number),
      text: isEmptiedMark ? '' : reason ?? today.text,
      ...isRepeat && {isRepeat},
    };
    return [this.changes.set(target, content, this.findWork(first)).id];
  }

  /** Returns the ids of the new versions, and of the comments that came with a renamed file. */
  private editComments(cell: ComparedCell, shown: readonly ShownEntry[]): readonly string[] {
    const address = toEntryAddress(cell);
    const foreign = listCommentsOfCopies(cell, this.compared.copy, shown);
    const candidates = foreign.map(({id, text}) => showEntry({seen: [id], text}));
    const {missing, typed} = compareComments(cell.value, [...shown, ...candidates]);
    const inherited = foreign.filter((_, n) => !missing.includes(candidates[n]!));
    for (const old of inherited.filter(({text}) => cell.entries.every(own => own.text !== text))) {
      this.warn(cell, `${quoteValue(old)} was given before, and somebody has changed it since. ` +
        'To bring it back, write a new sheet');
    }

    const replaced = inherited.flatMap(({replaces = []}) => replaces);
    const gone = shown
      .filter(entry => missing.includes(entry) && !replaced.includes(entry.seen[0]!))
      .map(({seen}) => ({seen, text: this.grades.entries.asSeen(cell.subject, seen)[0]?.text}));
    const comments = typed.flatMap(text => this.readComments(cell, text));
    const made = pairComments(comments, gone).map(({content, seen}) =>
      this.changes.set({...address, seen}, content, this.findWork(cell)));
    return [...inherited, ...made].map(({id}) => id);
  }

  private readComments(row: SheetRow, text: string): readonly Content[] {
    const student = this.changes.studentByPerson.get(row.subject);
    if (student === undefined) {
      if (findNamedLines(text).length > 0) {
        this.warn(row, 'a comment on a mistake stands at no line, because everybody\'s code ' +
          'differs');
      }
      return [{text}];
    }
    const currentChecksum = countingChecksum(student.grade, row.lab);
    const checksum = row.key.checksum || currentChecksum;
    const comments = placeComments(text, {checksum, currentChecksum, readFiles: this.readFiles});
    for (const warning of comments.flatMap(({warnings}) => warnings)) {
      this.warn(row, `${warning}. The comment is shown, but not at that line`);
    }
    return comments;
  }

  /** Confirms the entries that the row showed under "to settle", except those that were edited. */
  private keep(row: SheetRow): void {
    const {subject, key} = row;
    const {changes, grades: {entries}} = this;
    const replaced = changes.list
      .filter(change => entries.findSubjects(change).includes(subject))
      .flatMap(({replaces = []}) => replaces);
    // A renamed file repeats its "keep", which must not bring back a mark that has changed since.
    const keeps = this.compared.earlierKeeps.filter(earlier => earlier.subject === subject);
    const doubtful = [...new Set(key.doubtful.map(mainCell))]
      .flatMap(cell => this.listSeen({...row, cell: cell as CellAddress['cell']}, keeps))
      .filter(({seen, isDoubtful}) => isDoubtful && !replaced.includes(seen[0]!));
    const versions: string[] = [];
    for (const {seen} of doubtful) {
      if (entries.versions(subject, seen).length < seen.length) {
        this.warn(row, `"${KEEP}" skips a mark that was undone, or that this clone lacks`);
        continue;
      }
      const entry = entries.asSeen(subject, seen)[0]!;
      versions.push(changes.keep({...entry, lab: row.lab}, this.findWork(row)).id);
      this.confirmed.push(entry);
    }
    if (versions.length > 0) this.record(row, {cell: KEEP, value: KEEP, versions});
  }

  /** True also for a version that was undone, until `compact` drops it. */
  private wasRecorded({subject}: SheetRow, id: string): boolean {
    return this.grades.entries.find(subject, id) !== undefined || this.grades.listHistory()
      .some(act => act.type === 'edit' && act.changes.some(change => change.id === id));
  }

  private listSeen(cell: SeenCell, others: readonly EarlierCell[] = []): readonly ShownEntry[] {
    const own = this.compared.seenBySubject.get(cell.subject) ?? [];
    return listSeenEntries(this.grades, cell, [...own, ...others]);
  }

  /** A sheet shows the work as it was when it was written. A row without a key shows none. */
  private findWork({subject, lab, key}: SheetRow): SeenWork {
    const student = this.changes.studentByPerson.get(subject);
    if (student === undefined || key.subject === '') return {};
    const points = String(earnedPoints(student.grade, lab) ?? '');
    const hasSamePenalty = !key.hashByCell.has('late') ||
      wasWritten(key, 'late', formatLatePenalty(student.grade, lab));
    const showsCurrentPoints = hasSamePenalty && wasWritten(key, 'tests', points);
    return {checksum: key.checksum, showsCurrentPoints};
  }

  private record({subject, lab}: SheetRow, cell: GivenCell): void {
    this.cells.push({...this.changes.referTo(subject, lab), ...cell});
  }

  private warn({row, subject}: SheetRow, text: string): void {
    this.warnings.push(`Row ${row} (${describeSubject(this.grades, subject)}): ${text}.`);
  }
}

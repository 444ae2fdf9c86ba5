/**
 * Finds the student or the mistake that a row of a marking sheet belongs to.
 *
 * The row's key decides, because a spreadsheet may change an id. The visible cells serve as a
 * check, and for rows that somebody has added by hand.
 * Read next: read-sheet.ts.
 */
import {computedOnce} from '../../system/computed-once';
import {areSimilarIds} from '../inputs/lists/saved-ids';
import {classResolver, quoteCell} from '../people/resolver';
import type {Cell} from '../people/resolver';
import type {ClassGrades} from '../points/class-grades';
import type {Subject} from '../points/marks/entries';
import {subjectToken} from './row-key';
import type {RowKey} from './row-key';
import {listSheetMistakes} from './sheet-mistakes';
import {listIdentities, listSheetStudents} from './sheet-students';
import type {SheetStudent} from './sheet-students';

/** The cells that tell a reader whose row this is. */
export interface VisibleNames {
  readonly id: string;
  readonly name: string;
  readonly submission: string;
}

export class RowSubjects {
  readonly studentByPerson: ReadonlyMap<Subject, SheetStudent>;
  private readonly mistakes: readonly string[];
  private readonly subjectByToken = new Map<string, Subject>();
  private readonly resolver = computedOnce(() => classResolver(this.grades.people));
  private readonly lab: number;

  constructor(private readonly grades: ClassGrades, {lab, sheet}: Pick<RowKey, 'lab' | 'sheet'>) {
    this.lab = lab;
    const students = listSheetStudents(grades);
    this.studentByPerson = new Map(students.map(student => [student.person, student]));
    this.mistakes = listSheetMistakes(grades, lab).map(({id}) => id);
    for (const id of this.mistakes) this.subjectByToken.set(subjectToken('mistake', sheet, id), id);
    // A student's present identity wins over another student's former one.
    const former = students.flatMap(student =>
      listIdentities(student).map(identity => [identity, student] as const));
    const present = students.map(student => [listIdentities(student)[0]!, student] as const);
    for (const [identity, {person}] of [...former, ...present]) {
      this.subjectByToken.set(subjectToken('student', sheet, identity), person);
    }
  }

  /** An anonymous submission may have been a group's. The result is empty if nobody fits. */
  findByKey({subject: token, sheet, checksum}: RowKey, visible: VisibleNames): readonly Subject[] {
    const known = this.subjectByToken.get(token);
    if (known !== undefined) return [known];
    // A mistake that a regrade has removed may come back with a later submission.
    if (subjectToken('mistake', sheet, visible.id) === token) return [visible.id];
    if (!this.grades.people.anonymity.hasHidden(visible.submission)) return [];
    return this.grades.people.find({submission: visible.submission, checksum})
      .filter(person => this.studentByPerson.has(person));
  }

  findByNames({id, name}: VisibleNames): readonly Subject[] {
    if (this.mistakes.includes(id)) return [id];
    const {people} =
      this.resolver().resolve(namingCell({id, name}), {lab: this.lab, acceptsShortForms: true});
    return people.length === 1 && this.studentByPerson.has(people[0]!) ? people : [];
  }

  /** True for a row such as "Max", which may be a student's or hold the highest marks. */
  hasOnlyShortName({id, name}: VisibleNames): boolean {
    const cell = namingCell({id, name});
    return /\p{L}/u.test(cell.word) && this.resolver().resolve(cell).kind === 'nobody';
  }

  /** Describes a cell that shows somebody else, as it does after only some columns were sorted. */
  describeStranger(subject: Subject, {id, name, submission}: VisibleNames): string | undefined {
    if (id !== subject && this.mistakes.includes(id)) {
      return `${quoteCell({word: id, column: 'id'})} is that of a mistake`;
    }
    const {person} = this.studentByPerson.get(subject) ?? {};
    const shown: readonly Cell[] = id === '' && name === ''
      ? [{word: submission, column: 'submission'}]
      : [{word: id, column: 'id'}, {word: name, column: 'name'}];
    // The sheet may be older than a corrected id, or a spreadsheet may have changed it.
    const ownIds = person === undefined ? [subject as string] : person.ids;
    const cells = shown.filter(({word}) => !ownIds.some(own => areSimilarIds(own, word)));
    const stranger = this.resolver().findStranger(cells, person === undefined ? [] : [person]);
    return stranger && this.resolver().describe(stranger);
  }
}

function namingCell({id, name}: Pick<VisibleNames, 'id' | 'name'>): Cell {
  return id === '' ? {word: name, column: 'name'} : {word: id, column: 'id'};
}

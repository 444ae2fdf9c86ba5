/**
 * One lab of a course as its markers see it: the students and mistakes, each with a key.
 *
 * Promises: while the lab has anonymous submissions, no label tells who is behind one, and students
 * without a submission are left out.
 * Read next: page-entries.ts; lab-marking.ts.
 */
import {findLab} from '../../../scenario/labs';
import type {GradedTexts} from '../../../runner/submission/checksum';
import {computedOnce} from '../../../system/computed-once';
import type {Place} from '../../journal/edits';
import {oneLine} from '../../model/plain-text';
import {worthOf} from '../../../grade/model/policy';
import {studentLabel} from '../../people/student-label';
import type {ClassGrades} from '../../points/class-grades';
import {RUBRIC} from '../../points/marks/entries';
import type {Subject} from '../../points/marks/entries';
import {findMistakes} from '../../points/own-mistakes';
import {digestOfFile, isInPlace} from '../../points/marks/staff-comments';
import {gradeForStaff, isAnonymous, listClassRows} from '../../reports/anonymous-view';
import {fileNamesOf} from '../../reports/html/file-names';
import {describeSubject} from '../marking-words';
import {subjectToken} from '../row-key';
import {columnOfCell, listColumnsOfLab} from '../sheet-cells';
import {
  countingChecksum, listIdentities, listMembers, listSheetStudents, nameSubmission,
} from '../sheet-students';
import type {SheetStudent} from '../sheet-students';
import {RUBRIC_KEY} from './protocol';
import type {MarkedColumn, SubjectKey} from './protocol';

export interface MarkingSource {
  readonly grades: ClassGrades;
  /** A whole lab. Its parts, such as 7a and 7b, share their marks. */
  readonly lab: number;
  readFiles(checksum: string): GradedTexts | undefined;
  /** Removes forgotten students from a text, as the journal does. */
  filterText?(text: string): string;
}

/** A student, a mistake or the rubric. */
export interface Owner {
  readonly key: SubjectKey;
  readonly label: string;
  readonly subject: Subject;
  /** Only a student has this. */
  readonly student?: SheetStudent;
  /** The submission that counts. It is empty if there is none. */
  readonly checksum: string;
}

export interface StudentOwner extends Owner {
  readonly student: SheetStudent;
}

export const RUBRIC_OWNER: Owner =
  {key: RUBRIC_KEY, label: 'Rubric', subject: RUBRIC, checksum: ''};

export class MarkedLab {
  readonly grades: ClassGrades;
  readonly lab: number;
  readonly pointsMax: number;
  /** The lab's own columns come first. */
  readonly columns: readonly MarkedColumn[];
  readonly students = computedOnce(() => this.listStudents());
  readonly pagesByGrade = computedOnce(() => {
    const {grades} = this.grades;
    const names = fileNamesOf(grades.map(({submission}) => submission));
    return new Map(grades.map((grade, position) => [grade, names[position]!]));
  });
  private readonly filesByChecksum = new Map<string, GradedTexts | undefined>();

  constructor(readonly source: MarkingSource) {
    const {policy} = source.grades.run;
    this.grades = source.grades;
    this.lab = source.lab;
    this.pointsMax = worthOf(policy, findLab(String(this.lab)));
    this.columns = listColumnsOfLab(policy, this.lab).flatMap(({cell, title, pointsMax, lab}) => {
      const name = columnOfCell(cell);
      if (name === undefined) return [];
      return {name, title: oneLine(title), pointsMax: pointsMax!, isShared: lab === undefined};
    }).sort((a, b) => Number(a.isShared) - Number(b.isShared));
  }

  find(key: SubjectKey): Owner | undefined {
    if (key === RUBRIC_KEY) return RUBRIC_OWNER;
    if (key.startsWith(`${this.lab}/`)) {
      return this.isMistake(key) ? this.ownerOfMistake(key) : undefined;
    }
    // A student's present identity wins over another student's former one.
    const student = this.students().find(own => makeKey(listIdentities(own)[0]!) === key) ??
      this.students().find(own => listIdentities(own).map(makeKey).includes(key));
    return student && this.ownerOfStudent(student);
  }

  ownerOfMistake(id: string): Owner {
    return {key: id, subject: id, label: describeSubject(this.grades, id), checksum: ''};
  }

  ownerOfStudent(student: SheetStudent): StudentOwner {
    const label =
      isAnonymous(student.grade) ? this.labelAnonymous(student) : this.labelNamed(student);
    return {
      key: makeKey(listIdentities(student)[0]!),
      label: oneLine(label),
      subject: student.person,
      student,
      checksum: countingChecksum(student.grade, this.lab),
    };
  }

  listPartners({student}: Owner): readonly StudentOwner[] {
    if (student === undefined) return [];
    const members = listMembers(this.grades, student, this.lab);
    return this.students()
      .filter(({person}) => person !== student.person && members.includes(person))
      .map(partner => this.ownerOfStudent(partner));
  }

  readonly readFiles = (checksum: string): GradedTexts | undefined => {
    if (!this.filesByChecksum.has(checksum)) {
      this.filesByChecksum.set(checksum, this.source.readFiles(checksum));
    }
    return this.filesByChecksum.get(checksum);
  };

  isInPlace(owner: Owner, place: Place): boolean {
    return isInPlace(place, owner.checksum, checksum => {
      const bytes = this.readFiles(checksum)?.get(place.file);
      return bytes && digestOfFile(bytes);
    });
  }

  hasHandedIn({grade}: SheetStudent): boolean {
    const {handIns} = this.grades.standingOf(grade);
    return handIns.some(({assignment}) => assignment.includes(this.lab)) ||
      grade.labs.some(({lab}) => lab === this.lab);
  }

  private listStudents(): readonly SheetStudent[] {
    const rows = listClassRows(this.grades);
    return listSheetStudents(this.grades).filter(({grade}) => rows.hasRow(grade, this.lab));
  }

  private labelNamed(student: SheetStudent): string {
    return studentLabel(student.person, [nameSubmission(this.grades, student, this.lab) ?? '']);
  }

  private labelAnonymous(student: SheetStudent): string {
    const members = listMembers(this.grades, student, this.lab);
    const name = student.names[0]!;
    return members.length < 2 ? name : `${name}, member ${members.indexOf(student.person) + 1}`;
  }

  private isMistake(id: string): boolean {
    if (this.grades.entries.all(id).length > 0) return true;
    return this.grades.grades.map(gradeForStaff).some(({labs}) => labs.some(graded =>
      graded.lab === this.lab && findMistakes(graded).some(made => made.id === id)));
  }
}

/** Browsers keep their drafts under these keys, so they must not change between releases. */
function makeKey(identity: string): SubjectKey {
  return subjectToken('student', 'page', identity);
}

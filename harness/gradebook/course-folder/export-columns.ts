/**
 * Applies the columns `Role` and `Sections` of an exported class list.
 *
 * Kits up to 0.9.0 ignored both, so a course may have grades that rest on that.
 * Promises: a listed person with a grade stays in the class. A student with graded work keeps a
 * tutor group from another list, if that group has dates of its own.
 * Read next: class-list.ts; people/sections.ts, which keeps the dates of graded labs.
 */
import fs from 'node:fs';
import {countOf} from '../../feedback/report/markup';
import {computedOnce} from '../../system/computed-once';
import type {Table} from '../inputs/lists/table';
import {ROSTER_TITLES, titleKey} from '../inputs/lists/titles';
import {namedStudents} from '../journal/acts';
import {HandIns} from '../journal/hand-ins';
import type {Member} from '../journal/journal';
import {classListsIn} from '../journal/telling-runs';
import {isInSection} from '../people/listed-sections';
import type {Person} from '../people/register';
import {SECTIONS} from '../people/rosters/roster';
import {wholeClassGrades} from '../points/class-grades';
import type {ClassGrades} from '../points/class-grades';

/** Gradescope has the first three. Any other role, such as "Auditor", is a student's. */
const STAFF_ROLES = ['Instructor', 'TA', 'Reader', 'Teacher', 'Teaching Assistant'].map(titleKey);

export function isStaffRow(table: Table, row: number): boolean {
  return STAFF_ROLES.includes(titleKey(table.cell(row, table.columnOf('Role'))));
}

/** Returns each row's tutor groups from `Sections`, or nothing if that column does not count. */
export function readExportedSections(table: Table): readonly string[] {
  const isExport = table.columnOf('SID', 'OrgDefinedId', 'End-of-Line Indicator') >= 0;
  const other = table.columnOf(...ROSTER_TITLES.section);
  if (!isExport || table.rows.some((_, row) => table.cell(row, other) !== '')) return [];
  const column = table.columnOf('Sections');
  const cells = table.rows.map((_, row) => table.cell(row, column).normalize('NFC'));
  const wholeCells = new Set(cells.filter(cell => cell !== ''));
  return cells.map(cell => {
    // A comma may be part of one name, as in "Tuesday, 10:00". listGroupsIn reads "A,B",
    // and also "A, B, and C".
    if (cell.includes(', and ')) return cell;
    const parts = cell.split(/ *, +/);
    return parts.some(part => wholeCells.has(part)) ? parts.join(SECTIONS) : cell;
  });
}

/** The people of a course's last recorded class list. The journal is read on the first question. */
export class RecordedClass {
  private readonly grades = computedOnce(() => readGrades(this.journalFile));

  constructor(private readonly journalFile: string | undefined) {}

  /** The 0 for a missing submission is no such grade. */
  hasGrade(member: Member): boolean {
    const person = this.find(member);
    if (person === undefined) return false;
    const {gradeOf, standingOf, acts, people} = this.grades()!;
    const grade = gradeOf(person);
    if (grade === undefined) return false;
    if (standingOf(grade).handIns.length > 0 || grade.total > 0) return true;
    return acts.flatMap(namedStudents).some(who => people.find(who).includes(person));
  }

  /** True if the student would lose a dated group that graded work has from another list. */
  hasOtherTutorGroup(member: Member): boolean {
    const person = this.find(member);
    if (person === undefined || !this.hasGrade(member)) return false;
    const {sections = {}} = this.grades()!.run.policy;
    return Object.entries(sections).some(([name, {labs}]) =>
      this.isIn(person, name) && !this.isIn(member, name) &&
      !this.wasListedIn(name, person, Object.keys(labs).map(Number)));
  }

  /** True if the class list has the person in the group, and had when those labs were graded. */
  private wasListedIn(section: string, person: Person, labs: readonly number[]): boolean {
    const {people} = this.grades()!;
    const lists = classListsIn(people.runs);
    const listsThen = people.standingOf(person)!.handIns
      .filter(({asked}) => asked.some(lab => labs.includes(lab)))
      .map(handIn => lists.findLast(({at = ''}) => at <= (handIn.at ?? '')));
    return [...listsThen, lists.at(-1)].every(list => list?.members.some(listed =>
      this.isIn(listed, section) && people.behind(listed, list).includes(person)));
  }

  private isIn({student}: Member | Person, section: string): boolean {
    return isInSection(student, section, this.grades()!.run.policy);
  }

  /** Results that a new course takes over have no class list yet, so anybody in them counts. */
  private find({name, student, accounts = []}: Member): Person | undefined {
    const people = this.grades()?.people;
    if (people === undefined) return undefined;
    const named = [
      ...people.find({submission: name, ...student === undefined ? {} : {student}}),
      ...accounts.flatMap(id => people.find({submission: id, student: {id}})),
    ];
    return named.find(person => people.listed.size === 0 || people.listed.has(person));
  }
}

function readGrades(journalFile: string | undefined): ClassGrades | undefined {
  if (journalFile === undefined || !fs.existsSync(journalFile)) return undefined;
  const handIns = new HandIns();
  handIns.read(journalFile);
  handIns.dropSamples();
  return handIns.runs.length === 0 ? undefined : wholeClassGrades(handIns);
}

export interface ExportLine {
  readonly member: Member;
  readonly isStaff: boolean;
  readonly hasExportedSection: boolean;
}

interface ExportedClass {
  readonly members: readonly Member[];
  readonly staff: readonly Member[];
  readonly exportNotes: readonly string[];
}

/** The notes name nobody, because a report may outlast a forgotten student. */
export function applyExportColumns(
  lines: readonly ExportLine[], recorded: RecordedClass,
): ExportedClass {
  const kept = lines.filter(({member, isStaff}) => !isStaff || recorded.hasGrade(member));
  const regrouped = new Set(kept.filter(({member, hasExportedSection}) =>
    hasExportedSection && recorded.hasOtherTutorGroup(member)));
  const note = (count: number, words: readonly [string, string], rest: string): string[] =>
    (count === 0 ? [] : [`students.csv: ${countOf(count, ...words)} ${rest}`]);
  return {
    members: kept.map(line => (regrouped.has(line) ? withoutSection(line.member) : line.member)),
    staff: lines.filter(line => !kept.includes(line)).map(({member}) => member),
    exportNotes: [
      ...note(lines.length - kept.length, ['member of staff is', 'members of staff are'],
        'left out. To grade one, change their "Role" to Student'),
      ...note(kept.filter(({isStaff}) => isStaff).length,
        ['member of staff has a grade, and stays', 'members of staff have grades, and stay'],
        'in the class. To remove one, delete their line'),
      ...note(regrouped.size, ['student keeps', 'students keep'], 'the tutor group of an ' +
        'earlier list. To use the column "Sections" for everybody, call it "section"'),
    ],
  };
}

function withoutSection(member: Member): Member {
  const {section: _section, ...student} = member.student!;
  return {...member, student};
}

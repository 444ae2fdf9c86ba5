/**
 * The marks that the reports have put into gradebooks so far, as the journal has them.
 *
 * Promises: it writes nothing itself. A mark that the journal has makes no new line.
 * Read next: journal/given.ts; reports.ts, which records the lines; ./formats/upload.ts.
 */
import crypto from 'node:crypto';
import {findAskedLabs, makeGivenLines, readGivenLines, sortGiven} from '../journal/given';
import type {GivenEntry, GivenLine} from '../journal/given';
import {journalFile} from '../journal/journal';
import type {Student} from '../../grade/model/grade';
import {referToPerson} from '../people/find-student';
import {ForgottenFilter} from '../people/forgotten-filter';
import type {Person} from '../people/register';
import type {ClassGrades} from '../points/class-grades';
import {CanvasLabs, findChangedAt} from './formats/canvas-labs';
import type {GivenMarks, MarkOwner, ReportContext} from './formats/report-maker';
import {listGivenUpgrades, readFormerMemory} from './former-memory';

type Imported = NonNullable<GivenEntry['imported']>;

interface NewEntry extends GivenEntry {
  readonly marks: string[];
  imported?: Imported;
}

export class ReportMemory implements GivenMarks {
  readonly canvasLabs: CanvasLabs;
  private readonly lines: GivenLine[];
  private readonly upgrades: GivenLine[];
  private readonly given: Set<string>;
  private readonly formerHashes: ReadonlySet<string>;
  private readonly newEntries = new Map<Person | readonly Person[], NewEntry>();
  private readonly newColumns: string[] = [];
  private readonly uploadLabs: readonly number[];
  private forgotten: ForgottenFilter | undefined;

  constructor(
    private readonly outFolder: string, private readonly grades: ClassGrades,
    {course, labsRequest, uploadLabs = []}:
      Pick<ReportContext, 'course' | 'labsRequest' | 'uploadLabs'>,
  ) {
    this.uploadLabs = uploadLabs;
    // The grades of a merge may come from the journals of other folders alone.
    const stored =
      course === undefined ? readGivenLines(journalFile(outFolder)) : grades.journal?.given ?? [];
    this.upgrades = [...listGivenUpgrades(outFolder, stored, grades)];
    this.lines = [...sortGiven([...stored, ...this.upgrades])];
    this.given = new Set(this.lines.flatMap(({students = [], columns = []}) =>
      [...columns, ...students.flatMap(listKeys)]));
    // After a `forget`, the journal takes only those of the file's hashes that meet a student.
    this.formerHashes = new Set([
      ...this.lines.flatMap(({formerHashes = []}) => formerHashes), ...readFormerMemory(outFolder),
    ]);
    this.canvasLabs = new CanvasLabs(this.lines, labsRequest, findChangedAt(grades));
  }

  hasGiven(mark: string, owner?: MarkOwner): boolean {
    if (this.given.has(mark)) return true;
    if (this.formerHashes.size === 0 || !this.formerHashes.has(hashMark(mark))) return false;
    // With its student, the mark outlasts the forgetting of another one.
    if (owner !== undefined) this.noteMark(mark, owner);
    return true;
  }

  noteMark(mark: string, owner: MarkOwner): void {
    if (this.isNew(mark)) this.findEntry(owner).marks.push(mark);
  }

  noteColumn(column: string): void {
    if (this.isNew(column)) this.newColumns.push(column);
  }

  noteImported(owner: MarkOwner): void {
    const {email, id} = owner.student;
    const imported = {...email !== undefined && {email}, ...id !== undefined && {id}};
    if (this.isNew(keyOfRow(imported))) this.findEntry(owner).imported = imported;
  }

  /** A row replaces the earlier ones that have its e-mail or its id. */
  listImported(): readonly Student[] {
    const seen = new Set<string>();
    const rows = this.lines.toReversed().flatMap(({students = []}) => {
      const ofLine = students.flatMap(({imported}) => imported ?? [])
        .map(row => this.withTodaysAddress(row));
      const newest = ofLine.filter(row => !listImportKeys(row).some(key => seen.has(key)));
      for (const key of ofLine.flatMap(listImportKeys)) seen.add(key);
      return newest;
    });
    return rows.toSorted((a, b) => (keyOfRow(a) < keyOfRow(b) ? -1 : 1));
  }

  /** Her marks in Moodle stay with her account when its e-mail changes. */
  private withTodaysAddress(row: Imported): Imported {
    const [person] = this.grades.people.find({student: row, submission: ''});
    const {moodleId, email} = person?.student ?? {};
    return moodleId === undefined || email === undefined ? row : {...row, email};
  }

  isForgotten(student: Student): boolean {
    this.forgotten ??= new ForgottenFilter([journalFile(this.outFolder)]);
    return this.forgotten.filterList([{name: '', student}]).length === 0;
  }

  /** Returns the lines that the journal lacks. The caller records them. */
  takeLines(): readonly GivenLine[] {
    const {uploadLabs} = this;
    const askedLabs = findAskedLabs(this.lines, this.grades.acts) ?? [];
    const hasOtherLabs = String(uploadLabs) !== String(askedLabs);
    const given = {
      students: [...this.newEntries.values()], columns: this.newColumns.splice(0),
      ...this.canvasLabs.takeNews(), ...hasOtherLabs && {uploadLabs},
    };
    this.newEntries.clear();
    const lines = makeGivenLines(given, [...this.lines, ...this.grades.acts, this.grades.run]);
    this.lines.push(...lines);
    return [...this.upgrades.splice(0), ...lines];
  }

  private isNew(key: string): boolean {
    if (this.given.has(key)) return false;
    this.given.add(key);
    return true;
  }

  private findEntry({grade, student, lab}: MarkOwner): NewEntry {
    const {people} = this.grades;
    const members = this.grades.peopleOf(grade);
    const named = members.length > 1 ? people.find({student, submission: ''}) : members;
    const person = members.find(member => named.includes(member));
    const entry = this.newEntries.get(person ?? members) ?? {
      who: (person ? [person] : members).map(member => referToPerson(member, people, lab)),
      marks: [],
    };
    this.newEntries.set(person ?? members, entry);
    return entry;
  }
}

/** Moodle finds a row's student by her e-mail or by her id. */
export function listImportKeys({email, id}: Student): readonly string[] {
  return [email?.toLowerCase(), id].filter(key => key !== undefined);
}

function listKeys({marks = [], imported}: GivenEntry): readonly string[] {
  return imported === undefined ? marks : [...marks, keyOfRow(imported)];
}

function keyOfRow({email, id}: Imported): string {
  return JSON.stringify([email, id]);
}

function hashMark(mark: string): string {
  return crypto.hash('sha256', mark, 'base64').slice(0, 8);
}

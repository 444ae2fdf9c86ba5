/**
 * Who is who: an instructor's list of students, matched to submissions by the names of their files.
 *
 * Columns: `file` or `submission`, and any of `id`, `name`, `email`, `section`, `submitted_at`,
 * `submitted_at_5` for lab 5 alone, and `excused` for labs that do not count, or what people call
 * them. Several students with one file are a group.
 * A student without a file handed in nothing, unless a platform names them with a submission.
 * Promises: a mistake in the list is reported with its line; a column that is not used is named;
 * nobody is matched by guess.
 * Read next: inputs/lists/titles.ts, for the columns' names; platform-export.ts, for exports.
 */
import {definedFields} from '../../../host/json';
import {allLabs} from '../../../scenario/labs';
import type {TimeColumn} from '../../inputs/lists/date-order';
import {readGivenFile} from '../../inputs/lists/given-file';
import {ListMistake} from '../../inputs/lists/list-mistake';
import {readMoments} from '../../inputs/lists/moments';
import {
  areSimilarIds, EQUAL_IDS_ADVICE, isNumericId, SimilarIds,
} from '../../inputs/lists/saved-ids';
import {describeSplitIds, describeSplitLabs} from '../../inputs/lists/split-numbers';
import {Table} from '../../inputs/lists/table';
import {rosterColumn, titleKey} from '../../inputs/lists/titles';
import type {RosterColumn} from '../../inputs/lists/titles';
import {notesOnYears} from '../../inputs/lists/yearless-times';
import type {ListDueDates, YearlessTime} from '../../inputs/lists/yearless-times';
import {callNames} from '../../../grade/intake/class-folder';
import {isForeignArchive, stemOf} from '../../../grade/intake/open-file-tree';
import type {Submission} from '../../../grade/intake/submission';
import type {CourseClock} from '../../model/course-clock';
import {studentsOf} from '../../../grade/model/grade';
import type {Student} from '../../../grade/model/grade';
import {haveNoNameInCommon} from '../../model/name-keys';
import {mayHaveSameName} from '../id-history';
import {PLACEHOLDER} from '../identity-keys';
import {nameList} from '../name-list';
import {joinRosterForms, listOwnExcuses, listRosterForms, notesOnTwoTimes} from './member-lines';
import {notesOnSeveral, notesOnUnusedTimes} from './roster-notes';
import {notesOnRivalTimes, readTimeCells, submittedFrom} from './time-cells';
import type {Column} from './time-cells';

export interface Listed {
  readonly submissions: readonly Submission[];
  /** In the folder, but not in the list. */
  readonly unknown: readonly string[];
  /** In the list, but not in the folder. */
  readonly missing: readonly string[];
  /** The same without the endings of files, and with what the list says of them. */
  readonly absent: readonly Absent[];
  /** Lines on students who are in the folder under another name: that of another download. */
  readonly elsewhere: readonly Absent[];
  /** What an instructor should know of the list itself, a line each. */
  readonly notes: readonly string[];
  readonly timeColumns: readonly TimeColumn[];
  /** The caller checks these against the students' own deadlines, with `refuseDistantTimes`. */
  readonly yearless: readonly YearlessTime[];
  /** The unused lines, with their times. */
  readonly unused?: readonly Entry[];
}

export type Absent = Pick<Submission, 'name' | 'student' | 'students' | 'excused'>;

/** What a list says of one submission. */
type Entry = Absent & Pick<Submission, 'submittedAt' | 'submittedAtByLab'>;

interface Line {
  readonly number: number;
  readonly entry: Entry;
  /** True if the line has a placeholder such as '-' instead of a student. */
  readonly isPlaceholder: boolean;
}

/** Between the sections of one student. */
export const SECTIONS = '; ';

const ID_COLUMNS: readonly RosterColumn[] = ['id', 'file'];

/** The kit's own roster of missing times has this column, which is only for its reader. */
export const DOWNLOAD_TITLE = 'download';

const NOBODY = 'there is neither a file nor an id, an email or a name';

/**
 * @param clock by which times without an offset are told.
 * @param listDueDates is omitted by a caller that needs no times. Those without a year stay empty.
 * @throws ListMistake
 */
export function withRoster(
  download: readonly Submission[], roster: string, clock?: CourseClock,
  listDueDates?: ListDueDates,
): Listed {
  const forms = download.map(listRosterForms);
  const submissions = forms.flat();
  const table = readTable(roster);
  const {entries, notes, timeColumns, yearless} =
    new Roster(roster, table, clock).read(listDueDates);
  const entryOf = new Map(submissions.map(submission => [submission,
    callNames(submission).flatMap(name => entries.get(name) ?? [])[0]]));
  const used = new Set([...entryOf.values()]);
  const findRespelled = respelledEntries([...entries.values()], submissions, roster);
  const withLine = (submission: Submission): Submission => {
    // A list that names an archive is good for the folder that the same student hands in later.
    const entry = entryOf.get(submission) ?? [...entries.values()].find(one => !used.has(one) &&
      (stemOf(one.name) === submission.name || hasSameKey(one.student, submission.student))) ??
      findByStem(entries, submission) ?? findRespelled(submission, used);
    if (entry === undefined) return submission;
    used.add(entry);
    return withEntry(submission, entry);
  };
  const found = forms.map(own => own.map(withLine));
  const listed = download.map((submission, n) => joinRosterForms(submission, found[n]!));
  const omitted = download.filter((_, n) => found[n]!.every(form => forms[n]!.includes(form)));
  // A roster of times need not list the students whom it does not have to identify.
  const namesStudents = [...entries.values()].some(({student}) => student !== undefined);
  const unknown = omitted.filter(({student}) =>
    timeColumns.length === 0 || namesStudents && student?.canvasId === undefined);
  const without = [...entries.values()].filter(entry => !used.has(entry));
  // A line with only a time may be meant for a submission that seems left out, so it adds nobody.
  const mayMisspell = omitted.length > unknown.length;
  const ofStudents = without.filter(entry => !mayMisspell || !hasOnlyTime(entry));
  const isHere = presenceTest(listed);
  const about = ({name, student, students, excused}: Entry): Absent => ({
    name: stemOf(name), ...definedFields({student, students, excused}),
  });
  return {
    submissions: listed, unknown: unknown.map(({name}) => name), timeColumns, yearless,
    missing: without.map(({name}) => name), unused: without.filter(entry => !isHere(entry)),
    absent: ofStudents.filter(entry => !isHere(entry)).map(about),
    elsewhere: [...without.filter(isHere).map(about), ...found.flatMap(listOwnExcuses)],
    notes: [
      ...table.notes, ...notes, ...notesOnSeveral(roster, listed),
      ...notesOnSecondNames(roster, without, listed),
      ...found.flatMap(own => notesOnTwoTimes(own, roster)),
      ...mayMisspell ? notesOnUnusedTimes(roster, without) : [],
    ],
  };
}

function readTable(roster: string): Table {
  return Table.read(readGivenFile(roster, 'list'), {
    what: roster, isHeader: titles => titles.some(title => rosterColumn(title)?.column === 'file'),
  });
}

function hasOnlyTime({student, excused = [], submittedAt, submittedAtByLab}: Entry): boolean {
  return !student && excused.length === 0 && (submittedAt ?? submittedAtByLab) !== undefined;
}

/** 'ada.rar' keeps its ending beside 'ada.zip', but one line is good for both. */
function findByStem(entries: ReadonlyMap<string, Entry>, {name}: Submission): Entry | undefined {
  const stem = stemOf(name);
  if (stem === name) return undefined;
  if (!isForeignArchive(name)) return entries.get(stem);
  const found = [...entries.values()].filter(entry => stemOf(entry.name) === stem);
  return found.length === 1 ? found[0] : undefined;
}

/** Returns a test of whether all students of a line have one of these submissions. */
function presenceTest(submissions: readonly Submission[]): (entry: Entry) => boolean {
  const keyed = submissions.flatMap(studentsOf)
    .flatMap(student => keysOf(student).map(key => ({key, student})));
  const byKey = Map.groupBy(keyed, ({key}) => key);
  const isPresent = (sought: Student): boolean => keysOf(sought)
    .flatMap(key => byKey.get(key) ?? [])
    .some(({student}) => !areNamesakes(student, sought));
  return entry => studentsOf(entry).length > 0 && studentsOf(entry).every(isPresent);
}

function areNamesakes(one: Student, other: Student): boolean {
  if (one.id === undefined || other.id === undefined) return false;
  return !hasSameKey(one, other) && !areSimilarIds(one.id, other.id);
}

/** Lines for 'team1' and for 'team1.zip' may be one group, or belong to two assignments. */
function notesOnSecondNames(
  roster: string, unused: readonly Entry[], submissions: readonly Submission[],
): readonly string[] {
  const byName = new Map(submissions.flatMap(submission =>
    callNames(submission).map(name => [name, submission] as const)));
  const isHere = presenceTest(submissions);
  const ignored = unused.filter(entry => {
    const submission = byName.get(entry.name) ?? byName.get(stemOf(entry.name));
    if (submission === undefined) return false;
    if (entry.student !== undefined && !isHere(entry)) return true;
    const {submittedAt = submission.submittedAt} = entry;
    return byName.has(entry.name) && submittedAt !== submission.submittedAt;
  });
  if (ignored.length === 0) return [];
  return [`${roster}: these lines were ignored, because other lines call the same submission by ` +
    `another name (use one name for it): ${nameList(ignored.map(({name}) => name))}`];
}

/**
 * Returns a search for the line of a submission whose name or id a spreadsheet has changed.
 *
 * @throws ListMistake if two names have become one, which would make a group of two students.
 */
function respelledEntries(
  entries: readonly Entry[], submissions: readonly Submission[], roster: string,
): (submission: Submission, used: ReadonlySet<Entry | undefined>) => Entry | undefined {
  const byName = new SimilarIds(entries.map(entry => [entry.name, entry]));
  const byId = new SimilarIds(entries.map(entry => [entry.student?.id ?? '', entry]));
  const exactIds = new Set(submissions.flatMap(({student}) => student?.id ?? []));
  return ({name, student = {}}, used) => {
    const merged = byName.find(name).find(entry => used.has(entry) && entry.students !== undefined);
    if (merged !== undefined) {
      throw new ListMistake(`${roster}: its lines for "${merged.name}" may be meant for both ` +
        `that submission and "${name}". ${EQUAL_IDS_ADVICE}`);
    }
    const found = new Set([...byName.find(name), ...byId.find(student.id ?? '')]);
    const free = [...found].filter(entry => !used.has(entry) &&
      !exactIds.has(entry.student?.id ?? '') && mayHaveSameName(entry.student ?? {}, student));
    return free.length === 1 ? free[0] : undefined;
  };
}

/** The list counts more than what a platform says, but takes nobody out of a platform's group. */
function withEntry(submission: Submission, {name: _file, ...about}: Entry): Submission {
  const student = {...submission.student, ...about.student};
  const whole: Submission = {
    ...submission, ...about, ...Object.keys(student).length === 0 ? {} : {student},
    ...about.submittedAt === undefined ? {} : {isTimeByRoster: true},
  };
  const {student: own} = about;
  if (own === undefined || about.students !== undefined || submission.students === undefined) {
    return whole;
  }
  const same = submission.students.find(one => hasSameKey(one, own)) ??
    submission.students.find(one => isSameStudent(one, own));
  const first = {...same, ...own};
  return {
    ...whole, student: first,
    students: [first, ...submission.students.filter(one => one !== same)],
  };
}

export function isSameStudent(one: Student, other: Student): boolean {
  return (['id', 'email', 'name'] as const)
    .some(key => one[key] !== undefined && one[key] === other[key]);
}

/** Names alone tell nobody apart. */
function hasSameKey(one: Student = {}, other: Student = {}): boolean {
  return (['id', 'email'] as const)
    .some(key => one[key] !== undefined && one[key] === other[key]);
}

function keysOf({id, email, name}: Student): readonly string[] {
  return [id ?? '', email?.toLowerCase() ?? '', /\s/.test(name ?? '') ? name! : '']
    .flatMap((value, kind) => (value === '' ? [] : [`${kind} ${value}`]));
}

class Roster {
  private readonly columns: readonly Column[];
  private readonly unused: readonly string[];

  constructor(
    private readonly file: string, private readonly table: Table,
    private readonly clock: CourseClock | undefined,
  ) {
    const found = table.header.map((title, at) => ({title, at, ...rosterColumn(title)}));
    const isFirst = ({column, lab, at}: typeof found[number]): boolean => column !== undefined &&
      found.findIndex(one => one.column === column && one.lab === lab) === at;
    this.columns = found.filter((one): one is Column => isFirst(one));
    this.unused = found.filter(one => one.title !== '' && !isFirst(one)).map(({title}) => title)
      .filter(title => titleKey(title) !== DOWNLOAD_TITLE);
  }

  read(
    listDueDates: ListDueDates | undefined,
  ): {entries: ReadonlyMap<string, Entry>} & Pick<Listed, 'notes' | 'timeColumns' | 'yearless'> {
    if (!this.columns.some(({column}) => column === 'file')) {
      throw new ListMistake(`${this.file}: it needs a column "file" or "submission"; it has ` +
        `${this.table.header.filter(title => title !== '').join(', ') || 'no columns'}`);
    }
    const idColumns = this.columns.filter(({column}) => ID_COLUMNS.includes(column));
    this.table.refuseRoundedIds(this.file, idColumns.map(({at}) => at));
    this.refuseSplitNumbers();
    this.table.refuseLongRows(this.file);
    this.refuseSharedIds();
    const reading = {file: this.file, clock: this.clock, listDueDates};
    const timeColumns = this.columns.filter(({column}) => column === 'submittedAt')
      .map(column => ({...column, ...readTimeCells(this.table, column, reading)}));
    const yearless = timeColumns.flatMap(column => column.yearless);
    const times =
      timeColumns.map(column => ({...column, ...readMoments(column.cells, this.clock)}));
    const lines = new Map<string, Line[]>();
    this.table.rows.forEach(({line}, row) => {
      const about = this.studentIn(row);
      const {id, email, name: called} = about.student ?? {};
      const name = (this.cell(row, 'file') || (id ?? email ?? called ?? '')).normalize('NFC');
      const isPlaceholder = (id ?? email ?? called) === undefined &&
        this.cell(row, 'id') + this.cell(row, 'email') !== '';
      if (name === '' && isPlaceholder) return;
      if (name === '') this.fail(line, NOBODY);
      const timesOf = times.map(({lab, moments}) => [lab, moments[row]!] as const);
      const entry = {
        name, ...about, ...submittedFrom(timesOf), ...this.excusedIn(row, line),
      };
      lines.set(name, [...lines.get(name) ?? [], {number: line, entry, isPlaceholder}]);
    });
    return {
      entries: new Map([...lines].map(([name, own]) => [name, this.together(own)])),
      timeColumns, yearless,
      notes: [
        ...notesOnYears(yearless),
        ...this.unused.length === 0 ? []
          : [`${this.file}: these columns are not used: ${this.unused.join(', ')}`],
        ...times.filter(({lab}) => lab !== undefined && !isLabNumber(lab)).map(({title, lab}) =>
          `${this.file}: the times in "${title}" were ignored, because there is no lab ${lab}`),
        ...timeColumns.flatMap(column => notesOnRivalTimes(this.table, column, this.file)),
        ...!times.some(({isByClock}) => isByClock) ? []
          : [`${this.file}: times without an offset are those of ${this.clock?.name}`],
        ...times.flatMap(({serials}) => serials ?? []).slice(0, 1)
          .map(serials => `${this.file}: ${serials}`),
      ],
    };
  }

  private cell(row: number, column: RosterColumn): string {
    const at = this.columns.find(one => one.column === column)?.at;
    if (at === undefined) return '';
    if (column === 'id') return this.table.idCell(row, at);
    return this.table.cell(row, at);
  }

  private refuseSplitNumbers(): void {
    const position = (wanted: RosterColumn): number =>
      this.columns.find(({column}) => column === wanted)?.at ?? -1;
    const [doubt] = [
      ...describeSplitIds(this.table, position('id'), this.file),
      ...describeSplitLabs(this.table, position('excused'), this.file),
    ];
    if (doubt !== undefined) throw new ListMistake(doubt);
  }

  /** Two students with one id stay apart only if they have other names, e-mails and files. */
  private refuseSharedIds(): void {
    const lines = this.table.rows.map(({line}, row) =>
      ({line, file: this.cell(row, 'file'), student: this.studentIn(row).student ?? {}}));
    const numbered = lines.filter(({student}) => isNumericId(student.id ?? ''));
    for (const [id, [first, ...others]] of Map.groupBy(numbered, ({student}) => student.id)) {
      const other = others.find(({file, student}) => {
        const isToldApart = file !== first!.file && student.email && first!.student.email &&
          haveNoNameInCommon(student.name ?? '', first!.student.name ?? '');
        return !isToldApart && !mayHaveSameName(first!.student, student);
      });
      if (other === undefined) continue;
      this.fail(other.line,
        `"${id}" is another student on line ${first!.line}. ${EQUAL_IDS_ADVICE}`);
    }
  }

  private studentIn(row: number): Pick<Submission, 'student'> {
    const parts = [this.cell(row, 'firstName'), this.cell(row, 'lastName')];
    const filled = (column: RosterColumn): string =>
      this.cell(row, column).replace(PLACEHOLDER, '');
    return studentFrom({
      id: filled('id'), email: filled('email'), section: this.cell(row, 'section'),
      name: this.cell(row, 'name') || parts.filter(part => part !== '').join(' '),
    });
  }

  /** '3', or '3 5'. */
  private excusedIn(row: number, line: number): Pick<Submission, 'excused'> {
    if (!this.columns.some(({column}) => column === 'excused')) return {};
    const known = allLabs().map(({number}) => number);
    const words = this.cell(row, 'excused').split(/[\s,;]+/).filter(word => word !== '');
    const wrong = words.find(word => !isLabNumber(word));
    if (wrong === undefined) return {excused: words.map(Number)};
    return this.fail(line, 'excused takes numbers of labs, such as "3" or "3 5", not ' +
      `"${wrong}"; the labs are ${known.join(', ')}`);
  }

  /** Different students with one file are a group; a student may be in several sections. */
  private together(all: readonly Line[]): Entry {
    const lines = all.filter(({isPlaceholder}) => !isPlaceholder);
    const [first = all[0]!, ...others] = lines;
    for (const {number, entry} of all.filter(({isPlaceholder}) => isPlaceholder)) {
      const statesNothing = sharedIn(entry) === sharedIn({name: entry.name});
      if (!statesNothing) this.refuseOtherTime(number, entry, first);
    }
    if (others.length === 0) return first.entry;
    const students = new Map<string, Student>();
    for (const {number, entry} of lines) {
      const {student} = entry;
      const key = student?.id ?? student?.email ?? student?.name;
      if (student === undefined || key === undefined) {
        this.fail(others[0]!.number, `"${entry.name}" is already on line ${first.number}`);
      }
      this.refuseOtherTime(number, entry, first);
      const known = students.get(key);
      if (haveNoNameInCommon(known?.name ?? '', student.name ?? '')) {
        this.fail(number, `"${key}" is both ${known!.name} and ${student.name}: give each member ` +
          `of "${entry.name}" their own id, or write one name for one student`);
      }
      students.set(key, withSections(known, student));
    }
    const [student, ...members] = [...students.values()] as [Student, ...Student[]];
    return {
      ...first.entry, student, ...members.length === 0 ? {} : {students: [student, ...members]},
    };
  }

  private refuseOtherTime(line: number, entry: Entry, first: Line): void {
    if (sharedIn(entry) === sharedIn(first.entry)) return;
    this.fail(line, `the group of "${entry.name}" has another time, or other excused labs, ` +
      `on line ${first.number}`);
  }

  private fail(line: number, why: string): never {
    throw new ListMistake(`${this.file}:${line}: ${why}`);
  }
}

function isLabNumber(word: string): boolean {
  return allLabs().some(({number}) => number === Number(word));
}

/** A class list has a line for each section that a student is in. */
export function withSections(known: Student | undefined, student: Student): Student {
  const sections = [known?.section, student.section].flatMap(one => one?.split(SECTIONS) ?? []);
  return {
    ...known, ...student,
    ...sections.length === 0 ? {} : {section: [...new Set(sections)].join(SECTIONS)},
  };
}

/** What all members of a group have in common. */
function sharedIn({submittedAt, submittedAtByLab, excused}: Entry): string {
  return JSON.stringify([submittedAt, submittedAtByLab, excused]);
}

/** What is known of a student; nothing if nothing is. */
export function studentFrom(
  facts: Readonly<Partial<Record<keyof Student, string | undefined>>>,
): Pick<Submission, 'student'> {
  const known = Object.entries(facts).filter(([, value]) => value !== undefined && value !== '');
  return known.length === 0 ? {} : {student: Object.fromEntries(known)};
}

/**
 * Reads a course's students.csv, which may be typed by hand or exported by a platform.
 *
 * Promises: columns that it does not know are ignored. Two lines that give one id to different
 * students are refused. A student may have a line for each tutor group.
 * Read next: course-journal.ts, which records the list; people/class-lookup.ts.
 */
import path from 'node:path';
import {readGivenFile} from '../inputs/lists/given-file';
import {ListMistake} from '../inputs/lists/list-mistake';
import {canvasNumber, EQUAL_IDS_ADVICE, isNumericId} from '../inputs/lists/saved-ids';
import {describeSplitIds} from '../inputs/lists/split-numbers';
import {Table} from '../inputs/lists/table';
import {ROSTER_TITLES, rosterColumn, titleKey} from '../inputs/lists/titles';
import {notesOnSharedAddresses} from '../people/contradictions';
import {mayHaveSameName} from '../people/id-history';
import {isAddress, PLACEHOLDER} from '../people/identity-keys';
import type {Member} from '../journal/journal';
import type {Student} from '../../grade/model/grade';
import {haveNoNameInCommon, plainKey} from '../model/name-keys';
import {withSections} from '../people/rosters/roster';
import {
  applyExportColumns, isStaffRow, readExportedSections, RecordedClass,
} from './export-columns';
import type {ExportLine} from './export-columns';
import type {TeamSlip} from './teams-file';

export interface ClassList {
  readonly members: readonly Member[];
  /** The list has these too, but they are not in the class. */
  readonly staff?: readonly Member[];
  /** Lines for the instructor about the list itself. */
  readonly notes: readonly string[];
  /** These lines say how an export was read. They call for no correction. */
  readonly exportNotes?: readonly string[];
  /** Lines for the instructor about the files of teams. */
  readonly teamNotes?: readonly string[];
  readonly teamSlips?: readonly TeamSlip[];
  /** True if the file is a gradebook of Canvas, which can be filled in. */
  readonly isFromCanvas: boolean;
  readonly table: Table;
}

/** One line of a list of students. */
export interface ListedLine {
  readonly student: Student;
  /** Other names that a submission of the student may have. */
  readonly accounts: readonly string[];
}

/** This column has the numbers of the students' accounts in Moodle. */
export const MOODLE_ID_TITLE = 'Moodle id';

/** A list may have no other column than one of these. */
const LOGIN_TITLES = ['SIS Login ID', 'login', 'username'];
const ACCOUNT_TITLES = [
  ...LOGIN_TITLES, 'account', 'github', 'github username', 'Anmeldename', ...ROSTER_TITLES.file,
  'login id', 'user id', 'NetID', 'Integration ID', 'Benutzername', 'Nutzername', 'Nutzernamen',
  'former id',
];
/** Such a title may be that of the ids: 'Campus ID', 'personId', 'Kennnummer'. */
const ID_LIKE_TITLE = /(?:[\s_-][iI][dD]|[a-z]I[dD]|[nN]um[bm]er)$/;

/** @param journalFile is that of the list's course. @throws ListMistake */
export function readStudentsFile(file: string, journalFile?: string): ClassList {
  const what = path.relative(process.cwd(), file);
  const table = readStudentTable(file);
  if (!table.header.some(isStudentTitle)) {
    throw new ListMistake(`${what}: it needs a column "id", "email" or "name"; it has ` +
      `${table.header.join(', ') || 'no columns'}`);
  }
  const {id: idColumn, canvasId, accounts: accountColumns} = namingColumns(table);
  table.refuseRoundedIds(what, [idColumn, canvasId, ...accountColumns]);
  const {members, staff, exportNotes} =
    applyExportColumns(readLines(table, what), new RecordedClass(journalFile));
  const students = members.flatMap(({student}) => student ?? []);
  const shifted = describeSplitIds(table, idColumn, what)[0] ?? table.describeLongRows(what);
  return {
    members, staff, exportNotes,
    notes: [
      ...table.notes, ...notesOnUnknownIds(table, what), ...notesOnSharedAddresses(students),
      ...shifted === undefined ? [] : [shifted],
    ],
    isFromCanvas: isFromCanvas(table), table,
  };
}

/** Joins the rows of each person. @throws ListMistake */
function readLines(table: Table, what: string): readonly ExportLine[] {
  const lines = new Map<string, Member & {readonly line: number}>();
  const studentKeys = new Set<string>();
  const firstById = new Map<string, {readonly student: Student; readonly line: number}>();
  const isCanvas = isFromCanvas(table);
  const sections = readExportedSections(table);
  studentsInTable(table).forEach(({student: listed, accounts}, row) => {
    const section = sections[row];
    const student = section ? {...listed, section} : listed;
    const {line} = table.rows[row]!;
    const name = student.id ?? student.email ?? accounts[0] ?? student.name;
    if (isTitleRow(table, row, what)) return;
    if (name === undefined || isCanvas && isCanvasOwn(student)) return;
    // Where Moodle shows no e-mails, only its numbers tell two namesakes apart.
    const number = name === student.name ? student.moodleId : undefined;
    const key = student.canvasId ?? plainKey(number === undefined ? name : `${name} ${number}`);
    const known = lines.get(key);
    if (!firstById.has(name)) firstById.set(name, {student, line});
    // Canvas's own numbers keep two lines apart, even if their ids have become equal.
    const rivals = [known, isNumericId(name) ? firstById.get(name) : undefined];
    const rival = rivals.find(other => other?.student && areTwoStudents(other.student, student));
    if (rival !== undefined) {
      const advice = isNumericId(name) ? `. ${EQUAL_IDS_ADVICE}` : '';
      throw new ListMistake(
        `${what}:${line}: "${name}" is another student on line ${rival.line}${advice}`);
    }
    lines.set(key, {
      line, name, student: withSections(known?.student, student), handedInNothing: true,
      ...accounts.length === 0 ? {} : {accounts},
    });
    if (!isStaffRow(table, row)) studentKeys.add(key);
  });
  return [...lines].map(([key, {line: _line, ...member}]) => ({
    member, isStaff: !studentKeys.has(key),
    hasExportedSection: sections.length > 0 && member.student?.section !== undefined,
  }));
}

/**
 * Joined lists may differ in their other columns, such as a gradebook's assignments.
 *
 * @throws ListMistake if the columns that name a student have changed places.
 */
function isTitleRow(table: Table, row: number, what: string): boolean {
  const {cells, line} = table.rows[row]!;
  const column = table.header.findIndex(isStudentTitle);
  if (!isStudentTitle(table.cell(row, column))) return false;
  const [first, later] = [table.header.map(titleKey), cells.map(titleKey)];
  if (!later.includes(first[column]!)) return false;
  const hasMoved = table.header.some((title, at) =>
    isStudentTitle(title) && later[at] !== first[at] && later.includes(first[at]!));
  if (!hasMoved) return true;
  throw new ListMistake(`${what}:${line}: these titles are in another order than the first ones. ` +
    'Give both lists the same columns');
}

function notesOnUnknownIds(table: Table, what: string): readonly string[] {
  const {id, canvasId, accounts} = namingColumns(table);
  if (id >= 0 || canvasId >= 0 || table.columnOf(MOODLE_ID_TITLE) >= 0) return [];
  const title = table.header.find((text, column) =>
    ID_LIKE_TITLE.test(text) && !/phone|github/i.test(text) && !accounts.includes(column));
  if (title === undefined) return [];
  return [`${what}: the column "${title}" is not used. If it has the students' ids, call it "id"`];
}

interface NamingColumns {
  /** A column that the list lacks is -1. */
  readonly id: number;
  readonly canvasId: number;
  readonly accounts: readonly number[];
}

/** Some exports have several kinds of id. The first is the id, and the others count as logins. */
export function namingColumns(table: Table): NamingColumns {
  // GitHub Classroom calls the course's own id of a student 'identifier'.
  const ofClassroom = table.columnOf('github username') >= 0 ? ['identifier'] : [];
  const accounts = [...ACCOUNT_TITLES, ...ofClassroom].map(title => table.columnOf(title))
    .filter(column => column >= 0);
  if (isFromCanvas(table)) {
    return {id: table.columnOf('SIS User ID'), canvasId: table.columnOf('ID'), accounts};
  }
  const [id = -1, ...otherIds] = [...table.header.keys()]
    .filter(column => rosterColumn(table.header[column]!)?.column === 'id');
  return {id, canvasId: -1, accounts: [...accounts, ...otherIds]};
}

/** Reads any CSV file whose rows are students. @throws ListMistake */
export function readStudentTable(file: string): Table {
  const what = path.relative(process.cwd(), file);
  return Table.read(readGivenFile(what, 'list'),
    {what, isHeader: titles => titles.some(isStudentTitle)});
}

export function isStudentTitle(title: string): boolean {
  const column = rosterColumn(title)?.column ?? '';
  return ['id', 'email', 'name', 'lastName', 'file'].includes(column) ||
    LOGIN_TITLES.some(login => titleKey(login) === titleKey(title));
}

function isFromCanvas(table: Table): boolean {
  return table.columnOf('Student', 'LastName') >= 0 &&
    ['ID', 'Section'].every(title => table.columnOf(title) >= 0) &&
    (table.columnOf('SIS Login ID', 'SIS User ID') >= 0 ||
      table.header.some(title => /\(\d+\)$/.test(title.normalize('NFKC'))));
}

/** Canvas adds rows for the points possible and for its test student. */
function isCanvasOwn({canvasId, name}: Student): boolean {
  return canvasId === undefined || name === 'Test Student';
}

/** Returns a line for each row of the table. */
export function studentsInTable(table: Table): readonly ListedLine[] {
  const filled = (text: string): string => (PLACEHOLDER.test(text) ? '' : text.normalize('NFC'));
  const column = (...titles: readonly string[]): readonly string[] => {
    const index = table.columnOf(...titles);
    return table.rows.map((_, row) => filled(table.cell(row, index)));
  };
  const idColumn = (index: number): readonly string[] =>
    table.rows.map((_, row) => filled(table.idCell(row, index)));
  const isCanvas = isFromCanvas(table);
  const naming = namingColumns(table);
  const accountColumns = naming.accounts.map(idColumn);
  const nameParts = [column(...ROSTER_TITLES.firstName), column(...ROSTER_TITLES.lastName)];
  const [names, emails] = [column(...ROSTER_TITLES.name), column(...ROSTER_TITLES.email)];
  const ids = idColumn(naming.id);
  const canvasIds = idColumn(naming.canvasId).map(canvasNumber);
  const moodleIds = idColumn(table.columnOf(MOODLE_ID_TITLE)).map(text => /^\d+$/.exec(text)?.[0]);
  const sections = column(...ROSTER_TITLES.section);
  return table.rows.map((_, row) => {
    const accounts = [...new Set(accountColumns.flatMap(cells => cells[row] || []))];
    const name = names[row] || nameParts.flatMap(cells => cells[row] || []).join(' ');
    const facts = {
      id: ids[row], name: isCanvas ? name.replace(/^([^,]+), *([^,]+)$/, '$2 $1') : name,
      section: sections[row], email: emails[row] || accounts.find(isAddress),
      canvasId: canvasIds[row], moodleId: moodleIds[row],
    };
    const known = Object.entries(facts).filter(([, value]) => value);
    // Only an id can be followed through a spreadsheet's changes, so a lone number serves as one.
    const [login = ''] = accounts;
    const isLoneNumber = known.every(([fact]) => fact === 'section') && isNumericId(login);
    if (isLoneNumber) known.unshift(['id', login]);
    return {student: Object.fromEntries(known), accounts};
  });
}

function areTwoStudents(one: Student, other: Student): boolean {
  const addresses = new Set([one.email, other.email].flatMap(email => email ?? []).map(plainKey));
  // A spreadsheet makes 7 of 007, and siblings have a name in common.
  const haveOtherNames = isNumericId(one.id ?? '') ? !mayHaveSameName(one, other)
    : haveNoNameInCommon(one.name ?? '', other.name ?? '');
  const accounts = new Set([one.moodleId, other.moodleId].flatMap(number => number ?? []));
  return addresses.size > 1 || accounts.size > 1 || haveOtherNames;
}

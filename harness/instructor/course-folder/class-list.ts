/**
 * Reads a course's students.csv, which may be typed by hand or exported by a platform.
 *
 * Promises: columns that it does not know are ignored. Two lines that give one id to different
 * students are refused. A student may have a line for each tutor group.
 * Read next: course-journal.ts, which records the list; people/class-lookup.ts.
 */
import path from 'node:path';
import type {Student} from '../points/grade';
import {readGivenFile} from '../people/lists/given-file';
import {ListMistake} from '../people/lists/list-mistake';
import {SECTIONS} from '../people/lists/roster';
import {Table} from '../people/lists/table';
import {ROSTER_TITLES, rosterColumn} from '../people/lists/titles';
import {haveNoNameInCommon, plainKey} from '../reports/formats/name-keys';
import {notesOnSharedAddresses} from '../people/contradictions';
import {isAddress, PLACEHOLDER} from '../people/identity-keys';
import type {Member} from '../journal/journal';

export interface ClassList {
  readonly members: readonly Member[];
  /** Lines for the instructor about the list itself. */
  readonly notes: readonly string[];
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

const ACCOUNT_TITLES = [
  'SIS Login ID', 'login', 'username', 'user name', 'account', 'github', 'github username',
  'Anmeldename', ...ROSTER_TITLES.file,
];

/** @throws ListMistake */
export function readStudentsFile(file: string): ClassList {
  const what = path.relative(process.cwd(), file);
  const table = readStudentTable(file);
  if (!table.header.some(isStudentTitle)) {
    throw new ListMistake(`${what}: it needs a column "id", "email" or "name"; it has ` +
      `${table.header.join(', ') || 'no columns'}`);
  }
  const members = new Map<string, Member & {readonly line: number}>();
  const isCanvas = isFromCanvas(table);
  studentsInTable(table).forEach(({student, accounts}, row) => {
    const {line} = table.rows[row]!;
    const name = student.id ?? student.email ?? accounts[0] ?? student.name;
    if (name === undefined || isCanvas && isCanvasOwn(student)) return;
    const key = student.canvasId ?? plainKey(name);
    const known = members.get(key);
    if (known?.student !== undefined && areTwoStudents(known.student, student)) {
      throw new ListMistake(`${what}:${line}: "${name}" is another student on line ${known.line}`);
    }
    members.set(key, {
      line, name, student: withSections(known?.student, student), handedInNothing: true,
      ...accounts.length === 0 ? {} : {accounts},
    });
  });
  const students = [...members.values()].flatMap(({student}) => student ?? []);
  return {
    members: [...members.values()].map(({line: _line, ...member}) => member),
    notes: [...table.notes, ...notesOnSharedAddresses(students)], isFromCanvas: isCanvas,
    table,
  };
}

/** Reads any CSV file whose rows are students. @throws ListMistake */
export function readStudentTable(file: string): Table {
  const what = path.relative(process.cwd(), file);
  return Table.read(readGivenFile(what, 'list'),
    {what, isHeader: titles => titles.some(isStudentTitle)});
}

function isStudentTitle(title: string): boolean {
  return ['id', 'email', 'name', 'lastName', 'file'].includes(rosterColumn(title)?.column ?? '');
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
  const column = (...titles: readonly string[]): readonly string[] => {
    const index = table.columnOf(...titles);
    return table.rows.map((_, row) => table.cell(row, index).normalize('NFC'))
      .map(text => (PLACEHOLDER.test(text) ? '' : text));
  };
  const isCanvas = isFromCanvas(table);
  const accountColumns = ACCOUNT_TITLES.filter(title => table.columnOf(title) >= 0)
    .map(title => column(title));
  const nameParts = [column(...ROSTER_TITLES.firstName), column(...ROSTER_TITLES.lastName)];
  const [names, emails] = [column(...ROSTER_TITLES.name), column(...ROSTER_TITLES.email)];
  const ids = isCanvas ? column('SIS User ID') : column(...ROSTER_TITLES.id);
  const [sections, canvasIds] = [column(...ROSTER_TITLES.section), isCanvas ? column('ID') : []];
  return table.rows.map((_, row) => {
    const accounts = [...new Set(accountColumns.flatMap(cells => cells[row] || []))];
    const name = names[row] || nameParts.flatMap(cells => cells[row] || []).join(' ');
    const facts = {
      id: ids[row], name: isCanvas ? name.replace(/^([^,]+), *([^,]+)$/, '$2 $1') : name,
      section: sections[row], email: emails[row] || accounts.find(isAddress),
      canvasId: canvasIds[row],
    };
    const known = Object.entries(facts).filter(([, value]) => value);
    return {student: Object.fromEntries(known), accounts};
  });
}

function areTwoStudents(one: Student, other: Student): boolean {
  const addresses = new Set([one.email, other.email].flatMap(email => email ?? []).map(plainKey));
  return addresses.size > 1 || haveNoNameInCommon(one.name ?? '', other.name ?? '');
}

function withSections(known: Student | undefined, student: Student): Student {
  const sections = new Set([known?.section, student.section]
    .flatMap(one => one?.split(SECTIONS) ?? []));
  return {
    ...known, ...student, ...sections.size === 0 ? {} : {section: [...sections].join(SECTIONS)},
  };
}

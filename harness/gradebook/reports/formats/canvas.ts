/**
 * Canvas: fills points into the gradebook that the instructor exported, to be imported again.
 *
 * Canvas makes a new assignment of a title it does not know and a new student of a row it cannot
 * place, so nothing is written but cells of columns and rows that Canvas itself has written.
 * Promises: whoever could not be placed is told.
 * Read next: canvas-column.ts; upload.ts; moodle.ts.
 */
import {allLabs} from '../../../scenario/labs';
import {areSimilarIds, canvasNumber, lessChangedId} from '../../inputs/lists/saved-ids';
import type {Table} from '../../inputs/lists/table';
import {titleKey} from '../../inputs/lists/titles';
import {studentsOf} from '../../../grade/model/grade';
import type {Grade, Student} from '../../../grade/model/grade';
import {isNameWithin} from '../../model/name-keys';
import {worthOf} from '../../../grade/model/policy';
import {ALL_LABS} from '../items/item';
import type {FileItem} from '../items/item';
import {listShown, summarizeSubjects} from '../items/make';
import {isUnmatched} from '../senders';
import {fillColumn} from './canvas-column';
import {labsOfPart, unlessInCourse} from './file-items';
import {TEST_STUDENT} from './gradebook-people';
import {readGradebook, refuseShiftedRows} from './gradebook-table';
import {
  isTotal, listed, matchStudents, membersOf, mostOf, tellDoubts, tellKept, tellScaled,
  tellUnmatched, whyUncounted,
} from './match-students';
import type {Matched, StudentRow} from './match-students';
import {UnusableFile} from './report-maker';
import type {CanvasColumn, CanvasGradebook, ReportContext, ReportMaker} from './report-maker';
import {numberInCell, partInWords, Upload} from './upload';

const WHAT = 'the Canvas gradebook';
const FORM = {what: WHAT, titles: ['ID', 'Section']};
const ID_TITLES = ['SIS User ID', 'SIS Login ID', 'Integration ID', 'ID'];
const IDENTITY_TITLES =
  ['Student', 'LastName', 'FirstName', ...ID_TITLES, 'Root Account', 'Section'];
const ASSIGNMENT = /^(.*)\((\d+)\)$/s;
/** Canvas takes a column with these words for one of its own totals. */
const TITLE_OF_TOTAL = /(?:Current|Final) (?:Score|Points|Grade)|Override (?:Score|Grade|Status)/;
/** Canvas adds "(scores hidden from instructors)" to this note, in the user's language. */
const HIDDEN_NOTE = /^Manual Posting\s*\S/i;

const UPLOAD = {file: 'canvas.csv', importer: {canExcuse: true, canClear: true}} as const;

export const canvas: ReportMaker = {
  name: 'canvas',
  write: (grades, context) => (context.canvas === undefined
    ? new Map() : new Map([['canvas.csv', filledIn(grades, context.canvas, context)]])),
};

/** To be asked before a class is graded, not after. @throws UnusableFile */
export function checkCanvas({text, columns, isForTerm}: CanvasGradebook): void {
  const table = readGradebook(text, FORM);
  studentsIn(table);
  // A course keeps its gradebook, and has an item for such rows.
  if (isForTerm !== true) refuseShiftedRows(table, FORM);
  const positions = columns.map(column => columnNamed(table, column));
  const twice = columns.find((_, n) => positions.indexOf(positions[n]!) < n);
  if (twice === undefined) return;
  throw new UnusableFile(`the column "${twice.title}" is named twice, the second time for ` +
    partInWords(twice));
}

function filledIn(
  grades: readonly Grade[], {text, columns, isForTerm}: CanvasGradebook, context: ReportContext,
): Buffer {
  const {tell} = context;
  const table = readGradebook(text, FORM);
  const upload = new Upload(table, UPLOAD, context);
  for (const note of table.notes) tell(note);
  const students = studentsIn(table);
  // A course has an item of its own for anonymous work.
  const named = grades.filter(grade => !grade.isUnlisted || !isUnmatched(grade));
  const matched = matchStudents(named, students, name => rowsOfDownload(students, name));
  repairIds(table, students, matched);
  for (const column of columns) {
    const position = columnNamed(table, column);
    const title = table.header[position]!;
    const cells = students.map(student => upload.decide(
      {student, grade: matched.grades.get(student.row), column: position, part: column}));
    const isHidden = table.rows.some((_, row) => HIDDEN_NOTE.test(table.cell(row, position)));
    fillColumn(upload, {column, title, isHidden, cells, grades}, context);
    const why = whyUncounted(grades, column);
    if (why !== undefined) {
      tell(`canvas.csv: ${why}`, describeUncounted({...column, title}));
      continue;
    }
    warnOfIgnoredTitle(upload, {...column, title});
    if (isTotal(column)) {
      tellScaled(matched.grades.values(), 'canvas.csv', tell);
      tellDoubts([...matched.grades.values()], 'canvas.csv', tell);
    }
    const most = mostOf(grades, column);
    const possible = table.cell(possibleRow(table), position);
    // Canvas takes what it is given; that 8 of 10 became 8 of 100 is seen too late.
    if (most === 0 && isForTerm) continue;
    if (possible !== '' && numberInCell(possible) !== most) {
      const gist = describeScale(grades, {...column, title}, context);
      upload.warn(`"${column.title}" is out of ${possible} in Canvas, and the points are out of ` +
        String(most), gist && {...gist, facts: [title, possible, most]});
    }
  }
  const known = isForTerm ? grades.flatMap(studentsOf) : students.map(({student}) => student);
  tellLoneMembers(matched, students,
    {...context, canConfirm: isForTerm === true, key: chooseRosterKey(known)});
  tellWhoIsLeftOut(matched, upload, context);
  return upload.write(students, IDENTITY_TITLES);
}

function aboutColumn(column: CanvasColumn): Pick<FileItem, 'labs' | 'about'> {
  const labs = labsOfPart(column);
  return {labs, about: [{name: column.title, labs}]};
}

function describeUncounted(column: CanvasColumn): FileItem {
  return {
    kind: 'no-column', ...aboutColumn(column), file: 'canvas.csv',
    confirmsAs: 'column without points', facts: [column.title],
    remedy: 'Add those points to course.json, or take the column out of gradebook.columns',
  };
}

function warnOfIgnoredTitle(upload: Upload, column: CanvasColumn): void {
  const [words] = TITLE_OF_TOTAL.exec(column.title) ?? [];
  if (words === undefined) return;
  const text = `Canvas ignores "${column.title}" in an import, because its title contains ` +
    `"${words}". Rename the assignment, and export the gradebook again`;
  const doubt = {confirmsAs: 'ignored column', facts: [column.title]};
  upload.warn(text, {...doubt, kind: 'no-column', ...aboutColumn(column)});
}

function tellWhoIsLeftOut(matched: Matched, upload: Upload, context: ReportContext): void {
  tellKept(upload.listUntouched(matched), 'canvas.csv', context.tell);
  const withoutGrade = matched.withoutGrade.filter(({shown}) => !TEST_STUDENT.test(shown));
  tellUnmatched({...matched, withoutGrade}, {file: 'canvas.csv', labs: ALL_LABS}, context);
}

/** A term's total is out of fewer points until its last lab is graded, which needs no item. */
function describeScale(
  grades: readonly Grade[], column: CanvasColumn, context: ReportContext,
): Omit<FileItem, 'file'> | undefined {
  const isPartial = isTotal(column) && allLabs().some(lab =>
    worthOf(context.policy, lab) > 0 && mostOf(grades, {lab: lab.number}) === 0);
  if (isPartial) return undefined;
  return {
    kind: 'other-scale', confirmsAs: 'maximum in Canvas', ...aboutColumn(column),
    remedy: unlessInCourse(context,
      'Correct the maximum in Canvas, and export the gradebook again'),
  };
}

/** Canvas places a row by its ids, so they go back without the changes of a spreadsheet. */
function repairIds(table: Table, rows: readonly StudentRow[], {grades}: Matched): void {
  const repair = (row: number, title: string, id: string): void => {
    const column = table.columnOf(title);
    const isChanged = column >= 0 && id !== table.cell(row, column);
    if (isChanged && /^\w+$/.test(id)) table.set(row, column, id);
  };
  for (const {row, number, student: {id: saved = ''}} of rows) {
    const grade = grades.get(row);
    if (grade === undefined) continue;
    const ids = membersOf(grade).flatMap(member => member?.id ?? []);
    const original = ids.find(id => areSimilarIds(id, saved)) ?? saved;
    repair(row, 'ID', number);
    repair(row, 'SIS User ID', lessChangedId(saved, original));
  }
}

const DECLARE_TEAMS = 'name Canvas\'s export of the groups under "teams" in course.json, or ';

/** Chooses the column of a roster by which the class list knows most of its students. */
function chooseRosterKey(students: readonly Student[]): string {
  const key = (['id', 'email'] as const).find(field =>
    2 * students.filter(student => student[field]).length > students.length);
  return key ?? 'name';
}

/** Canvas names a group's download by the group, with the number of one member. */
function tellLoneMembers(
  {grades}: Matched, rows: readonly StudentRow[],
  context: ReportContext & {canConfirm: boolean; key: string},
): void {
  const {tell, groupUploads = [], canvasWork, canConfirm, key} = context;
  const groups = rows.flatMap(({row, shown, number}) => {
    const {submission = '', students, labs = []} = grades.get(row) ?? {};
    const [, name, owner] = /^(.+)_(\d+)$/.exec(submission) ?? [];
    const isAlone = students === undefined && groupUploads.every(own => own.name !== submission);
    const isGroup = owner === number && isAlone && !isNameWithin(shown, name ?? '');
    if (!isGroup) return [];
    const open = canvasWork?.findOpen({kind: 'group', facts: [submission]}, grades.get(row));
    if (canvasWork !== undefined && open === undefined) return [];
    return {
      submission, shown: `${submission} (${shown})`, detail: `handed in as ${submission}`,
      labs: labs.map(({lab}) => lab), ...canConfirm && open,
    };
  });
  if (groups.length === 0) return;
  const remedy = `For the others to get points, ${canConfirm ? DECLARE_TEAMS : ''}give a roster ` +
    `(--roster) with a line for each member: file, ${key}`;
  const cause = 'look like groups, and Canvas names only one member';
  tell(`canvas.csv: ${listed(listShown(groups))}: these ${cause}. ${remedy}`, {
    ...summarizeSubjects(groups, 'team-differs'), file: 'canvas.csv',
    details: [`Their submissions ${cause}`, remedy],
    confirmsAs: 'groups', isConfirmedWithoutLabs: true,
  });
}

/** A single file is named 'lovelaceada_1234_56_x' or 'lovelaceada_LATE_1234_56_x'. */
function rowsOfDownload(rows: readonly StudentRow[], submission: string): readonly StudentRow[] {
  const number = /^.*?_(?:LATE_)?(\d+)_\d+_/.exec(submission)?.[1];
  const found = rows.filter(row => row.number === number);
  return found.length === 1 ? found : [];
}

/** What students' rows say; other rows are Canvas's own. */
function studentsIn(table: Table): readonly StudentRow[] {
  const name = table.columnOf('Student');
  const [last, first] = [table.columnOf('LastName'), table.columnOf('FirstName')];
  const number = table.columnOf('ID');
  const ids = ID_TITLES.map(title => table.columnOf(title));
  if ((name < 0 && last < 0) || number < 0 || table.columnOf('Section') < 0) {
    throw new UnusableFile(`${WHAT} must have the columns Student, ID and Section, as Canvas ` +
      'exports it');
  }
  table.refuseRoundedIds(WHAT, [number]);
  return table.rows.map((_, row) => row).filter(row => !isCanvasOwn(table, row)).map(row => {
    const shown = name >= 0
      ? table.cell(row, name) : `${table.cell(row, last)}, ${table.cell(row, first)}`;
    const [id = '', login = '', integration = ''] = ids.map(column => table.idCell(row, column));
    const canvasId = canvasNumber(table.cell(row, number));
    const student = {name: shown, id, logins: [login, integration], canvasId};
    return {row, shown, student, number: canvasId};
  });
}

/** Points possible, what is muted or posted by hand, and empty rows. */
function isCanvasOwn(table: Table, row: number): boolean {
  return row === possibleRow(table) ||
    table.rows[row]!.cells.every(cell => /^\s*(?:Muted|Manual Posting.*)?\s*$/i.test(cell));
}

export interface Assignment {
  readonly column: number;
  /** 'Lab 1 (901)'. */
  readonly title: string;
  readonly name: string;
  readonly number: string;
  readonly pointsPossible: number;
}

export function assignmentsIn(table: Table): readonly Assignment[] {
  const row = possibleRow(table);
  return table.header.flatMap((title, column) => {
    const [, name = '', number] = ASSIGNMENT.exec(title.normalize('NFKC')) ?? [];
    const pointsPossible = numberInCell(table.cell(row, column));
    return number === undefined ? [] : [{column, title, name, number, pointsPossible}];
  });
}

/** @param title may also be an assignment's number. */
export function columnsCalled(table: Table, title: string): readonly number[] {
  const wanted = title.normalize('NFC').trim();
  const numbered = assignmentsIn(table).filter(({number}) => number === wanted);
  const columns = (isIt: (cell: string) => boolean): readonly number[] =>
    table.header.flatMap((cell, column) => (isIt(cell) ? [column] : []));
  const same = [...columns(cell => cell === wanted), ...numbered.map(({column}) => column)];
  return same.length > 0 ? same : columns(cell => titleKey(cell) === titleKey(wanted));
}

/** @throws UnusableFile */
function columnNamed(table: Table, {title}: CanvasColumn): number {
  const found = columnsCalled(table, title);
  const [column] = found;
  if (column === undefined || found.length > 1) {
    const assignments = assignmentsIn(table).map(assignment => assignment.title);
    throw new UnusableFile(`${WHAT} has ${found.length > 1 ? 'more than one' : 'no'} column ` +
      `"${title}"; it has ${listed(assignments)}`);
  }
  if (/read\s+only/.test(table.cell(possibleRow(table), column))) {
    throw new UnusableFile(`Canvas does not take grades in the column "${title}": it is read only`);
  }
  return column;
}

/** Where Canvas says what each assignment is out of; -1 if it does not. */
function possibleRow(table: Table): number {
  const name = Math.max(0, table.columnOf('Student', 'LastName'));
  return table.rows.findIndex(({cells}) => (cells[name] ?? '').includes('Points Possible'));
}

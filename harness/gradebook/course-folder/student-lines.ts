/**
 * Writes students as lines of a class list.
 *
 * Read next: class-list.ts, which reads them.
 */
import {stringify} from 'csv-stringify/sync';
import type {Table} from '../inputs/lists/table';
import {rosterColumn, titleKey} from '../inputs/lists/titles';
import type {Student} from '../../grade/model/grade';
import {oneLine, plainCell} from '../model/plain-text';
import {MOODLE_ID_TITLE} from './class-list';

const TITLES = ['id', 'name', 'email', MOODLE_ID_TITLE];

export function writeStudentList(students: readonly Student[]): string {
  return stringify([TITLES, ...students.map(student => listCells(student, TITLES))]);
}

/** The line has the list's columns and its separator, and no line break. */
export function writeStudentLine(student: Student, {header, delimiter}: Table): string {
  return stringify([listCells(student, header)], {delimiter, eof: false});
}

function listCells(student: Student, titles: readonly string[]): readonly string[] {
  const {id = '', name = '', email = '', moodleId = ''} = student;
  // A reader joins the two parts again, so it does not matter where the first name ends.
  const [, firstName = '', lastName = name] = /^(.+) (\S+)$/.exec(name) ?? [];
  const cells: Readonly<Record<string, string>> = {
    id, email, name: plainCell(name), firstName: plainCell(firstName),
    lastName: plainCell(lastName),
  };
  return titles.map(title => (titleKey(title) === titleKey(MOODLE_ID_TITLE) ? moodleId
    : oneLine(cells[rosterColumn(title)?.column ?? ''] ?? '')));
}

/**
 * Reads all that `course status` and `course status KIND` say of a course, without broken lines.
 *
 * Read next: status-codes.ts.
 */
import {readStatus} from '../../../harness/instructor/commands/course-status';
import {describeStatus} from '../../../harness/instructor/commands/status-overview';
import type {CourseFolder} from '../../../harness/instructor/course-folder/course';
import {describeCause, describeOffers} from '../../../harness/instructor/reports/items/item-lines';
import {nameSubjects} from '../../../harness/instructor/reports/items/subject-names';

const SHORT_FORM = /^ {2}\[.*\n(?: {6}.*\n)?/gm;

/**
 * The first view keeps its table and its titles. Each item then has one line with its headline,
 * cause, subjects, remedy and codes. The explanation and the choices of its kind are left out.
 */
export function fullStatusLines(course: CourseFolder): readonly string[] {
  const status = readStatus(course);
  const name = nameSubjects(status.grades);
  const frame = describeStatus(status).join('\n').replace(SHORT_FORM, '').split('\n');
  const items = status.items.map(item =>
    [...describeCause(item, name), ...describeOffers(item, name)].map(line => line.trim()));
  return [...frame, ...items.map(lines => lines.join(' '))];
}

export function fullStatus(course: CourseFolder): string {
  return fullStatusLines(course).join('\n');
}

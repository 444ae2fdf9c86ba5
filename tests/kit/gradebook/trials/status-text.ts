/**
 * Reads all that `course status` and `course status KIND` say of a course, without broken lines.
 *
 * Read next: status-codes.ts.
 */
import {readStatus} from '../../../../harness/gradebook/commands/course/course-status';
import {describeStatus} from '../../../../harness/gradebook/commands/course/status-overview';
import type {CourseFolder} from '../../../../harness/gradebook/course-folder/course';
import {
  describeCause, describeOffers,
} from '../../../../harness/gradebook/reports/items/item-lines';
import {nameSubjects} from '../../../../harness/gradebook/reports/items/subject-names';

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

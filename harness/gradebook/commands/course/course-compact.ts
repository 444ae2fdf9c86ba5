/**
 * `flotilla course compact`: makes the course's journal as small as it can be.
 *
 * Promises: no points move.
 * Read next: journal/compact.ts.
 */
import {leave} from '../../../cli/leave';
import {openCourse} from '../../course-folder/course';
import type {CourseFolder, CourseOption} from '../../course-folder/course';
import {compactJournal} from '../compact-journal';
import {refuseOpenDamage} from '../items/course-items';
import {CourseChange} from './course-reports';
import {sizesInWords} from '../grade/grade-compact';

export async function courseCompactCommand(options: CourseOption): Promise<void> {
  compactCourse(openCourse(options));
  await leave(0);
}

/** @throws WrongUse, CannotWrite, FolderInUse */
export function compactCourse(course: CourseFolder): void {
  const change = new CourseChange(course);
  refuseOpenDamage(change.record());
  const sizes = sizesInWords(compactJournal(change.journal.file));
  change.finish(change.record(), `The journal had ${sizes}.`);
}

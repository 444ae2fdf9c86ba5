/**
 * Opens a marking sheet in a course, and compares it with what the journal has.
 *
 * Read next: commands/course/course-mark.ts, which records the changes;
 * commands/course/course-sheet.ts, which must not overwrite them.
 */
import crypto from 'node:crypto';
import fs from 'node:fs';
import {computedOnce} from '../../system/computed-once';
import type {CourseFolder} from '../course-folder/course';
import {authorIn} from '../journal/acts';
import {journalFile} from '../journal/journal';
import {ForgottenFilter} from '../people/forgotten-filter';
import type {ClassGrades} from '../points/class-grades';
import {readSheet} from './read-sheet';
import type {GivenSheet} from './read-sheet';
import {findChanges} from './sheet-changes';
import type {SheetChanges, SheetReading} from './sheet-changes';

export interface ComparedSheet extends SheetChanges {
  readonly sheet: GivenSheet;
  readonly location: string;
}

/** @throws WrongUse, ListMistake */
export function compareSheet(
  file: string, course: CourseFolder, grades: ClassGrades, reading?: SheetReading,
): ComparedSheet {
  const sheet = readSheet(file, grades);
  const whereAndWho = JSON.stringify([fs.realpathSync.native(file), authorIn(course.folder)]);
  const location = crypto.hash('sha256', whereAndWho).slice(0, 12);
  const filter = computedOnce(() => new ForgottenFilter([journalFile(course.resultsFolder)]));
  const filterText = (text: string): string => filter().filterText(text);
  return {sheet, location, ...findChanges(sheet, {grades, location, reading, filterText})};
}

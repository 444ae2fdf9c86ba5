/**
 * The `--dry-run` of `course grade` and `course regrade`, which grade into a copy of the results.
 *
 * Promises: the course gains nothing but cached verdicts. Points that were not tried are reported
 * as unknown.
 * Read next: course-grade.ts; course-regrade.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import type {CourseFolder} from '../../course-folder/course';
import {conflictedCopies} from '../../course-folder/sharing';
import {pastedCodeLines} from '../../reports/pasted-code';
import type {ClassGrades} from '../../points/class-grades';
import {journalFile, journalsIn} from '../../journal/journal';
import {copyKeptFiles, keptFolderBeside} from '../../journal/kept-files';
import {notesOnOutdated} from '../../grading/outdated';
import type {Outdated} from '../../grading/outdated';
import {changesIn, pairStudents, pointsByStudent} from '../../points/point-changes';
import {counted} from '../../../world/text-layout';
import {notesOnUnfinished} from '../items/course-items';
import type {CourseChange} from './course-reports';
import {locateReports} from '../../reports/writing/held-uploads';
import {STAMP_FILE} from '../../reports/writing/report-files';
import {COMPARED_REPORT} from '../../reports/reported-totals';
import {movesSince} from '../moved-elsewhere';

export const COURSE_UNCHANGED = 'This was a dry run: the course is as it was.';

/** Returns the course with its journals and hand-ins copied into the scratch folder. */
export function copyForPreview(course: CourseFolder, scratch: string): CourseFolder {
  const original = course.resultsFolder;
  const resultsFolder = path.join(scratch, 'results');
  fs.mkdirSync(resultsFolder);
  const journals = fs.existsSync(original) ? journalsIn(original) : [];
  for (const file of [...journals, ...conflictedCopies(journalFile(original))]) {
    const copy = path.join(resultsFolder, path.relative(original, file));
    fs.mkdirSync(path.dirname(copy), {recursive: true});
    fs.copyFileSync(file, copy);
  }
  // The reports show what today's rules change.
  for (const name of [COMPARED_REPORT, STAMP_FILE]) {
    const file = locateReports(original)(name);
    if (fs.existsSync(file)) fs.copyFileSync(file, path.join(resultsFolder, name));
  }
  copyKeptFiles(keptFolderBeside(original), keptFolderBeside(resultsFolder));
  return {...course, resultsFolder};
}

interface Preview {
  readonly grades: ClassGrades;
  /** The hand-ins of all labs that today's tests have still not graded. */
  readonly untried: readonly Outdated[];
  readonly summary: string;
}

export function tellPreview(change: CourseChange, {grades, untried, summary}: Preview): void {
  const aboutRules = change.notesOnRules(grades);
  const lines = [
    ...aboutRules,
    ...movesSince(change.before, grades).lines,
    ...pastedCodeLines(grades.grades),
    ...notesOnUnfinished(grades),
    ...notesOnOutdated(untried, grades),
  ];
  if (untried.length > 0) lines.push('To preview those too, add --dry-run to these commands');
  for (const line of lines) change.say(line);

  const pairs = pairStudents(change.before, pointsByStudent(grades));
  const moved = pairs.filter(pair => changesIn(pair).length > 0);
  const unknown = new Set([
    ...untried.map(({handIn}) => handIn),
    ...grades.waiting,
    ...grades.grades.filter(({slips}) => slips.length > 0),
  ].map(({submission}) => submission));
  const nobody = aboutRules.length === 0 ? 'Nobody\'s' : 'Nobody else\'s';
  const outlook = forecast(moved.length, unknown.size) || `${nobody} points would move.`;
  change.say(`${summary} ${outlook} ${COURSE_UNCHANGED}`);
}

function forecast(movedCount: number, unknownCount: number): string {
  const sentences: string[] = [];
  if (movedCount > 0) {
    sentences.push(`The points of ${counted(movedCount, 'student')} would move: see above.`);
  }
  if (unknownCount > 0) {
    sentences.push(`Not tried, so the effect is unknown: ${counted(unknownCount, 'submission')}.`);
  }
  return sentences.join(' ');
}

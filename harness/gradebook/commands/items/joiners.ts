/**
 * Gives the lines of students.csv for the participants whom it lacks, by the newest fetch.
 *
 * Promises: the kit never writes them itself, because a course in Moodle may have students who take
 * no labs. So this is only a note. A participant with work is also an unknown sender.
 * Read next: course-folder/student-lines.ts; points/time/witnesses.ts, which gives a joiner no 0.
 */
import type {CourseFolder} from '../../course-folder/course';
import {writeStudentLine} from '../../course-folder/student-lines';
import {worksheetIn} from '../../journal/worksheets';
import type {WorksheetRecord} from '../../journal/worksheets';
import type {ClassGrades} from '../../points/class-grades';
import {ALL_LABS} from '../../reports/items/item';
import type {Item} from '../../reports/items/item';
import {asHarmless, listingItem} from '../../reports/items/make';

const WHAT = 'Moodle has participants whom students.csv lacks. If they take the labs, add these ' +
  'lines to it';

export function findJoiners(course: CourseFolder, grades: ClassGrades): readonly Item[] {
  const lines = listLines(listFetches(grades).at(-1), course, grades);
  return asHarmless(listingItem(WHAT, lines.map(name => ({name, labs: ALL_LABS})), 'class-list'));
}

/** A fetch prints each line by itself, for copying, unless the fetch before it has done so. */
export function notesOnJoiners(course: CourseFolder, grades: ClassGrades): readonly string[] {
  const fetches = listFetches(grades);
  const told = new Set(listLines(fetches.at(-2), course, grades));
  const lines = listLines(fetches.at(-1), course, grades).filter(line => !told.has(line));
  return lines.length === 0 ? [] : [`${WHAT}:`, ...lines];
}

function listFetches({acts}: ClassGrades): readonly WorksheetRecord[] {
  return acts.toSorted((a, b) => a.at.localeCompare(b.at)).flatMap(act => worksheetIn(act) ?? [])
    .filter(({fetched}) => fetched !== undefined);
}

function listLines(
  fetch: WorksheetRecord | undefined, course: CourseFolder, {people}: ClassGrades,
): readonly string[] {
  if (fetch === undefined) return [];
  const {table, staff = []} = course.classList();
  const known = new Set([
    ...people.listed, ...people.removed,
    ...staff.flatMap(({student}) => (student ? people.find({student, submission: ''}) : [])),
  ]);
  return fetch.entries.filter(({who}) => !people.find(who).some(person => known.has(person)))
    .flatMap(({who: {student}}) => (student ? writeStudentLine(student, table) : []));
}

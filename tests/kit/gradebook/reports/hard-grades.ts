/** A course in which each student's grade is hard to explain for another reason. */
import fs from 'node:fs';
import path from 'node:path';
import {extendDueDate} from '../../../../harness/gradebook/commands/course/course-adjust';
import {withdrawHandIn} from '../../../../harness/gradebook/commands/course/course-withdraw';
import {TrialCourse, dueOn, handedInOn, printedBy} from '../trials/trial-course';

const STUDENTS = [
  ['s100', 'Ada Lovelace', 'Monday'], ['s101', 'Ben Moog', 'Monday'],
  ['s102', 'Cleo Ash', 'Monday'], ['s103', 'Dan Roe', 'Monday'], ['s104', 'Eve Stone', 'Monday'],
  ['s105', 'Finn Hale', 'Monday'], ['s106', 'Gia Park', 'Friday'], ['s107', 'Hugo Lind', 'Monday'],
] as const;

export interface Upload {
  readonly ids: readonly string[];
  readonly points: number;
  /** ISO 8601. */
  readonly at: string;
}

/** Labs 1 and 2 are due on 10 and 20 November. A late day costs 2 points, and one is free. */
export function makeHardCourse(settings: object = {}): TrialCourse {
  const course = new TrialCourse({
    late: {penaltyPerDay: 0.2, daysFree: 1},
    labs: {1: {points: 10, due: dueOn(0)}, 2: {points: 10, due: dueOn(10)}},
    sections: {Monday: {labs: {}}, Friday: {labs: {1: {due: dueOn(3)}}}},
    students: {s107: {excusedDays: 2}},
    gradebook: undefined,
    ...settings,
  });
  const lines = ['id,name,section', ...STUDENTS.map(student => student.join())];
  fs.writeFileSync(path.join(course.folder, 'students.csv'), lines.join('\n'));
  course.reports = ['html', 'csv', 'json'];
  return course;
}

/** Each upload is in a folder that is named after its first student. */
export async function gradeUploads(
  course: TrialCourse, lab: number, uploads: readonly Upload[],
): Promise<void> {
  const download = `lab ${lab} of ${Date.parse(uploads[0]!.at)}`;
  const lines = uploads.flatMap(({ids, points, at}) => {
    course.handIn(`${download}/${ids[0]}`, points, {version: `${ids[0]} ${lab}`});
    return ids.map(id => `${ids[0]},${id},${at}`);
  });
  const roster = course.write('roster.csv', ['file,id,submitted_at', ...lines].join('\n'));
  await course.grade(lab, download, {roster});
}

export async function gradeHardTerm(course: TrialCourse): Promise<void> {
  await gradeUploads(course, 1, [
    {ids: ['s100'], points: 8, at: '2020-11-08T11:00:00+01:00'},
    {ids: ['s101', 's105'], points: 9, at: handedInOn(4)},
    {ids: ['s102', 's106'], points: 8, at: handedInOn(5)},
    {ids: ['s103', 's107'], points: 10, at: handedInOn(4)},
    {ids: ['s104'], points: 10, at: handedInOn(0)},
  ]);
  await printedBy(() => extendDueDate(course.open(), {student: 's105', lab: '1', time: '2d'}));
  await printedBy(() => withdrawHandIn(course.open(), {student: 's104', lab: '1'}));
  await gradeUploads(course, 1, [
    {ids: ['s100'], points: 6, at: handedInOn(0)},
    {ids: ['s104'], points: 7, at: handedInOn(2)},
  ]);
  // In Berlin, this is half an hour after midnight.
  await gradeUploads(course, 1, [{ids: ['s100'], points: 7, at: '2020-11-10T23:30:00Z'}]);
  await gradeUploads(course, 1, [{ids: ['s100'], points: 9, at: handedInOn(4)}]);
  await gradeUploads(course, 2, STUDENTS.map(([id]) =>
    ({ids: [id], points: 9, at: handedInOn(['s100', 's103'].includes(id) ? 11 : 10)})));
}

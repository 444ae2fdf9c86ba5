/**
 * Chooses the columns of a course's Canvas gradebook, and lists the points that get none.
 *
 * Read next: course-folder/canvas-columns.ts; course/course-reports.ts.
 */
import path from 'node:path';
import {allLabs} from '../../../scenario/labs';
import type {Lab} from '../../../scenario/labs';
import {chooseColumn, chooseOwnColumn} from '../../course-folder/canvas-columns';
import type {LabColumn} from '../../course-folder/canvas-columns';
import {readStudentTable} from '../../course-folder/class-list';
import type {CourseFolder} from '../../course-folder/course';
import {columnsOfClass} from '../../../grade/model/extras';
import {gradebookPoints} from '../../../grade/model/grade';
import {worthOf} from '../../../grade/model/policy';
import type {ClassGrades} from '../../points/class-grades';
import {ALL_LABS} from '../../reports/items/item';
import type {Item, Subject} from '../../reports/items/item';
import {joinedItem} from '../../reports/items/make';

export function canvasGradebook(course: CourseFolder): string | undefined {
  const {folder, settings, studentsFile} = course;
  const {isFromCanvas} = course.classList();
  const file = settings.gradebook?.file;
  if (file !== undefined) return path.resolve(folder, file);
  return isFromCanvas ? studentsFile : undefined;
}

/** Covers the labs and the course's own columns for which course.json names no column. */
export function chooseColumns(course: CourseFolder): ReadonlyMap<number | string, LabColumn> {
  const file = canvasGradebook(course);
  if (file === undefined) return new Map();
  const named = course.settings.gradebook?.columns ?? {};
  const table = file === course.studentsFile ? course.classList().table : readStudentTable(file);
  const isNamed = ({number, name}: Lab): boolean => number in named || name in named;
  const taken = Object.values(named);
  const chosen = new Map<number | string, LabColumn>();
  for (const [name, {title = name}] of Object.entries(course.policy.columns ?? {})) {
    if (name in named) continue;
    const column = chooseOwnColumn(table, title, taken);
    chosen.set(name, column);
    if (column.title !== undefined) taken.push(column.title);
  }
  for (const lab of allLabs().filter(candidate => !isNamed(candidate))) {
    const points = worthOf(course.policy, lab);
    chosen.set(lab.number, chooseColumn(table, {...lab, points}, taken));
  }
  return chosen;
}

/** Missing columns are notes, because canvas.csv is right for the columns that it has. */
export function findColumnItems(course: CourseFolder, {grades}: ClassGrades): readonly Item[] {
  const labs = allLabs()
    .filter(({number}) => grades.some(grade => gradebookPoints(grade, number) !== undefined));
  const ownColumns = columnsOfClass(grades);
  const hasPoints = labs.length + ownColumns.length > 0;
  if (hasPoints && course.settings.platform === 'canvas' && !canvasGradebook(course)) {
    const text = 'To get canvas.csv, export the gradebook from Canvas and save it as students.csv';
    return [noteGap(text, {name: 'students.csv is no export from Canvas', labs: ALL_LABS})];
  }
  const columns = chooseColumns(course);
  const ofOwnColumns = ownColumns.flatMap(({name, title: ownTitle}) => {
    const {title, candidates} = columns.get(name) ?? {};
    if (candidates === undefined || title !== undefined) return [];
    const why = candidates.length === 0 ? 'no free column of the Canvas gradebook has that title'
      : `its column may be "${candidates.join('" or "')}"`;
    const text = `The marks for "${ownTitle}" have no column in canvas.csv, because ${why}: name ` +
      `it in course.json, as in "gradebook": {"columns": {"${name}": "Its title (905)"}}`;
    return noteGap(text, {name: `"${ownTitle}"`, labs: []});
  });
  const ofLabs = labs.flatMap(({number: lab}) => {
    const {title, candidates} = columns.get(lab) ?? {};
    if (candidates === undefined || title !== undefined) return [];
    const why = candidates.length === 0 ? `No column of the Canvas gradebook is called "Lab ${lab}"`
      : `Lab ${lab} is not in canvas.csv, because its column may be "${candidates.join('" or "')}"`;
    const text = `${why}: name it in course.json, as in "gradebook": {"columns": {"${lab}": ` +
      '"Its title (901)"}}';
    return noteGap(text, {name: `lab ${lab} in canvas.csv`, labs: [lab]});
  });
  return [...ofLabs, ...ofOwnColumns, ...findShiftedGradebook(course)];
}

/** The class list has this item already, if it is the gradebook too. */
function findShiftedGradebook(course: CourseFolder): readonly Item[] {
  const file = canvasGradebook(course);
  if (file === undefined || file === course.studentsFile) return [];
  const fault = readStudentTable(file).describeLongRows(path.relative(course.folder, file));
  return joinedItem(fault === undefined ? [] : [fault], {kind: 'class-list', labs: ALL_LABS},
    'Export the gradebook again, and run: course report');
}

function noteGap(text: string, subject: Subject): Item {
  return {
    kind: 'no-column', labs: subject.labs, about: [subject], file: 'canvas.csv', text,
    isHarmless: true, isRepeated: true,
  };
}

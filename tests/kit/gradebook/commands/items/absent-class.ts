/** Grades a class in which some students hand in nothing, and reads who has a 0. */
import {extendDueDate} from '../../../../../harness/gradebook/commands/course/course-adjust';
import {findAllItems} from '../../../../../harness/gradebook/commands/course/course-reports';
import {currentGrades} from '../../../../../harness/gradebook/course-folder/course-journal';
import {settledPoints} from '../../../../../harness/grade/model/grade';
import {pointsByStudent} from '../../../../../harness/gradebook/points/point-changes';
import type {Item} from '../../../../../harness/gradebook/reports/items/item';
import {printedBy} from '../../trials/trial-course';
import type {TrialCourse} from '../../trials/trial-course';

export const ITEM = 'No submission for lab 1';
/** The tests run on day 5, and so before this extension ends. */
const LONG_EXTENSION = '8d';

export function upTo(count: number): readonly number[] {
  return Array.from({length: count}, (_, student) => student);
}

export function lastLine(printed: string): string {
  return printed.trimEnd().split('\n').at(-1)!;
}

/** @param trial gives the course of the running test. */
export function absentClass(trial: () => TrialCourse) {
  function listClass(size: number): void {
    const lines = upTo(size).map(n => `u${n},First${n} Last${n},u${n}@school.example`);
    trial().write('course/students.csv', ['id,name,email', ...lines].join('\n'));
  }

  function grade(students: readonly number[], more: object = {}): Promise<string> {
    const folder = `download-${students.join('-')}`;
    for (const n of students) trial().handIn(`${folder}/u${n}`, 8, {version: `of ${n}`});
    return trial().grade(1, folder, more);
  }

  function readCell(student: number): number | undefined {
    const own = pointsByStudent(currentGrades(trial().open()))
      .find(({who}) => who.student?.id === `u${student}`);
    return settledPoints(own!.grade, 1);
  }

  function listZeros(): readonly string[] {
    return pointsByStudent(currentGrades(trial().open()))
      .filter(own => own.grade.missed?.includes(1)).map(({who}) => who.student!.id!).sort();
  }

  function findItems(words = ITEM): readonly Item[] {
    return findAllItems(trial().open(), currentGrades(trial().open()))
      .filter(({text}) => text.includes(words));
  }

  function extend(student: number, time = LONG_EXTENSION): Promise<string> {
    return printedBy(() => extendDueDate(trial().open(), {student: `u${student}`, lab: '1', time}));
  }

  return {listClass, grade, readCell, listZeros, findItems, extend};
}

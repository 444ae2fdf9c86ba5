/**
 * The items of last year's rubrics that next year's course starts with.
 *
 * Promises: the old course is only read. An item brings its lab, its text and its points, and
 * nothing else. An item that only one submission had may describe that student, so it stays behind.
 * Read next: next-year.ts; people/student-mentions.ts.
 */
import fs from 'node:fs';
import {counted} from '../../world/text-layout';
import {newAct, newActId} from '../journal/acts';
import {HandIns} from '../journal/hand-ins';
import {journalFile} from '../journal/journal';
import {plainText} from '../model/plain-text';
import {ForgottenFilter} from '../people/forgotten-filter';
import type {People} from '../people/people';
import {StudentMentions} from '../people/student-mentions';
import {wholeClassGrades} from '../points/class-grades';
import {signed} from '../reports/remarks';
import {listUsedItems} from '../reports/rubric-use';
import type {UsedItem} from '../reports/rubric-use';
import {readStudentsFile} from './class-list';
import {coursePaths, openCourse} from './course';
import {CourseJournal} from './course-journal';

export interface CarriedRubric {
  readonly items: readonly Omit<UsedItem, 'students'>[];
  /** The number of items that fewer than two submissions had. */
  readonly rareCount: number;
  /** The number of other items that may mention a student. */
  readonly personalCount: number;
}

/** @throws WrongUse if the old class list is needed and cannot be read. */
export function readCarriedRubric(oldFolder: string): CarriedRubric {
  const {resultsFolder, studentsFile} = coursePaths(oldFolder);
  const file = journalFile(resultsFolder);
  const handIns = new HandIns();
  handIns.read(file, {filter: new ForgottenFilter([file])});
  handIns.dropSamples();
  if (handIns.runs.length === 0) return {items: [], rareCount: 0, personalCount: 0};
  const grades = wholeClassGrades(handIns);
  const all = listUsedItems(grades);
  const common = all.filter(item => isOnTwoSubmissions(item, grades.people));
  const needsList = common.length > 0 && fs.existsSync(studentsFile);
  const {members = [], staff = []} = needsList ? readStudentsFile(studentsFile) : {};
  const mentions = new StudentMentions(handIns, [...members, ...staff]);
  const items = common
    .filter(({text}) => !mentions.occurIn(text))
    .map(({lab, text, points}) => ({lab, text, points}));
  const rareCount = all.length - common.length;
  return {items, rareCount, personalCount: common.length - items.length};
}

/** Records one act per lab, so `course undo` can take a lab's items back. */
export function recordCarriedRubric(newFolder: string, {items}: CarriedRubric): void {
  if (items.length === 0) return;
  const journal = new CourseJournal(openCourse({course: newFolder}));
  for (const ofLab of Map.groupBy(items, ({lab}) => String(lab)).values()) {
    const changes = ofLab.map(item => ({id: newActId(), kind: 'item' as const, ...item}));
    const save = {id: newActId(), summary: `Carried over ${counted(ofLab.length, 'rubric item')}`};
    journal.record(newAct({type: 'edit', lab: ofLab[0]!.lab, changes, save}));
  }
}

export function describeCarriedRubric(rubric: CarriedRubric): readonly string[] {
  const {items, rareCount, personalCount} = rubric;
  const lines = items.map(({lab, text, points}) =>
    `  Lab ${lab}, ${signed(points)}: ${plainText(text, text.length).replaceAll('\n', '\n    ')}`);
  if (items.length > 0) {
    lines.unshift(`It has ${counted(items.length, 'item')} of the old rubrics. Check for ` +
      'anything personal:');
  }
  const leftOut: string[] = [];
  if (rareCount > 0) leftOut.push(`${rareCount} that fewer than two submissions had`);
  if (personalCount > 0) leftOut.push(`${personalCount} that may mention a student`);
  if (leftOut.length > 0) lines.push(`Rubric items that were not copied: ${leftOut.join(', ')}.`);
  return lines;
}

/** Students who ever handed in this lab together count as one submission. */
function isOnTwoSubmissions({lab, students}: UsedItem, {owners}: People): boolean {
  const groups = [...owners]
    .filter(([{asked}]) => asked.includes(lab))
    .map(([, group]) => group);
  const authors = students.filter(student => groups.some(group => group.includes(student)));
  return authors.some(one => authors.some(other =>
    !groups.some(group => group.includes(one) && group.includes(other))));
}

/**
 * The mistakes that staff can answer in a lab.
 *
 * Read next: write-sheet.ts; edits/lab-marking.ts.
 */
import type {ClassGrades} from '../points/class-grades';
import type {Entry} from '../points/marks/entries';
import {gradeForStaff} from '../reports/anonymous-view';
import {countStudents} from '../reports/lab-states';
import {rankClassMistakes} from '../reports/mistakes';

export interface SheetMistake {
  readonly id: string;
  readonly title: string;
  /** The number of students who make it. */
  readonly count: number;
}

/** The most common comes first. A mistake that has a comment stays, even if nobody makes it. */
export function listSheetMistakes(grades: ClassGrades, lab: number): readonly SheetMistake[] {
  const made = rankClassMistakes(grades.grades.map(gradeForStaff), lab)
    .map(({id, title, grades: own}) => ({id, title, count: countStudents(own)}))
    .sort((a, b) => b.count - a.count);
  const {entries} = grades;
  const isShown = (entry: Entry): boolean =>
    entry.kind === 'comment' && entry.lab === lab && (!entry.isRemoved || entry.rivals.length > 0);
  const answered = entries.subjects
    .filter(subject => typeof subject === 'string')
    .filter(id => made.every(mistake => mistake.id !== id) && entries.all(id).some(isShown))
    .map(id => ({id, title: 'nobody makes it any more', count: 0}));
  return [...made, ...answered];
}

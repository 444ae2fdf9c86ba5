/**
 * Decides which students of a lab still wait for a marker.
 *
 * Promises: everybody whom `course status` lists for a column of this lab is unmarked. In a lab
 * without a column, so is everybody whose submission nobody has answered. A column of no lab, such
 * as a midterm, makes no difference.
 * Read next: lab-marking.ts; marking-items.ts.
 */
import {computedOnce} from '../../../system/computed-once';
import {stateOf} from '../../../grade/model/cells';
import type {Grade} from '../../../grade/model/grade';
import {withoutConfirmations} from '../../points/confirmations';
import {findMarkedLabs} from '../../points/marks/marked-by-hand';
import {listUnloadedTests} from '../../points/not-loaded';
import {listClassRows} from '../../reports/anonymous-view';
import type {ClassRows} from '../../reports/anonymous-view';
import {labState} from '../../reports/lab-states';
import type {MarkedLab, StudentOwner} from './marked-lab';

export interface UnmarkedRule {
  readonly text: string;
  isUnmarked(owner: StudentOwner): boolean;
}

export function makeUnmarkedRule(marked: MarkedLab): UnmarkedRule {
  const {grades, lab, columns} = marked;
  const needed = columns.filter(({isShared}) => !isShared);
  const rows = computedOnce(() => listClassRows(grades));
  const titles = needed.map(({title}) => title).join(' or for ');
  const lacksMark = `has no mark for ${titles}, and no 0 for missing work`;
  const lacksAnswer = 'has handed in and has no comment or adjustment in this lab (an ' +
    'adjustment of 0 says that you have looked)';
  return {
    text: `A student is unmarked who ${needed.length > 0 ? lacksMark : lacksAnswer}.`,
    isUnmarked({student}) {
      if (labState(student.grade, lab) === 'excused') return false;
      const entries = grades.entries.standing(student.person);
      if (needed.length > 0) {
        return needsMarks(student.grade, lab, rows()) && needed
          .filter(({name}) => stateOf(student.grade, name) !== 'excused')
          .some(({name}) => entries.every(({column}) => column !== name));
      }
      return marked.hasHandedIn(student) && entries
        .filter(entry => entry.lab === lab && entry.kind !== 'column')
        .every(({text, points}) => points === undefined && withoutConfirmations(text) === '');
    },
  };
}

/**
 * A student with a 0 for missing work has nothing that staff could mark. While a lab hides names, a
 * student without work of her own may be behind one of its uploads, which gets the mark.
 */
export function needsMarks(grade: Grade, lab: number, rows: ClassRows): boolean {
  if (rows.hidesNames(lab)) return ['graded', 'refused'].includes(labState(grade, lab));
  const {excused = [], missed = []} = grade;
  return !excused.includes(lab) && !missed.includes(lab);
}

/** Says why the tests could not judge a submission, until somebody has marked it by hand. */
export function findProblem({grades, lab}: MarkedLab, owner: StudentOwner): string | undefined {
  const {grade} = owner.student;
  const isRefused = labState(grade, lab) === 'refused';
  const unloaded = grade.labs.filter(graded => graded.lab === lab).flatMap(listUnloadedTests);
  if (!isRefused && unloaded.length === 0) return undefined;
  if (findMarkedLabs(grades, grade).includes(lab)) return undefined;
  return isRefused ? 'was refused' : 'does not load';
}

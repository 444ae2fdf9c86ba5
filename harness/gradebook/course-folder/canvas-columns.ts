/**
 * Chooses the column of a Canvas gradebook for each lab or own column that course.json gives none.
 *
 * Promises: a lab gets a column only if no other one could be meant.
 * Read next: reports/formats/canvas.ts, which fills them in.
 */
import {assignmentsIn, columnsCalled} from '../reports/formats/canvas';
import type {Assignment} from '../reports/formats/canvas';
import type {Lab} from '../../scenario/labs';
import type {Table} from '../inputs/lists/table';
import {titleKey} from '../inputs/lists/titles';

export interface LabColumn {
  /** Undefined if there is none, or if it is in doubt. */
  readonly title: string | undefined;
  readonly candidates: readonly string[];
}

type TitledLab = Pick<Lab, 'number' | 'name' | 'title' | 'points'>;

const LAB_NUMBER = /\blab\s*0?(\d+)(?![\w.]\w|\w)/gi;

/** @param taken titles that course.json has given to something. */
export function chooseColumn(table: Table, lab: TitledLab, taken: readonly string[]): LabColumn {
  const {chosen, candidates} = chooseByTitle(listFreeAssignments(table, taken), lab);
  return {title: chosen?.title, candidates: candidates.map(({title}) => title)};
}

/** Moodle's assignments are chosen by this rule too. */
export function chooseByTitle<One extends Pick<Assignment, 'name' | 'pointsPossible'>>(
  free: readonly One[], lab: TitledLab,
): {readonly chosen: One | undefined; readonly candidates: readonly One[]} {
  const numbered = free.filter(({name}) => labsNamedIn(name).includes(lab.number));
  const [first] = numbered;
  const ownWords = wordsIn(`raft the lab ${lab.number} ${lab.name} ${lab.title}`);
  const otherWords = wordsIn(first?.name ?? '').filter(word => !ownWords.includes(word));
  // "Lab 1 reading quiz" may stand beside the real column, which is called "Raft log".
  const isRival = ({name, pointsPossible}: One): boolean =>
    labsNamedIn(name).length === 0 &&
    (wordsIn(name).includes(lab.name) || pointsPossible === lab.points);
  const candidates = [...numbered, ...otherWords.length === 0 ? [] : free.filter(isRival)];
  const mayNameTwoLabs = otherWords.some(word => /^\d\d?$/.test(word));
  return {chosen: candidates.length === 1 && !mayNameTwoLabs ? first : undefined, candidates};
}

/** A column of the course takes the assignment of the same title, unless that is just "Lab 1". */
export function chooseOwnColumn(table: Table, title: string, taken: readonly string[]): LabColumn {
  const candidates = listFreeAssignments(table, taken)
    .filter(({name}) => titleKey(name) === titleKey(title))
    .map(assignment => assignment.title);
  const isSure = candidates.length === 1 && !/^lab\d+$/.test(titleKey(title));
  return {title: isSure ? candidates[0] : undefined, candidates};
}

function listFreeAssignments(table: Table, taken: readonly string[]): readonly Assignment[] {
  const takenColumns = taken.flatMap(title => columnsCalled(table, title));
  return assignmentsIn(table).filter(({column}) => !takenColumns.includes(column));
}

function labsNamedIn(name: string): readonly number[] {
  return [...name.matchAll(LAB_NUMBER)].map(([, digits]) => Number(digits));
}

function wordsIn(text: string): readonly string[] {
  return text.toLowerCase().match(/\p{L}+|[1-9]\d*/gu) ?? [];
}

/**
 * Lists what is unfinished in the marking by hand, for `course status` and the class page.
 *
 * Read next: commands/course-reports.ts, which collects all matters.
 */
import {groupedBy} from '../../system/grouped-by';
import {counted} from '../../world/text-layout';
import {nameList} from '../people/name-list';
import type {ClassGrades} from '../points/class-grades';
import {columnPoints, columnsOfClass} from '../points/extras';
import type {Dispute} from '../points/staff-marks';
import {oneLine} from '../reports/formats/plain-text';
import type {Matter} from '../reports/formats/report-maker';
import {describeCell, quoteVersion} from './marking-words';
import {listOpenColumns} from './sheet-cells';
import {listSheetStudents} from './sheet-students';
import type {SheetStudent} from './sheet-students';

export function findMarkingMatters(grades: ClassGrades): readonly Matter[] {
  return [...findUnmarked(grades), ...findDisputedMarks(grades), ...findOwnerlessMarks(grades)];
}

/** A column has been begun once anybody has a mark in it. */
export function findUnmarked(grades: ClassGrades): readonly Matter[] {
  return columnsOfClass(grades.grades).flatMap(({name, title}) => {
    const unmarked = listSheetStudents(grades)
      .filter(({grade}) => columnPoints(grade, name) === undefined);
    if (unmarked.length === 0) return [];
    const verb = unmarked.length === 1 ? 'has' : 'have';
    const headline = `${counted(unmarked.length, 'student')} ${verb} no mark for ${oneLine(title)}`;
    const text = `${headline}, so it is not in their maximum (enter a mark or 0 with course ` +
      `sheet): ${nameBySection(unmarked)}`;
    return {text, headline, submissions: listSubmissions(unmarked)};
  });
}

/** Each assistant looks for their own group, so each group has its own short list. */
function nameBySection(students: readonly SheetStudent[]): string {
  const bySection = groupedBy(students, ({person}) => oneLine(person.student?.section ?? ''));
  return [...bySection].map(([section, own]) => {
    const names = nameList(own.map(({label}) => label));
    return bySection.size === 1 ? names : `${own.length} in ${section || 'no group'}: ${names}`;
  }).join('; ');
}

export function findDisputedMarks(grades: ClassGrades): readonly Matter[] {
  const {removed} = grades.people;
  const openCells = listOpenColumns(grades.run.policy).map(({cell}) => cell);
  const disputes = grades.marks.disputes()
    .filter(({counting: {subject}}) => typeof subject === 'string' || !removed.has(subject))
    .filter(({counting}) => openCells.includes(counting.cell));
  if (disputes.length === 0) return [];
  const describe = ({counting, replaced}: Dispute): string =>
    `${describeCell(grades, counting)} is ${quoteVersion(counting)} and not ${
      quoteVersion(replaced)}`;
  const labs = [...new Set(disputes.map(({counting}) => counting.lab))];
  const students = listSheetStudents(grades)
    .filter(({person}) => disputes.some(({counting}) => counting.subject === person));
  const headline = `Two people changed the same ${
    disputes.length === 1 ? 'cell' : `${disputes.length} cells`}`;
  const text = `${headline}, and the newer value counts (to settle it, write a new sheet for lab ${
    labs.join(', ')} and give it back): ${nameList(disputes.map(describe))}`;
  return [{text, headline, labs, submissions: listSubmissions(students)}];
}

/** Marks follow an anonymous submission to its student, if its files tell who that is. */
function findOwnerlessMarks({acts, people}: ClassGrades): readonly Matter[] {
  const names = acts
    .flatMap(act => (act.type === 'mark' ? act.entries : []))
    .flatMap(({who}) =>
      (who?.checksum !== undefined && people.find(who).length === 0 ? [who.submission] : []));
  if (names.length === 0) return [];
  const distinct = [...new Set(names)];
  const headline = `The marks of ${counted(distinct.length, 'anonymous submission')} reach nobody`;
  const text = `${headline}, because no single student has those files (enter them again in a ` +
    `new sheet): ${nameList(distinct)}`;
  return [{text, headline}];
}

function listSubmissions(students: readonly SheetStudent[]): readonly (readonly string[])[] {
  return [...new Set(students.map(({grade}) => grade.submission))].map(name => [name]);
}

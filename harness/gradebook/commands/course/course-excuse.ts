/**
 * `flotilla course excuse`: leaves labs out of a student's points and maximum.
 *
 * Promises: it reaches no partner. A team's name means its members in each lab, as they are now.
 * Read next: points/reach.ts.
 */
import {leave} from '../../../cli/leave';
import {WrongUse} from '../../../system/wrong-use';
import {openCourse} from '../../course-folder/course';
import type {CourseFolder, CourseOption} from '../../course-folder/course';
import {labNamesIn} from '../../../handout/choice';
import {newAct} from '../../journal/acts';
import {worthOf} from '../../../grade/model/policy';
import type {Policy} from '../../../grade/model/policy';
import {findActExcuses} from '../../points/reach';
import {actInWords} from '../act-words';
import {findAllInClass} from './course-adjust';
import {CourseChange} from './course-reports';
import {wholeLab} from '../grade-options';
import {findUnfinished, recordOnce} from '../unfinished-acts';

export interface ExcuseRequest {
  /** A student or a team. */
  readonly student: string;
  /** '2', '1-3' or 'log,network'. */
  readonly labs: string;
}

export async function courseExcuseCommand(
  student: string, words: readonly string[], options: CourseOption,
): Promise<void> {
  const labs = words.map(word => word.replace(/,$/, '')).join(',');
  excuseFromLabs(openCourse(options), {student, labs});
  await leave(0);
}

/** @throws WrongUse */
export function excuseFromLabs(course: CourseFolder, {student, labs}: ExcuseRequest): void {
  const change = new CourseChange(course);
  const {people, acts} = change.journal.currentGrades();
  const excused = listCountingLabs(labs, course.policy).flatMap(lab =>
    findAllInClass(people, student, lab).map(({who, label}) => ({who, label, lab})));
  const act = newAct({type: 'excuse', entries: excused.map(({who, lab}) => ({who, lab}))});
  const request = ['excuse', ...excused.map(({label, lab}) => [label, lab])];
  const known = findActExcuses(people, {acts});
  const isRepeat = excused.every(({who, lab}) =>
    people.find(who).some(person => known.get(person)?.includes(lab)));
  if (isRepeat && findUnfinished(change.journal.file, {request}) === undefined) {
    change.finish(change.record(), 'Already excused, so nothing was recorded.');
    return;
  }
  const labels = new Set(excused.map(({label}) => label));
  recordOnce(change.journal.file, {
    request,
    record: id => change.record({...act, id}),
    finish: () =>
      change.finish(change.record(), `${actInWords(act)}.`, ({label}) => labels.has(label)),
  });
}

/** A range may include labs that the course leaves out. @throws WrongUse */
function listCountingLabs(text: string, policy: Policy): readonly number[] {
  const named = labNamesIn(text).map(name => wholeLab(name, 'lab'));
  const counting = named.filter(lab => worthOf(policy, lab) > 0).map(({number}) => number);
  if (counting.length === 0) {
    throw new WrongUse(`lab ${named[0]!.number} is worth 0 points in this course`);
  }
  return [...new Set(counting)].sort((a, b) => a - b);
}

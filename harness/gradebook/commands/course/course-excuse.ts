/**
 * `flotilla course excuse`: leaves cells out of a student's points and maximum.
 *
 * Promises: it reaches no partner. A team's name means its members in each lab, as they are now.
 * Read next: points/reach.ts; points/cell-states.ts.
 */
import {leave} from '../../../cli/leave';
import {WrongUse} from '../../../system/wrong-use';
import {openCourse} from '../../course-folder/course';
import type {CourseFolder, CourseOption} from '../../course-folder/course';
import {labNamesIn} from '../../../handout/choice';
import {UnknownLab} from '../../../scenario/labs';
import {newAct} from '../../journal/acts';
import type {CellKey} from '../../../grade/model/cells';
import {EXTRAS} from '../../../grade/model/extras';
import {worthOf} from '../../../grade/model/policy';
import type {Policy} from '../../../grade/model/policy';
import {givesPoints, notesOnExcusedMarks} from '../../marking/excused-marks';
import {oneLine} from '../../model/plain-text';
import type {FoundStudent} from '../../people/find-student';
import {isExcusedFrom} from '../../points/cell-states';
import type {ClassGrades} from '../../points/class-grades';
import {findActExcuses} from '../../points/reach';
import {actInWords} from '../act-words';
import {findAllInClass} from './course-adjust';
import {CourseChange} from './course-reports';
import {wholeLab} from '../grade-options';
import {findUnfinished, recordOnce} from '../unfinished-acts';

export interface ExcuseRequest {
  /** A student or a team. */
  readonly student: string;
  /** '2', '1-3' or 'log,network'. It may also name columns, 'quiz' and 'hunt'. */
  readonly labs: string;
}

interface Excuse extends FoundStudent {
  readonly key: CellKey;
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
  const excused = listCells(labs, course.policy).flatMap(key => {
    const lab = typeof key === 'number' ? key : course.policy.columns?.[key]?.lab;
    return findAllInClass(people, student, lab).map(found => ({...found, key}));
  });
  const entries = excused.map(({who, key}) =>
    (typeof key === 'number' ? {who, lab: key} : {who, part: key}));
  const act = newAct({type: 'excuse', entries});
  const request = ['excuse', ...excused.map(({label, key}) => [label, key])];
  const known = findActExcuses(people, {acts});
  const isRepeat = excused.every(({who, key}) =>
    people.find(who).some(person => known.get(person)?.includes(key)));
  if (isRepeat && findUnfinished(change.journal.file, {request}) === undefined) {
    change.finish(change.record(), 'Already excused, so nothing was recorded.');
    return;
  }
  const labels = new Set(excused.map(({label}) => label));
  recordOnce(change.journal.file, {
    request,
    record: id => change.record({...act, id}),
    finish: () => {
      const grades = change.record();
      const notes = [...notesOnCovered(excused, grades), ...notesOnMarks(excused, grades)];
      for (const note of notes) change.say(note);
      change.finish(grades, `${actInWords(act)}.`, ({label}) => labels.has(label));
    },
  });
}

function notesOnMarks(excused: readonly Excuse[], grades: ClassGrades): readonly string[] {
  const marks = excused.flatMap(({who, label, key}) => grades.people.find(who)
    .flatMap(person => grades.entries.adjustmentsFor(person).map(own => ({...own, person, label})))
    .filter(({lab, column}) => isExcusedFrom(column ?? lab!, [key], grades.run.policy)));
  return notesOnExcusedMarks(grades, marks.filter(givesPoints));
}

/** The column's own excuse is still recorded, because it outlasts an undo of the lab's. */
function notesOnCovered(excused: readonly Excuse[], grades: ClassGrades): readonly string[] {
  const {people, reach, run: {policy}} = grades;
  return excused.flatMap(({who, label, key}) => {
    const {lab, title = String(key)} = policy.columns?.[key] ?? {};
    if (lab === undefined) return [];
    if (!people.find(who).some(person => reach.excusesOf(person).includes(lab))) return [];
    return `The excuse from lab ${lab} already covers ${oneLine(title)}: ${label}`;
  });
}

/** Lists the labs first. @throws WrongUse */
function listCells(text: string, policy: Policy): readonly CellKey[] {
  const words = text.split(',').map(word => word.trim());
  const titlesByName = listExtraTitles(policy);
  const names = words.map(word => findExtra(word, titlesByName));
  const labs = words.filter((_word, position) => names[position] === undefined);
  const extras = [...titlesByName.keys()].filter(name => names.includes(name));
  return [...labs.length === 0 ? [] : listCountingLabs(labs.join(), policy), ...extras];
}

/** Has the words that the kit prints for each column, and for the exam and the hunt. */
function listExtraTitles(policy: Policy): ReadonlyMap<string, readonly string[]> {
  const columns = Object.entries(policy.columns ?? {})
    .map(([name, {title = name}]) => [name, [name, title]] as const);
  const lists = EXTRAS.filter(({kind}) => policy[kind] !== undefined).map(({kind, heading}) =>
    [kind, [kind, heading, ...kind === 'quiz' ? ['exam'] : []]] as const);
  return new Map<string, readonly string[]>([...columns, ...lists]);
}

/**
 * A column's name beats a lab's, as in `course adjust`. A lab's name beats a title.
 *
 * @returns undefined for a word that names labs.
 * @throws WrongUse
 */
function findExtra(
  word: string, titlesByName: ReadonlyMap<string, readonly string[]>,
): string | undefined {
  if (titlesByName.has(word)) return word;
  if (EXTRAS.some(({kind}) => kind === word)) {
    throw new WrongUse(`course.json has no points for the ${word}`);
  }
  try {
    for (const name of labNamesIn(word)) wholeLab(name, 'lab');
    return undefined;
  } catch (error) {
    if (!(error instanceof UnknownLab) || titlesByName.size === 0) throw error;
  }
  const known = [...titlesByName.keys()];
  const found = known.filter(name =>
    titlesByName.get(name)!.some(title => title.toLowerCase() === word.toLowerCase()));
  if (found.length === 1) return found[0];
  throw new WrongUse(found.length === 0
    ? `"${word}" is neither a lab nor one of: ${known.join(', ')}`
    : `"${word}" may mean ${found.join(' or ')}, so name one of those`);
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

/**
 * Finds a lab's assignment in Moodle, and says which of its settings the kit cannot serve.
 *
 * Promises: a lab gets an assignment only if no other one could be meant.
 * Read next: participants.ts; course-folder/canvas-columns.ts, which has the rule for titles.
 */
import type {Lab} from '../../scenario/labs';
import {WrongUse} from '../../system/wrong-use';
import {chooseByTitle} from '../course-folder/canvas-columns';
import type {CourseFolder} from '../course-folder/course';
import {titleKey} from '../inputs/lists/titles';
import {oneLine} from '../model/plain-text';
import {worthOf} from '../model/policy';
import {nameList} from '../people/name-list';
import type {AssignmentAnswer} from './answers';
import type {Site} from './site';

export interface Assignment extends AssignmentAnswer {
  readonly site: Site;
  /** Its title in quotes, for messages. */
  readonly shown: string;
}

/** Several labs must share one assignment. @throws WrongUse */
export async function findAssignment(
  site: Site, course: CourseFolder, labs: readonly Lab[],
): Promise<Assignment> {
  const {courses} = await site.call('mod_assign_get_assignments',
    {'courseids[0]': site.course.courseId, includenotenrolledcourses: 1});
  const all = courses.flatMap(({assignments}) => assignments)
    .map(answer => ({...answer, site, shown: `"${oneLine(answer.name)}"`}));
  const [first, ...others] = labs.map(lab => chooseAssignment(all, course, lab));
  if (others.some(other => other !== first)) {
    throw new WrongUse('these labs have different assignments in Moodle, so name one at a time');
  }
  if (first!.blindmarking !== 0 && first!.revealidentities === 0) {
    throw new WrongUse(`${first!.shown} has "Anonymous submissions", and Moodle's web services ` +
      `would give the names away: reveal them first, or ${describeWayByFiles(labs[0]!.number)}`);
  }
  return first!;
}

function chooseAssignment(all: readonly Assignment[], course: CourseFolder, lab: Lab): Assignment {
  const named = course.settings.moodle?.assignments ?? {};
  const word = named[lab.number] ?? named[lab.name];
  const setting =
    `"assignments": {"${lab.number}": "ITS TITLE OR ADDRESS"} in course.json's "moodle"`;
  const listAll = (): string => nameList(all.map(({shown}) => shown)) || 'none';
  if (word !== undefined) {
    const found = all.filter(assignment => isCalled(assignment, word));
    if (found.length === 1) return found[0]!;
    throw new WrongUse(found.length > 1
      ? `several assignments in Moodle are called "${word}": give its address in course.json`
      : `Moodle has no assignment "${word}", which course.json names. It has ${listAll()}`);
  }
  const free = all.filter(one => !Object.values(named).some(taken => isCalled(one, taken)))
    .map(assignment => ({...assignment, pointsPossible: assignment.grade}));
  const {chosen, candidates} = chooseByTitle(free, {...lab, points: worthOf(course.policy, lab)});
  if (chosen !== undefined) return all.find(({id}) => id === chosen.id)!;
  throw new WrongUse(candidates.length === 0
    ? `no assignment in Moodle is called "Lab ${lab.number}" (it has ${listAll()}): set ${setting}`
    : `lab ${lab.number} may be ${candidates.map(({shown}) => shown).join(' or ')} in Moodle: ` +
      `set ${setting}`);
}

function isCalled({name, cmid}: Assignment, word: string): boolean {
  const [, id] = /\/mod\/assign\/view\.php\?(?:.*&)?id=(\d+)/.exec(word) ?? [];
  return id === undefined ? titleKey(name) === titleKey(word) : Number(id) === cmid;
}

function describeWayByFiles(lab: number): string {
  return `use downloaded files: course grade ${lab} DOWNLOAD --moodle WORKSHEET`;
}

/** Returns the reason why grades cannot be sent to the assignment, if there is one. */
export async function findObstacle(
  assignment: Assignment, lab: number, pointsMax: number,
): Promise<string | undefined> {
  const {site, cmid, shown, grade, maxattempts, attemptreopenmethod, configs} = assignment;
  if (grade <= 0) {
    return `${shown} has ${grade < 0 ? 'a scale' : 'no grades'} in Moodle: under "Grade", set ` +
      `its type to "Point", and its maximum to ${pointsMax}`;
  }
  if (grade !== pointsMax) {
    return `${shown} has a maximum of ${grade} in Moodle, but lab ${lab} is worth ${pointsMax}: ` +
      `change "Maximum grade" there, or labs.${lab}.points in course.json`;
  }
  if (maxattempts !== 1 && !['manual', 'none'].includes(attemptreopenmethod)) {
    return `${shown} grants attempts automatically, so each grade would use one up: set "Grant ` +
      `attempts" to "Manually", or ${describeWayByFiles(lab)}`;
  }
  const hasFiles = configs.some(({subtype, plugin, name, value}) =>
    subtype === 'assignfeedback' && plugin === 'file' && name === 'enabled' && value === '1');
  if (!hasFiles) {
    return `${shown} would drop the students' pages: tick "Feedback files" in its settings in ` +
      'Moodle';
  }
  const {cm: {advancedgrading}} = await site.call('core_course_get_course_module', {cmid});
  if (advancedgrading === undefined) {
    return `Moodle does not tell your login whether ${shown} has a rubric, whose marks a save ` +
      'would erase: use the login of a teacher who may edit it';
  }
  return advancedgrading.every(({method}) => !method) ? undefined
    : `${shown} has a rubric or a marking guide, so each save would erase a grade: set "Grading ` +
      'method" to "Simple direct grading"';
}

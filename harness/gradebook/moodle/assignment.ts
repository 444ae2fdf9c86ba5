/**
 * Finds a lab's assignment in Moodle.
 *
 * Promises: a lab gets an assignment only if no other one could be meant.
 * Read next: settings.ts; participants.ts; course-folder/canvas-columns.ts, for the rule of titles.
 */
import type {Lab} from '../../scenario/labs';
import {WrongUse} from '../../system/wrong-use';
import {chooseByTitle} from '../course-folder/canvas-columns';
import type {CourseFolder} from '../course-folder/course';
import {titleKey} from '../inputs/lists/titles';
import {oneLine} from '../model/plain-text';
import {worthOf} from '../../grade/model/policy';
import {nameList} from '../people/name-list';
import type {AssignmentAnswer} from './answers';
import type {Site} from './site';

export interface Assignment extends AssignmentAnswer {
  readonly site: Site;
  /** Its title in quotes, for messages. */
  readonly shown: string;
}

/** No title in Moodle suggests the lab, so its assignment may not exist yet. */
export class NoAssignment extends WrongUse {}

/** @throws WrongUse */
export async function listAssignments(site: Site): Promise<readonly Assignment[]> {
  const {courses} = await site.call('mod_assign_get_assignments',
    {'courseids[0]': site.course.courseId, includenotenrolledcourses: 1});
  return courses.flatMap(({assignments}) => assignments)
    .map(answer => ({...answer, site, shown: `"${oneLine(answer.name)}"`}));
}

/** Several labs must share one assignment. @throws WrongUse */
export async function findAssignment(
  site: Site, course: CourseFolder, labs: readonly Lab[],
): Promise<Assignment> {
  const all = await listAssignments(site);
  const [first, ...others] = labs.map(lab => chooseAssignment(all, course, lab));
  if (others.some(other => other !== first)) {
    throw new WrongUse('these labs have different assignments in Moodle, so name one at a time');
  }
  const hiding = findAnonymity(first!, labs[0]!.number);
  if (hiding !== undefined) throw new WrongUse(hiding);
  return first!;
}

/** @throws WrongUse */
export function chooseAssignment(
  all: readonly Assignment[], course: Pick<CourseFolder, 'policy' | 'settings'>, lab: Lab,
): Assignment {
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
  if (candidates.length === 0) {
    throw new NoAssignment(`no assignment in Moodle is called "Lab ${lab.number}" (it has ` +
      `${listAll()}): set ${setting}`);
  }
  const titles = candidates.map(({shown}) => shown).join(' or ');
  throw new WrongUse(`lab ${lab.number} may be ${titles} in Moodle: set ${setting}`);
}

function isCalled({name, cmid}: Assignment, word: string): boolean {
  const [, id] = /\/mod\/assign\/view\.php\?(?:.*&)?id=(\d+)/.exec(word) ?? [];
  return id === undefined ? titleKey(name) === titleKey(word) : Number(id) === cmid;
}

/** This is the only setting that stops a fetch. */
export function findAnonymity(
  {blindmarking, revealidentities, shown}: Assignment, lab: number,
): string | undefined {
  if (blindmarking === 0 || revealidentities !== 0) return undefined;
  return `${shown} has "Anonymous submissions", and Moodle's web services would give the names ` +
    `away: reveal them first, or ${describeWayByFiles(lab)}`;
}

export function describeWayByFiles(lab: number): string {
  return `use downloaded files: course grade ${lab} DOWNLOAD --moodle WORKSHEET`;
}

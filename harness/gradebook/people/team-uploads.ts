/**
 * Tells, before a download is graded, whose declared team has handed something in.
 *
 * Promises: only a roster, an id, an account, a Canvas number or the team's name decides.
 * Read next: loose-files.ts; declared-teams.ts, which finds the owners in the journal.
 */
import {stemOf} from '../../grade/intake/open-file-tree';
import type {Submission} from '../../grade/intake/submission';
import type {Member} from '../journal/journal';
import {studentsOf} from '../../grade/model/grade';
import type {Student} from '../../grade/model/grade';
import {groupKey} from '../model/group-names';
import {findInClassLists, indexClassList} from './class-lookup';
import {certainKeysOf} from './identity-keys';

export interface GradedCourse {
  readonly classList?: readonly Member[];
  /** The numbers of the labs that are being graded. */
  readonly labs?: readonly number[];
}

/** True if a roster's line has only the name of a declared team, which no student has. */
export function namesOnlyTeam(line: Member, classList: readonly Member[]): boolean {
  const {id, email, name = line.name} = line.student ?? {};
  if ((id ?? email) !== undefined) return false;
  const teamNames = classList.flatMap(({teams = {}}) => Object.values(teams));
  const isTeam = teamNames.some(team => groupKey(team) === groupKey(name));
  return isTeam && findInClassLists([indexClassList(classList)], name) === undefined;
}

/** Returns a test that is true for a student whose team has one of these submissions. */
export function makeTeamWorkTest(
  submissions: readonly Submission[], {classList = [], labs = []}: GradedCourse = {},
): (student: Student) => boolean {
  if (!classList.some(({teams}) => teams)) return () => false;
  const lists = [indexClassList(classList)];
  const uploaderKeys = new Set<string>();
  const folderKeys = new Set<string>();
  for (const submission of submissions) {
    const stated = studentsOf(submission);
    const named = stated.length > 0 ? stated
      : findInClassLists(lists, stemOf(submission.name))?.students ?? [];
    if (named.length === 0) folderKeys.add(groupKey(submission.name));
    if (named.length === 1) for (const key of certainKeysOf(named[0]!)) uploaderKeys.add(key);
  }
  const teams = labs.flatMap(lab => [...Map.groupBy(classList, member => member.teams?.[lab])]);
  const keysWithWork = new Set(teams.flatMap(([name, members]) => {
    if (name === undefined) return [];
    const keys = members.flatMap(studentsOf).flatMap(certainKeysOf);
    return folderKeys.has(groupKey(name)) || keys.some(key => uploaderKeys.has(key)) ? keys : [];
  }));
  return student => certainKeysOf(student).some(key => keysWithWork.has(key));
}

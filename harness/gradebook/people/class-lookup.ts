/**
 * Finds the students whom a submission's name stands for in a course's class list.
 *
 * Promises: an id, an e-mail or an account decides. A full name or the start of an e-mail is only a
 * suggestion. A word that fits two students finds neither.
 * Read next: sightings.ts, which asks.
 */
import type {Member} from '../journal/journal';
import type {Student} from '../../grade/model/grade';
import {plainKey} from '../model/name-keys';
import {CERTAIN, StudentIndex} from './student-index';
import type {Ranks} from './student-index';

export interface ClassMatch {
  readonly students: readonly Student[];
  readonly isSuggested: boolean;
  readonly isByIdWord?: true;
}

const JOINED_NAMES: Ranks = [['joined name', 'joined mailbox']];
export const GROUP_SIGN = /\s*[+&,]\s*/;

/** A group may hand in as 's17+s18'. Ids may contain the later separators themselves. */
export const SEPARATORS = [GROUP_SIGN, /[\s_]+/, /-/];

export function withLogins({student = {}, accounts}: Member): Student {
  return accounts === undefined ? student : {...student, logins: accounts};
}

export function indexClassList(members: readonly Member[]): StudentIndex<Student> {
  return new StudentIndex(members.map(member => [member.student ?? {}, withLogins(member)]));
}

/** @param lists all versions of the class list, the newest first. */
export function findInClassLists(
  lists: readonly StudentIndex<Student>[], submission: string,
): ClassMatch | undefined {
  for (const list of lists) {
    for (const words of wordsInName(submission)) {
      const students = words.map(word => list.findOne(word, CERTAIN));
      if (students.every(student => student !== undefined)) {
        return {students: [...new Set(students)], isSuggested: mayBeNoGroup(submission, list)};
      }
    }
    const students = list.find(submission, JOINED_NAMES);
    if (students.length > 0) return students.length > 1 ? undefined : {students, isSuggested: true};
  }
  return undefined;
}

/** 'anna-lee' may be Anna Lee and not two logins, and '17-2' may be 17's second attempt. */
function mayBeNoGroup(submission: string, list: StudentIndex<Student>): boolean {
  if (GROUP_SIGN.test(submission) || list.findOne(submission, CERTAIN) !== undefined) return false;
  const hasLoneDigit = submission.split(/[\s_-]/).some(word => /^\d$/.test(word));
  return hasLoneDigit || list.find(submission, JOINED_NAMES).length > 0;
}

/**
 * Finds the students of a submission such as 0041001, if the class list has only ever had 41001.
 *
 * @param submissionKeys the names of all submissions. A student who has one under their id as it is
 * listed does not get this one.
 */
export function findBySimilarId(
  lists: readonly StudentIndex<Student>[], submission: string, submissionKeys: ReadonlySet<string>,
): ClassMatch | undefined {
  for (const list of lists) {
    const findOwner = (word: string): Student | undefined => {
      const similar = list.findSimilar(word);
      const isSure = similar.length === 1 && !submissionKeys.has(plainKey(similar[0]!.id ?? ''));
      return list.findOne(word, CERTAIN) ?? (isSure ? similar[0] : undefined);
    };
    for (const words of wordsInName(submission)) {
      const students = words.map(findOwner);
      if (students.every(student => student !== undefined)) {
        return {students: [...new Set(students)], isSuggested: true};
      }
    }
  }
  return undefined;
}

/** Finds the student of a submission such as 王小明, if that is her whole name. */
export function findByWholeName(
  lists: readonly StudentIndex<Student>[], submission: string,
): ClassMatch | undefined {
  const students = lists.map(list => list.find(submission, [['name']])).find(all => all.length > 0);
  return students?.length === 1 ? {students, isSuggested: true} : undefined;
}

/** Lists the ways to read a name: as one student's, and as a group's. */
function wordsInName(submission: string): readonly (readonly string[])[] {
  return [[submission], ...SEPARATORS.map(separator => submission.split(separator))];
}

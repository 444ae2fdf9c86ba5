/**
 * Finds the labs in which staff have marked the very submission that a student has now.
 *
 * Promises: pure. A mark on other files does not count, and nor does a list of adjustments for the
 * class, a comment on a mistake, or a mark in a column of no lab.
 * Read next: reports/html/flags.ts, where such a mark settles code that the tests could not judge.
 */
import {isFromAdjust, namedStudents} from '../../journal/acts';
import type {HandIn} from '../../journal/hand-ins';
import type {Grade} from '../../../grade/model/grade';
import {isColumnOfNoLab} from '../../../grade/model/policy';
import type {Person} from '../../people/register';
import type {Standing} from '../../people/standings';
import type {ClassGrades} from '../class-grades';
import {withoutConfirmations} from '../confirmations';
import type {Version} from './entries';

/** A confirmation of this kind says that a submission's low score should stay. */
export const LOW_SCORE = 'low score';

export function findMarkedLabs(grades: ClassGrades, grade: Grade): readonly number[] {
  const standing = grades.standingOf(grade);
  const labs = new Set([...grade.labs, ...grade.refusals ?? []].map(({lab}) => lab));
  const marks = listStandingMarks(grades, standing.person);
  return [...labs].filter(lab => {
    const checksum = grade.labs.find(graded => graded.lab === lab)?.checksum ?? '';
    // A refused submission has no checksum, so only the time tells which one was marked.
    const since = checksum === '' ? findRefusalTime(standing, lab, grades) : '';
    const isOnIt = ({basis, act}: Version): boolean =>
      basis?.lab === lab && basis.checksum === checksum && act.at >= since;
    return marks.filter(isOnIt).some(mark => !isForClass(grades, mark, standing));
  });
}

function listStandingMarks({entries, run}: ClassGrades, person: Person): readonly Version[] {
  const ofLabs = entries.standing(person)
    .filter(({column}) => !isColumnOfNoLab(run.policy, column));
  return ofLabs.flatMap(({history, seen}) => {
    // `course adjust` takes back nobody's look at the work, even if it replaces their mark.
    const start = history.findLastIndex(({act}) => !isFromAdjust(act));
    return history.filter(({id}, n) => n >= start || seen.includes(id)).filter(isMark);
  });
}

function isMark({act, kind, text, points, isRemoved}: Version): boolean {
  if (isRemoved) return false;
  if (kind === 'use' || points !== undefined) return true;
  // An older kit's `course adjust` appended to a comment, so only the last line is its own.
  return withoutConfirmations(act.type === 'adjust' ? text.split('\n').at(-1)! : text) !== '';
}

/** One `course adjust` may name all members of a group. A list names other students too. */
function isForClass({people}: ClassGrades, {act}: Version, {handIns}: Standing): boolean {
  if (!isFromAdjust(act)) return false;
  const members = new Set(handIns.flatMap(handIn => people.ownersOf(handIn)));
  return namedStudents(act).some(who => !people.find(who).some(person => members.has(person)));
}

/** Grading one download again brings no new submission, and neither does the reveal of names. */
export function findRefusalTime(standing: Standing, lab: number, {people}: ClassGrades): string {
  const isOfLab = ({assignment}: HandIn): boolean => assignment.includes(lab);
  const ofLab = standing.handIns.filter(isOfLab);
  const newest = ofLab.at(-1);
  if (newest === undefined) return '';
  const time = newest.stated.submittedAt;
  const hidden = people.listRevealed()
    .filter(({handIn, authors}) => isOfLab(handIn) && authors.includes(standing.person))
    .map(({handIn}) => handIn)
    .filter(({stated: {submittedAt = time}}) => submittedAt === (time ?? submittedAt));
  const same = [...hidden, ...ofLab.filter(({stated}) => stated.submittedAt === time)];
  return same.find(({refused}) => refused === newest.refused)?.at ?? '';
}

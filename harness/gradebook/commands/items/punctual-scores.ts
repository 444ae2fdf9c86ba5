/**
 * Lists the late submissions that have replaced a better punctual one on Gradescope.
 *
 * An export has only the files of the active submission, so the kit cannot grade the other one.
 * Promises: no points change, because student code may have written the scores of an export.
 * Read next: people/rosters/platform-export.ts, which reads the scores.
 */
import type {HandIn} from '../../journal/hand-ins';
import {hoursLate} from '../../model/calendar';
import {deadlineFor} from '../../model/due-day';
import {roundPoints} from '../../../grade/model/grade';
import type {Grade} from '../../../grade/model/grade';
import {courseMoment, labClock} from '../../model/lateness';
import type {Policy} from '../../../grade/model/policy';
import {labLines, sumOfLines} from '../../../grade/model/score-sheet';
import type {ClassGrades} from '../../points/class-grades';
import {advisingItem} from '../../reports/items/advising-item';
import type {Item, Subject} from '../../reports/items/item';
import {unlessConfirmed} from '../../reports/items/make';
import {describeLabs} from '../../reports/items/wording';

export function findPunctualScores(grades: ClassGrades): readonly Item[] {
  const subjects = grades.grades.flatMap(grade => {
    const handIns = grades.standingOf(grade).handIns;
    const exported = handIns.filter(({stated}) => stated.platformScores !== undefined);
    const newestByLabs = new Map(exported.map(handIn => [handIn.asked.join(), handIn]));
    return [...newestByLabs.values()].flatMap(handIn => compareWithPunctual(handIn, grade, grades));
  });
  const cause = 'These submissions are late, and Gradescope has a punctual one with more points';
  const advice = 'activate that one there, export again, and grade the new export';
  return advisingItem({cause, advice}, subjects, 'other-attempt');
}

function compareWithPunctual(
  handIn: HandIn, grade: Grade, grades: ClassGrades,
): readonly Subject[] {
  const {policy} = grades.run;
  const {submittedAt = '', platformScores} = handIn.stated;
  const labs = grade.labs.map(({lab}) => lab)
    .filter(lab => handIn.asked.includes(lab) && isLate(submittedAt, lab, {grade, policy}));
  const best = platformScores!.earlier.findLast(earlier =>
    labs.some(lab => !isLate(earlier.submittedAt, lab, {grade, policy})));
  if (best === undefined) return [];
  const isGraded = grades.standingOf(grade).handIns.some(({asked, stated}) =>
    stated.submittedAt === best.submittedAt && labs.every(lab => asked.includes(lab)));
  const points = pointsToCompare(handIn, grade, best.score);
  if (isGraded || roundPoints(best.score) <= points) return [];
  const {submission} = grade;
  const moment = courseMoment(best.submittedAt, labClock(grade, labs[0]!));
  const detail = `${roundPoints(best.score)} points on ${moment}, now ${points}`;
  const shown = `${submission} (${describeLabs(labs)}, ${detail})`;
  const doubt = {kind: 'better on time', facts: [best.submittedAt, submittedAt]};
  return unlessConfirmed({submission, shown, detail, labs}, doubt, grades);
}

function isLate(
  submittedAt: string, lab: number, {grade, policy}: {grade: Grade; policy: Policy},
): boolean {
  const dueAt = grade.ownDueDates?.find(date => date.lab === lab)?.dueAt ?? policy.labs[lab]?.due;
  return dueAt !== undefined && hoursLate(submittedAt, deadlineFor(dueAt, policy)) > 0;
}

/**
 * Returns the kit's points, because the autograder may have taken off less for lateness. A score
 * above the labs' worth includes more, such as an exam, so only Gradescope's own compares with it.
 */
function pointsToCompare({asked, stated}: HandIn, grade: Grade, punctualScore: number): number {
  const lines = grade.labs.filter(({lab}) => asked.includes(lab))
    .flatMap(({lab}) => labLines(grade, lab))
    .filter(({kind}) => kind === 'tests' || kind === 'lateness');
  const {active} = stated.platformScores!;
  const worth = roundPoints(lines.reduce((sum, {pointsMost = 0}) => sum + pointsMost, 0));
  if (active !== undefined && Math.max(active, punctualScore) > worth) return roundPoints(active);
  return roundPoints(sumOfLines(lines));
}

/**
 * Lists the teams whose members have uploaded different work.
 *
 * Promises: only the uploads and their times decide, and never the runs that graded them. The item
 * puts a grade in doubt only if the upload that counts earns less than another.
 * Read next: partner-items.ts, which collects these.
 */
import {checksumOf} from '../../../runner/submission/checksum';
import type {HandIn} from '../../journal/hand-ins';
import {labInputsKey} from '../../journal/lab-inputs';
import {settledPoints} from '../../../grade/model/grade';
import type {Grade} from '../../../grade/model/grade';
import type {ClassGrades} from '../../points/class-grades';
import {canConfirm} from '../../points/confirmations';
import {advisingItem} from '../../reports/items/advising-item';
import type {Item, Subject} from '../../reports/items/item';
import {asHarmless, unlessConfirmed} from '../../reports/items/make';

export interface LabOfTeam {
  readonly lab: number;
  readonly grade: Grade;
  readonly grades: ClassGrades;
}

interface Rival {
  readonly handIn: HandIn;
  /** Lateness is taken off, and points by hand are left out. */
  readonly points: number;
}

const DIFFERENT_WORK = 'Members of one team have handed in different work';

export function findRivalUploads(grades: ClassGrades): readonly Item[] {
  const subjects = grades.grades
    .flatMap(grade => grade.labs.flatMap(({lab}) => describeRivals({lab, grade, grades})));
  const advice = canConfirm(grades)
    ? 'course withdraw STUDENT LAB CHECKSUM takes one out'
    : 'if the wrong one counts, override its points in the policy';
  return [
    ...advisingItem({cause: `${DIFFERENT_WORK}, and the one that counts earns less`, advice},
      subjects.filter(({isLoss}) => isLoss), 'other-attempt'),
    ...asHarmless(advisingItem({cause: `${DIFFERENT_WORK}, and the best one counts`, advice},
      subjects.filter(({isLoss}) => !isLoss), 'other-attempt')),
  ];
}

function describeRivals(place: LabOfTeam): readonly (Subject & {readonly isLoss: boolean})[] {
  const {lab, grade, grades} = place;
  const rivals = listRivals(place);
  if (!haveDifferentCode(rivals.map(({handIn}) => handIn), lab)) return [];
  const counted = countedChecksum(grade, lab);
  const scores = rivals.map(({handIn: {digest}, points}) => {
    const counts = checksumOf(digest) === counted ? ', counts' : '';
    return `earns ${points} (checksum ${checksumOf(digest)}${counts})`;
  });
  const isLoss = rivals.some(({points}) => points > pointsOfTests(grade, lab));
  const team = [...new Set(rivals.flatMap(({handIn}) => grades.people.ownersOf(handIn)))];
  const doubt = {kind: 'rivals', people: team, facts: [rivals.map(({handIn}) => handIn.digest)]};
  const named = rivals.map(({handIn}, position) => `${handIn.submission} ${scores[position]}`);
  const shown = `lab ${lab}, ${named.join(' and ')}`;
  const detail = `the submission ${named.join(', and ')}`;
  const subject = {submission: grade.submission, shown, detail, labs: [lab]};
  return unlessConfirmed(subject, doubt, grades).map(open => ({...open, isLoss}));
}

export function losesToRival(place: LabOfTeam): boolean {
  return listRivals(place).some(({points}) => points > pointsOfTests(place.grade, place.lab));
}

/** Each uploader has one rival: the upload that would count if nobody else had uploaded. */
function listRivals({lab, grade, grades}: LabOfTeam): readonly Rival[] {
  const {handIns} = grades.standingOf(grade);
  const shared = handIns
    .filter(({asked, digest}) => asked.includes(lab) && digest !== '')
    .filter(handIn => grades.people.ownersOf(handIn).length > 1);
  if (!haveDifferentCode(shared, lab)) return [];
  const byUploader = Map.groupBy(shared, identifyUploader);
  if (byUploader.size < 2) return [];
  // The other labs stay, because they decide how much free time this one has.
  const ofOtherLabs = handIns.filter(({asked}) => !asked.includes(lab));
  const rivals = [...byUploader.values()].flatMap(own => {
    const alone = grades.gradeFrom(grade, [...ofOtherLabs, ...own]);
    const handIn = own.findLast(({digest}) => checksumOf(digest) === countedChecksum(alone, lab));
    return handIn === undefined ? [] : {handIn, points: pointsOfTests(alone, lab)};
  });
  return rivals.sort(({handIn: a}, {handIn: b}) =>
    a.digest.localeCompare(b.digest) || a.submission.localeCompare(b.submission));
}

/** Gradescope names each of a student's uploads anew, and Brightspace's may lack her number. */
function identifyUploader({submission, stated}: HandIn): string {
  const {platform, name} = stated.platformName ?? {};
  if (platform === 'brightspace') return name ?? submission;
  if (platform !== 'gradescope' || stated.students === undefined) return submission;
  return stated.students.map(student => student.email ?? student.id).sort().join();
}

function haveDifferentCode(handIns: readonly HandIn[], lab: number): boolean {
  return new Set(handIns.map(handIn => labInputsKey(handIn, lab))).size > 1;
}

export function pointsOfTests(grade: Grade, lab: number): number {
  return settledPoints({...grade, adjustments: []}, lab) ?? 0;
}

export function countedChecksum({labs}: Grade, lab: number): string | undefined {
  return labs.find(graded => graded.lab === lab)?.checksum;
}

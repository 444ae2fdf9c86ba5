/**
 * Lists the students whose work has lost to a later upload of the untouched skeleton.
 *
 * Promises: no points change, because the last punctual upload counts. A student is listed only if
 * her earlier work in such a file would earn more.
 * Read next: grading/earlier-attempts.ts, which has that work graded; guess-items.ts.
 */
import {checksumOf} from '../../../runner/submission/checksum';
import {isProgramFile} from '../../../scenario/course/file-rule';
import type {HandIn} from '../../journal/hand-ins';
import type {ClassGrades} from '../../points/class-grades';
import {canConfirm} from '../../points/confirmations';
import {advisingItem, describeWork} from '../../reports/items/advising-item';
import type {Item, Subject} from '../../reports/items/item';
import {unlessConfirmed} from '../../reports/items/make';
import {countedChecksum, losesToRival, pointsOfTests} from './rival-uploads';
import type {LabOfTeam} from './rival-uploads';

export function findReplacedWork(grades: ClassGrades): readonly Item[] {
  const subjects = grades.grades.flatMap(grade => grade.labs
    .filter(({points, handIns = []}) => handIns.some(other => other.points > points))
    .flatMap(({lab}) => describeLoss({lab, grade, grades})));
  const advice = canConfirm(grades)
    ? 'course withdraw STUDENT LAB CHECKSUM takes the skeleton out'
    : 'if the work should count, override its points in the policy';
  const cause = 'A file of the untouched skeleton has replaced these students\' work';
  return advisingItem({cause, advice}, subjects, 'other-attempt');
}

function describeLoss(place: LabOfTeam): readonly Subject[] {
  const {lab, grade, grades} = place;
  const {handIns} = grades.standingOf(grade);
  const listUntouched = (checksum: string | undefined): readonly string[] =>
    listLines(handIns, checksum).flatMap(({labs}) => labs)
      .findLast(found => found.lab === lab)?.untouchedFiles ?? [];
  const counted = countedChecksum(grade, lab);
  const points = pointsOfTests(grade, lab);
  for (const file of listUntouched(counted)) {
    const others = handIns.filter(({digest}) => !listUntouched(checksumOf(digest)).includes(file));
    const without = grades.gradeFrom(grade, others);
    const hasWork = listLines(handIns, countedChecksum(without, lab))
      .some(({grading}) => grading?.files.some(name => name === file || isProgramFile(name)));
    if (!hasWork || pointsOfTests(without, lab) <= points) continue;
    // A partner's upload has an item of its own.
    if (losesToRival(place)) return [];
    const detail = `checksum ${counted} has the untouched ${file} and earns ${points}, but an ` +
      `earlier submission earns ${pointsOfTests(without, lab)}`;
    const doubt = {kind: 'untouched', facts: [counted]};
    return unlessConfirmed(describeWork(grade.submission, lab, detail), doubt, grades);
  }
  return [];
}

function listLines(handIns: readonly HandIn[], checksum: string | undefined): readonly HandIn[] {
  return handIns.filter(({digest}) => checksumOf(digest) === checksum);
}

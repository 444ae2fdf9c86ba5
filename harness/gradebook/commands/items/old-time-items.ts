/**
 * Lists the students whose line in the newest roster was skipped, because its time is an old one.
 *
 * Read next: journal/old-times.ts; result-items.ts, which collects all items.
 */
import type {HandIn} from '../../journal/hand-ins';
import {findGivenTime, isSameCell} from '../../journal/old-times';
import {momentInWords} from '../../model/lateness';
import type {ClassGrades} from '../../points/class-grades';
import {canConfirm} from '../../points/confirmations';
import {advisingItem, describeWork} from '../../reports/items/advising-item';
import type {Item} from '../../reports/items/item';
import {unlessConfirmed} from '../../reports/items/make';

interface SkippedTime {
  readonly lab: number;
  readonly skipped: string;
  readonly standing: string;
}

export function findOldTimeItems(grades: ClassGrades): readonly Item[] {
  const subjects = grades.grades.flatMap(grade =>
    listSkippedTimes(grades.standingOf(grade).handIns).flatMap(({lab, skipped, standing}) => {
      const detail = `${momentInWords(standing)} counts, and not ${momentInWords(skipped)}`;
      // The clocks stay the same in a new time zone.
      const facts = [skipped, standing].map(time => time.slice(0, '2026-11-30T23:59:00'.length));
      const subject = describeWork(grade.submission, lab, detail);
      return unlessConfirmed(subject, {kind: 'old time', facts}, grades);
    }));
  const forcing = canConfirm(grades) ? 'run course grade LAB FOLDER --at TIME'
    : 'make it a second later, and give the roster again';
  return advisingItem({
    cause: 'The roster repeats times that were changed since, so these were skipped',
    advice: `to force such a time, ${forcing}; otherwise correct the roster`,
  }, subjects, 'old-time');
}

/** Any later time for the same files settles a skip. */
function listSkippedTimes(handIns: readonly HandIn[]): readonly SkippedTime[] {
  return handIns.flatMap((handIn, position) =>
    Object.entries(handIn.skippedTimes ?? {}).flatMap(([key, skipped]) => {
      const lab = Number(key);
      const isSettled = handIns.slice(position + 1).some(later =>
        findGivenTime(later, lab) !== undefined && isSameCell(handIn, later, lab));
      return isSettled ? [] : {lab, skipped, standing: findGivenTime(handIn, lab)!};
    }));
}

/**
 * Lists the work whose points wait for a hand-in time, and says how to give one.
 *
 * Read next: points/time/undated-work.ts; result-items.ts, which collects all items.
 */
import type {Grade} from '../../../grade/model/grade';
import {GIVE_WORKSHEET, hasMoodleName} from '../../people/moodle-download';
import type {ClassGrades} from '../../points/class-grades';
import {canConfirm} from '../../points/confirmations';
import {isAnonymous} from '../../reports/anonymous-view';
import type {Item} from '../../reports/items/item';
import {listingItem, withTeam} from '../../reports/items/make';
import {nameTimesRoster, notesOnRosterRows} from '../../reports/times-roster';

export function findUndatedWork(grades: ClassGrades): readonly Item[] {
  const waiting = grades.grades.flatMap(grade =>
    (grade.awaitingTime ?? []).map(lab => ({grade, lab})));
  const byLab = Map.groupBy(waiting.toSorted((a, b) => a.lab - b.lab), ({lab}) => lab);
  return [...byLab].flatMap(([lab, own]) => {
    const waiting = own.map(({grade}) => grade);
    const subjects = waiting.map(({submission}) => withTeam({submission, labs: [lab]}, grades));
    const cause = `Lab ${lab} is graded, but its points wait for a submission time`;
    const advice = adviseOnTimes(lab, waiting, grades);
    const details = [cause, ...notesOnRosterRows(lab, grades)];
    const what = [...details, advice, 'Waiting'].join('. ');
    return listingItem(what, subjects, 'no-time', canConfirm(grades) ? advice : undefined)
      .map(item => ({...item, details}));
  });
}

function adviseOnTimes(lab: number, waiting: readonly Grade[], grades: ClassGrades): string {
  const isCourse = canConfirm(grades);
  const standings = waiting.map(grade => grades.standingOf(grade));
  const roster = waiting.every(isAnonymous)
    ? 'columns file and submitted_at' : `fill in ${nameTimesRoster(lab, grades)}`;
  const sources = [
    ...hasMoodleName(standings.flatMap(({names}) => names)) ? [GIVE_WORKSHEET] : [],
    `--roster (${roster})`,
    ...isCourse ? ['--at for one student\'s work'] : [],
  ];
  const advice = `Grade the same files again, and give ${sources.join(', or ')}`;
  const zeroCount = standings.filter(standing => grades.hadZero(standing, lab)).length;
  const veto = 'The dates of files do not count for a student who had a 0 in this lab';
  if (zeroCount === waiting.length) return `${advice}. ${veto}`;
  const accept = isCourse ? `run course report ${lab}` : 'add';
  return `${advice}. To go by the dates of the files, which copying changes and students can ` +
    `set, ${accept} --file-times${zeroCount === 0 ? '' : `. ${veto}`}`;
}

/**
 * Turns the flags of single submissions into matters, one for each kind and place.
 *
 * The class page draws the same flags itself, with each submission's reason.
 * Read next: reports/html/flags.ts.
 */
import {counted, cut} from '../../world/text-layout';
import {nameList} from '../people/name-list';
import type {ClassGrades} from '../points/class-grades';
import {HOW_TO_CONFIRM} from '../points/confirmations';
import type {Matter} from '../reports/formats/report-maker';
import {findOpenFlags, FLAG_REMEDIES, flagTitle} from '../reports/html/flags';
import {listShown, withTeam} from '../reports/matters';

const REASON_WIDTH = 100;

export function findFlagMatters(grades: ClassGrades): readonly Matter[] {
  const flagged = grades.grades.flatMap(grade =>
    findOpenFlags(grade, grades).map(flag => ({...flag, submission: grade.submission})));
  return [...Map.groupBy(flagged, flagTitle)].map(([title, own]) => {
    const first = own[0]!;
    const {kind, labs} = first;
    const codedItems = own.flatMap(({code, confirms = [], submission}) =>
      (code === undefined ? [] : {code, confirms, submission, ...labs && {labs}}));
    const codes = nameList(listShown(codedItems.map(item => withTeam(item, grades))));
    const advice = codedItems.length === 0 ? ''
      : `. To take a submission off this list, run ${HOW_TO_CONFIRM}: ${codes}`;
    const whose = own.every(({text}) => text === first.text) ? '' : `${first.submission}: `;
    const reason = whose + cut(first.text, REASON_WIDTH);
    const names = listShown(own.map(({submission}) => withTeam({submission}, grades)));
    return {
      text: `${counted(names.length, 'submission')}, ${title}: ${nameList(names)} (${reason})`,
      remedy: `${FLAG_REMEDIES[kind]}${advice}`,
      codedItems,
      ...labs && {labs},
      // Such a run needs the instructor's request, and some machines have no other.
      ...kind === 'sandbox' && {isHarmless: true},
    };
  });
}

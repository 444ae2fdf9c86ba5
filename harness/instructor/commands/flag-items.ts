/**
 * Turns the flags of single submissions into items, one for each kind and place.
 *
 * The class page draws the same flags itself, with each submission's reason.
 * Read next: reports/html/flags.ts.
 */
import {counted, cut} from '../../world/text-layout';
import {nameList} from '../people/name-list';
import type {ClassGrades} from '../points/class-grades';
import {HOW_TO_CONFIRM} from '../points/confirmations';
import {findOpenFlags, FLAG_REMEDIES, flagTitle} from '../reports/html/flags';
import type {FlagKind} from '../reports/html/flags';
import {ALL_LABS} from '../reports/items/item';
import type {Item} from '../reports/items/item';
import type {ItemKind} from '../reports/items/kinds';
import {listShown, withTeam} from '../reports/items/make';

const REASON_WIDTH = 100;

const KIND_BY_FLAG: Readonly<Record<FlagKind, ItemKind>> = {
  refused: 'not-judged', compile: 'not-judged', files: 'not-judged', waiting: 'not-graded',
  grader: 'not-graded', unconfirmed: 'suspect-code', pasted: 'suspect-code',
  sandbox: 'weak-sandbox',
};

export function findFlagItems(grades: ClassGrades): readonly Item[] {
  const flagged = grades.grades.flatMap(grade =>
    findOpenFlags(grade, grades).map(flag => ({...flag, submission: grade.submission})));
  return [...Map.groupBy(flagged, flagTitle)].map(([title, own]) => {
    const first = own[0]!;
    const {kind, labs = ALL_LABS} = first;
    const codedItems = own.flatMap(({code, confirms = [], submission}) =>
      (code === undefined ? [] : {code, confirms, submission, labs}));
    const codes = nameList(listShown(codedItems.map(item => withTeam(item, grades))));
    const advice = codedItems.length === 0 ? ''
      : `. To take a submission off this list, run ${HOW_TO_CONFIRM}: ${codes}`;
    const whose = own.every(({text}) => text === first.text) ? '' : `${first.submission}: `;
    const reason = whose + cut(first.text, REASON_WIDTH);
    const names = listShown(own.map(({submission}) => withTeam({submission}, grades)));
    return {
      text: `${counted(names.length, 'submission')}, ${title}: ${nameList(names)} (${reason})`,
      remedy: `${FLAG_REMEDIES[kind]}${advice}`,
      kind: KIND_BY_FLAG[kind], labs, codedItems,
      about: own.map(({submission}) => ({submission, labs})),
    };
  });
}

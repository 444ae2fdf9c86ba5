/**
 * Turns the flags of single submissions into items, one for each fault and its labs.
 *
 * Promises: no item quotes an anonymous submission, so the class page may show all of it.
 * Read next: reports/html/flags.ts.
 */
import {oneLine} from '../model/plain-text';
import type {ClassGrades} from '../points/class-grades';
import {flagsForStaff, gradeForStaff} from '../reports/anonymous-view';
import {findOpenFlags, flagTitle} from '../reports/html/flags';
import type {FlagKind} from '../reports/html/flags';
import type {Item} from '../reports/items/item';
import type {ItemKind} from '../reports/items/kinds';
import {listingItem, withTeam} from '../reports/items/make';

interface Fault {
  readonly kind: ItemKind;
  readonly topic?: string;
  readonly cause: string;
  readonly remedy?: string;
}

const REASON_WIDTH = 240;

const FAULTS: Readonly<Record<FlagKind, Fault>> = {
  refused: {kind: 'not-judged', topic: 'refused', cause: 'The kit could not take these uploads'},
  compile: {kind: 'not-judged', topic: 'does not compile', cause: 'This code does not compile'},
  files: {
    kind: 'not-judged', topic: 'unclear which file counts',
    cause: 'It is unclear which file of these uploads should count',
  },
  waiting: {
    kind: 'not-graded', cause: 'These programs need a better sandbox than the grading had',
    remedy: 'Repeat that grading on a machine with sandbox tier 1 or 2, or with --allow-unconfined',
  },
  grader: {
    kind: 'not-graded', cause: 'These submissions met an error of the grader',
    remedy: 'Repeat that grading, and report a bug in the kit if the error returns',
  },
  unconfirmed: {
    kind: 'suspect-code', topic: 'a pass was not confirmed',
    cause: 'These tests passed, but not when each server had a process of its own',
  },
  pasted: {
    kind: 'suspect-code', topic: 'pasted from the kit',
    cause: 'These files have code that was pasted from the kit',
  },
  sandbox: {kind: 'weak-sandbox', cause: 'These submissions ran in a weak sandbox'},
};

export function findFlagItems(grades: ClassGrades): readonly Item[] {
  const flagged = grades.grades.flatMap(grade => {
    const open = findOpenFlags(grade, grades);
    return open.length === 0 ? [] : flagsForStaff(open, gradeForStaff(grade));
  });
  const alike = Map.groupBy(flagged, subject => `${flagTitle(subject)} ${String(subject.labs)}`);
  return [...alike.values()].flatMap(own => {
    const {kind, topic, cause, remedy} = FAULTS[own[0]!.flag];
    const subjects = own.map(({flag: _flag, place: _place, detail, ...subject}) =>
      withTeam({...subject, detail: oneLine(detail, REASON_WIDTH)}, grades));
    const {place} = own[0]!;
    const what = place === undefined ? cause : `${cause} in ${place}`;
    return listingItem(what, subjects, kind, remedy).map(item => ({...item, ...topic && {topic}}));
  });
}

/**
 * Turns the flags of single submissions into items, one for each fault and its labs.
 *
 * Promises: no item quotes an anonymous submission, so the class page may show all of it.
 * Read next: ../html/flags.ts.
 */
import {isFetched} from '../../journal/worksheets';
import {oneLine} from '../../model/plain-text';
import type {ClassGrades} from '../../points/class-grades';
import {flagsForStaff, gradeForStaff} from '../anonymous-view';
import {findOpenFlags, flagTitle} from '../html/flags';
import type {FlaggedSubject, FlagKind} from '../html/flags';
import {withJoinedLabs} from './changed-students';
import {namedLabs} from './item';
import type {Item} from './item';
import type {ItemKind} from './kinds';
import {listingItem, withTeam} from './make';

interface Fault {
  readonly kind: ItemKind;
  readonly topic?: string;
  readonly cause: string;
  readonly remedy?: string;
}

const REASON_WIDTH = 240;

const FAULTS: Readonly<Record<FlagKind, Fault>> = {
  refused: {
    kind: 'not-judged', topic: 'refused', cause: 'The kit could not take these submissions',
  },
  compile: {kind: 'not-judged', topic: 'does not load', cause: 'This code does not load'},
  files: {
    kind: 'not-judged', topic: 'unclear which file counts',
    cause: 'It is unclear which file of these submissions should count',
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
    kind: 'suspect-code', topic: 'failed the recheck',
    cause: 'These tests passed, but not when each server had a process of its own',
  },
  pasted: {
    kind: 'suspect-code', topic: 'pasted from the kit',
    cause: 'These files have code that was pasted from the kit',
  },
  sandbox: {kind: 'weak-sandbox', cause: 'These submissions ran in a weak sandbox'},
};

/** Returns all that lists show: these items and those of the flags, with their joined labs. */
export function completeItems(items: readonly Item[], grades: ClassGrades): readonly Item[] {
  const fetchedLabs = grades.labs.map(({lab}) => lab).filter(lab => isFetched(grades.acts, lab));
  return withJoinedLabs([...items, ...findFlagItems(grades)], grades).map(item => {
    const labs = namedLabs(item.labs);
    const isOfFetch =
      item.file === undefined && labs.length > 0 && labs.every(lab => fetchedLabs.includes(lab));
    return isOfFetch ? {...item, isOfFetch} : item;
  });
}

export function findFlagItems(grades: ClassGrades): readonly Item[] {
  const flagged = grades.grades.flatMap(grade => {
    const open = findOpenFlags(grade, grades);
    return open.length === 0 ? [] : flagsForStaff(open, gradeForStaff(grade));
  });
  return makeFlagItems(flagged.map(subject => withTeam(subject, grades)));
}

/** @param flagged have passed through the anonymous view. */
export function makeFlagItems(flagged: readonly FlaggedSubject[]): readonly Item[] {
  const alike = Map.groupBy(flagged, subject => `${flagTitle(subject)} ${String(subject.labs)}`);
  return [...alike.values()].flatMap(own => {
    const {kind, topic, cause, remedy} = FAULTS[own[0]!.flag];
    const subjects = own.map(({flag: _flag, place: _place, detail, ...subject}) =>
      ({...subject, detail: oneLine(detail, REASON_WIDTH)}));
    const {place} = own[0]!;
    const what = place === undefined ? cause : `${cause} in ${place}`;
    return listingItem(what, subjects, kind, remedy).map(item => ({...item, ...topic && {topic}}));
  });
}

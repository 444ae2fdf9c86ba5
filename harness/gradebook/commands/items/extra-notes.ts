/**
 * Notes of `grade` and `grade merge` on the lists of points that the policy counts.
 *
 * Promises: points that have counted never go without a word, and a file that has changed since the
 * policy was read is told.
 * Read next: inputs/extra-points.ts; points/extra-results.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {canConfirm} from '../../points/confirmations';
import {ABSENT_FROM_EXAM} from '../../points/cell-states';
import type {ClassGrades} from '../../points/class-grades';
import {hasCountedExtra} from '../../journal/last-policy';
import {WrongUse} from '../../../system/wrong-use';
import {
  listLongLines, namesWithGroupedDigits, namesWithoutPoints, namesWithSplitNumbers,
} from '../../inputs/extra-points';
import {ListMistake} from '../../inputs/lists/list-mistake';
import {withLines} from '../../inputs/policy-file';
import {stateOf} from '../../../grade/model/cells';
import {EXTRAS} from '../../../grade/model/extras';
import type {Extra, ExtraKind} from '../../../grade/model/extras';
import type {Policy, ExtraPolicy} from '../../../grade/model/policy';
import {naming} from '../../people/name-list';
import {advisingItem} from '../../reports/items/advising-item';
import type {Item} from '../../reports/items/item';
import {
  asHarmless, joinedItem, listingItem, offerConfirmation, unlessConfirmed,
} from '../../reports/items/make';

/** @param outFolder with the results that this policy is for. @throws WrongUse */
export function refuseLostPoints(policy: Policy, policyFile: string, outFolder: string): void {
  for (const {kind} of EXTRAS) {
    const {file, lines} = policy[kind] ?? {};
    if (file === undefined || lines !== undefined || !hasCountedExtra(outFolder, kind)) continue;
    throw new WrongUse(`${policyFile}: ${kind}.file: there is no "${file}", and these results ` +
      `have counted points from it: put it back, or take "${kind}" out of the policy`);
  }
}

interface ListNote {
  readonly text: string;
  /** A confirmation ends when these change. */
  readonly facts: readonly unknown[];
  /** True if the list is missing or has no lines. */
  readonly isEmpty?: true;
}

export function findExtraItems(grades: ClassGrades): readonly Item[] {
  const all = EXTRAS.flatMap(extra => notesOnList(extra, grades));
  const [notes, facts] = [all.map(({text}) => text), all.map(note => note.facts)];
  const remedy = canConfirm(grades) ? undefined : 'Correct or complete that list, and grade again';
  const items = joinedItem(notes, {kind: 'exam-list', labs: []}, remedy);
  // A policy may name a list long before its exam.
  const ofLists = all.every(({isEmpty}) => isEmpty) ? asHarmless(items)
    // A line that matches nobody may be that of a student who has left.
    : items.flatMap(item => offerConfirmation(item, {kind: 'lists', facts}, grades));
  const twofold = EXTRAS.flatMap(({kind}) => findTwofoldNames(kind, grades));
  return [...ofLists, ...twofold, ...findAbsentFromExam(grades)];
}

/** A hunt has no such item, because its list leaves out everybody who wrote no story. */
function findAbsentFromExam(grades: ClassGrades): readonly Item[] {
  const subjects = grades.grades.filter(grade => stateOf(grade, 'quiz') === 'missed')
    .flatMap(grade => unlessConfirmed({submission: grade.submission, labs: []},
      {kind: ABSENT_FROM_EXAM, people: grades.peopleOf(grade), facts: []}, grades));
  const remedy = canConfirm(grades)
    ? 'Add a line for each, or excuse them with: course excuse NAME quiz'
    : 'Add a line for each, with 0 right answers if the 0 is meant, and grade again';
  const what = `No line in ${grades.run.policy.quiz?.file}, and so 0 points in the exam`;
  return listingItem(what, subjects, 'exam-list', remedy);
}

function notesOnList({kind, heading, handedIn}: Extra, grades: ClassGrades): readonly ListNote[] {
  const {run: {policy, policyFile}, extraStrangers, extras} = grades;
  const list = policy[kind];
  if (list === undefined) return [];
  const {file, lines} = list;
  const about = (fault: string, what: string, names: readonly string[] = []) =>
    naming(`In ${file}, ${what}`, names).map(text => ({text, facts: [kind, fault, names]}));
  const whyEmpty = lines === undefined ? `there is no ${file} in the policy's folder yet`
    : `${file} has no ${handedIn} yet`;
  const changed = `${heading}: ${file} has changed since the policy was read. ` +
    howToCount(policyFile);
  const empty: ListNote =
    {text: `${heading}: ${whyEmpty}, so it counts nothing.`, facts: [kind], isEmpty: true};
  return [
    ...hasChanged(list, policyFile) ? [{text: changed, facts: [kind, 'changed']}]
    : lines?.length ? [] : [empty],
    ...about('strangers', 'but nobody in the class, or several students', extraStrangers[kind]),
    ...about('unfilled', 'but without points, because "right" is empty',
      namesInFile(list, policyFile, namesWithoutPoints)),
    ...naming(`In ${file}, lines to correct`, extras?.conflicts[kind] ?? [])
      .map(text => ({text, facts: [kind, extras?.conflicts[kind]?.length, lines]})),
    ...about('split', 'a comma may have split a number (write 2.5 or 2.0, because 2,5 is read as ' +
      'two cells)', namesInFile(list, policyFile, namesWithSplitNumbers)),
    ...about('long', 'a cell is beyond the last title (put quotes around a cell with a comma, or ' +
      'give that column a title)', namesInFile(list, policyFile, listLongLines)),
    ...about('grouped', 'a number such as 1,234 was read as a decimal (write 1234 or 1.2340)',
      namesInFile(list, policyFile, namesWithGroupedDigits)),
  ];
}

/** One code confirms the whole list, because a class may have such a line for each pair. */
function findTwofoldNames(kind: ExtraKind, grades: ClassGrades): readonly Item[] {
  const words = grades.extras?.twofold[kind] ?? [];
  const subjects = words.map(({name, meaning}) =>
    ({name, detail: `read as the ${meaning}`, shown: `${name} as the ${meaning}`, labs: []}));
  const cause = `In ${grades.run.policy[kind]?.file}, a word names both a student and a ` +
    'submission, so its column decided';
  const advice = 'write "SUBMISSION / ID" for each student whom you mean';
  const doubt = {kind: 'twofold', facts: [kind, words.map(word => JSON.stringify(word)).sort()]};
  return advisingItem({cause, advice}, subjects, 'exam-list')
    .flatMap(item => offerConfirmation(item, doubt, grades));
}

/** Each run reads the policy's file again. `grade undo` and `grade forget` do not. */
function howToCount(policyFile: string | undefined): string {
  return policyFile !== undefined && fs.existsSync(policyFile)
    ? 'The next grading or merge counts it as it is now.'
    : 'The policy\'s file is gone: name another with --policy.';
}

/** Results do not keep such lines, so they are looked up in the file while it can be read. */
function namesInFile(
  {file}: ExtraPolicy, policyFile: string | undefined,
  findNames: (file: string) => readonly string[],
): readonly string[] {
  if (policyFile === undefined) return [];
  try {
    return findNames(path.resolve(path.dirname(policyFile), file));
  } catch (error) {
    if (error instanceof ListMistake) return [];
    throw error;
  }
}

/** The text leaves out `isPersonal`, which older kits did not record. */
function linesAsText(lines: ExtraPolicy['lines']): string {
  return JSON.stringify(lines, ['names', 'right', 'questions']);
}

/** A file that is gone or broken has no news: the results have what it said. */
function hasChanged(list: ExtraPolicy, policyFile: string | undefined): boolean {
  if (policyFile === undefined) return false;
  try {
    const {lines} = withLines(list, policyFile);
    return lines !== undefined && linesAsText(lines) !== linesAsText(list.lines);
  } catch {
    return false;
  }
}

/**
 * Notes of `grade` and `grade merge` on the lists of points that the policy counts.
 *
 * Promises: points that have counted never go without a word, and a file that has changed since the
 * policy was read is told.
 * Read next: exams/extra-points.ts; points/extra-results.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {EXTRAS} from '../points/extras';
import type {Extra, ExtraKind} from '../points/extras';
import {
  namesWithGroupedDigits, namesWithoutPoints, namesWithSplitNumbers,
} from '../exams/extra-points';
import {ListMistake} from '../people/lists/list-mistake';
import type {Policy, ExtraPolicy} from '../points/policy';
import {COURSE_FILE, withLines} from '../points/policy-file';
import {doubtCode, HOW_TO_CONFIRM} from '../points/confirmations';
import type {ClassGrades} from '../points/class-grades';
import {hasCountedExtra} from '../journal/last-policy';
import {nameList} from '../people/name-list';
import {naming} from '../people/who-is-who';
import {WrongUse} from '../../system/wrong-use';

/** @param outFolder with the results that this policy is for. @throws WrongUse */
export function refuseLostPoints(policy: Policy, policyFile: string, outFolder: string): void {
  for (const {kind} of EXTRAS) {
    const {file, lines} = policy[kind] ?? {};
    if (file === undefined || lines !== undefined || !hasCountedExtra(outFolder, kind)) continue;
    throw new WrongUse(`${policyFile}: ${kind}.file: there is no "${file}", and these results ` +
      `have counted points from it: put it back, or take "${kind}" out of the policy`);
  }
}

const COUNTS_NOTHING = 'so it counts nothing.';

type Counted = Pick<ClassGrades, 'run' | 'extraStrangers'> &
  Partial<Pick<ClassGrades, 'extras' | 'grades'>>;

/** A line each. */
export function notesOnExtras(classGrades: Counted): readonly string[] {
  return EXTRAS.flatMap(extra => notesOnList(extra, classGrades));
}

/** A policy may name a list long before its exam. */
export function isAboutEmptyList(note: string): boolean {
  return note.endsWith(COUNTS_NOTHING);
}

function notesOnList({kind, heading, handedIn}: Extra, counted: Counted): readonly string[] {
  const {run: {policy, policyFile}, extraStrangers} = counted;
  const list = policy[kind];
  if (list === undefined) return [];
  const {file, lines} = list;
  const strangers = extraStrangers[kind] ?? [];
  const unfilled = namesInFile(list, policyFile, namesWithoutPoints);
  const whyEmpty = lines === undefined ? `there is no ${file} in the policy's folder yet`
    : `${file} has no ${handedIn} yet`;
  return [
    ...hasChanged(list, policyFile) ? [
      `${heading}: ${file} has changed since the policy was read. ${howToCount(policyFile)}`,
    ] : lines?.length ? [] : [`${heading}: ${whyEmpty}, ${COUNTS_NOTHING}`],
    ...strangers.length === 0 ? [] : [
      `In ${file}, but nobody in the class, or several students: ${nameList(strangers)}`,
    ],
    ...unfilled.length === 0 ? [] : [
      `In ${file}, but without points, because "right" is empty: ${nameList(unfilled)}`,
    ],
    ...naming(`In ${file}, lines to correct`, counted.extras?.conflicts[kind] ?? []),
    ...notesOnTwofoldNames(kind, file, counted),
    ...naming(`In ${file}, a comma may have split a number (write 2.5 or 2.0, because 2,5 is ` +
      'read as two cells)', namesInFile(list, policyFile, namesWithSplitNumbers)),
    ...naming(`In ${file}, a number such as 1,234 was read as a decimal (write 1234 or 1.2340)`,
      namesInFile(list, policyFile, namesWithGroupedDigits)),
  ];
}

/** One code confirms the whole list, because a class may have such a line for each pair. */
function notesOnTwofoldNames(
  kind: ExtraKind, file: string, {extras, grades = [], run: {policyFile = ''}}: Counted,
): readonly string[] {
  const items = (extras?.twofold[kind] ?? []).map(({name, meaning}) => `${name} as the ${meaning}`);
  if (items.length === 0) return [];
  const code = doubtCode({kind: 'twofold', facts: [kind, items.toSorted()]}, grades);
  if (code === undefined) return [];
  const confirm = path.basename(policyFile) !== COURSE_FILE ? ''
    : `; if all are right, run ${HOW_TO_CONFIRM.replace('CODE', code)}`;
  return naming(`In ${file}, a word names both a student and a submission, so its column decided ` +
    `(write "SUBMISSION / ID" for each student whom you mean${confirm})`, items);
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

/**
 * Options that all commands which grade understand alike.
 *
 * Promises: what is wrong with one is said in one line, before anything is graded.
 * Read next: grade/grade-setup.ts; grade/grade-one-setup.ts; grade/gradescope.ts.
 */
import path from 'node:path';
import {coursePaths, findCourseFolder} from '../course-folder/course';
import {policyInFolder} from '../journal/graded-rules';
import {editedPolicy, lastPolicyIn} from '../journal/last-policy';
import type {PolicyFrom} from '../journal/last-policy';
import {courseSpecFiles} from '../../scenario/course/course-tests';
import {allLabs, findGraded, folderOf} from '../../scenario/labs';
import type {Lab} from '../../scenario/labs';
import {registry} from '../../scenario/registry';
import {fittingPattern} from './class-named';
import {refuseLostPoints} from './items/extra-notes';
import {POLICY_PAGE} from './policy-page';
import {WrongUse} from '../../system/wrong-use';
import {COURSE_FILE, readPolicy, readRules} from '../inputs/policy-file';
import {minutesIn, momentWith, offsetMs} from '../model/calendar';
import {DEFAULT_POLICY, dueDatesIn, worthOf} from '../../grade/model/policy';
import type {Policy} from '../../grade/model/policy';

/** To be said where nobody has set a secret. */
export const OPEN_SEEDS = 'Anybody who has the kit can work out the hidden seeds: set ' +
  `hiddenSeeds.secret in a policy (--policy; ${POLICY_PAGE}).`;

/** `--lab`, by number, name or file; all labs without it. */
export function labsAsked(named: readonly string[] | undefined): readonly Lab[] {
  const numbers = named?.map(name => wholeLab(name, '--lab').number);
  const labs = allLabs().filter(({number}) => numbers?.includes(number) !== false);
  for (const lab of labs) loadCourseTests(lab);
  return labs;
}

/** A course's test that does not load stops the run before anybody is graded. @throws WrongUse */
function loadCourseTests(lab: Lab): void {
  if (courseSpecFiles(folderOf(lab)).length > 0) registry.scenariosOf(lab);
  if (courseSpecFiles(`hidden/${folderOf(lab)}`).length > 0) registry.hiddenScenariosOf(lab);
}

/** Labs that `--lab` names and that count nothing, as electives do without points in a policy. */
export function notesOnWorth(
  named: readonly string[] | undefined, policy: Policy,
): readonly string[] {
  if (named === undefined) return [];
  return labsAsked(named).filter(lab => worthOf(policy, lab) === 0).map(({number, elective}) =>
    `Lab ${number} ${elective === undefined ? '' : 'is an elective, and '}counts 0 points here: ` +
    `set labs.${number}.points in a policy (--policy; ${POLICY_PAGE}).`);
}

/** Finds due dates whose offset is that of the other season, so that they are an hour off. */
export function notesOnOffsets(policy: Policy): readonly string[] {
  const {timeZone} = policy;
  return [...new Set(timeZone === undefined ? [] : dueDatesIn(policy))].flatMap(due => {
    const ms = Date.parse(due);
    const minutes = offsetMs(ms, timeZone) / 60_000;
    if (due.endsWith('Z') || Math.abs(minutes - minutesIn(due)) !== 60) return [];
    return [`The due date ${due} is ${momentWith(ms, minutes).slice(11, 16)} in ${timeZone}. ` +
      'For a time by that clock, leave the offset out'];
  });
}

/** Warns that a grader which sees one hand-in cannot count free time over the whole course. */
export function notesOnFreeTime({late: {daysFree, hoursFree = 0}}: Policy): readonly string[] {
  if (daysFree + hoursFree === 0) return [];
  const unit = hoursFree > 0 ? 'hours' : 'days';
  return [`Free late ${unit} cannot be counted across assignments here, because each submission ` +
    'is graded by itself: a student gets them all again in every assignment. To count them, ' +
    'export the submissions and grade the whole semester into one folder with flotilla grade.'];
}

/** A lab has one grade: its parts have none of their own. @throws WrongUse for a part of a lab. */
export function wholeLab(named: string, option: string): Lab {
  const {lab, part} = findGraded(named);
  if (part === undefined) return lab;
  throw new WrongUse(`labs are graded whole: say ${option} ${lab.number}, not ${named}`);
}

/**
 * `--policy`, with the default rules that it omits. A course.json also goes by its own course.
 *
 * @param results the places whose grades the policy will count, the one that decides first.
 */
export function policyAsked(file: string | undefined, ...results: readonly string[]): Policy {
  if (file === undefined) return policyInFolder(DEFAULT_POLICY, {results});
  const stated = readPolicy(file, allLabs());
  if (path.basename(file) !== COURSE_FILE) return policyInFolder(stated, {results});
  const {resultsFolder, studentKitFolder: copyFolder} = coursePaths(path.dirname(file));
  return policyInFolder(stated, {results: [...results, resultsFolder], copyFolder});
}

/** Without a course, a copy's last release is all that shows by which rules its class goes. */
export function policyForCopy(file: string, copyFolder: string): Policy {
  if (path.basename(file) === COURSE_FILE) return policyAsked(file);
  return policyInFolder(readPolicy(file, allLabs()), {copyFolder});
}

/** The course.json around the current folder, for commands that have no `--course`. */
export function courseFileAround(): string | undefined {
  const folder = findCourseFolder(process.cwd());
  return folder === undefined ? undefined : path.relative('.', path.join(folder, COURSE_FILE));
}

/** `--file-names`, or else the pattern of the course around the current folder. */
export function fileNamesAsked(pattern: string | undefined, folder: string): string | undefined {
  const file = pattern === undefined ? courseFileAround() : undefined;
  if (file === undefined) return pattern;
  return fittingPattern(folder, readRules(file, allLabs()).fileNames);
}

export interface PolicyHere extends PolicyFrom {
  /** To be said before the run. */
  readonly notes: readonly string[];
}

/** `--policy`, or what the results in this folder went by last. */
export function policyHere(file: string | undefined, outFolder: string): PolicyHere {
  if (file !== undefined) {
    const policy = policyAsked(file, outFolder);
    refuseLostPoints(policy, file, outFolder);
    return {policy, policyFile: file, notes: []};
  }
  const last = lastPolicyIn(outFolder);
  if (last === undefined) return {policy: policyAsked(undefined, outFolder), notes: []};
  const notes = ['Policy: as in the last run; --policy names another'];
  const here = policyEditedSince(last, outFolder) ?? {...last, notes};
  return {...here, policy: policyInFolder(here.policy, {results: [outFolder]})};
}

/** The last policy's file as it is now; undefined unless it was edited. */
export function policyEditedSince(last: PolicyFrom, outFolder: string): PolicyHere | undefined {
  const edited = editedPolicy(last, outFolder);
  if (edited?.policyFile === undefined) return undefined;
  const file = path.relative(process.cwd(), edited.policyFile);
  refuseLostPoints(edited.policy, file, outFolder);
  const note = `Policy: ${file} has changed since the last run, and counts as it is now`;
  return {...edited, notes: [note]};
}

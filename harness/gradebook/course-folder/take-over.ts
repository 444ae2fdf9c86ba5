/**
 * Makes a folder of results from plain `grade` into the results of a new course.
 *
 * Promises: the old folder is only read. The course gets its policy, its students and its lists of
 * points, so every total stays what it was.
 * Read next: new-course.ts; upkeep/one-journal.ts.
 */
import {stringify} from 'csv-stringify/sync';
import fs from 'node:fs';
import path from 'node:path';
import {isDeepStrictEqual} from 'node:util';
import {wholeClassGrades} from '../points/class-grades';
import type {ClassGrades} from '../points/class-grades';
import {ForgottenFilter} from '../people/forgotten-filter';
import {HandIns} from '../journal/hand-ins';
import {isFullName} from '../people/identity-keys';
import {journalFile} from '../journal/journal';
import {
  copyKeptFiles, keptFolderBeside, keptFolderWithin, readNamedChecksums,
} from '../journal/kept-files';
import {lastPolicyIn, SecretUnknown} from '../journal/last-policy';
import type {People} from '../people/people';
import {isRecord} from '../../host/json';
import {EXTRAS} from '../../grade/model/extras';
import {plainCell} from '../model/plain-text';
import {DEFAULT_POLICY} from '../../grade/model/policy';
import type {Policy} from '../../grade/model/policy';
import {CannotMerge, journalFilesOf} from '../upkeep/merge';
import {gatherInto} from '../upkeep/one-journal';
import type {CoursePaths} from './course';

interface TeamFileText {
  readonly range: string;
  readonly name: string;
  readonly text: string;
}

export interface OldResults {
  readonly journals: readonly string[];
  readonly grades: ClassGrades;
  /** Its secret is empty if the results had none, or if its file is gone. */
  readonly policy: Policy;
}

/** @throws CannotMerge */
export function readOldResults(folder: string): OldResults {
  const own = path.basename(journalFile(folder));
  const journals = journalFilesOf(folder).toSorted((a, b) =>
    Number(path.basename(b) === own) - Number(path.basename(a) === own));
  const handIns = new HandIns();
  const filter = new ForgottenFilter(journals);
  for (const file of journals) handIns.read(file, {filter});
  handIns.dropSamples();
  if (handIns.runs.length === 0) throw new CannotMerge(`no class was graded in "${folder}"`);
  const grades = wholeClassGrades(handIns);
  const {policy} = grades.run;
  const hiddenSeeds = {...policy.hiddenSeeds, secret: secretOf(folder)};
  return {journals, grades, policy: {...policy, hiddenSeeds}};
}

function secretOf(folder: string): string {
  try {
    const secret = lastPolicyIn(folder)?.policy.hiddenSeeds.secret ?? '';
    return secret === DEFAULT_POLICY.hiddenSeeds.secret ? '' : secret;
  } catch (error) {
    if (error instanceof SecretUnknown) return '';
    throw error;
  }
}

/** The settings of a policy that differ from the defaults, as a file would have them. */
export function policySettings(policy: Policy): Readonly<Record<string, unknown>> {
  const lists = EXTRAS.flatMap(({kind}) => {
    const {points} = policy[kind] ?? {};
    return points === undefined ? [] : [[kind, {points}] as const];
  });
  return withoutDefaults({...policy, ...Object.fromEntries(lists)}, DEFAULT_POLICY);
}

function withoutDefaults(settings: object, defaults: object): Record<string, unknown> {
  const usual = new Map<string, unknown>(Object.entries(defaults));
  return Object.fromEntries(Object.entries(settings).flatMap(([name, value]: [string, unknown]) => {
    const other = usual.get(name);
    if (value === '' || isDeepStrictEqual(value, other)) return [];
    return [[name, isRecord(value) && isRecord(other) ? withoutDefaults(value, other) : value]];
  }));
}

/** Writes the lists of an exam and a hunt to the places where a course looks for them. */
export function writePointLists({folder}: CoursePaths, policy: Policy): void {
  for (const {kind, file} of EXTRAS) {
    const lines = policy[kind]?.lines;
    if (lines === undefined) continue;
    const titles = ['submission', 'email', 'id', 'name'];
    fs.mkdirSync(path.dirname(path.join(folder, file)), {recursive: true});
    const rows = lines.map(({names, isPersonal, right, questions}) => {
      const cells = isPersonal === true ? ['', ...names] : names;
      return [...titles.map((_, n) => plainCell(cells[n] ?? '')), right, questions];
    });
    fs.writeFileSync(path.join(folder, file),
      stringify([[...titles, 'right', 'questions'], ...rows]));
  }
}

export function takeOverResults(course: CoursePaths, {journals, grades}: OldResults): void {
  fs.mkdirSync(course.resultsFolder);
  const file = journalFile(course.resultsFolder);
  gatherInto(file, journals);
  const oldFolder = keptFolderWithin(path.dirname(journals[0]!));
  copyKeptFiles(oldFolder, keptFolderBeside(course.resultsFolder), readNamedChecksums([file]));
  fs.writeFileSync(course.studentsFile, stringify(classTable(grades.people)));
  for (const {name, text} of makeTeamFiles(grades.people)) {
    fs.writeFileSync(path.join(course.folder, name), text);
  }
}

/** The results of a course may have declared teams. Labs with the same teams share a file. */
export function makeTeamFiles({teams}: People): readonly TeamFileText[] {
  const labs = [...new Set(teams.all.map(({lab}) => lab))].sort((a, b) => a - b);
  const labsByText = Map.groupBy(labs, lab => stringify([
    ['id', 'email', 'canvas_user_id', 'team'],
    ...teams.all.filter(team => team.lab === lab).flatMap(({name, members}) =>
      members.map(({student: {id, email, canvasId} = {}}) =>
        [id, email, canvasId, plainCell(name)])),
  ]));
  return [...labsByText].map(([text, own]) =>
    ({range: own.join(), name: `teams-${own[0]}.csv`, text}));
}

/** A student without an id or an e-mail is listed under the name of their own submission. */
function classTable({standings, everybody}: People): (readonly (string | undefined)[])[] {
  const allNames = [...everybody.values()].flat();
  const lines = standings.flatMap(({person}) => {
    const {id, name, email, section} = person.student ?? {};
    const login = (id ?? email) !== undefined ? undefined : everybody.get(person)
      ?.find(own => allNames.indexOf(own) === allNames.lastIndexOf(own));
    const key = id ?? email ?? login ?? (isFullName(name ?? '') ? name : undefined);
    return key === undefined ? [] : [[key, [id, name, email, section, login]] as const];
  });
  return [['id', 'name', 'email', 'section', 'login'], ...new Map(lines).values()];
}

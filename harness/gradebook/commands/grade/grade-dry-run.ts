/**
 * `flotilla grade --dry-run`: who would be graded, on which files, and what would be passed over.
 *
 * Promises: no student code runs and nothing is written; a line for each submission, and what a
 * person has to look at behind them.
 * Read next: grade-setup.ts, which finds out who is who; grade/intake/submission.ts.
 */
import {isGradedAlready} from '../../grading/graded-already';
import {listLanguages} from '../../../scenario/programs/languages';
import {tidy} from '../../../feedback/report/look';
import {alignColumns, counted, cut} from '../../../world/text-layout';
import {labsWorthPoints} from '../../grading/run-line';
import {Refused, takenOrRefused} from '../../../grade/intake/submission';
import type {Submission, Taken} from '../../../grade/intake/submission';
import {shareOf} from '../../journal/shards';
import {studentsOf} from '../../../grade/model/grade';
import {momentInWords} from '../../model/lateness';
import type {Setup} from './grade-setup';
import {nameList} from '../../people/name-list';

interface Looked {
  readonly submission: Submission;
  readonly taken: Taken | Refused;
}

const [NAME_SHOWN, FILES_SHOWN, KINDS_SHOWN] = [48, 4, 20];

export async function tellDryRun(setup: Setup): Promise<void> {
  const {length} = await tellFilesToGrade(setup);
  process.stdout.write('Nothing was run or written. Without --dry-run ' +
    `${counted(length, 'submission')} would be looked at for lab ` +
    `${labsWorthPoints(setup.run).join(', ') || 'none'}\n`);
}

/** Returns the names of the submissions that it has listed. */
export async function tellFilesToGrade(
  {submissions, run, look}: Setup, {isCourse = false} = {},
): Promise<string[]> {
  const {only, shard, labs} = run;
  const mine = new Set(shareOf(submissions.map(({name}) => name), shard));
  const all: Looked[] = [];
  for (const submission of submissions) {
    if (!mine.has(submission.name) || only?.has(submission.name) === false) continue;
    all.push({submission, taken: await takenOrRefused(submission)});
  }
  const files = labs.flatMap(lab => lab.files.map(({file}) => file));
  for (const {elective} of labs.filter(lab => lab.isFromScratch === true)) {
    const mainFiles = listLanguages(run.policy.languages).map(({file}) => `${elective}/${file}`);
    files.push(...new Set(mainFiles));
  }
  const done = isGradedAlready(run);
  const rows = all.map(one => rowOf(one, files, done));
  const table = [['submission', 'student', 'from', 'handed in', 'files'], ...rows];
  const shown = isCourse ? withoutEmptyColumns(table) : table;
  const lines = ['', ...alignColumns(shown), '', ...problemsIn(all, files)];
  for (const line of lines) process.stdout.write(`${tidy(line, look)}\n`);
  return all.map(({submission}) => submission.name);
}

/** A course finds the students later, in its class list. Dashes would say that it has failed. */
function withoutEmptyColumns(table: readonly (readonly string[])[]): readonly string[][] {
  const isFilled = (column: number): boolean => table.slice(1).some(row => row[column] !== '-');
  return table.map(row => row.filter((_, column) => isFilled(column)));
}

function rowOf(
  {submission, taken}: Looked, labFiles: readonly string[],
  isDone: (name: string, taken: Taken) => boolean,
): readonly string[] {
  const {name, platformName, submittedAt, attemptAt, attempts} = submission;
  const students = studentsOf(submission).map(one => one.name ?? one.id ?? one.email)
    .filter(one => one !== undefined);
  const when = momentInWords(submittedAt ?? attemptAt?.replace('T', ' ') ?? '-');
  return [
    cut(name, NAME_SHOWN), cut(students.join(', ') || platformName?.name || '-', NAME_SHOWN),
    platformName?.platform ?? '-',
    attempts === undefined ? when : `${when}, the last of ${attempts.length}`,
    taken instanceof Refused ? 'refused' : filesInWords(taken, labFiles) +
      (isDone(name, taken) ? '; graded before, unchanged' : ''),
  ];
}

/** Files of the labs to be graded are named, and the others counted. */
function filesInWords({texts}: Taken, labFiles: readonly string[]): string {
  const named = labFiles.filter(file => texts.has(file));
  const shown = named.slice(0, FILES_SHOWN);
  const others = texts.size - shown.length;
  return [
    ...shown.length === 0 ? ['none of these labs'] : shown,
    ...others === 0 ? [] : [`and ${counted(others, 'other')}`],
  ].join(', ');
}

function problemsIn(all: readonly Looked[], labFiles: readonly string[]): readonly string[] {
  const read = all.flatMap(({submission: {name}, taken}) =>
    (taken instanceof Refused ? [] : [{name, taken}]));
  const refused = all.flatMap(({submission: {name}, taken}) =>
    (taken instanceof Refused ? [`${name}: ${taken.message}`] : []));
  const remarks = (kind: 'renamed' | 'unclear'): readonly string[] =>
    read.flatMap(({name, taken}) => taken[kind].map(text => `${name}: ${text}`));
  return [
    ...listed('Refused', refused),
    ...listed('Files that need a look', remarks('unclear')),
    ...listed('Names that are nearly right', remarks('renamed')),
    ...listed('Nothing of the labs to be graded', read
      .filter(({taken}) => labFiles.every(file => !taken.texts.has(file))).map(({name}) => name)),
    ...listed('Passed over', passedOverIn(read)),
  ];
}

/** Submissions by the files passed over: most students hand in the same ones beside their code. */
function passedOverIn(
  read: readonly {readonly name: string; readonly taken: Taken}[],
): readonly string[] {
  const names = new Map<string, string[]>();
  for (const {name, taken} of read) {
    for (const file of taken.passedOver) names.set(file, [...names.get(file) ?? [], name]);
  }
  const kinds = [...names].sort(([, a], [, b]) => b.length - a.length);
  const more = kinds.length - KINDS_SHOWN;
  return [
    ...kinds.slice(0, KINDS_SHOWN).map(([file, own]) => `${file}: ${nameList(own)}`),
    ...more > 0 ? [`and ${more} more`] : [],
  ];
}

function listed(what: string, lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : [`${what}:`, ...lines.map(line => `  ${line}`), ''];
}

/**
 * Grades a download into a folder of results as `flotilla grade` does, and runs no student's code.
 *
 * Intake, lists, attempts and the journal are the product's. What grading a submission comes to is
 * read from its first line.
 * Read next: whole-term-downloads.ts, which writes that line.
 */
import fs from 'node:fs';
import {whoIsWho} from '../../../../harness/gradebook/people/who-is-who';
import {studentsListedIn} from '../../../../harness/gradebook/reports/formats/gradebook-people';
import type {Gradebooks} from '../../../../harness/gradebook/reports/formats/gradebook-people';
import {earlierRounds} from '../../../../harness/gradebook/grading/earlier-attempts';
import {statedOf} from '../../../../harness/gradebook/grading/attempt-record';
import {newAct} from '../../../../harness/gradebook/journal/acts';
import {HandIns} from '../../../../harness/gradebook/journal/hand-ins';
import {journalFile} from '../../../../harness/gradebook/journal/journal';
import type {JournalLine} from '../../../../harness/gradebook/journal/journal';
import {isNews, keyOf, keysDone} from '../../../../harness/gradebook/grading/known';
import {listOf, runLineOf} from '../../../../harness/gradebook/grading/run-line';
import {submissionsIn} from '../../../../harness/grade/intake/class-folder';
import {take} from '../../../../harness/grade/intake/submission';
import type {Submission} from '../../../../harness/grade/intake/submission';
import {labFilesOf} from '../../../../harness/grade/model/lab-files';
import {runDigestOf} from '../../../../harness/grade/model/policy';
import type {Policy} from '../../../../harness/grade/model/policy';
import {gatherFolder, gatherInto} from '../../../../harness/gradebook/upkeep/one-journal';
import {allLabs} from '../../../../harness/scenario/labs';
import {foundLab, foundLine} from '../grading/made-grades';

export interface Grading {
  /** The download. */
  readonly folder: string;
  readonly lab: number;
  readonly policy: Policy;
  readonly outFolder: string;
  /** ISO 8601: when it begins. */
  readonly at: string;
  readonly roster?: string;
  readonly fileTimes?: boolean;
  readonly gradebooks?: Gradebooks;
  /** Name of a submission that is graded again, by a kit that was mended. */
  readonly again?: string;
}

export async function gradeDownload(grading: Grading): Promise<void> {
  const {folder, lab, policy, outFolder, at, roster, again} = grading;
  const {submissions, absent, elsewhere} =
    whoIsWho(submissionsIn(folder), {folder, roster, policy});
  const labs = allLabs().filter(({number}) => number === lab);
  const only = again === undefined ? {} : {only: new Set([again])};
  const rounds = [
    ...await earlierRounds(submissions, {labs, policy, ...only}), {submissions, ...only},
  ];
  fs.mkdirSync(outFolder, {recursive: true});
  for (const [n, round] of rounds.entries()) {
    await gradeRound(round, {...grading, at: new Date(Date.parse(at) + n * 60_000).toISOString()}, {
      labs, policy, outFolder, jobs: 1, missing: [...absent, ...elsewhere], kitDigest: 'code 1',
    });
  }
}

async function gradeRound(
  {submissions, only}: {
    readonly submissions: readonly Submission[]; readonly only?: ReadonlySet<string>;
  },
  grading: Grading, options: Parameters<typeof runLineOf>[1],
): Promise<void> {
  const file = journalFile(grading.outFolder);
  gatherFolder(file);
  const known = new HandIns();
  known.read(file);
  const {at, gradebooks = {}} = grading;
  const run = {...runLineOf(submissions, options), at};
  const lines: JournalLine[] = [run];
  const list = listOf(studentsListedIn(gradebooks, submissions), run.labs, known);
  if (list !== undefined) lines.push({...list, at});
  for (const submission of submissions) {
    if (only?.has(submission.name) === false) continue;
    lines.push(...await graded(submission, grading, known));
  }
  if (grading.fileTimes === true) {
    lines.push(newAct({type: 'grade', labs: run.labs, source: '', acceptsFileTimes: true}));
  }
  gatherInto(file, [], lines);
}

async function graded(
  submission: Submission, {lab, policy, at, again}: Grading, known: HandIns,
): Promise<readonly JournalLine[]> {
  const taken = await take(submission);
  const {name} = submission;
  const bytes = {digest: taken.digest, labFiles: labFilesOf(taken)};
  const stated = statedOf(submission);
  const key = keyOf(taken.digest, {kitDigest: 'code 1', runDigest: runDigestOf(policy), tier: 1});
  const before = known.of(name);
  if (again === undefined && keysDone(before, {labs: [lab], standIns: true}).includes(key)) {
    return isNews(before, [lab], {...bytes, stated})
      ? [{kind: 'seen', at, submission: name, stated, labs: [lab], ...bytes}] : [];
  }
  const [text = ''] = [...taken.texts.values()].map(String);
  const [, first, later] = /: (\d+) points, later (\d+)/.exec(text) ?? [];
  const points = Number(again === undefined ? first : later);
  return [{...foundLine(name, [foundLab(lab, points)], {at, stated, found: bytes}), key}];
}

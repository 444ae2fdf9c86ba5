/**
 * `flotilla quiz --exam <folder>`: a sheet for each student, about the code that they handed in.
 *
 * Read next: gradebook/exams/exam.ts; tutor/quiz/quiz-command.ts, for questions at home.
 */
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import {defaultJobs} from '../../grading/default-jobs';
import {areSamples} from '../../grading/sample-code';
import {planSandbox} from '../../grading/sandbox-tier';
import {readAnswers} from '../../exams/answer-lists';
import {controlExam} from '../../exams/exam-control';
import {examWithSheets, writeExam} from '../../exams/exam';
import {ANSWERS_FILE, EXAM_FILE, KEY_FILE, KEY_PAGE} from '../../exams/exam-files';
import {examineesAmong} from '../../exams/examinees';
import {codeDigests, readKeptExam, refuseChangedSheets} from '../../exams/kept-exam';
import type {Exam} from '../../exams/kept-exam';
import {ASKED_LABS} from '../../exams/marked-class';
import {marksOf} from '../../exams/marks';
import {askEachAnother} from '../../exams/unshared-questions';
import {whoIsWho} from '../../people/who-is-who';
import {choose} from '../../../handout/choice';
import {counted} from '../../../world/text-layout';
import {ONE_IN_A_FOLDER, submissionsNamed} from '../class-named';
import {refuseIgnoredOptions} from './command-uses';
import {fileNamesAsked} from '../grade-options';
import {leave, print} from '../../../cli/leave';
import {wholeNumber} from '../../../cli/options';
import {checkPointsFolder} from './points-folder';
import type {QuizOptions} from '../../../tutor/quiz/quiz-command';
import {sandboxAsked} from '../sandbox-options';
import type {SandboxFlags} from '../sandbox-options';
import {shellOption} from '../../../system/shell-option';
import {writeCount} from './write-count';
import {WrongUse} from '../../../system/wrong-use';
import {ListMistake} from '../../inputs/lists/list-mistake';
import type {Submission} from '../../../grade/intake/submission';
import {DEFAULT_POLICY} from '../../../grade/model/policy';
import type {Policy} from '../../../grade/model/policy';
import {naming} from '../../people/name-list';

export interface ExamOptions extends QuizOptions, SandboxFlags {
  readonly exam?: string;
  readonly answers?: string;
  readonly out?: string;
  readonly secret?: string;
  readonly roster?: string;
  readonly fileNames?: string;
  readonly labs?: string;
}

/** As many fit on two sides. */
const QUESTIONS = 4;
const QUESTIONS_MOST = 20;

/** `quiz` as the kit has it: a student's copy has neither these options nor this file. */
export async function examCommand(word: string | undefined, options: ExamOptions): Promise<void> {
  refuseIgnoredOptions('quiz', word, options);
  const {exam, answers} = options;
  const out = path.join(options.out ?? 'exam', '.');
  if (answers !== undefined) return countAnswers(out, answers);
  if (exam === undefined) {
    // A quiz at home loads the TypeScript compiler, which an exam's main thread does not need.
    const {quizCommand} = require('../../../tutor/quiz/quiz-command') as
      typeof import('../../../tutor/quiz/quiz-command');
    return quizCommand(word, options);
  }
  const folder = path.resolve(exam);
  const found =
    submissionsNamed(exam, folder, ONE_IN_A_FOLDER, fileNamesAsked(options.fileNames, folder));
  const {submissions, unknown, notes} = whoIsWho(found, {
    // Times in a roster need a clock, although an exam does not use them.
    folder, roster: options.roster, policy: {...DEFAULT_POLICY, timeZone: 'UTC'},
  });
  for (const line of [...notes.filter(note => !note.includes('UTC')), ...unlisted(unknown)]) {
    print(line);
  }
  return makeSheets({named: exam, submissions}, out, options);
}

export function unlisted(names: readonly string[]): readonly string[] {
  return naming('Not in the list of students, so the sheet may lack a name and an id', names);
}

export interface ExamClass {
  /** The folder of submissions, as the instructor named it. */
  readonly named: string;
  readonly submissions: readonly Submission[];
  /** A course finds the secret of its exam by itself. */
  readonly isCourse?: boolean;
  readonly policy?: Policy;
}

export async function makeSheets(
  {named, submissions: handedIn, isCourse, policy}: ExamClass, out: string, options: ExamOptions,
): Promise<void> {
  checkPointsFolder('quiz', out);
  const kept = readKeptExam(out);
  const all = examineesAmong(handedIn, kept?.sheets);
  const labs = options.labs === undefined ? kept?.labs : labsToAsk(options.labs);
  const chosen = labs === undefined ? {} : {labs};
  const count = wholeNumber(
    options.questions ?? String(kept?.count ?? QUESTIONS), '--questions', 1, QUESTIONS_MOST);
  if (kept === undefined) refuseFilledIn(path.join(out, ANSWERS_FILE));
  else if (options.secret === undefined) {
    throw new WrongUse(`${out} has an exam, whose key would be lost: name another folder with ` +
      `--out, or add students to it with the --secret that is in its ${EXAM_FILE}`);
  }
  const sandboxOptions = sandboxAsked(options);
  const secret = options.secret ?? crypto.randomBytes(9).toString('hex');
  const wanted = {secret, count, ...chosen, digestsBySubmission: await codeDigests(all)};
  if (kept !== undefined) refuseChangedSheets(kept, wanted);
  const keptSheets = kept?.sheets ?? [];
  const submissions = all.filter(({name}) => !keptSheets.some(one => one.submission === name));
  print(`Subject: ${counted(handedIn.length, 'submission')} in ${named}`);
  if (kept !== undefined) print(`Exam ${kept.id} keeps ${counted(keptSheets.length, 'sheet')}.`);
  const sandbox = await planSandbox(sandboxOptions, {isAllSamples: () => areSamples(all)});
  if (submissions.length > 0) await controlExam(sandbox);
  const {asked, sharing} = await askEachAnother(submissions, {
    // While one waits for the kit, another one runs.
    count, secret, kept: keptSheets, isBrief: true, jobs: defaultJobs() + 1, ...chosen,
    sandbox, policy,
    onAsked: ({submission, questions, why}) => print(
      `${submission}: ${counted(questions.length, 'question')}${
        why === undefined ? '' : `, since ${why}`}`),
  });
  for (const pair of sharing) {
    print(`Seat ${pair.join(' and ')} apart: they share a question, since no other was found.`);
  }
  const exam = examWithSheets(kept, {...wanted, submissions, asked});
  if (exam.sheets.length === 0) {
    throw new WrongUse(`no submission in "${named}" gets a question, so no exam was made`);
  }
  const list = writeExam(out, exam, keptSheets.length);
  print(nextSteps(exam, {out, list, keptCount: keptSheets.length}));
  const howToRepeat = isCourse ? 'repeat this command.' : optionsToRepeat(exam);
  print(`The same sheets again, or one more for a late student: ${howToRepeat}`);
  await leave(0);
}

/** @throws WrongUse, UnknownLab */
function labsToAsk(named: string): readonly number[] {
  const labs = choose(named).labs.map(({number}) => number);
  const without = labs.find(lab => !ASKED_LABS.includes(lab));
  if (without === undefined) return labs;
  throw new WrongUse(`there are no questions about lab ${without}: --labs takes some of ${
    ASKED_LABS.toReversed().join(', ')}`);
}

interface WrittenExam {
  readonly out: string;
  /** The list for the letters of the new sheets. */
  readonly list: string;
  readonly keptCount: number;
}

function nextSteps({sheets}: Exam, {out, list, keptCount}: WrittenExam): string {
  const late = keptCount === 0 ? [] : sheets.slice(keptCount);
  return [
    '',
    ...late.map(({file}) => `New, to print by itself: ${out}/pages/${file}.html`),
    `To print: ${out}/sheets.html. To fill in: a page for each student in ${out}/pages/.`,
    `Right answers, for you alone: ${out}/${KEY_PAGE}, ${KEY_FILE} and ${EXAM_FILE}.`,
    `Write the letters into ${out}/${list}, or put the files that the pages save beside it. Then:`,
    `  npx flotilla quiz ${shellOption('--answers', out)} ${shellOption('--out', out)}`,
  ].join('\n');
}

function optionsToRepeat({secret, count, labs}: Exam): string {
  const options = [shellOption('--secret', secret)];
  if (count !== QUESTIONS) options.push(`--questions ${count}`);
  if (labs) options.push(`--labs ${labs.join()}`);
  return options.join(' ');
}

/** Letters that somebody has typed are not written over. @throws WrongUse */
function refuseFilledIn(file: string): void {
  if (!fs.existsSync(file)) return;
  let isFilledIn: boolean;
  try {
    isFilledIn = readAnswers(file).some(({letters}) => letters.size > 0);
  } catch (error) {
    if (!(error instanceof ListMistake)) throw error;
    // A list that cannot be read is not this command's.
    isFilledIn = true;
  }
  if (isFilledIn) throw new WrongUse(`${file} has answers: name another folder with --out`);
}

async function countAnswers(out: string, answers: string): Promise<void> {
  checkPointsFolder('quiz', out);
  const marks = marksOf(out, answers);
  for (const {submission, right, questions, isThere} of marks) {
    print(`${submission}: ${isThere ? `${right} of ${questions}` : 'no answers yet'}`);
  }
  writeCount('quiz', out, marks);
  await leave(0);
}

/**
 * `flotilla quiz --exam <folder>`: a sheet for each student, about the code that they handed in.
 *
 * Read next: grade/questions/exam.ts; quiz.ts, for questions at home.
 */
import crypto from 'node:crypto';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {ListMistake} from '../grade/lists/list-mistake';
import {readAnswers} from '../grade/questions/answer-lists';
import {KEY_FILE, writeExam} from '../grade/questions/exam';
import {marksOf} from '../grade/questions/marks';
import {askEachAnother} from '../grade/questions/unshared-questions';
import {counted} from '../world/text-layout';
import {submissionsNamed} from './class-named';
import {leave} from './leave';
import {wholeNumber} from './options';
import {quizCommand} from './quiz';
import type {QuizOptions} from './quiz';
import {writeCount} from './write-count';
import {WrongUse} from './wrong-use';

export interface ExamOptions extends QuizOptions {
  readonly exam?: string;
  readonly answers?: string;
  readonly out?: string;
  readonly secret?: string;
}

/** As many fit on two sides. */
const QUESTIONS = '4';
const QUESTIONS_MOST = 20;
const ANSWERS_FILE = 'answers.csv';

/** `quiz` as the kit has it: a student's copy has neither these options nor this file. */
export async function examCommand(word: string | undefined, options: ExamOptions): Promise<void> {
  const {exam, answers} = options;
  const out = path.join(options.out ?? 'exam', '.');
  if (answers !== undefined) return countAnswers(out, answers);
  if (exam === undefined) return quizCommand(word, options);
  const folder = path.resolve(exam);
  const submissions = submissionsNamed(exam, folder);
  const count = wholeNumber(options.questions ?? QUESTIONS, '--questions', 1, QUESTIONS_MOST);
  const secret = options.secret ?? crypto.randomBytes(9).toString('base64url');
  const outFolder = path.resolve(out);
  refuseFilledIn(path.join(out, ANSWERS_FILE));
  if (options.secret === undefined && fs.existsSync(path.join(out, KEY_FILE))) {
    throw new WrongUse(`${out} has an exam, whose key would be lost: name another folder with ` +
      '--out, or give the --secret of that exam to make it again');
  }
  print(`Subject: ${counted(submissions.length, 'submission')} in ${exam}`);
  const {asked, sharing} = await askEachAnother(submissions, {
    // While one waits for the kit, another one runs.
    count, secret, isBrief: true, jobs: os.availableParallelism() + 1,
    onAsked: ({submission, questions, why}) => print(
      `${submission}: ${counted(questions.length, 'question')}${
        why === undefined ? '' : `, since ${why}`}`),
  });
  for (const pair of sharing) {
    print(`Seat ${pair.join(' and ')} apart: they share a question, since no other was found.`);
  }
  writeExam(outFolder, {secret, submissions, asked});
  print(`
To print: ${out}/sheets.html. To fill in: a page for each student in ${out}/pages/.
Right answers, for you alone: ${out}/key.html and key.csv.
Write the letters into ${out}/${ANSWERS_FILE}, or collect the files that the pages save. Then:
  npx flotilla quiz --answers ${out}/${ANSWERS_FILE} --out ${out}
The same sheets again: --secret ${secret}`);
  await leave(0);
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
  const marks = marksOf(out, answers);
  for (const {submission, right, questions, isThere} of marks) {
    print(`${submission}: ${isThere ? `${right} of ${questions}` : 'no answers yet'}`);
  }
  writeCount('quiz', out, marks);
  await leave(0);
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}

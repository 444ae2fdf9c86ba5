/**
 * Counts answers that came back, as a list or as the files that pages saved.
 *
 * Promises: nobody is given points by guess. Answers that cannot be those of this student to this
 * exam are refused, with their line. A key never counts as answers.
 * Read next: answer-lists.ts, which reads them; exam.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {letterOf} from '../../tutor/quiz/question-text';
import {ListMistake} from '../inputs/lists/list-mistake';
import {POINTS_FILE} from './counted-points';
import {readAnswers} from './answer-lists';
import type {AnswerRow} from './answer-lists';
import {KEY_FILE} from './exam-files';

export interface Mark {
  readonly submission: string;
  readonly right: number;
  readonly questions: number;
  /** Whether any answer came back. */
  readonly isThere: boolean;
}

/**
 * @param folder of the exam.
 * @param answers a list, or a folder of lists.
 * @throws ListMistake
 */
export function marksOf(folder: string, answers: string): readonly Mark[] {
  const keyFile = path.join(folder, KEY_FILE);
  if (!fs.existsSync(keyFile)) {
    throw new ListMistake(`"${folder}" has no ${KEY_FILE}: name the exam's folder with --out`);
  }
  const key = new Map(readAnswers(keyFile).map(row => [row.submission, row]));
  const given = new Map<string, AnswerRow>();
  for (const row of filesNamed(answers, folder).flatMap(file => rowsUnlessKey(file, keyFile))) {
    const {submission, letters, place} = row;
    const right = key.get(submission);
    if (right === undefined) {
      throw new ListMistake(`${place}: no sheet was made for "${submission}"`);
    }
    expectPossible(row, right);
    // A row that was never filled in says nothing.
    if (letters.size === 0) continue;
    const former = given.get(submission);
    if (former !== undefined && !hasSameLetters(former, row)) {
      throw new ListMistake(`${place}: ${submission} has other answers in ${former.place}`);
    }
    given.set(submission, row);
  }
  return [...key.values()].map(({submission, letters: right}) => {
    const own = given.get(submission)?.letters;
    return {
      submission, questions: right.size, isThere: own !== undefined,
      right: [...right].filter(([number, letter]) => own?.get(number) === letter).length,
    };
  });
}

/** A key is known by its column of choices, or by its bytes. @throws ListMistake */
function rowsUnlessKey(file: string, keyFile: string): readonly AnswerRow[] {
  const rows = readAnswers(file);
  const hasChoices =
    rows.some(({choices}) => choices.length > 0 && choices.every(Number.isInteger));
  if (hasChoices || fs.readFileSync(file).equals(fs.readFileSync(keyFile))) {
    throw new ListMistake(`${file} is the key of an exam, and a key does not count as answers`);
  }
  return rows;
}

/** Keys and answers of older kits do not say which exam they are of. @throws ListMistake */
function expectPossible(
  {submission, exam, letters, columns, place}: AnswerRow, key: AnswerRow,
): void {
  if (exam !== '' && key.exam !== '' && exam !== key.exam) {
    throw new ListMistake(
      `${place}: the answers of ${submission} are to exam ${exam}, and this is ${key.exam}`);
  }
  const missing = [...key.letters.keys()].find(number => !columns.has(number));
  if (missing !== undefined) {
    throw new ListMistake(`${place}: ${submission} has a question ${missing}, and no column is ` +
      `called "${missing}"`);
  }
  for (const [number, letter] of letters) {
    if (!key.letters.has(number)) {
      throw new ListMistake(`${place}: ${submission} has an answer to question ${number}, and ` +
        `the sheet has ${key.letters.size}`);
    }
    const last = letterOf((key.choices[number - 1] ?? Infinity) - 1);
    if (key.choices[number - 1] !== undefined && letter > last) {
      throw new ListMistake(`${place}: ${submission} has "${letter}" for question ${number}, ` +
        `whose choices are a to ${last}`);
    }
  }
}

function hasSameLetters({letters}: AnswerRow, {letters: others}: AnswerRow): boolean {
  return letters.size === others.size &&
    [...letters].every(([number, letter]) => others.get(number) === letter);
}

/** The exam's own folder also holds its key and its points, which are passed over. */
function filesNamed(answers: string, examFolder: string): readonly string[] {
  if (!fs.existsSync(answers)) throw new ListMistake(`there is no "${answers}" with answers`);
  if (!fs.statSync(answers).isDirectory()) return [answers];
  const isOwn = fs.realpathSync.native(answers) === fs.realpathSync.native(examFolder);
  const passedOver: readonly string[] = isOwn ? [KEY_FILE, POINTS_FILE] : [];
  const files = fs.readdirSync(answers)
    .filter(name => /\.csv$/i.test(name) && !passedOver.includes(name)).sort();
  if (files.length === 0) throw new ListMistake(`no CSV file with answers is in "${answers}"`);
  return files.map(name => path.join(answers, name));
}

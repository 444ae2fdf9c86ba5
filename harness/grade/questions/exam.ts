/**
 * An exam about each student's own code: sheets to print, pages to fill in, and a key.
 *
 * Promises: the same secret, names and code give the same files. Only the key says which choices
 * are right. Answers name the exam that they are of.
 * Read next: sheet.ts; unshared-questions.ts; marks.ts, which reads the answers.
 */
import crypto from 'node:crypto';
import path from 'node:path';
import {stringify} from 'csv-stringify/sync';
import {letterOf} from '../../quiz/question-text';
import type {Question} from '../../quiz/question';
import {html} from '../../report/markup';
import type {Submission} from '../intake/submission';
import {plainCell} from '../reports/formats/plain-text';
import {fileNamesOf} from '../reports/html/file-names';
import {writeWhole} from '../run/reports';
import type {AskedAbout} from './ask-submission';
import {sheetsPage} from './sheet';
import type {Sheet} from './sheet';

export const KEY_FILE = 'key.csv';

/** Titles of the columns in which lists have what is no answer. */
export const COLUMNS = {submission: 'submission', exam: 'exam', choices: 'choices'} as const;

/** No vowels, so it is no word, and no digits, so that no spreadsheet makes a number of it. */
const ID_LETTERS = 'BCDFGHJKLMNPQRSTVWXZ';
const ID_LENGTH = 6;

/** A name for the exam that another secret, or other questions, would not give it: 'KXWPLM'. */
function examId(secret: string, asked: readonly AskedAbout[]): string {
  const content = asked.map(({submission, questions}) => [submission, questions.map(
    ({asks, choices, right}) => [asks, choices.map(({text}) => text), right])]);
  const digest = crypto.createHash('sha256').update(JSON.stringify([secret, content])).digest();
  return Array.from(digest.subarray(0, ID_LENGTH), byte => ID_LETTERS[byte % ID_LETTERS.length])
    .join('');
}

export interface ExamToWrite {
  readonly secret: string;
  readonly submissions: readonly Submission[];
  /** In the order of the submissions. */
  readonly asked: readonly AskedAbout[];
}

export function writeExam(
  outFolder: string, {secret, submissions, asked}: ExamToWrite,
): readonly Sheet[] {
  const files = fileNamesOf(submissions.map(({name}) => name));
  const exam = examId(secret, asked);
  const sheets = submissions.map((submission, n): Sheet =>
    ({...asked[n]!, exam, file: files[n]!, who: submission.student?.name ?? submission.name}));
  const asking = sheets.filter(({questions}) => questions.length > 0);
  const write = (name: string, text: string): void => {
    writeWhole(path.join(outFolder, name), text);
  };
  write('sheets.html', sheetsPage(asking, false));
  for (const sheet of asking) write(`pages/${sheet.file}.html`, sheetsPage([sheet], true));
  const most = Math.max(0, ...asking.map(({questions}) => questions.length));
  const places = Array.from({length: most}, (_, place) => place);
  const table = (cellOf: (question: Question) => string, isKey = false): string => stringify([
    [COLUMNS.submission, COLUMNS.exam, ...places.map(place => place + 1),
      ...isKey ? [COLUMNS.choices] : []],
    ...asking.map(({submission, questions}) => [
      plainCell(submission), exam,
      ...places.map(place => questions[place] === undefined ? '' : cellOf(questions[place])),
      ...isKey ? [questions.map(({choices}) => choices.length).join(' ')] : [],
    ]),
  ]);
  write(KEY_FILE, table(({right}) => letterOf(right), true));
  write('answers.csv', table(() => ''));
  write('key.html', keyPage(asking));
  return sheets;
}

/** Right answers with their reasons, for the person who corrects. */
function keyPage(sheets: readonly Sheet[]): string {
  return String(html`<!doctype html>
<html lang="en"><head><meta charset="utf-8"><link rel="icon" href="data:,"><title>Key</title>
<style>body{font:11pt/1.4 sans-serif;max-width:60rem;margin:1rem auto;padding:0 1rem}
pre{white-space:pre-wrap;overflow-wrap:anywhere}</style></head><body><h1>Key</h1>
${sheets.map(({who, questions}) => html`<h2>${who}</h2><ol>${questions.map(one =>
  html`<li><strong>${letterOf(one.right)}</strong> ${one.asks}
<pre>${one.choices[one.right]!.text}</pre>${one.happens.length === 0 ? ''
  : html`<details><summary>What happens</summary><pre>${one.happens.join('\n')}</pre></details>`}
<p>Decided in ${one.decidedIn.join(', ')}.</p></li>`)}</ol>`)}</body></html>
`);
}

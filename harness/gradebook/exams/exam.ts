/**
 * An exam about each student's own code: sheets to print, pages to fill in, and a key.
 *
 * Promises: the same secret, names and code give the same files. Only the key says which choices
 * are right. Answers name the exam that they are of. A list with answers is never overwritten.
 * Read next: sheet.ts; kept-exam.ts; unshared-questions.ts; marks.ts, which reads the answers.
 */
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import {stringify} from 'csv-stringify/sync';
import {notesBelowServers, pictureOf} from '../../tutor/quiz/picture';
import {letterOf} from '../../tutor/quiz/question-text';
import type {Question} from '../../tutor/quiz/question';
import {html} from '../../feedback/report/markup';
import {WrongUse} from '../../system/wrong-use';
import type {Submission} from '../../grade/intake/submission';
import type {AskedAbout} from '../model/asked-about';
import type {Student} from '../../grade/model/grade';
import {plainCell} from '../model/plain-text';
import {fileNamesOf} from '../reports/html/file-names';
import {IN_THE_WAY} from '../reports/writing/own-files';
import {writeWhole} from '../reports/writing/whole-files';
import {ANSWERS_FILE, COLUMNS, EXAM_FILE, KEY_FILE, KEY_PAGE} from './exam-files';
import {listExamFiles, ownExamFiles, pageOfSheet, SHEETS_PAGE} from './own-exam-files';
import type {Exam, KeptSheet, WantedExam} from './kept-exam';
import {nameWithId, sheetsPage} from './sheet';
import type {Sheet} from './sheet';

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

export interface NewSheets extends WantedExam {
  readonly submissions: readonly Submission[];
  /** In the order of the submissions. */
  readonly asked: readonly AskedAbout[];
}

/** New sheets come behind the kept ones. A submission without questions gets no sheet. */
export function examWithSheets(
  kept: Exam | undefined, wanted: NewSheets,
): Exam {
  const {secret, count, labs, digestsBySubmission, submissions, asked} = wanted;
  const {id = examId(secret, asked), sheets: former = []} = kept ?? {};
  const files = fileNamesOf([...former.map(({file}) => file), ...submissions.map(({name}) => name)])
    .slice(former.length);
  const added = submissions.map(({name, student}, n): KeptSheet => ({
    submission: name, exam: id, file: files[n]!, who: student?.name ?? name,
    ...studentIdOf(student),
    codeDigest: digestsBySubmission.get(name) ?? '', questions: asked[n]!.questions.map(asPrinted),
  })).filter(({questions}) => questions.length > 0);
  return {id, secret, count, ...labs === undefined ? {} : {labs}, sheets: [...former, ...added]};
}

function studentIdOf({email, id = email}: Student = {}): Pick<Sheet, 'studentId'> {
  return id === undefined ? {} : {studentId: id};
}

/** Paper needs the picture, but not the story behind it. */
function asPrinted(question: Question): Question {
  const {lab, asks, about, choices, right, happens, decidedIn} = question;
  return {
    lab, asks, ...about === undefined ? {} : {about}, choices, right, happens, decidedIn,
    picture: pictureOf(question).split('\n'),
    ...'moment' in question
      ? {grid: {servers: question.moment.servers, notes: notesBelowServers(question)}} : {},
  };
}

/**
 * @param keptCount how many of its sheets the folder already has.
 * @returns the name of the list that has a row for each new sheet.
 */
export function writeExam(folder: string, exam: Exam, keptCount = 0): string {
  const {sheets} = exam;
  const write = (name: string, text: string): void => {
    writeWhole(path.join(folder, name), text);
  };
  const own = ownExamFiles(folder);
  const names = listExamFiles(sheets);
  const blocked = [...names, ...keptCount === 0 ? [ANSWERS_FILE] : []]
    .find(name => own.isBlocked(name));
  if (blocked !== undefined) throw new WrongUse(`${own.placeOf(blocked)}: ${IN_THE_WAY}`);
  own.adoptEarlier();
  // This file comes first, because a second run can restore all others from it.
  write(EXAM_FILE, `${JSON.stringify(exam, undefined, 1)}\n`);
  own.write(KEY_FILE, listText(sheets, 'key'));
  own.write(KEY_PAGE, keyPage(sheets));
  own.write(SHEETS_PAGE, sheetsPage(sheets, false));
  for (const sheet of sheets) own.write(pageOfSheet(sheet.file), sheetsPage([sheet], true));
  own.keepOnly(names);
  if (keptCount === 0) own.makeRoom(ANSWERS_FILE);
  const list = path.join(folder, ANSWERS_FILE);
  const isUntouched = keptCount === 0 || !fs.existsSync(list) ||
    fs.readFileSync(list, 'utf8') === listText(sheets.slice(0, keptCount), 'blank');
  if (isUntouched) write(ANSWERS_FILE, listText(sheets, 'blank'));
  if (isUntouched || keptCount === sheets.length) return ANSWERS_FILE;
  const lateList = freeLateList(folder);
  write(lateList, listText(sheets.slice(keptCount), 'blank'));
  return lateList;
}

function freeLateList(folder: string): string {
  for (let n = 1; ; n++) {
    const name = `late-answers-${n}.csv`;
    if (!fs.existsSync(path.join(folder, name))) return name;
  }
}

function listText(sheets: readonly Sheet[], kind: 'key' | 'blank'): string {
  const isKey = kind === 'key';
  const most = Math.max(0, ...sheets.map(({questions}) => questions.length));
  const places = Array.from({length: most}, (_, place) => place);
  // Letters are typed in from paper, which shows the student and not the submission.
  const hasIds = sheets.some(({studentId}) => studentId !== undefined);
  return stringify([
    [COLUMNS.submission, ...hasIds ? [COLUMNS.student] : [], COLUMNS.exam,
      ...places.map(place => place + 1), ...isKey ? [COLUMNS.choices] : []],
    ...sheets.map(({submission, exam, questions}, n) => [
      plainCell(submission), ...hasIds ? [plainCell(nameWithId(sheets[n]!))] : [], exam,
      ...places.map(place => isKey && questions[place] ? letterOf(questions[place].right) : ''),
      ...isKey ? [questions.map(({choices}) => choices.length).join(' ')] : [],
    ]),
  ]);
}

/** Right answers with their reasons, for the person who corrects. */
function keyPage(sheets: readonly Sheet[]): string {
  return String(html`<!doctype html>
<html lang="en"><head><meta charset="utf-8"><link rel="icon" href="data:,"><title>Key</title>
<style>body{font:11pt/1.4 sans-serif;max-width:60rem;margin:1rem auto;padding:0 1rem}
pre{white-space:pre-wrap;overflow-wrap:anywhere}</style></head><body><h1>Key</h1>
${sheets.map(sheet => html`<h2
translate="no">${nameWithId(sheet)}</h2><ol>${sheet.questions.map(one =>
  html`<li><strong>${letterOf(one.right)}</strong> ${one.asks}
<pre translate="no">${one.choices[one.right]!.text}</pre>${one.happens.length === 0 ? ''
  : html`<details><summary>What happens</summary><pre
translate="no">${one.happens.join('\n')}</pre></details>`}
<p>Decided in ${one.decidedIn.join(', ')}.</p></li>`)}</ol>`)}</body></html>
`);
}

/**
 * `flotilla grade history`, `grade undo` and `grade forget`, for a folder of results.
 *
 * Read next: course-undo.ts, which does the same for a course.
 */
import fs from 'node:fs';
import path from 'node:path';
import readline from 'node:readline/promises';
import {leave} from '../cli/leave';
import {wholeNumber} from '../cli/options';
import {filesMentioning} from '../course-folder/forget-files';
import {classGradesInFolder} from '../grade/run/class-grades';
import {findStudent} from '../grade/run/find-student';
import {forgetInResults} from '../grade/run/forget';
import type {ForgottenStudent} from '../grade/run/forgotten-student';
import {journalFile} from '../grade/run/journal';
import {pointsByStudent} from '../grade/run/point-changes';
import type {StudentPoints} from '../grade/run/point-changes';
import {clearReports} from '../grade/run/reports';
import {historyIn, undoAct} from '../grade/run/undo';
import {tidy} from '../report/look';
import {decodeSavedText} from '../system/saved-text';
import {WrongUse} from '../system/wrong-use';
import {escapeControls} from '../world/text-layout';
import {actInWords, historyLines} from './act-words';
import {report} from './grade-report';
import {setUpReporting} from './grade-reporting';
import type {Reporting, ReportingOptions} from './grade-reporting';
import {movesSince} from './moved-elsewhere';
import type {Scope} from './moved-elsewhere';

const ACTS_MAX = 1_000_000;

export async function gradeHistoryCommand({out}: Pick<ReportingOptions, 'out'>): Promise<void> {
  const history = historyIn(journalIn(out));
  for (const line of historyLines(history, Intl.DateTimeFormat().resolvedOptions().timeZone)) {
    process.stdout.write(`${escapeControls(line)}\n`);
  }
  await leave(0);
}

export async function gradeUndoCommand(
  number: string | undefined, options: ReportingOptions,
): Promise<void> {
  const file = journalIn(options.out);
  const reporting = setUpReporting(options);
  const before = pointsByStudent(classGradesInFolder(options.out));
  const entry = undoAct(file, actNumberFrom(number));
  reportAgain(before, reporting,
    `Undid act ${entry.number} (${actInWords(entry.act, historyIn(file))}).`);
  await leave(0);
}

export async function gradeForgetCommand(
  word: string, options: ReportingOptions & {readonly yes?: boolean},
): Promise<void> {
  const file = journalIn(options.out);
  const reporting = setUpReporting(options);
  const {label} = findStudent(classGradesInFolder(options.out)?.people, word);
  await confirmForgetting(label, options);
  const student = forgetInResults(file, word);
  const after = classGradesInFolder(options.out);
  reportAgain(pointsByStudent(after), reporting, `Forgot ${label}.`, () => false);
  const left = [
    ...await filesMentioning(options.out, student), ...policyNaming(student, after?.run.policyFile),
  ];
  for (const name of left) process.stdout.write(`Still mentioned in ${escapeControls(name)}\n`);
  await leave(left.length === 0 ? 0 : 1);
}

/** The next run reads the policy's file again, and would record the student's entry. */
function policyNaming(student: ForgottenStudent, file: string | undefined): readonly string[] {
  return file !== undefined && fs.existsSync(file) &&
    student.isMentionedIn(decodeSavedText(fs.readFileSync(file))) ? [path.relative('.', file)] : [];
}

export function actNumberFrom(text: string | undefined): number | undefined {
  return text === undefined ? undefined : wholeNumber(text, 'undo', 1, ACTS_MAX);
}

/** Asks only in a terminal. @throws WrongUse */
export async function confirmForgetting(
  label: string, {yes = false}: {readonly yes?: boolean},
): Promise<void> {
  if (yes || !process.stdin.isTTY || !process.stdout.isTTY) return;
  const terminal = readline.createInterface({input: process.stdin, output: process.stdout});
  const answer = await terminal
    .question(`Remove all data of ${escapeControls(label)}? It cannot be undone. (y/N) `)
    .catch(() => '');
  terminal.close();
  if (!/^y(?:es)?$/i.test(answer.trim())) throw new WrongUse('nothing was removed');
}

function journalIn(folder: string): string {
  if (fs.existsSync(journalFile(folder))) return journalFile(folder);
  throw new WrongUse(`there is no journal in "${folder}": name the results with --out`);
}

function reportAgain(
  before: readonly StudentPoints[], reporting: Reporting, summary: string, scope?: Scope,
): void {
  const grades = classGradesInFolder(reporting.outFolder);
  if (grades === undefined) clearReports(reporting.outFolder);
  else report(grades, reporting);
  const {lines, verdict} = movesSince(before, grades, {scope});
  for (const line of [...lines, `${summary} ${verdict}`]) {
    process.stdout.write(`${tidy(line, reporting.look)}\n`);
  }
}

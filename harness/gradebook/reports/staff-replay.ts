/**
 * The command with which staff replay a student's failure on that student's files.
 *
 * Promises: it is safe to paste into bash, cmd and PowerShell. A name comes from outside, so one
 * that a shell might read as anything but a word is replaced by the submission's checksum.
 * Read next: commands/course/course-replay.ts.
 */
import {kitVersion, readToken, writeToken} from '../../scenario/token';
import type {Grade, LabGrade, ScenarioGrade} from '../../grade/model/grade';
import type {ReportContext} from './formats/report-maker';

const PLAIN_WORD = /^[A-Za-z0-9][\w.+@-]{0,199}$/;

/** @param context is the report's. Without it, the command is the one for a course. */
export function staffReplayCommand(
  grade: Grade, lab: LabGrade, scenario: ScenarioGrade, context?: Pick<ReportContext, 'course'>,
): string {
  const isCourse = context === undefined || context.course !== undefined;
  const command = isCourse ? 'course replay' : 'grade replay';
  const student = [grade.student?.id, grade.submission, lab.checksum].find(isPlainWord);
  const test = [staffToken(lab, scenario)].find(isPlainWord) ?? lab.lab;
  return `npx flotilla ${command} ${student ?? 'STUDENT'} ${test}`;
}

/** The failure's token. A failure that has none gets the token of its test and seed. */
export function staffToken({lab}: Pick<LabGrade, 'lab'>, scenario: ScenarioGrade): string {
  const {token, name, seedFailed = 1} = scenario;
  if (token !== undefined && readToken(token) !== undefined) return token;
  return writeToken({lab, name, seed: seedFailed, off: [], version: kitVersion()});
}

function isPlainWord(word: string | undefined): boolean {
  return word !== undefined && PLAIN_WORD.test(word);
}

/**
 * `flotilla grade-one`: one submission in, one report out, for platforms that grade each submission
 * by itself.
 *
 * Promises: the report is written whole, and is valid even when grading fails or takes too long.
 * Exit 0 when there is a grade, whatever it is. Without one the report says so.
 * Read next: grade-one-setup.ts; grade/reports/formats/formats.ts.
 */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type {Grade} from '../grade/grade';
import type {OneReport} from '../grade/reports/formats/formats';
import {oneLine, withoutCommands} from '../grade/reports/formats/plain-text';
import {CannotWrite} from '../grade/run/journal';
import {gradeSubmission} from '../grade/run/one-submission';
import {sandboxLines} from '../grade/run/sandbox-tier';
import {timed} from '../grade/run/timed';
import {rename} from '../system/held-files.js';
import {removeFolder} from '../system/remove-folder.js';
import {EXIT} from '../cli/exit-codes';
import {setUpOne} from './grade-one-setup';
import type {GradeOneOptions, OneSetup} from './grade-one-setup';
import {leave} from '../cli/leave';

export async function gradeOneCommand(named: string, options: GradeOneOptions): Promise<void> {
  const setup = setUpOne(named, options);
  for (const note of setup.notes) print(note);
  // Left alone, Node would answer this one by opening its inspector to anybody on the machine.
  process.on('SIGUSR1', () => undefined);
  const workFolder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-one-'));
  let code: number = EXIT.passed;
  try {
    const grade = await withinTime(gradedIn(workFolder, setup), setup.seconds);
    write(setup.format.write(grade), setup.outFile);
    tell(grade);
  } catch (error) {
    code = EXIT.noResult;
    const {stack, message} = error as Error;
    write(setup.format.writeFailure(message), setup.outFile);
    print(`The grader failed: ${stack ?? message}`);
  } finally {
    removeFolder(workFolder);
  }
  await leave(code);
}

function gradedIn(workFolder: string, setup: OneSetup): Promise<Grade> {
  const {submission, labs, policy, requireSandbox} = setup;
  return timed(() => gradeSubmission(submission, {
    labs, policy, workFolder, slot: 0, sandbox: {require: requireSandbox},
    onSandbox: report => sandboxLines(report).forEach(print),
  }));
}

/** A platform that ends a grader that takes too long keeps nothing of it. */
function withinTime(grading: Promise<Grade>, seconds: number | undefined): Promise<Grade> {
  if (seconds === undefined) return grading;
  return new Promise((resolve, reject) => {
    const timer = setTimeout(
      () => reject(new Error(`grading took more than ${seconds} seconds`)), seconds * 1000);
    void grading.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

/** Beside and renamed: no reader sees half a file. @throws CannotWrite */
function write({text, stepOutput}: OneReport, file: string): void {
  try {
    fs.mkdirSync(path.dirname(file), {recursive: true});
    fs.writeFileSync(`${file}.part`, text);
    rename(`${file}.part`, file);
  } catch (error) {
    throw new CannotWrite(`cannot write ${file}`, error);
  }
  const outputs = process.env['GITHUB_OUTPUT'];
  if (stepOutput !== undefined && outputs !== undefined && outputs !== '') {
    fs.appendFileSync(outputs, stepOutput);
  }
}

/** For the platform's log, which instructors read. */
function tell(grade: Grade): void {
  const {submission, total, pointsMost, refused, slips, held} = grade;
  if (held === undefined) print(`${submission}: ${total} of ${pointsMost} points` +
    (refused === undefined ? '' : ` (refused: ${refused})`));
  for (const error of slips) print(`Error of the grader: ${error}`);
}

/** Names and reasons are students' words, and a log may take a line for a command. */
function print(line: string): void {
  process.stdout.write(`${withoutCommands(oneLine(line, 2_000))}\n`);
}

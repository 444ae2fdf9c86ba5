/**
 * `flotilla grade-one`: one submission in, one report out, for platforms that grade each submission
 * by itself.
 *
 * Promises: the report is written whole, and is valid even when grading fails or takes too long.
 * With a time limit or with pushes, it is written after each lab. So finished labs count however
 * the run ends.
 * Exit 0 when there is a whole grade, whatever it is. Without one the report says so.
 * Read next: grade-one-setup.ts; reports/formats/formats.ts.
 */
import fs from 'node:fs';
import {startLimit} from '../../../host/limits/awake-clock';
import type {OneReport} from '../../reports/formats/formats';
import {listMissingFileSentences} from '../../reports/missing-file-words';
import {pastedCodeLines} from '../../reports/pasted-code';
import {unfinishedLines} from '../../reports/remarks';
import {ControlFailed, explainToStudent} from '../../../grade/control-result';
import {gradeSubmission} from '../../grading/one-submission';
import {howToRunPrograms, NoDeno, sandboxLines} from '../../grading/sandbox-tier';
import {timed} from '../../grading/timed';
import {tryLanguages} from '../../../grade/sandbox/language-trial';
import {ProgramForbidden} from '../../../grade/sandbox/program-stage';
import {removeFolder} from '../../../system/remove-folder.js';
import {makeTemporaryFolder} from '../../../system/temporary-folder';
import {WrongUse} from '../../../system/wrong-use';
import {EXIT} from '../../../cli/exit-codes';
import {writeWhole} from '../../reports/writing/whole-files';
import {setUpOne} from './grade-one-setup';
import type {GradeOneOptions, OneSetup} from './grade-one-setup';
import {leave} from '../../../cli/leave';
import {isPushed} from '../../../grade/intake/submission';
import type {Grade} from '../../../grade/model/grade';
import {oneLine, withoutCommands} from '../../model/plain-text';

/** The languages are tried while the submission's sandbox has slot 0. */
const TRIAL_SLOT = 1;

export async function gradeOneCommand(named: string, options: GradeOneOptions): Promise<void> {
  const setup = setUpOne(named, options);
  for (const note of setup.notes) print(note);
  // Left alone, Node would answer this one by opening its inspector to anybody on the machine.
  process.on('SIGUSR1', () => undefined);
  const workFolder = makeTemporaryFolder('flotilla-one-');
  const progress = new Progress(setup);
  let code: number = EXIT.passed;
  try {
    const grade = await withinTime(gradedIn(workFolder, setup, progress), setup.seconds);
    write(setup.format.write(grade), setup.outFile);
    tell(grade);
  } catch (error) {
    code = error instanceof NoDeno ? EXIT.wrongUse : EXIT.noResult;
    const {stack, message} = error as Error;
    const grade = progress.stoppedBy(error as Error);
    const why = setup.format.name === 'json' ? message : explainToStudent(error as Error);
    write(grade === undefined ? setup.format.writeFailure(why) : setup.format.write(grade),
      setup.outFile);
    if (grade !== undefined) tell(grade);
    const isExpected = [OutOfTime, WrongUse, ControlFailed].some(kind => error instanceof kind);
    print(isExpected ? `Stopped: ${message}` : `The grader failed: ${stack ?? message}`);
    if (error instanceof ProgramForbidden) print(`To grade it, ${howToRunPrograms()}.`);
  } finally {
    removeFolder(workFolder);
  }
  await leave(code);
}

class OutOfTime extends Error {}

/** Keeps the report on the disk up to date while labs are finished. */
class Progress {
  private grade: Grade | undefined;
  private isStopped = false;

  constructor(private readonly setup: OneSetup) {}

  note(grade: Grade): void {
    if (this.isStopped) return;
    this.grade = grade;
    // A workflow gets its step output once, at the end.
    write({text: this.setup.format.write(grade).text}, this.setup.outFile);
  }

  /** Returns the grade so far, with the reason why it ends here. Undefined if there is none. */
  stoppedBy(error: Error): Grade | undefined {
    this.isStopped = true;
    const {grade, setup: {seconds = 0}} = this;
    if (grade === undefined || error instanceof ControlFailed) return undefined;
    if (!(error instanceof OutOfTime)) return {...grade, slips: [...grade.slips, error.message]};
    const {unfinished} = grade;
    return unfinished === undefined ? grade : {...grade, unfinished: {...unfinished, seconds}};
  }
}

function gradedIn(workFolder: string, setup: OneSetup, progress: Progress): Promise<Grade> {
  const {submission, labs, policy, sandbox, seconds} = setup;
  const savesProgress = seconds !== undefined || isPushed(submission);
  return timed(() => gradeSubmission(submission, {
    labs, policy, workFolder, slot: 0, sandbox, needsControl: true,
    async onSandbox(report, plan) {
      await tryLanguages({labs, policy, sandbox: plan}, TRIAL_SLOT);
      sandboxLines(report, plan.require ? [] : plan.programs).forEach(print);
    },
    ...savesProgress ? {order: 'lab by lab', onGrade: grade => progress.note(grade)} : {},
  }));
}

/** A platform that ends a grader that takes too long keeps nothing of it. */
function withinTime(grading: Promise<Grade>, seconds: number | undefined): Promise<Grade> {
  if (seconds === undefined) return grading;
  return new Promise((resolve, reject) => {
    const expire = (): void => reject(new OutOfTime(`grading took more than ${seconds} seconds`));
    // The platform also counts the grader's own work, which can block this thread for seconds.
    const cancelLimit = startLimit(seconds * 1000, expire, {gapMsMax: 30_000});
    void grading.then(resolve, reject).finally(cancelLimit);
  });
}

/** Beside and renamed: no reader sees half a file. @throws CannotWrite */
function write({text, stepOutput}: OneReport, file: string): void {
  writeWhole(file, text);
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
  for (const line of unfinishedLines(grade)) print(line);
  for (const line of listMissingFileSentences(grade.labs)) print(line);
  for (const remark of grade.unclearFiles ?? []) print(`Needs a look: ${remark}`);
  for (const line of pastedCodeLines([grade])) print(line);
  for (const error of slips) print(`Error of the grader: ${error}`);
}

/** Names and reasons are students' words, and a log may take a line for a command. */
function print(line: string): void {
  process.stdout.write(`${withoutCommands(oneLine(line, 2_000))}\n`);
}

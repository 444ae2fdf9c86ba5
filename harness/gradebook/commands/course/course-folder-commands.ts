/**
 * The `course` commands, as --help shows them.
 *
 * Read next: course-folder/course.ts; each command has a file beside this one.
 */
import type {Command} from 'commander';
import {lazily} from '../../../cli/command-words';
import {collect} from '../../../cli/options';
import {addNamed} from '../../../cli/star-names';
import {WrongUse} from '../../../system/wrong-use';
import {addSandboxOptions} from '../sandbox-options';

export const FILE_NAMES = 'how your platform names files, such as "{email}_{version}_{file}"';
export const FILE_TIMES = 'let the dates of files decide who is late in the work so far, ' +
  'although copying changes them and students can set them';
export const DROP_TEXT = 'release even if that drops page edits that were released from ' +
  'another clone';
const STUDENT = 'an id, an e-mail, a login, a name, or a submission';

export function addCourseFolderCommands(program: Command): void {
  const course = program.command('course')
    .description('run a semester from one folder: release labs, grade them and handle exceptions');
  course.command('new')
    .description('create a course folder')
    .argument('<folder>', 'a new or empty folder')
    .option('--name <text>', 'the course\'s name (default: the folder\'s)')
    .option('--zone <zone>', 'the time zone, such as Europe/London (default: this machine\'s)')
    .option('--platform <name>', 'canvas, moodle, gradescope or other')
    .option('--students <file>', 'the class list as CSV, such as your platform\'s export', oneList)
    .option('--moodle <address>',
      'the course\'s page in Moodle, from which the kit takes the class and finds the assignments')
    .option('--due <lab=date>',
      'a due date, such as "1=2026-10-16 23:59"; can be repeated', collect)
    .option('--policy <file>', 'start with the settings of this policy')
    .option('--from <folder>',
      'start from last year\'s course, or import a results folder of the grade command')
    .action(lazily(() =>
      require('./course-new') as typeof import('./course-new'), 'courseNewCommand'));
  addReleaseCommand(course);
  addGradingCommands(course);
  addMoodleCommands(course);
  addReplayCommand(course);
  addExamCommand(course);
  addMarkingCommands(course);
  addCorrectingCommands(course);
  addHistoryCommands(course);
}

/** @throws WrongUse */
function oneList(file: string, earlier: string | undefined): string {
  if (earlier === undefined) return file;
  throw new WrongUse(`--students takes one list: join ${earlier} and ${file} into one file`);
}

function addReleaseCommand(course: Command): void {
  addCourseCommand(course, 'release')
    .description('give students new labs, corrected tests and new dates, in student-kit/')
    .argument('[labs...]', 'labs to add, such as 1-2; labs released earlier stay')
    .option('--unlock <labs...>', 'give students the solutions of these labs: log, 3, 7a')
    .option('--hunts', 'include the bug hunts, and so the compiled solutions of the named labs')
    .option('--proof <extent>', 'how thoroughly to check the students\' copy: all or quick', 'all')
    .option('--no-proof', 'do not check the students\' copy')
    .option('--anyway', DROP_TEXT)
    .option('--yes', 'do not ask before giving students new text of the course\'s skeleton/')
    .action(lazily(() =>
      require('./course-release') as typeof import('./course-release'), 'courseReleaseCommand'));
  addCourseCommand(course, 'edit')
    .description('copy a page or a file of the skeleton into the course, to edit it there')
    .argument('[file]', 'a lab such as 3 or 7a, handout, or a path such as skeleton/log.ts or ' +
      'labs/1-log/chapter.md (default: merge a newer kit\'s changes into all your files)')
    .option('--chapter', 'edit the lab\'s chapter instead of its page')
    .option('--from-release', 'also copy the edits that are in the last release')
    .action(lazily(() =>
      require('./course-edit') as typeof import('./course-edit'), 'courseEditCommand'));
}

function addGradingCommands(course: Command): void {
  const load = (): typeof import('./course-grade') =>
    require('./course-grade') as typeof import('./course-grade');
  addRunOptions(addCourseCommand(course, 'grade'))
    .description('grade a lab\'s submissions, and write the reports and the gradebook')
    .argument('<labs>', 'the lab or labs to grade, such as 3 or 1-2')
    .argument('[download]', 'a zip or a folder: the platform\'s download, or one submission ' +
      '(default: fetch the submissions from the course\'s Moodle)')
    .option('--roster <file>',
      'a CSV file with groups and submission times: file, id, submitted_at')
    .option('--at <time>', 'the time of submission, such as "2026-11-30 18:05"')
    .option('--moodle <file>',
      'fill in this Moodle grading worksheet, and take submission times from it')
    .option('--file-times', FILE_TIMES)
    .option('--file-names <pattern>', FILE_NAMES)
    .option('--only <name>', 'grade only this submission; can be repeated', collect)
    .option('--dry-run', 'only show who would get which points, and on which files')
    .option('--force', 'also grade unchanged submissions, and ignore cached test results')
    .option('--shard <i/n>', 'grade part i of n; combine the parts with course merge')
    .option('--verdicts <folder>', 'cache test results here instead of in results/')
    .option('--similarity', 'also list pairs that share code, for you to review')
    .option('--past <downloads...>', 'with --similarity: submissions of earlier classes')
    .action(lazily(load, 'courseGradeCommand'));
  addRunOptions(addCourseCommand(course, 'regrade'))
    .description('grade the stored submissions again, after the tests or the kit have changed')
    .argument('[labs]', 'such as 3 or 1-2 (default: all)')
    .option('--student <student>', 'run this student\'s tests again, even if nothing has changed')
    .option('--dry-run', 'only show whose points would change')
    .action(lazily(() =>
      require('./course-regrade') as typeof import('./course-regrade'), 'courseRegradeCommand'));
  addCourseCommand(course, 'merge')
    .description('import grades from shards, or from an assistant\'s copy of the course')
    .argument('[folders...]', 'copies of the course, or their results', addNamed, [])
    .action(lazily(load, 'courseMergeCommand'));
  addCourseCommand(course, 'report')
    .description('rewrite the reports, for example after you edit course.json or students.csv')
    .argument('[labs]', 'the lab to upload (default: the last one, and all labs in canvas.csv)')
    .option('--moodle <file>', 'fill in this fresh Moodle worksheet, and take extensions from it')
    .option('--anyway', 'accept an edit of the teams that gives graded work to other students, ' +
      'or a worksheet that seems to be for another lab')
    .option('--file-times', FILE_TIMES)
    .action(lazily(() =>
      require('./course-report') as typeof import('./course-report'), 'courseReportCommand'));
}

function addMoodleCommands(course: Command): void {
  addCourseCommand(course, 'upload')
    .description('send a lab\'s grades and feedback pages to the course\'s Moodle')
    .argument('<lab>', 'the lab')
    .option('--dry-run', 'only show what would change')
    .option('--yes', 'do not ask first')
    .action(lazily(() =>
      require('./course-upload') as typeof import('./course-upload'), 'courseUploadCommand'));
  addCourseCommand(course, 'token')
    .description('log in to the course\'s Moodle, and print the token for MOODLE_TOKEN')
    .action(lazily(() =>
      require('./course-token') as typeof import('./course-token'), 'courseTokenCommand'));
}

function addRunOptions(command: Command): Command {
  return addSandboxOptions(command)
    .option('--jobs <count>',
      'number of submissions to grade at once (default: depends on cores and memory)')
    .option('--anyway', 'grade even if the kit suspects a mistake, such as the wrong download')
    .option('--plain', 'no colours or progress bar, ASCII only');
}

function addReplayCommand(course: Command): void {
  addReplayArguments(addCourseCommand(course, 'replay'))
    .description('replay a student\'s failure on their stored submission, in the sandbox')
    .action(lazily(() =>
      require('./course-replay') as typeof import('./course-replay'), 'courseReplayCommand'));
}

/** `course replay` and `grade replay` share these. */
export function addReplayArguments(command: Command): Command {
  return addSandboxOptions(command)
    .argument('<student>', `${STUDENT}; or a submission's checksum`)
    .argument('[token]', 'a replay token, a .story file, or a lab (default: their first problem)')
    .option('--stand-ins',
      'replace their failing earlier labs with correct ones, as the grader\'s second run does')
    .option('--plain', 'no colours, ASCII only');
}

function addExamCommand(course: Command): void {
  addSandboxOptions(addCourseCommand(course, 'exam'))
    .description('make an exam sheet for each student, about their own code')
    .argument('<download>', 'a zip or a folder with the submissions')
    .option('--labs <labs>', 'ask about these labs only: 3-5, or log,election')
    .option('--questions <count>', 'questions on a sheet, 1 to 20 (default: 4)')
    .option('--roster <file>', 'a CSV file that lists the members of each group: file, id')
    .option('--file-names <pattern>', FILE_NAMES)
    .option('--out <folder>', 'the exam\'s folder (default: exam/ in the course)')
    .action(lazily(() =>
      require('./course-exam') as typeof import('./course-exam'), 'courseExamCommand'));
}

function addMarkingCommands(course: Command): void {
  addCourseCommand(course, 'open')
    .description('mark a lab in the browser: comment on lines, and enter marks and adjustments')
    .argument('<lab>', 'the lab')
    .option('--port <port>', 'the local port for the page (default: a free one)')
    .action(lazily(() =>
      require('./course-open') as typeof import('./course-open'), 'courseOpenCommand'));
  addCourseCommand(course, 'sheet')
    .description('write a spreadsheet in which you enter a lab\'s marks and comments')
    .argument('<lab>', 'the lab')
    .option('--section <name>', 'only the students of this tutor group')
    .option('--out <file>', 'the sheet\'s file (default: marking/lab-N.csv in the course)')
    .option('--separator <name>',
      'comma or semicolon (default: depends on this machine\'s language)')
    .action(lazily(() =>
      require('./course-sheet') as typeof import('./course-sheet'), 'courseSheetCommand'));
  addCourseCommand(course, 'mark')
    .description('record the cells that you have changed in a marking sheet')
    .argument('<file>', 'the sheet, saved as CSV')
    .option('--correction', 'it corrects the file that was given from this path: remove the ' +
      'values that you have emptied or reworded')
    .option('--copy', 'it is a colleague\'s copy: keep the values that it lacks')
    .option('--remove-missing', 'remove the values that it lacks, whichever copy of the sheet ' +
      'gave them')
    .action(lazily(() =>
      require('./course-mark') as typeof import('./course-mark'), 'courseMarkCommand'));
}

function addCorrectingCommands(course: Command): void {
  const load = (): typeof import('./course-adjust') =>
    require('./course-adjust') as typeof import('./course-adjust');
  addCourseCommand(course, 'adjust')
    .description('add or remove points, or fill in one of the course\'s own columns')
    .argument('<student>', `${STUDENT}; or a CSV file with id, points and reason`)
    .argument('<lab>', 'a lab, or one of the course\'s own columns in course.json')
    .argument('[points]', 'a change such as +2 or -0.5; for a column, a value such as 8')
    .argument('[reason...]',
      'the reason, which the student sees; with 0 points, it is only a comment')
    .option('--add', 'add the file\'s lines that have another reason than an earlier list\'s')
    .option('--replace', 'let the file\'s lines replace an earlier list\'s with the same reason')
    .action(lazily(load, 'courseAdjustCommand'));
  addCourseCommand(course, 'confirm')
    .description('settle items of course status that you have checked and found right')
    .argument('<codes...>', 'the items\' codes, such as 4be07a')
    .action(lazily(() =>
      require('./course-confirm') as typeof import('./course-confirm'), 'courseConfirmCommand'));
  addCourseCommand(course, 'extend')
    .description('give a student, and their group, more time for a lab')
    .argument('<student>', STUDENT)
    .argument('<lab>', 'the lab')
    .argument('<time...>', '3d, 12h, or a date such as 2026-11-30 23:59')
    .action(lazily(load, 'courseExtendCommand'));
  addCourseCommand(course, 'excuse')
    .description('leave labs, columns or the exam out of a student\'s points and maximum')
    .argument('<student>', `${STUDENT}; or a team`)
    .argument('<parts...>', 'labs such as 2 or 1-3, the name of a column, quiz or hunt')
    .action(lazily(() =>
      require('./course-excuse') as typeof import('./course-excuse'), 'courseExcuseCommand'));
  addCourseCommand(course, 'withdraw')
    .description('remove one submission from a lab\'s grades')
    .argument('<student>', STUDENT)
    .argument('<lab>', 'the lab')
    .argument('[checksum]', 'the submission\'s checksum (default: the submission that counts)')
    .action(lazily(() =>
      require('./course-withdraw') as typeof import('./course-withdraw'), 'courseWithdrawCommand'));
}

function addHistoryCommands(course: Command): void {
  const status = (): typeof import('./course-status') =>
    require('./course-status') as typeof import('./course-status');
  const undo = (): typeof import('./course-undo') =>
    require('./course-undo') as typeof import('./course-undo');
  addCourseCommand(course, 'status')
    .description('show what is released, due and graded, and what needs attention')
    .argument('[item]', 'a kind or a code from that list, to see its names, cause and choices')
    .action(lazily(status, 'courseStatusCommand'));
  addCourseCommand(course, 'history')
    .description('list releases, gradings, merges, marks, and exceptions such as extensions')
    .action(lazily(status, 'courseHistoryCommand'));
  addCourseCommand(course, 'undo')
    .description('undo the last change, such as a grading, an adjustment or an excuse')
    .argument('[number]', 'the change to undo, by its number in course history (default: the last)')
    .action(lazily(undo, 'courseUndoCommand'));
  addCourseCommand(course, 'forget')
    .description('permanently remove a student\'s data from the course')
    .argument('<student>', STUDENT)
    .option('--yes', 'do not ask first')
    .option('--readmit', 'let a forgotten student be listed and graded again')
    .action(lazily(undo, 'courseForgetCommand'));
  addCourseCommand(course, 'compact')
    .description('shrink the journal (the record of grades); earlier gradings cannot be ' +
      'undone afterwards')
    .action(lazily(() =>
      require('./course-compact') as typeof import('./course-compact'), 'courseCompactCommand'));
}

/** Adds a command that works on an existing course. */
export function addCourseCommand(course: Command, name: string): Command {
  return course.command(name)
    .option('--course <folder>', 'the course folder (default: the one that you are in)');
}

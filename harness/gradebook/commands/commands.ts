/**
 * The commands of instructors, as --help shows them.
 *
 * Read next: grade/grade.ts; each other command has a file beside it.
 */
import type {Command} from 'commander';
import {lazily} from '../../cli/command-words';
import {print} from '../../cli/leave';
import {manualPage} from '../../cli/manual-page';
import {collect} from '../../cli/options';
import {
  addCourseFolderCommands, addReplayArguments, DROP_TEXT, FILE_NAMES, FILE_TIMES,
} from './course/course-folder-commands';
import {addPlatformCommands} from './grade/platform-commands';
import {POLICY_PAGE} from './policy-page';
import {addSandboxOptions} from './sandbox-options';
import {leadHelpWithTerm} from './course/term-help';
import {addNamed} from '../../cli/star-names';

export function addInstructorsCommands(program: Command): void {
  // Options behind a command's name are its own: those of `grade merge` are not those of `grade`.
  program.enablePositionalOptions();
  addExam(program);
  addHunts(program);
  addLearnCommand(program);
  addCourseFolderCommands(program);
  addHandoutCommand(program);
  addGradeCommand(program);
  addPlatformCommands(program);
  program.command('similarity')
    .description('list submissions that share code (in a course: course grade --similarity)')
    .argument('<folder>', 'a download: a folder or a zip with all submissions')
    .option('--past <folders...>', 'also compare with these folders from earlier classes')
    .option('--file-names <pattern>', FILE_NAMES)
    .option('--top <count>', 'number of pairs to list', '20')
    .option('--csv <file>', 'also write the list as CSV')
    .action(lazily(() =>
      require('./grade/similarity') as typeof import('./grade/similarity'), 'similarityCommand'));
  program.command('samples')
    .description('print the folder of the sample submissions')
    .option('--tutorial <folder>',
      `instead, write the small class of ${manualPage('first-term.md')} into this new folder`)
    .action(lazily(() => require('./grade/samples') as
      typeof import('./grade/samples'), 'samplesCommand'));
  leadHelpWithTerm(program);
}

function addExam(program: Command): void {
  const quiz = program.commands.find(command => command.name() === 'quiz');
  if (quiz === undefined) return;
  const questions = quiz.options.find(({long}) => long === '--questions');
  if (questions !== undefined) questions.description += '; with --exam, 1 to 20 (default: 4)';
  quiz.optionsGroup('For exams:')
    .option('--exam <folder>',
      'make exam sheets for the submissions in this folder (in a course: course exam)')
    .option('--roster <file>', 'with --exam: a CSV file with names, ids and groups')
    .option('--file-names <pattern>', `with --exam: ${FILE_NAMES}`)
    .option('--labs <labs>', 'with --exam: ask about these labs only: 3-5, or log,election')
    .option('--secret <text>',
      'with --exam: an earlier exam\'s secret, to recreate it or add a late student')
    .option('--answers <file>', 'score exam answers from a CSV file, or a folder of them')
    .option('--out <folder>', 'with --exam or --answers: the exam\'s folder (default: exam)')
    .action(lazily(() => require('./exams/exam') as typeof import('./exams/exam'), 'examCommand'));
  addSandboxOptions(quiz, 'with --exam: ');
}

function addHunts(program: Command): void {
  program.commands.find(command => command.name() === 'hunt')
    ?.option('--grade <folder>', 'count the mistakes that each submission\'s stories catch')
    .option('--file-names <pattern>', `with --grade: ${FILE_NAMES}`)
    .option('--out <folder>', 'with --grade: the folder for the points (default: hunt)')
    .action(lazily(() =>
      require('./exams/hunt-in-kit') as typeof import('./exams/hunt-in-kit'), 'huntInKitCommand'));
}

function addLearnCommand(program: Command): void {
  program.command('learn').helpGroup('For students:')
    .description('make a private copy with all labs, to learn without a course')
    .argument('<folder>', 'a new folder outside the kit, such as ../my-raft')
    .option('--hunts', 'include the bug hunts, and so compiled solutions of labs 1 and 3 to 5')
    .option('--no-install', 'do not run npm ci in the copy')
    .action(lazily(() => require('./handout/learn') as
      typeof import('./handout/learn'), 'learnCommand'));
}

function addHandoutCommand(program: Command): void {
  program.command('handout')
    .description('build the students\' copy, and check that it works and has no solutions')
    .option('--out <folder>', 'a new folder, or an existing copy to update')
    .option('--labs <labs>', 'the labs to include: 1-3, or 1,2,5, or log,network')
    .option('--unlock <labs...>', 'include the solutions of these labs: log, 3, 7a')
    .option('--comments <length>', 'comments in the skeleton: brief or full (default: brief)')
    .option('--guidance <amount>',
      'full, or less: no folded rules on the pages, and failures name no line to fix ' +
        '(default: full)')
    .option('--assistant <part>',
      'the instructions for coding assistants: tutor, free or none (default: tutor)')
    .option('--answers', 'include the answers to the pages\' Questions')
    .option('--no-answers', 'leave those answers out of the next release')
    .option('--hunts', 'include the bug hunts, and so the compiled solutions of the named labs')
    .option('--policy <file>', 'show the points and due dates of this policy')
    .option('--proof <extent>', 'how thoroughly to check the students\' copy: all or quick', 'all')
    .option('--no-proof', 'do not check the students\' copy')
    .option('--anyway', DROP_TEXT)
    .addHelpText('after', '\nWith npm: npm run handout -- --out ../student-kit')
    .addHelpText('after', 'In a course folder, use: course release')
    .action(lazily(() => require('./handout/handout') as
      typeof import('./handout/handout'), 'handoutCommand'));
}

function addGradeCommand(program: Command): void {
  const grade = program.command('grade').enablePositionalOptions()
    .description('grade a folder of submissions (default: the sample class)')
    .argument('[folder]', 'a folder with one folder, zip or tarball per submission')
    .option('--jobs <count>',
      'number of submissions to grade at once (default: depends on cores and memory)')
    .option('--policy <file>',
      `points and due dates, see ${POLICY_PAGE} (default: as in the last run)`)
    .option('--roster <file>',
      'a CSV file that says whose each submission is, and when it arrived: file, id, name, ' +
      'email, section, submitted_at, excused')
    .option('--file-times', FILE_TIMES)
    .option('--file-names <pattern>', FILE_NAMES)
    .option('--only <name>', 'grade only this submission; can be repeated', collect)
    .option('--lab <lab>', 'grade only this lab; can be repeated', collect)
    .option('--dry-run', 'run no code: only list who would be graded, and on which files')
    .option('--anyway', 'grade even if the kit suspects a mistake, such as an old roster')
    .option('--force', 'also grade unchanged submissions, and ignore cached test results')
    .option('--verdicts <folder>', 'cache test results here, to share them between results folders')
    .option('--similarity', 'also list pairs that share code, for you to review')
    .option('--past <folders...>', 'with --similarity: submissions of earlier classes')
    .option('--questions', 'add three questions for an oral check to each submission\'s page')
    .option('--shard <i/n>', 'grade part i of n; combine the parts with grade merge')
    .hook('preAction', (_grade, typed) => announceTour(typed))
    .action(lazily(() => require('./grade/grade') as
      typeof import('./grade/grade'), 'gradeCommand'));
  addSandboxOptions(grade);
  addReportingOptions(grade)
    .addHelpText('after', '\nTo grade lab 1: npx flotilla grade submissions/ --lab 1')
    .addHelpText('after', 'With npm: npm run grade -- submissions/ --out results/')
    .addHelpText('after', 'In a course folder, use: course grade');
  addGradeMerge(grade);
  grade.command('compact')
    .description('shrink the journals (the records of grades) by removing outdated grades')
    .argument('<folders...>', 'folders of results, or their journals', addNamed)
    .action(lazily(() => require('./grade/grade-compact') as
      typeof import('./grade/grade-compact'), 'gradeCompactCommand'));
  addUndoCommands(grade);
  addGradeReplay(grade);
}

function addGradeMerge(grade: Command): void {
  const merge = grade.command('merge')
    .description('merge the results of shards, or of runs over different labs')
    .argument('<folders...>', 'folders of results, or their journals', addNamed)
    .option('--policy <file>', 'points and due dates (default: as in the last run)')
    .option('--roster <file>', 'a corrected roster, in the format that grade takes')
    .option('--lab <lab>', 'the lab that the roster corrects (default: the last graded)', collect)
    .option('--anyway', 'take the roster even if it brings back an earlier owner or excuse')
    .option('--file-times', FILE_TIMES)
    .action(lazily(() =>
      require('./grade/grade-merge') as typeof import('./grade/grade-merge'), 'gradeMergeCommand'));
  addReportingOptions(merge)
    .addHelpText('after', '\nWith npm: npm run grade -- merge results-*/ --out results/');
}

/** A plain `npm start` is often the kit's first run, which has to compile the grader. */
function announceTour(typed: Command): void {
  const isBare = typed.name() === 'grade' && typed.args.length === 0;
  const hasOption = Object.keys(typed.opts())
    .some(option => typed.getOptionValueSource(option) !== 'default');
  if (isBare && !hasOption) print('Loading the grader.');
}

function addGradeReplay(grade: Command): void {
  const replay = grade.command('replay')
    .description('replay a student\'s failure in the sandbox (in a course: course replay)')
    .option('--out <folder>', 'the folder of results', 'results');
  addReplayArguments(replay).action(lazily(() =>
    require('./grade/grade-replay') as
      typeof import('./grade/grade-replay'), 'gradeReplayCommand'));
}

function addUndoCommands(grade: Command): void {
  const load = (): typeof import('./grade/grade-undo') =>
    require('./grade/grade-undo') as typeof import('./grade/grade-undo');
  grade.command('history')
    .description('list the gradings and merges in a folder of results')
    .option('--out <folder>', 'the folder of results', 'results')
    .action(lazily(load, 'gradeHistoryCommand'));
  addReportingOptions(grade.command('undo'))
    .description('undo the last grading or merge')
    .argument('[number]', 'the change to undo, by its number in grade history (default: the last)')
    .action(lazily(load, 'gradeUndoCommand'));
  addReportingOptions(grade.command('forget'))
    .description('permanently remove a student from a folder of results')
    .argument('<student>', 'an id, an e-mail, a name, or a submission')
    .option('--yes', 'do not ask first')
    .option('--readmit', 'let a forgotten student be listed and graded again')
    .action(lazily(load, 'gradeForgetCommand'));
}

function addReportingOptions(command: Command): Command {
  return command
    .option('--out <folder>', 'the folder for the results', 'results')
    .option('--format <names>', 'extra reports, such as junit,gradescope,feedback', collect)
    .option('--canvas <file>', 'fill in this gradebook exported from Canvas')
    .option('--canvas-column <title>',
      'the column for the total; use 5=title, quiz=title or hunt=title for one item', collect)
    .option('--moodle <file>', 'fill in this grading worksheet exported from Moodle')
    .option('--moodle-lab <lab>',
      'fill the worksheet with this lab (or quiz, or hunt) instead of the total')
    .option('--compare <folder>', 'list submissions whose points differ from these results')
    .option('--plain', 'no colours or progress bar, ASCII only');
}

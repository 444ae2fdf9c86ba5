/**
 * The commands of instructors, as --help shows them.
 *
 * Read next: grade.ts; each other command has a file beside it.
 */
import type {Command} from 'commander';
import {lazily} from '../cli/command-words';
import {collect} from '../cli/options';
import {addCourseFolderCommands, FILE_NAMES} from './course-folder-commands';
import {addPlatformCommands} from './platform-commands';
import {POLICY_PAGE} from './policy-page';
import {addNamed} from '../cli/star-names';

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
    .description('rank submissions by the code they share: a list to look at, never a verdict')
    .argument('<folder>', 'a folder that holds a folder, a zip or a tarball per submission')
    .option('--past <folders...>', 'such folders of former classes, to compare with')
    .option('--file-names <pattern>', FILE_NAMES)
    .option('--top <count>', 'how many pairs to list', '20')
    .option('--csv <file>', 'write the list as CSV too')
    .action(lazily(() =>
      require('./similarity') as typeof import('./similarity'), 'similarityCommand'));
  program.command('samples')
    .description('say where the bundled submissions are')
    .action(lazily(() => require('./samples') as typeof import('./samples'), 'samplesCommand'));
}

function addExam(program: Command): void {
  const quiz = program.commands.find(command => command.name() === 'quiz');
  const questions = quiz?.options.find(({long}) => long === '--questions');
  if (questions !== undefined) questions.description += '; with --exam, 1 to 20 (default: 4)';
  quiz
    ?.option('--exam <folder>', 'make a sheet for each submission in this folder, about its code')
    .option('--roster <file>', 'with --exam: names, ids and groups, as CSV that grade takes')
    .option('--file-names <pattern>', `with --exam: ${FILE_NAMES}`)
    .option('--labs <labs>', 'with --exam: ask about these labs only: 3-5, or log,election')
    .option('--secret <text>', 'with --exam: the same sheets again, or one for a late student')
    .option('--answers <file>', 'count answers to such sheets: a CSV file, or a folder of them')
    .option('--out <folder>', 'with --exam or --answers: the exam\'s folder (default: exam)')
    .action(lazily(() => require('./exam') as typeof import('./exam'), 'examCommand'));
}

function addHunts(program: Command): void {
  program.commands.find(command => command.name() === 'hunt')
    ?.option('--grade <folder>', 'count what the stories in these submissions catch')
    .option('--file-names <pattern>', `with --grade: ${FILE_NAMES}`)
    .option('--out <folder>', 'with --grade: where the points go (default: hunt)')
    .action(lazily(() =>
      require('./hunt-in-kit') as typeof import('./hunt-in-kit'), 'huntInKitCommand'));
}

function addLearnCommand(program: Command): void {
  program.command('learn').helpGroup('For students:')
    .description('make a copy with all labs and no solutions, to learn without a course')
    .argument('<folder>', 'a new folder outside the kit, such as ../my-raft')
    .action(lazily(() => require('./learn') as typeof import('./learn'), 'learnCommand'));
}

function addHandoutCommand(program: Command): void {
  program.command('handout')
    .description('build the students\' copy, and prove that it works and holds no solutions')
    .option('--out <folder>', 'a new folder, or an earlier copy, which gets the next release')
    .option('--labs <labs>', 'hand out part of the course: 1-3, or 1,2,5, or log,network')
    .option('--unlock <labs...>', 'put the finished files of a lab into it: log, 3, 7a')
    .option('--comments <length>', 'comments in the skeleton: brief or full (default: brief)')
    .option('--assistant <part>',
      'coding assistants are asked to be a tutor, or free, or none: nothing (default: tutor)')
    .option('--hunts', 'let students hunt planted mistakes, on unreadable builds of the reference')
    .option('--policy <file>', 'show the points and due dates of this policy')
    .option('--proof <extent>', 'what to run on it: all labs, or quick', 'all')
    .option('--no-proof', 'only build it')
    .addHelpText('after', '\nThrough npm: npm run handout -- --out ../student-kit')
    .action(lazily(() => require('./handout') as typeof import('./handout'), 'handoutCommand'));
}

function addGradeCommand(program: Command): void {
  const grade = program.command('grade').enablePositionalOptions()
    .description('grade a folder of submissions; without one, the bundled samples')
    .argument('[folder]', 'a folder that holds a folder, a zip or a tarball per submission')
    .option('--jobs <count>', 'submissions graded at the same time (default: one per core)')
    .option('--policy <file>', `points and dates, see ${POLICY_PAGE} (default: as in the last run)`)
    .option('--roster <file>', 'the class as CSV: file, id, name, email, section, submitted_at, ' +
      'excused')
    .option('--file-names <pattern>', FILE_NAMES)
    .option('--only <name>', 'grade this submission only; may be given more than once', collect)
    .option('--lab <lab>', 'grade this lab only; may be given more than once', collect)
    .option('--dry-run', 'only list who would be graded, and on which files')
    .option('--force', 'grade unchanged submissions again, too, and find every verdict anew')
    .option('--verdicts <folder>', 'keep known verdicts there, for several folders of results')
    .option('--similarity', 'rank pairs by the code they share: a list to look at, no verdict')
    .option('--past <folders...>', 'with --similarity: submissions of former classes')
    .option('--questions', 'add three questions to ask in person to each submission\'s page')
    .option('--shard <i/n>', 'grade the i-th of n parts of the class; then: grade merge')
    .option('--require-sandbox', 'grade only if a secure sandbox is available')
    .option('--sandbox-at-most <tier>', 'use a sandbox of this tier at most: 1, 2, 3 or 4')
    .action(lazily(() => require('./grade') as typeof import('./grade'), 'gradeCommand'));
  addReportingOptions(grade)
    .addHelpText('after', '\nThrough npm: npm run grade -- submissions/ --out results/');
  const merge = grade.command('merge')
    .description('merge the results of shards, or of runs over different labs')
    .argument('<folders...>', 'folders of results, or their journals', addNamed)
    .option('--policy <file>', 'points and dates (default: as in the last run)')
    .option('--roster <file>', 'correct who handed in what: CSV, as grade takes it')
    .option('--lab <lab>', 'the lab that the roster corrects (default: the last graded)', collect)
    .action(lazily(() =>
      require('./grade-merge') as typeof import('./grade-merge'), 'gradeMergeCommand'));
  grade.command('compact')
    .description('remove outdated grades from large journals; no grade changes')
    .argument('<folders...>', 'folders of results, or their journals', addNamed)
    .action(lazily(() =>
      require('./grade-compact') as typeof import('./grade-compact'), 'gradeCompactCommand'));
  addReportingOptions(merge)
    .addHelpText('after', '\nThrough npm: npm run grade -- merge results-*/ --out results/');
  addUndoCommands(grade);
}

function addUndoCommands(grade: Command): void {
  const load = (): typeof import('./grade-undo') =>
    require('./grade-undo') as typeof import('./grade-undo');
  grade.command('history')
    .description('list the gradings and merges in a folder of results')
    .option('--out <folder>', 'the results', 'results')
    .action(lazily(load, 'gradeHistoryCommand'));
  addReportingOptions(grade.command('undo'))
    .description('take back the last grading or merge')
    .argument('[number]', 'another act, by its number in grade history')
    .action(lazily(load, 'gradeUndoCommand'));
  addReportingOptions(grade.command('forget'))
    .description('remove one student from a folder of results, for good')
    .argument('<student>', 'an id, an e-mail, a name, or a submission')
    .option('--yes', 'do not ask in a terminal')
    .action(lazily(load, 'gradeForgetCommand'));
}

function addReportingOptions(command: Command): Command {
  return command
    .option('--out <folder>', 'where the results go', 'results')
    .option('--format <names>', 'further reports, separated by commas', collect)
    .option('--canvas <file>', 'fill in this gradebook, which Canvas exported')
    .option('--canvas-column <title>',
      'its column for the total, or 5=title for lab 5; also quiz=title, hunt=title', collect)
    .option('--moodle <file>', 'fill in this grading worksheet, which Moodle exported')
    .option('--moodle-lab <lab>', 'with the points of this lab, or of quiz or hunt, not the total')
    .option('--compare <folder>', 'list submissions whose points differ from these results')
    .option('--plain', 'no colours, no bar, ASCII only');
}

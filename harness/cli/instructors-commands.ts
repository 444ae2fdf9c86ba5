/**
 * The commands of instructors, and of those who work on the kit, as --help shows them.
 *
 * A student's copy is made without this file, and without what it names.
 * Read next: one file a command beside this one.
 */
import type {Command} from 'commander';
import {lazily, SUBJECT} from './commands';
import {collect} from './options';
import {addPlatformCommands} from './platform-commands';
import {POLICY_PAGE} from './policy-page';
import {addNamed} from './star-names';

export function addInstructorsCommands(program: Command): void {
  // Options behind a command's name are its own: those of `grade merge` are not those of `grade`.
  program.enablePositionalOptions();
  program.commands.find(command => command.name() === 'test')
    ?.option('--all', 'run the long tests too')
    .option('--rest', 'run only what --all adds');
  addExam(program);
  addHunts(program);
  addGradeCommand(program);
  addPlatformCommands(program);
  program.command('similarity')
    .description('rank submissions by the code they share: a list to look at, never a verdict')
    .argument('<folder>', 'a folder that holds a folder, a zip or a tarball per submission')
    .option('--past <folders...>', 'such folders of former classes, to compare with')
    .option('--top <count>', 'how many pairs to list', '20')
    .option('--csv <file>', 'write the list as CSV too')
    .action(lazily('./similarity', 'similarityCommand'));
  program.command('samples')
    .description('say where the bundled submissions are')
    .action(lazily('./samples', 'samplesCommand'));
  program.command('mutants')
    .description('run every broken variant of the reference against every scenario of its lab')
    .argument('[labs...]', 'a number, a name or a file')
    .option('--grep <text>', 'run only scenarios with this text in their group or title')
    .option('--freedoms', 'run the variants that the handouts allow: each must have full points')
    .option('--made', 'run variants that a machine makes: every small change that may matter')
    .action(lazily('./mutants', 'mutantsCommand'));
  program.command('bench')
    .description('measure the kit, side by side in one run')
    .argument('[names...]',
      'events, labs, go-labs, cluster, explore, linearizability, grade or suite; all if absent')
    .option('--class <count>', 'how many submissions grade and exam have', '100')
    .action(lazily('./bench', 'benchCommand'));
  program.command('versions')
    .description('run the kit on each line of Node.js it supports, which npm fetches')
    .argument('[lines...]', 'lines or versions of Node.js: 24, 20.19, 28')
    .addHelpText('after', '\nThrough npm: npm run versions -- 28')
    .action(lazily('./versions', 'versionsCommand'));
  program.command('soak')
    .description('run every random world of the labs on many seeds')
    .argument('[labs...]', 'a number, a name or a file')
    .option('--subject <subject>', SUBJECT)
    .option('--seeds <count>', 'how many seeds', '1000')
    .action(lazily('./soak', 'soakCommand'));
  addHandoutCommand(program);
}

function addExam(program: Command): void {
  const quiz = program.commands.find(command => command.name() === 'quiz');
  const questions = quiz?.options.find(({long}) => long === '--questions');
  if (questions !== undefined) questions.description += '; with --exam, 1 to 20 (default: 4)';
  quiz
    ?.option('--exam <folder>', 'make a sheet for each submission in this folder, about its code')
    .option('--secret <text>', 'with --exam: the same sheets again, or one for a late student')
    .option('--answers <file>', 'count answers to such sheets: a CSV file, or a folder of them')
    .option('--out <folder>', 'with --exam or --answers: the exam\'s folder (default: exam)')
    .action(lazily('./exam', 'examCommand'));
}

function addHunts(program: Command): void {
  program.commands.find(command => command.name() === 'hunt')
    ?.option('--grade <folder>', 'count what the stories in these submissions catch')
    .option('--out <folder>', 'with --grade: where the points go (default: hunt)')
    .action(lazily('./hunt-in-kit', 'huntInKitCommand'));
}

function addHandoutCommand(program: Command): void {
  program.command('handout')
    .description('build the students\' copy, and prove that it works and holds no solutions')
    .option('--out <folder>', 'where the copy goes: a folder that does not exist yet')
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
    .action(lazily('./handout', 'handoutCommand'));
}

function addGradeCommand(program: Command): void {
  const grade = program.command('grade').enablePositionalOptions()
    .description('grade a folder of submissions; without one, the bundled samples')
    .argument('[folder]', 'a folder that holds a folder, a zip or a tarball per submission')
    .option('--jobs <count>', 'submissions graded at the same time (default: one per core)')
    .option('--policy <file>', `points and dates, see ${POLICY_PAGE} (default: as in the last run)`)
    .option('--roster <file>', 'the class as CSV: file, id, name, email, section, submitted_at, ' +
      'excused')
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
    .action(lazily('./grade', 'gradeCommand'));
  addReportingOptions(grade)
    .addHelpText('after', '\nThrough npm: npm run grade -- submissions/ --out results/');
  const merge = grade.command('merge')
    .description('merge the results of shards, or of runs over different labs')
    .argument('<folders...>', 'folders of results, or their journals', addNamed)
    .option('--policy <file>', 'points and dates (default: as in the last run)')
    .option('--roster <file>', 'correct who handed in what: CSV, as grade takes it')
    .action(lazily('./grade-merge', 'gradeMergeCommand'));
  grade.command('compact')
    .description('remove outdated grades from large journals; no grade changes')
    .argument('<folders...>', 'folders of results, or their journals', addNamed)
    .action(lazily('./grade-compact', 'gradeCompactCommand'));
  addReportingOptions(merge)
    .addHelpText('after', '\nThrough npm: npm run grade -- merge results-*/ --out results/');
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

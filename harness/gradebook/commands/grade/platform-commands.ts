/**
 * The commands for platforms that grade each submission as it comes in, as --help shows them.
 *
 * Read next: grade-one.ts, gradescope.ts.
 */
import type {Command} from 'commander';
import {lazily} from '../../../cli/command-words';
import {collect} from '../../../cli/options';
import {FILE_TIMES} from '../course/course-folder-commands';
import {addConfinementOptions, addSandboxOptions} from '../sandbox-options';

export function addPlatformCommands(program: Command): void {
  const gradeOne = program.command('grade-one')
    .description('grade one submission into one report, as Gradescope and GitHub need')
    .argument('<submission>', 'a folder, a zip, a tarball, or a folder with one student\'s pushes')
    .requiredOption('--format <name>', 'gradescope, classroom, junit or json')
    .requiredOption('--out <file>', 'the report to write')
    .option('--lab <lab>', 'grade only this lab; can be repeated', collect)
    .option('--name <name>', 'the name of the submission')
    .option('--policy <file>', 'points, dates, and what students see')
    .option('--roster <file>', 'a roster of submissions, in the format that grade takes')
    .option('--file-times', FILE_TIMES)
    .option('--seconds <count>', 'stop after this many seconds; finished labs still count')
    .option('--metadata <file>', 'Gradescope\'s submission_metadata.json, with student and dates')
    .option('--settings <file>', 'the autograder.json of a Gradescope autograder')
    .addHelpText('after', '\nThe format classroom also writes the step output "result", if ' +
      'GITHUB_OUTPUT is set.')
    .action(lazily(() =>
      require('./grade-one') as typeof import('./grade-one'), 'gradeOneCommand'));
  addSandboxOptions(gradeOne);
  const gradescope = program.command('gradescope')
    .description('build an autograder zip for Gradescope; it contains the solutions')
    .requiredOption('--out <file>', 'the zip to write')
    .option('--lab <lab>', 'grade only this lab; can be repeated', collect)
    .option('--policy <file>', 'points, dates, and what students see (in a course: course.json)')
    .option('--with-extras', 'with --lab: also count the exam and the hunt')
    .option('--minutes <count>', 'the time limit set on Gradescope', '10')
    .action(lazily(() =>
      require('./gradescope') as typeof import('./gradescope'), 'gradescopeCommand'));
  addConfinementOptions(gradescope);
  program.command('languages')
    .description('check that lab 12\'s languages run in the sandbox, and print their versions')
    .option('--policy <file>', 'the policy that names the languages (in a course: course.json)')
    .option('--settings <file>', 'the autograder.json of a Gradescope autograder')
    .option('--packages', 'only list their packages, for apt-get install')
    .action(lazily(() =>
      require('./languages') as typeof import('./languages'), 'languagesCommand'));
  program.command('hand-in-times')
    .description('print a roster of submission times: when each student pushed each lab\'s files')
    .argument('<clones>', 'a folder with a clone per student')
    .argument('<pushes>', 'the folder that docs/examples/github-pushes.sh wrote')
    .action(lazily(() =>
      require('./hand-in-times') as typeof import('./hand-in-times'), 'handInTimesCommand'));
}

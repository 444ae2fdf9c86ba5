/**
 * The commands of people who work on the kit, as --help shows them.
 *
 * Read next: mutants.ts; bench/bench.ts; versions/versions.ts; soak.ts.
 */
import type {Command} from 'commander';
import {lazily, SUBJECT} from '../cli/command-words';

const MUTANTS_CHECKS = `
The exit code is 1 if a mutant passes all tests, or if its edit does not apply
to the reference. With --grep, neither counts. These options have other checks:
  --made      a mutant passes all tests, and is not listed with a reason
  --steps     a mutant passes its own step's tests and is not listed with a
              reason, or a direct test fails a correct variant
  --points    a mutant that harms data keeps more than the safety cap allows,
              any other mutant breaks a rule that protects data,
              or the figure for harmless mutants is clearly below its baseline
  --slowest   a mutant takes over three times as long as the reference, or
              writes over 20 MB
  --wrapped   the figure is clearly below its baseline
  --freedoms  a correct variant of the reference fails a test`;

function addMutantsCommand(program: Command): void {
  program.command('mutants')
    .description('mutation testing: run each mutant against every scenario of its lab')
    .argument('[labs...]', 'a lab\'s number, name or file')
    .option('--grep <text>', 'run only scenarios with this text in their group or title')
    .option('--freedoms', 'run correct variants of the reference, which must all get full points')
    .option('--steps', 'run each generated mutant against the tests of the step that it changes')
    .option('--subject <folder>', 'with --steps: make the mutants of this solution')
    .option('--made', 'run generated mutants: all small changes to the reference')
    .option('--wrapped', 'run the mutants of labs 3 to 7b on lab 12; --grep then matches ids')
    .option('--points',
      'print the share of points that mutants still earn, grouped by the harm they do')
    .option('--cap-only', 'with --points: only check that mutants which harm data meet the cap')
    .option('--sample <n>', 'with --points or --steps: use only every n-th mutant')
    .option('--slowest',
      'find the mutants that take longest, and compare their time with the reference\'s')
    .option('--screen <count>',
      'with --slowest: how many mutants to screen per lab or part (default: 40)')
    .option('--home <count>',
      'with --slowest: how many of the slowest to time locally (default: 2)')
    .option('--graded <count>',
      'with --slowest: how many of the slowest to time in the grader (default: 1)')
    .option('--json <file>', 'save results here; --points and --slowest resume from them')
    .option('--fix-first', 'with --json: also note the function that "Fix first" names')
    .addHelpText('after', MUTANTS_CHECKS)
    .action(lazily(() => require('./mutants') as typeof import('./mutants'), 'mutantsCommand'));
}

export function addMakersCommands(program: Command): void {
  addMutantsCommand(program);
  program.command('bench')
    .description('measure the kit\'s speed')
    .argument('[names...]',
      'events, labs, go-labs, cluster, explore, linearizability, grade, gradescope, course, ' +
      'marking, exam or suite (default: all)')
    .option('--class <count>',
      'class size for grade and exam; course and marking also try ten times as many', '100')
    .option('--beside <checkout>',
      'for labs and suite: also time another checkout of the kit, alternating with this one')
    .option('--sandbox-deno', 'for grade: run the submissions under Deno')
    .action(lazily(() =>
      require('./bench/bench') as typeof import('./bench/bench'), 'benchCommand'));
  program.command('versions')
    .description('test the kit on the oldest Node.js 26, with the newest npm, and under Wine')
    .argument('[lines...]', 'test only the newest Node.js of these lines, such as 28 or 26.4')
    .option('--quick', 'run smaller checks')
    .addHelpText('after', '\nWith npm: npm run versions -- 28')
    .action(lazily(() =>
      require('./versions/versions') as typeof import('./versions/versions'), 'versionsCommand'));
  program.command('screenshot')
    .description('regenerate the README\'s animation from a run of the built-in Raft model')
    .option('--out <file>', 'an .svg, or a .png for a still (default: docs/demo.svg)')
    .option('--page <file>',
      'with --out: photograph this HTML page instead, such as ../site/labs.html#lab-5')
    .option('--browser <program>', 'for a .png: Chromium or Chrome', '/usr/bin/chromium')
    .action(lazily(() =>
      require('./screenshot') as typeof import('./screenshot'), 'screenshotCommand'));
  program.command('soak')
    .description('run every random test with many seeds')
    .argument('[labs...]', 'a lab\'s number, name or file')
    .option('--subject <subject>', SUBJECT)
    .option('--seeds <count>', 'number of seeds', '1000')
    .action(lazily(() => require('./soak') as typeof import('./soak'), 'soakCommand'));
}

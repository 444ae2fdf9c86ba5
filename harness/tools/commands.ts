/**
 * The commands of people who work on the kit, as --help shows them.
 *
 * Read next: mutants.ts; bench/bench.ts; versions/versions.ts; soak.ts.
 */
import type {Command} from 'commander';
import {lazily, SUBJECT} from '../cli/command-words';

export function addMakersCommands(program: Command): void {
  program.command('mutants')
    .description('mutation testing: run each mutant against every scenario of its lab')
    .argument('[labs...]', 'a lab\'s number, name or file')
    .option('--grep <text>', 'run only scenarios with this text in their group or title')
    .option('--freedoms', 'run the valid variants, which must all get full points')
    .option('--steps', 'run generated mutants against the tests of their own steps')
    .option('--subject <folder>', 'with --steps: make the mutants of this solution')
    .option('--made', 'run generated mutants: all small changes to the reference')
    .option('--wrapped', 'run the mutants of labs 3 to 7b on lab 12; --grep then matches ids')
    .option('--points', 'print the share of points that mutants keep, by what they harm')
    .option('--sample <n>', 'with --points or --steps: use only every n-th mutant')
    .option('--slowest', 'find the mutants that take longest, and time them beside the reference')
    .option('--screen <count>', 'with --slowest: mutants to screen per lab or part (default: 40)')
    .option('--home <count>', 'with --slowest: the slowest to time at home (default: 2)')
    .option('--graded <count>', 'with --slowest: the slowest to time in grading (default: 1)')
    .option('--json <file>', 'save results here; --points and --slowest resume from them')
    .option('--fix-first', 'with --json: also note the function that "Fix first" names')
    .action(lazily(() => require('./mutants') as typeof import('./mutants'), 'mutantsCommand'));
  program.command('bench')
    .description('measure the kit\'s speed')
    .argument('[names...]',
      'events, labs, go-labs, cluster, explore, linearizability, grade, gradescope, course, ' +
      'exam or suite (default: all)')
    .option('--class <count>',
      'class size for grade and exam; course also tries ten times it', '100')
    .option('--beside <checkout>', 'labs: time another checkout of the kit in turns with this one')
    .action(lazily(() =>
      require('./bench/bench') as typeof import('./bench/bench'), 'benchCommand'));
  program.command('versions')
    .description('test the kit on each supported Node.js version, fetched by npm')
    .argument('[lines...]', 'Node.js versions, such as 24 or 20.19')
    .option('--quick', 'smaller checks, and only the labs on the running major version')
    .addHelpText('after', '\nWith npm: npm run versions -- 28')
    .action(lazily(() =>
      require('./versions/versions') as typeof import('./versions/versions'), 'versionsCommand'));
  program.command('screenshot')
    .description('remake the README\'s moving picture from a run of the model')
    .option('--out <file>', 'an .svg, or a .png for a still (default: docs/demo.svg)')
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

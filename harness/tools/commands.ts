/**
 * The commands of people who work on the kit, as --help shows them.
 *
 * Read next: mutants.ts; bench/bench.ts; versions/versions.ts; soak.ts.
 */
import type {Command} from 'commander';
import {lazily, SUBJECT} from '../cli/command-words';

export function addMakersCommands(program: Command): void {
  program.command('mutants')
    .description('run every broken variant of the reference against every scenario of its lab')
    .argument('[labs...]', 'a number, a name or a file')
    .option('--grep <text>', 'run only scenarios with this text in their group or title')
    .option('--freedoms', 'run the variants that the handouts allow: each must have full points')
    .option('--made', 'run variants that a machine makes: every small change that may matter')
    .action(lazily(() => require('./mutants') as typeof import('./mutants'), 'mutantsCommand'));
  program.command('bench')
    .description('measure the kit, side by side in one run')
    .argument('[names...]',
      'events, labs, go-labs, cluster, explore, linearizability, grade, exam or suite ' +
      '(default: all)')
    .option('--class <count>', 'how many submissions grade and exam have', '100')
    .action(lazily(() =>
      require('./bench/bench') as typeof import('./bench/bench'), 'benchCommand'));
  program.command('versions')
    .description('run the kit on each line of Node.js it supports, which npm fetches')
    .argument('[lines...]', 'lines or versions of Node.js: 24, 20.19, 28')
    .addHelpText('after', '\nThrough npm: npm run versions -- 28')
    .action(lazily(() =>
      require('./versions/versions') as typeof import('./versions/versions'), 'versionsCommand'));
  program.command('soak')
    .description('run every random world of the labs on many seeds')
    .argument('[labs...]', 'a number, a name or a file')
    .option('--subject <subject>', SUBJECT)
    .option('--seeds <count>', 'how many seeds', '1000')
    .action(lazily(() => require('./soak') as typeof import('./soak'), 'soakCommand'));
}

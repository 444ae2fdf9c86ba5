/**
 * The command `snapshot`, as --help shows it.
 *
 * Read next: snapshot-command.ts.
 */
import type {Command} from 'commander';
import {lazily, SUBJECT} from '../../cli/command-words';

export function addSnapshotCommand(program: Command): void {
  program.command('snapshot')
    .description('run your own script of events, and print its global snapshots (lab 8)')
    .argument('<servers>', 'a .top file: servers, their tokens, and the links between them')
    .argument('<events>', 'an .events file: token transfers and snapshot requests')
    .option('--subject <subject>', SUBJECT)
    .option('--seed <number>', 'the seed for message delays (default: 1)')
    .option('--trace', 'also print every step')
    .option('--plain', 'no colours, ASCII only')
    .action(lazily(() =>
      require('./snapshot-command') as typeof import('./snapshot-command'), 'snapshotCommand'));
}

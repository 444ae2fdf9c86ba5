/**
 * The command `snapshot`, as --help shows it.
 *
 * Read next: snapshot-command.ts.
 */
import type {Command} from 'commander';
import {lazily, SUBJECT} from '../../cli/command-words';

export function addSnapshotCommand(program: Command): void {
  program.command('snapshot')
    .description('take the snapshots of a story of your own, and print them (lab 8)')
    .argument('<servers>', 'a .top file: servers, their tokens, and the links between them')
    .argument('<events>', 'an .events file: who sends tokens, and where snapshots begin')
    .option('--subject <subject>', SUBJECT)
    .option('--seed <number>', 'draw other delays of messages (default: 1)')
    .option('--trace', 'print everything that happened, too')
    .option('--plain', 'no colours, ASCII only')
    .action(lazily(() =>
      require('./snapshot-command') as typeof import('./snapshot-command'), 'snapshotCommand'));
}

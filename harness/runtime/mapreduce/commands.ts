/**
 * The command `mapreduce`, as --help shows it.
 *
 * Read next: mapreduce-command.ts.
 */
import type {Command} from 'commander';
import {lazily, SUBJECT} from '../../cli/command-words';
import {addNamed} from '../../cli/star-names';

export function addMapReduceCommand(program: Command): void {
  program.command('mapreduce')
    .description('count words, or make an index, with a process for each worker (lab 10)')
    .argument('<files...>', 'texts', addNamed)
    .option('--workers <count>', 'how many workers, 1 to 64 (default: 4)')
    .option('--job <name>', 'words, or index: in which files each word is (default: words)')
    .option('--out <file>', 'where the result goes (default: it is printed)')
    .option('--subject <subject>', SUBJECT)
    .action(lazily(() =>
      require('./mapreduce-command') as typeof import('./mapreduce-command'), 'mapReduceCommand'));
}

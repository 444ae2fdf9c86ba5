/**
 * The command `mapreduce`, as --help shows it.
 *
 * Read next: mapreduce-command.ts.
 */
import type {Command} from 'commander';
import {lazily, SUBJECT} from '../../../cli/command-words';
import {addNamed} from '../../../cli/star-names';

export function addMapReduceCommand(program: Command): void {
  program.command('mapreduce')
    .description('count or index words, with one process per worker (lab 10)')
    .argument('<files...>', 'the text files to read', addNamed)
    .option('--workers <count>', 'number of workers, 1 to 64 (default: 4)')
    .option('--job <name>',
      '"words" counts the words, "index" lists each word\'s files (default: words)')
    .option('--out <file>', 'the file for the result (default: print it)')
    .option('--subject <subject>', SUBJECT)
    .action(lazily(() =>
      require('./mapreduce-command') as typeof import('./mapreduce-command'), 'mapReduceCommand'));
}

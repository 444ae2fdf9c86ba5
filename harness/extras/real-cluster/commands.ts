/**
 * The command `cluster`, as --help shows it.
 *
 * Read next: cluster-command.ts.
 */
import type {Command} from 'commander';
import {lazily, SUBJECT} from '../../cli/command-words';

export function addClusterCommand(program: Command): void {
  program.command('cluster')
    .description('start a real cluster of processes that redis-cli can talk to (lab 6, 7, 12, 13)')
    .option('--lab <lab>', 'whose servers to run: 6 for labs 1 and 3 to 6, 7, 12 for your own ' +
      'Raft, or 13 to change members (default: the first of 7, 12 and 6 that you have)')
    .option('--program <command>', 'lab 12: the command that starts your server (default: that ' +
      'of your language)')
    .option('--servers <count>', 'number of servers, 1 to 9 (default: 3)')
    .option('--subject <subject>', SUBJECT)
    .option('--data <folder>',
      'the folder for the servers\' data (default: cluster-data/<subject>-<count>)')
    .option('--port <port>',
      'port of the first server; the others use the next ones (default: 7001; with --check, ' +
      'free ones)')
    .option('--server-port <port>',
      'first port for messages between servers (default: --port plus 10000)')
    .option('--kill-every <time>', 'kill -9 a random server at this interval: 2s, 500ms, 1m')
    .option('--hold-unsynced', 'keep unsynced records in memory, so that kill -9 loses them')
    .option('--plain', 'print events line by line, even on a terminal')
    .option('--check', 'kill and pause servers for half a minute, and check that the ' +
      'clients\' answers are linearizable')
    .option('--seed <number>', 'with --check: the seed for requests and faults (default: random)')
    .addHelpText('after', '\nWith npm: npm run cluster -- --servers 3')
    .action(lazily(() =>
      require('./cluster-command') as typeof import('./cluster-command'), 'clusterCommand'));
}

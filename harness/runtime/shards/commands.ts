/**
 * The command `shards`, and the options that `cluster` gains with lab 11, as --help shows them.
 *
 * Read next: shards-command.ts.
 */
import type {Command} from 'commander';
import {lazily} from '../../cli/command-words';
import type {ClusterFlags} from '../cluster-command';

export function addGroupsCommands(program: Command): void {
  program.commands.find(command => command.name() === 'cluster')!
    .option('--groups <count>', 'several groups of servers that share all keys, 1 to 9 (lab 11)')
    .option('--raft <folder>', 'with --groups: take the files of labs 1 to 7 from this folder')
    .action((given: ClusterFlags) => {
      const {runCluster} = require('../cluster-command') as typeof import('../cluster-command');
      return runCluster(given, loadGroups);
    });
  addShards(program);
}

function loadGroups(): typeof import('./shards-command') {
  return require('./shards-command') as typeof import('./shards-command');
}

function addShards(program: Command): void {
  const addPlace = (command: Command): Command => command
    .option('--port <port>', 'port of any server of the cluster (default: 7001)')
    .option('--data <folder>', 'the data folder of the cluster, in place of the port');
  const addMover = (command: Command): Command => addPlace(command)
    .option('--crash-after <step>',
      'the mover crashes after its first freeze, install or drop, or after so many questions');
  const shards = addPlace(program.command('shards'))
    .description('show which group serves which shard of a running cluster (lab 11)')
    // A misspelt command comes with options that only the right one knows.
    .allowUnknownOption().allowExcessArguments()
    .action(lazily(loadGroups, 'shardsCommand'));
  addMover(shards.command('move'))
    .description('let your mover move a shard to another group')
    .argument('<shard>', 'its number, 0 to 11')
    .option('--to <group>', 'the group that is to have it: 2')
    .action(lazily(loadGroups, 'moveCommand'));
  addMover(shards.command('spread'))
    .description('let your place() share the shards among some groups')
    .option('--groups <names>', 'those that are to have shards: 1,3 (default: all)')
    .action(lazily(loadGroups, 'spreadCommand'));
}

/**
 * The command `shards`, and the options that `cluster` gains with lab 11, as --help shows them.
 *
 * Read next: shards-command.ts.
 */
import type {Command} from 'commander';
import {lazily} from '../../../cli/command-words';
import type {ClusterFlags} from '../cluster-command';

export function addGroupsCommands(program: Command): void {
  program.commands.find(command => command.name() === 'cluster')!
    .option('--groups <count>', 'number of server groups that share the keys, 1 to 9 (lab 11)')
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
    .option('--data <folder>', 'the cluster\'s data folder, instead of --port');
  const addMover = (command: Command): Command => addPlace(command)
    .option('--crash-after <step>',
      'crash the mover after its first freeze, install or drop, or after this many requests');
  const shards = addPlace(program.command('shards'))
    .description('show which group serves which shard of a running cluster (lab 11)')
    // A misspelt command comes with options that only the right one knows.
    .allowUnknownOption().allowExcessArguments()
    .action(lazily(loadGroups, 'shardsCommand'));
  addMover(shards.command('move'))
    .description('move a shard to another group, using your mover')
    .argument('<shard>', 'its number, 0 to 11')
    .option('--to <group>', 'the destination group, such as 2')
    .action(lazily(loadGroups, 'moveCommand'));
  addMover(shards.command('spread'))
    .description('distribute the shards among groups, using your place()')
    .option('--groups <names>', 'the groups that get shards, such as 1,3 (default: all)')
    .action(lazily(loadGroups, 'spreadCommand'));
}

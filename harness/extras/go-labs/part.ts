/**
 * Runs solutions of MIT's Go labs under lab 12, or under their own tests.
 *
 * Read next: command.ts; go/main.go, the builder.
 */
import type {Command} from 'commander';
import type {Part} from '../../parts/declaration';

export const part: Part = {
  name: 'go-labs',
  audience: 'students',
  layers: [['harness/extras/go-labs']],
  needs: ['own-raft'],
  foreignSources: ['harness/extras/go-labs/go'],
  addCommands,
  nondeterministic: {'harness/extras/go-labs/command.ts': 'It reports how long the tests took.'},
};

function addCommands(program: Command): void {
  const {lazily} = require('../../cli/command-words') as typeof import('../../cli/command-words');
  const {acceptGoFlags} = require('./go-flags') as typeof import('./go-flags');
  const goLabs = program.command('go-labs')
    .description('test your Raft from MIT\'s Go labs (6.5840, 6.824) or COS 418, unchanged')
    .argument('<folder>', 'your checkout, or its Raft package')
    .argument('[parts...]', '3A to 3D, 2A to 2D, or COS 418\'s A3 or A4 (default: all)')
    .option('--grep <text>', 'run only tests with this text in their title or group')
    .option('--seed <number>', 'run random tests with this seed only')
    .option('--seeds <count>',
      'run random tests with seeds 1 to <count>, or a range such as 201-400')
    .option('--watch', 'run again whenever you save a file')
    .option('--verbose', 'show every test')
    .option('--plain', 'no colours, ASCII only')
    .action(lazily(() => require('./command') as typeof import('./command'), 'goLabsCommand'));
  acceptGoFlags(goLabs, {optionsByGoName: {run: 'grep', count: 'seeds', v: 'verbose'}});

  const goTest = program.command('go-test')
    .description('run the tests of MIT\'s Go labs with seeds, so that you can repeat any failure')
    .argument('<package>', 'the folder in which you would run go test')
    .argument('[flags...]', 'the package\'s own flags, such as -debug, and all after -args')
    .option('--run <pattern>', 'run only the tests that match, as go test -run does')
    .option('--skip <pattern>', 'leave out the tests that match')
    .option('--test <name>', 'run only the test with exactly this name')
    .option('--seed <number>', 'run with this seed (default: 1)')
    .option('--seeds <count>', 'run with seeds 1 to <count>, or a range such as 201-400')
    .option('--count <count>', 'run with this many seeds, beginning at --seed')
    .option('--failfast', 'stop at the first failure')
    .option('--short', 'make testing.Short() true')
    .option('--timeout <time>', 'end a test after this much simulated time (default: 10m)')
    // Only somebody with a seed from kit 0.4.0 needs this option. CHANGELOG.md describes it.
    .addOption(program.createOption('--kit <version>', 'repeat the runs of that kit').hideHelp())
    .option('--jobs <count>', 'number of tests to run at once (default: one per core)')
    .option('-v, --verbose', 'print what go test -v prints')
    .addHelpText('after', '\nGo\'s spellings work too: -run 3B -count=200')
    .action(lazily(
      () => require('./go-test/command') as typeof import('./go-test/command'), 'goTestCommand'));
  acceptGoFlags(goTest, {optionsByGoName: {v: 'verbose'}, passesOthers: true});
}

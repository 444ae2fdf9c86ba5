/**
 * The commands and their options, as --help shows them.
 *
 * Read next: one file a command beside this one.
 */
import fs from 'node:fs';
import path from 'node:path';
import type {Command} from 'commander';
import {addNamed} from './star-names';

/** Commands of the kit's own repository; a student's copy has not got the file. */
const INSTRUCTORS = './instructors-commands';
type Instructors = {addInstructorsCommands(program: Command): void};

type Loaded = (...values: never[]) => Promise<void>;

/** A command's file is loaded only when it is run, so that --help and errors answer at once. */
export function lazily(file: string, name: string): (...values: unknown[]) => Promise<void> {
  return async (...values) => {
    const command = (require(file) as Record<string, Loaded>)[name];
    await command?.(...values as never[]);
  };
}

/** A student's copy has no reference. */
export const SUBJECT = fs.existsSync(path.join(__dirname, '../../reference'))
  ? 'whose code: skeleton, reference, or a folder' : 'whose code: skeleton, or a folder';

export function addCommands(program: Command): void {
  program.command('test')
    .description('test the subject on some labs, or on all of them')
    .argument('[labs...]', 'a number, a name or a file: 5, election, 5-election, terms')
    .option('--subject <subject>', SUBJECT)
    .option('--grep <text>', 'run only claims whose title contains this text')
    .option('--seed <number>', 'run random worlds on this seed only')
    .option('--seeds <count>', 'run random worlds on seeds 1 to count')
    .option('--list', 'run nothing: print the claims and their points')
    .option('--watch', 'run again whenever a file of the subject is saved')
    .option('--trace', 'write the whole trace of every claim to traces/')
    .option('--plain', 'no colours, ASCII only')
    .addHelpText('after', '\nThrough npm: npm test -- election --seed 7')
    .action(lazily('./test', 'testCommand'));
  program.command('replay')
    .description('run a failing world again and print its whole trace')
    .argument('<token>', 'as a failure prints it: 5-random-five-s7-v0.1.0, or a .story file')
    .option('--subject <subject>', SUBJECT)
    .option('--plain', 'no colours, ASCII only')
    .action(lazily('./replay', 'replayCommand'));
  program.command('explore')
    .description('search the schedules of a small cluster for one that breaks a rule')
    .argument('<lab>', 'a number or a name: 5, election, 7a')
    .option('--subject <subject>', SUBJECT)
    .option('--servers <count>', 'labs 3 to 5: how many servers, 1 to 5 (default: 3)')
    .option('--elections <count>', 'lab 5: how often servers stand for election (default: 2)')
    .option('--commands <count>', 'labs 3 to 5: how many commands leaders are given (default: 2)')
    .option('--crashes <count>',
      'labs 3 to 5: how often servers crash and start again (default: 1)')
    .option('--states <count>',
      'except labs 6 and 7: stop after this many states (default: 1000000)')
    .option('--seeds <count>', 'labs 6 and 7: how many runs are drawn (default: 200)')
    .option('--every-crash <count>',
      'labs 6 and 7: in how many of them a crash is tried after every step (default: 3)')
    .option('--plain', 'no colours, ASCII only')
    .action(lazily('./explore', 'exploreCommand'));
  addPlay(program);
  addQuiz(program);
  if (isHere('./hunt')) addHunt(program);
  addRun(program);
  if (isHere('./cluster')) addCluster(program);
  if (isHere('./mapreduce')) addMapReduce(program);
  if (isHere('./snapshot')) addSnapshot(program);
  if (isHere('./shards')) addShards(program);
  if (!isHere(INSTRUCTORS)) return;
  const {addInstructorsCommands} = require(INSTRUCTORS) as Instructors;
  addInstructorsCommands(program);
}

function addPlay(program: Command): void {
  program.command('play')
    .description('play with a cluster in a browser: messages, timers and crashes come by hand')
    .argument('<what>', 'a lab, a token that a failure prints, a .story file, or a story of a ' +
      'lecture, such as figure-8')
    .option('--subject <subject>', SUBJECT)
    .option('--servers <count>', 'how many servers, 1 to 9 (default: 3)')
    .option('--port <port>', 'where the page is served, on this machine only (default: any)')
    .option('--plain', 'in the terminal: an act a line')
    .action(lazily('./play', 'playCommand'));
}

function addQuiz(program: Command): void {
  program.command('quiz')
    .description('answer questions about your own code: what does it do now?')
    .argument('[lab]', 'a number or a name: 3, commit, 5-election')
    .option('--subject <subject>', SUBJECT)
    .option('--questions <count>', 'how many, 1 to 50 (default: 5)')
    .option('--seed <number>', 'the same questions again, 1 to 999999 (default: others each time)')
    .option('--plain', 'in the terminal, and not in a browser')
    .option('--port <port>', 'where the page is served, on this machine only (default: any)')
    .action(lazily('./quiz', 'quizCommand'));
}

function addHunt(program: Command): void {
  program.command('hunt')
    .description('make servers fail that have a mistake which is not shown')
    .argument('[lab]', 'a number or a name: 3, commit, 5-election')
    .argument('[what...]', 'the number of a mistake (default: the first that you have not ' +
      'caught), and a .story file')
    .option('--subject <subject>', 'whose tests/ has the stories that caught one')
    .option('--plain', 'in the terminal: an act a line')
    .option('--port <port>', 'where the page is served, on this machine only (default: any)')
    .action(lazily('./hunt', 'huntCommand'));
}

function addRun(program: Command): void {
  program.command('coverage')
    .description('run a lab and show which lines of the subject ran (nyc)')
    .argument('[labs...]', 'a number, a name or a file')
    .option('--subject <subject>', SUBJECT)
    .action(lazily('./coverage', 'coverageCommand'));
  program.command('run')
    .description('run one TypeScript file, or your own tests, with the imports of the labs')
    .argument('<file>', 'skeleton/scratch.ts; if it ends with .test.ts, its tests run')
    .option('--subject <subject>', 'whose code #solution is (default: that around the file)')
    .action(lazily('./run', 'runCommand'));
}

/** A copy without lab 7 has nothing to run it with. */
function addCluster(program: Command): void {
  const cluster = program.command('cluster')
    .description('start a real cluster of processes that redis-cli can talk to (lab 7)')
    .option('--servers <count>', 'how many servers, 1 to 9 (default: 3)')
    .option('--subject <subject>', SUBJECT)
    .option('--data <folder>', 'where records are kept (default: cluster-data/<subject>-<count>)')
    .option('--port <port>',
      'port of the first server; the others use the next ones (default: 7001; with --check, ' +
      'free ones)')
    .option('--server-port <port>',
      'first port for messages between servers (default: --port plus 10000)')
    .option('--kill-every <time>', 'kill -9 a random server at this interval: 2s, 500ms, 1m')
    .option('--hold-unsynced', 'keep unsynced records in memory, so that kill -9 loses them')
    .option('--plain', 'print events line by line, even on a terminal')
    .option('--check', 'kill and pause servers for half a minute, and say whether all answers ' +
      'that clients got fit together')
    .option('--seed <number>', 'with --check: draw other questions and faults (default: any)')
    .addHelpText('after', '\nThrough npm: npm run cluster -- --servers 3')
    .action(lazily('./cluster', 'clusterCommand'));
  if (!isHere('./shards')) return;
  cluster
    .option('--groups <count>', 'several groups of servers that share all keys, 1 to 9 (lab 11)')
    .option('--raft <folder>', 'with --groups: take the files of labs 1 to 7 from this folder');
}

/** For lab 11, in the copies that have it. */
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
    .action(lazily('./shards', 'shardsCommand'));
  addMover(shards.command('move'))
    .description('let your mover move a shard to another group')
    .argument('<shard>', 'its number, 0 to 11')
    .option('--to <group>', 'the group that is to have it: 2')
    .action(lazily('./shards', 'moveCommand'));
  addMover(shards.command('spread'))
    .description('let your place() share the shards among some groups')
    .option('--groups <names>', 'those that are to have shards: 1,3 (default: all)')
    .action(lazily('./shards', 'spreadCommand'));
}

/** A copy without lab 8 has no servers that pass tokens. */
function addSnapshot(program: Command): void {
  program.command('snapshot')
    .description('take the snapshots of a story of your own, and print them (lab 8)')
    .argument('<servers>', 'a .top file: servers, their tokens, and the links between them')
    .argument('<events>', 'an .events file: who sends tokens, and where snapshots begin')
    .option('--subject <subject>', SUBJECT)
    .option('--seed <number>', 'draw other delays of messages (default: 1)')
    .option('--trace', 'print everything that happened, too')
    .option('--plain', 'no colours, ASCII only')
    .action(lazily('./snapshot', 'snapshotCommand'));
}

/** For lab 10, in the copies that have it. */
function addMapReduce(program: Command): void {
  program.command('mapreduce')
    .description('count words, or make an index, with a process for each worker (lab 10)')
    .argument('<files...>', 'texts', addNamed)
    .option('--workers <count>', 'how many workers, 1 to 64 (default: 4)')
    .option('--job <name>', 'words, or index: in which files each word is (default: words)')
    .option('--out <file>', 'where the result goes (default: it is printed)')
    .option('--subject <subject>', SUBJECT)
    .action(lazily('./mapreduce', 'mapReduceCommand'));
}

function isHere(file: string): boolean {
  return fs.existsSync(path.join(__dirname, `${file}.ts`));
}

/**
 * The commands that run the labs' tests, as --help shows them.
 *
 * Read next: test.ts.
 */
import {Option} from 'commander';
import type {Command} from 'commander';
import {TEST_OPTIONS} from '../runner/test-options';
import type {TestOptionRow} from '../runner/test-options';
import {isSelfStudy} from '../scenario/course/course';
import {testCommandHere} from '../system/npm-test';
import {HAS_REFERENCE, lazily, PROGRAM, SUBJECT} from './command-words';
import {collect} from './options';

const TEST_WORDS = 'a number, name or file, such as 5, election or terms; a test file or folder' +
  (HAS_REFERENCE ? '; a part of the kit, such as site' : '');

export function addLabCommands(program: Command): void {
  addTest(program);
  addStatus(program);
  addReplay(program);
  addRun(program);
  addHandIn(program);
}

function addTest(program: Command): void {
  const test = program.command('test')
    .description('run the tests of some labs (default: all except electives)')
    .argument('[labs...]', TEST_WORDS)
    .addHelpText('after', describeTestExamples)
    .action(lazily(() => require('./test') as typeof import('./test'), 'testCommand'));
  for (const [name, row] of Object.entries<TestOptionRow>(TEST_OPTIONS)) {
    if (HAS_REFERENCE || row.needsReference !== true) test.addOption(makeTestOption(name, row));
  }
}

/** @throws Error if the parser would store the value under another name than the table's. */
export function makeTestOption(name: string, row: TestOptionRow): Option {
  const {flags, help, studentHelp = help, isRepeatable} = row;
  const option = new Option(flags, HAS_REFERENCE ? help : studentHelp);
  if (option.attributeName() !== name) {
    throw new Error(`TEST_OPTIONS must call ${flags} "${option.attributeName()}", not "${name}"`);
  }
  return isRepeatable === true ? option.argParser<readonly string[]>(collect) : option;
}

function describeTestExamples(): string {
  const examples = [
    testCommandHere({words: ['election']}),
    testCommandHere({words: ['election'], step: 2}),
    testCommandHere({words: ['election'], options: ['--seed 7']}),
  ];
  return ['\nExamples:', ...examples].join('\n  ');
}

function addReplay(program: Command): void {
  program.command('replay')
    .description('repeat a failed run, and print every step')
    .argument('<token>',
      'a token such as 5-random-five-s7-v0.14.0, a .story file, or last for your last failure')
    .option('--subject <subject>', SUBJECT)
    .option('--program <command>', PROGRAM)
    .option('--values <function>',
      'print each call of this function with its values, instead of the steps')
    .option('--plain', 'no colours, ASCII only')
    .action(lazily(() => require('./replay') as typeof import('./replay'), 'replayCommand'));
  program.command('explore')
    .description('model checking: search for an order of events that breaks a rule')
    .argument('<lab>', 'a number or name, such as 5, election or 7a')
    .option('--subject <subject>', SUBJECT)
    .option('--servers <count>', 'labs 3 to 5: number of servers, 1 to 5 (default: 3)')
    .option('--elections <count>', 'lab 5: maximum number of elections (default: 2)')
    .option('--commands <count>', 'labs 3 to 5: maximum number of commands (default: 2)')
    .option('--crashes <count>',
      'labs 3 to 5: maximum number of crashes (default: 1)')
    .option('--states <count>',
      'stop after this many states; not for labs 6 and 7 (default: 1000000)')
    .option('--seeds <count>', 'labs 6 and 7: number of random runs (default: 200)')
    .option('--every-crash <count>',
      'labs 6 and 7: number of runs to repeat with a crash after each step (default: 3)')
    .option('--plain', 'no colours, ASCII only')
    .action(lazily(() => require('./explore') as typeof import('./explore'), 'exploreCommand'));
}

function addStatus(program: Command): void {
  program.command('status')
    .description('show your labs, steps and points, and what to do next')
    .option('--way <way>', 'change the order of the steps: short, or full')
    .option('--subject <subject>', SUBJECT)
    .option('--plain', 'no colours, ASCII only')
    .action(lazily(() => require('./status') as typeof import('./status'), 'statusCommand'));
}

function addHandIn(program: Command): void {
  program.command('hand-in')
    .description('write the zip to submit, and show your points on the public tests')
    .argument('[labs...]', 'the labs to test (default: all except electives)')
    .option('--out <file>', 'the zip to write (default: hand-in.zip)')
    .option('--subject <subject>', 'the folder to pack (default: skeleton)')
    .option('--plain', 'ASCII only')
    .addHelpText('after', '\nThe zip always holds the files of all labs, whichever you name.')
    .action(lazily(() => require('./hand-in') as typeof import('./hand-in'), 'handInCommand'));
  program.command('unpack')
    .description('unpack a hand-in.zip into skeleton/, and back up the files that it replaces')
    .argument('<zip>',
      'a zip from hand-in or the labs\' site; or python, go or java, for lab 12\'s starter')
    .option('--subject <subject>', 'the folder to unpack into (default: skeleton)')
    .action(lazily(() => require('./unpack') as typeof import('./unpack'), 'unpackCommand'));
  // Only a course has releases to merge.
  program.command('update', {hidden: isSelfStudy()})
    .description('merge the course\'s newest release, even if git pull finds no common history')
    .argument('<address>', 'the address of the course\'s git repository')
    .action(lazily(() => require('./update') as typeof import('./update'), 'updateCommand'));
}

function addRun(program: Command): void {
  program.command('coverage')
    .description('run a lab\'s tests, and show which of your lines they reached')
    .argument('[labs...]', 'a lab\'s number, name or file')
    .option('--subject <subject>', SUBJECT)
    .action(lazily(() => require('./coverage') as typeof import('./coverage'), 'coverageCommand'));
  program.command('run')
    .description('run a TypeScript file of yours, which may import the labs\' code')
    .argument('<file>', 'such as skeleton/scratch.ts; a .test.ts file runs as tests')
    .option('--subject <subject>', 'the folder that #solution imports (default: the file\'s)')
    .action(lazily(() => require('./run') as typeof import('./run'), 'runCommand'));
}

/**
 * The commands that run the labs' tests, as --help shows them.
 *
 * Read next: test.ts.
 */
import type {Command} from 'commander';
import {HAS_REFERENCE, lazily, SUBJECT} from './command-words';

export function addCourseCommands(program: Command): void {
  const test = program.command('test')
    .description('test the subject on some labs, or on all of them')
    .argument('[labs...]', 'a number, a name or a file: 5, election, 5-election, terms')
    .option('--subject <subject>', SUBJECT)
    .option('--grep <text>', 'run only claims whose title contains this text')
    .option('--seed <number>', 'run random worlds on this seed only')
    .option('--seeds <count>', 'run random worlds on seeds 1 to count')
    .option('--list', 'run nothing: print the claims and their points')
    .option('--watch', 'run again whenever a file of the subject is saved')
    .option('--verbose', 'list every test (default without a lab: one line for each lab)')
    .option('--trace', 'write the whole trace of every claim to traces/')
    .option('--plain', 'no colours, ASCII only')
    .addHelpText('after', '\nThrough npm: npm test -- election --seed 7')
    .action(lazily(() => require('./test') as typeof import('./test'), 'testCommand'));
  if (HAS_REFERENCE) {
    test.option('--all', 'run the long tests too').option('--rest', 'run only what --all adds');
  }
  program.command('replay')
    .description('run a failing world again and print its whole trace')
    .argument('<token>', 'as a failure prints it: 5-random-five-s7-v0.2.0, or a .story file')
    .option('--subject <subject>', SUBJECT)
    .option('--plain', 'no colours, ASCII only')
    .action(lazily(() => require('./replay') as typeof import('./replay'), 'replayCommand'));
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
    .action(lazily(() => require('./explore') as typeof import('./explore'), 'exploreCommand'));
  addRun(program);
  addHandIn(program);
}

function addHandIn(program: Command): void {
  program.command('hand-in')
    .description('write the zip to hand in, and show its checksum and its points at home')
    .argument('[labs...]', 'the labs whose tests run (default: all but electives)')
    .option('--out <file>', 'where the zip goes (default: hand-in.zip)')
    .option('--subject <subject>', 'the folder to pack (default: skeleton)')
    .option('--plain', 'ASCII only')
    .addHelpText('after', '\nThe zip always holds all graded files, whichever labs you name.')
    .action(lazily(() => require('./hand-in') as typeof import('./hand-in'), 'handInCommand'));
}

function addRun(program: Command): void {
  program.command('coverage')
    .description('run a lab and show which lines of the subject ran (nyc)')
    .argument('[labs...]', 'a number, a name or a file')
    .option('--subject <subject>', SUBJECT)
    .action(lazily(() => require('./coverage') as typeof import('./coverage'), 'coverageCommand'));
  program.command('run')
    .description('run one TypeScript file, or your own tests, with the imports of the labs')
    .argument('<file>', 'skeleton/scratch.ts; if it ends with .test.ts, its tests run')
    .option('--subject <subject>', 'whose code #solution is (default: that around the file)')
    .action(lazily(() => require('./run') as typeof import('./run'), 'runCommand'));
}

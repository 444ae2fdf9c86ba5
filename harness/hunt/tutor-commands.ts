/**
 * The commands `play`, `quiz` and `hunt`, as --help shows them.
 *
 * Read next: play/play-command.ts; quiz/quiz-command.ts; hunt-command.ts.
 */
import type {Command} from 'commander';
import {HAS_REFERENCE, lazily, SUBJECT} from '../cli/command-words';
import {existsInKit} from '../parts/kit-files';

export function addTutorCommands(program: Command): void {
  addPlay(program);
  addQuiz(program);
  // The kit builds the hunted servers from the reference. A copy has them packed, or has no hunts.
  if (HAS_REFERENCE || existsInKit('harness/hunt/packed')) addHunt(program);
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
    .action(lazily(() =>
      require('../play/play-command') as typeof import('../play/play-command'), 'playCommand'));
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
    .action(lazily(() =>
      require('../quiz/quiz-command') as typeof import('../quiz/quiz-command'), 'quizCommand'));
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
    .action(lazily(() =>
      require('./hunt-command') as typeof import('./hunt-command'), 'huntCommand'));
}

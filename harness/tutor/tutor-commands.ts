/**
 * The commands `play`, `quiz` and `hunt`, as --help shows them.
 *
 * Read next: play/play-command.ts; quiz/quiz-command.ts; hunt/hunt-command.ts.
 */
import type {Command} from 'commander';
import {HAS_REFERENCE, lazily, PROGRAM, SUBJECT} from '../cli/command-words';
import {existsInKit} from '../parts/kit-files';
import {isSelfStudy} from '../scenario/course/course';
import {MODEL_RULES} from './play/model/rules';

export function addTutorCommands(program: Command): void {
  addPlay(program);
  addQuiz(program);
  addHunt(program);
}

function addPlay(program: Command): void {
  program.command('play')
    .description('control a cluster\'s messages, timers and crashes in a browser')
    .argument('[what]', 'a lab, a replay token, a .story file, a lecture such as figure-8, ' +
      'model (a small Raft that needs no code), or break-RULE (what that rule prevents)')
    .option('--off <rules>',
      `rules to switch off in the model: ${MODEL_RULES.map(rule => rule.name).join(', ')}`,
      (rules: string, earlier: readonly string[] = []) => [...earlier, rules])
    .option('--subject <subject>', SUBJECT)
    .option('--program <command>', PROGRAM)
    .option('--servers <count>', 'number of servers, 1 to 9 (default: 3)')
    .option('--port <port>', 'the local port for the page (default: any free one)')
    .option('--mine',
      'run a lecture, or a story saved from the model, on your code even if it fails')
    .option('--recorded', 'show the recording of a lecture, even if your code can play it')
    .option('--at <ms>', 'start the run or story at this simulated time')
    .option('--plain', 'play in the terminal, one action per line')
    .action(lazily(() =>
      require('./play/play-command') as typeof import('./play/play-command'), 'playCommand'));
}

function addQuiz(program: Command): void {
  program.command('quiz')
    .description('answer questions about what your own code does')
    .argument('[lab]', 'a number or name, such as 3 or commit')
    .option('--subject <subject>', SUBJECT)
    .option('--questions <count>', 'number of questions, 1 to 50 (default: 5)')
    .option('--seed <number>', 'repeat a quiz by its seed, 1 to 999999 (default: a new quiz)')
    .option('--plain', 'ask in the terminal instead of a browser')
    .option('--port <port>', 'the local port for the page (default: any free one)')
    .action(lazily(() =>
      require('./quiz/quiz-command') as typeof import('./quiz/quiz-command'), 'quizCommand'));
}

function addHunt(program: Command): void {
  // The kit builds the hunted servers from the reference. A copy has them packed, or has no hunts.
  const hasHunts = HAS_REFERENCE || existsInKit('harness/tutor/hunt/packed');
  // A learner can add them herself, but a course may never release any.
  program.command('hunt', {hidden: !hasHunts && !isSelfStudy()})
    .description('find a hidden mistake by making the servers fail')
    .argument('[lab]', 'a number or name, such as 3 or commit')
    .argument('[what...]', 'the number of a mistake (default: the first that you have not ' +
      'caught), and a .story file')
    .option('--subject <subject>', 'save the stories that catch a mistake in this folder\'s tests/')
    .option('--plain', 'play in the terminal, one action per line')
    .option('--port <port>', 'the local port for the page (default: any free one)')
    .action(lazily(() =>
      require('./hunt/hunt-command') as typeof import('./hunt/hunt-command'), 'huntCommand'));
}

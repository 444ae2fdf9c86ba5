/**
 * `flotilla quiz <lab>`: questions about one's own code, whose answers come from running it.
 *
 * Read next: make-questions.ts; quiz-in-terminal.ts.
 */
import crypto from 'node:crypto';
import {PLAIN, tidy} from '../../feedback/report/look';
import {makeQuestions, whyNoQuestions} from './make-questions';
import {WIDTH} from './picture';
import {isAsked} from './question-sources';
import {openCode} from './quiz-code';
import {quizInTerminal} from './quiz-in-terminal';
import {QuizServer} from './quiz-server';
import {findSubject} from '../../scenario/subject';
import {wrap} from '../../world/text-layout';
import {leave} from '../../cli/leave';
import {labOfCommand} from '../../cli/lab-of-command';
import {wholeNumber} from '../../cli/options';
import {subjectOptions} from '../../scenario/token';
import {testCommandHere} from '../../system/npm-test';
import {servedUntilStopped} from '../play/served-page';
import {shellOption} from '../../system/shell-option';
import {WrongUse} from '../../system/wrong-use';

export interface QuizOptions {
  readonly subject?: string;
  readonly questions?: string;
  readonly seed?: string;
  readonly port?: string;
  readonly plain?: boolean;
}

const SEED_MOST = 999_999;

export async function quizCommand(
  word: string | undefined, options: QuizOptions,
): Promise<void> {
  const lab = labOfCommand(word, {isMadeFor: isAsked, missing: 'no questions are made for'});
  const subject = findSubject(options.subject);
  const count = wholeNumber(options.questions ?? '5', '--questions', 1, 50);
  const seed = options.seed === undefined ? crypto.randomInt(1, SEED_MOST + 1)
    : wholeNumber(options.seed, '--seed', 1, SEED_MOST);
  const code = openCode(subject, lab.number);
  let failure: string | undefined;
  const questions = await makeQuestions(
    {lab: lab.number, count, seed, onFailure: claim => { failure ??= claim; }}, code);
  if (questions.length === 0) {
    const why = await whyNoQuestions(lab.number, code);
    await code.close();
    throw new WrongUse(why);
  }
  const again = `The same questions again: npx flotilla quiz ${word} --seed ${seed}${
    options.questions === undefined ? '' : ` --questions ${count}`}${
    options.subject === undefined ? '' : ` ${shellOption('--subject', options.subject)}`}${
    options.plain === true ? ' --plain' : ''}\n`;
  const test = testCommandHere({words: [lab.number], options: subjectOptions(subject.named)});
  const ideas = new Set(questions.flatMap(({idea}) => idea?.name ?? []));
  process.stdout.write([
    `This quiz is about: ${[...ideas].join('; ')}.`,
    'The right answer is what your code does, even if that is not correct Raft.',
    ...failure === undefined ? [] : [`Your code failed in one of the stories: ${failure}`],
    ...questions.length < count ? [`There are only ${questions.length} questions with this seed.`]
      : [],
  ].flatMap(line => wrap(tidy(line, PLAIN), WIDTH)).join('\n') + '\n');
  process.stdout.write(`This command checks your code: ${test}\n`);
  if (options.plain === true) {
    await quizInTerminal({
      questions, look: PLAIN, input: process.stdin,
      print: text => { process.stdout.write(text); },
    });
    process.stdout.write(again);
  } else {
    const title = `Lab ${lab.number} · ${lab.name}`;
    const server = new QuizServer({title, questions}, code.code);
    await servedUntilStopped(server, `Subject: ${subject.name}\n${again}`, options.port);
  }
  await code.close();
  await leave(0);
}

/**
 * Asks questions in a terminal, one after the other.
 *
 * Read next: question-text.ts; quiz/quiz-command.ts.
 */
import readline from 'node:readline';
import {addressOf} from '../play/address';
import type {Look} from '../../feedback/report/look';
import {tidy} from '../../feedback/report/look';
import {wrap} from '../../world/text-layout';
import {WIDTH} from './picture';
import type {Question} from './question';
import {answerText, legendFor, letterOf, questionText} from './question-text';

export interface TerminalQuiz {
  readonly questions: readonly Question[];
  readonly look: Look;
  readonly input: NodeJS.ReadableStream;
  print(text: string): void;
}

/** Until all are answered, the input ends, or somebody quits. */
export async function quizInTerminal({questions, look, input, print}: TerminalQuiz): Promise<void> {
  const say = (text: string): void => {
    print(text.split('\n').map(line => tidy(line, look)).join('\n'));
  };
  const total = questions.length;
  let [place, rights] = [0, 0];
  const ask = (): void => {
    const question = questions[place];
    if (question === undefined) return;
    say(`\nQuestion ${place + 1} of ${total}\n\n${questionText(question)}\n> `);
  };
  const legend = legendFor(questions);
  if (legend !== '') say(`\n${wrap(legend, WIDTH).join('\n')}\n`);
  ask();
  for await (const line of readline.createInterface({input})) {
    const said = line.trim().toLowerCase().replace(/\)$/, '');
    if (['quit', 'exit', 'q'].includes(said)) break;
    const question = questions[place]!;
    const chosen = question.choices.findIndex((_, n) => said === letterOf(n));
    if (chosen === -1) {
      say(`Type a letter from a to ${letterOf(question.choices.length - 1)}, or "quit".\n> `);
      continue;
    }
    if (chosen === question.right) rights++;
    say(`\n${answerText(question, chosen)}\n${'story' in question
      ? `\nTo try it: npx flotilla play ${addressOf(question.story)}\n` : ''}`);
    place++;
    if (place === total) break;
    ask();
  }
  say(`\n${rights} of ${place} right.\n`);
}

/**
 * A question as text, for a terminal: the picture, and the choices.
 *
 * Read next: question.ts; quiz-in-terminal.ts.
 */
import {wrap} from '../../world/text-layout';
import {WIDTH, pictureOf} from './picture';
import type {Choice, Question} from './question';

const LOGS =
  'A log is shown as the terms of its entries. 3/2 is the entry at index 3, from term 2.';

/** Explains how logs are drawn; empty where there are none. */
export function legendFor(questions: readonly Question[]): string {
  const pictures = questions.map(question => questionText(question));
  return [
    ...pictures.some(text => /\blog\b/.test(text)) ? [LOGS] : [],
    ...pictures.some(text => /(?<!entries=)\[\d+\/\d+\]/.test(text))
      ? ['In a log, [3/2] is a snapshot up to that entry.'] : [],
  ].join(' ');
}

export function questionText(question: Question): string {
  const {asks, about, choices} = question;
  return [
    pictureOf(question), '',
    ...about === undefined ? [] : [about.code.replace(/^/gm, '  '), ''],
    ...wrap(asks, WIDTH), '', ...choices.flatMap(choiceLines),
  ].join('\n');
}

export function letterOf(place: number): string {
  return String.fromCharCode('a'.charCodeAt(0) + place);
}

function choiceLines({text}: Choice, place: number): readonly string[] {
  return text.split('\n').map((line, n) => `  ${n === 0 ? `${letterOf(place)})` : '  '} ${line}`);
}

/** Words for a person who has chosen, with what happened then. */
export function answerText(question: Question, chosen: number): string {
  const {choices, right, happens, decidedIn, idea} = question;
  const isRight = chosen === right;
  const said = isRight ? 'Right.' : `No, it is ${letterOf(right)}. ${choices[chosen]!.because}`;
  return [
    ...wrap(said, WIDTH), '',
    ...isRight || idea === undefined ? [] : [...wrap(`The rule: ${idea.rule}`, WIDTH), ''],
    ...happens.length === 0 ? ['Nothing else happens.'] : ['What happens:', ...happens.map(line =>
      `  ${line}`)],
    ...isRight || decidedIn.length === 0 ? []
      : ['', ...wrap(`Decided in ${decidedIn.join(', ')}.`, WIDTH)],
  ].join('\n');
}

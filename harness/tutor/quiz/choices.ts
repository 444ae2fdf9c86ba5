/**
 * Puts a right answer among wrong ones that a person could believe.
 *
 * Read next: question.ts; balanced-answers.ts.
 */
import {isTooEasyToGuess} from './blind-guesses';
import {decidedIn} from './decided-in';
import {dependsOn, mostTelling} from './deciding-lines';
import type {OwnLine} from './own-lines';
import type {AskingCode, Choice, MadeQuestion, Shown} from './question';

const WRONG_LEAST = 2;

export interface Answered extends Pick<MadeQuestion, 'evidence'> {
  readonly asks: string;
  readonly right: string;
  /** See `MadeQuestion`; the right answer if absent. */
  readonly topic?: string;
  /** Each with the line without which it would be right, if there is one. */
  readonly wrong: ReadonlyMap<string, OwnLine | undefined>;
  readonly happens: readonly string[];
  readonly shown: Shown;
  /** Lines without which the answer is another one, whichever. */
  readonly deciding?: readonly OwnLine[];
  /** Sentences for wrong answers that have no line. */
  readonly reasons?: ReadonlyMap<string, string>;
}

/** Undefined if there are too few wrong answers, or the right one stands out. */
export function questionWith(
  {asks, right, wrong, happens, evidence, shown, deciding = [], reasons, topic = right}: Answered,
  {lab, own, chance}: AskingCode,
): MadeQuestion | undefined {
  if (wrong.size < WRONG_LEAST) return undefined;
  const lines = [...new Set([...wrong.values(), ...deciding].flatMap(line => line ?? []))];
  const texts = chance.shuffle([right, ...wrong.keys()]);
  if (isTooEasyToGuess(texts, texts.indexOf(right), chance)) return undefined;
  return {
    topic, evidence,
    tell: ran => {
      const decided = decidedIn({ran, deciding: lines}, own, lab);
      const why = (text: string): string => {
        const line = wrong.get(text);
        return line !== undefined ? withoutLine(line)
          : reasons?.get(text) ?? pointerToCode(lines, decided);
      };
      return {
        lab, ...shown, asks, happens, decidedIn: decided, right: texts.indexOf(right),
        choices: texts.map((text): Choice => ({text, because: text === right ? '' : why(text)})),
      };
    },
  };
}

function withoutLine({code, within, otherSide, place}: OwnLine): string {
  const lacking = within === undefined ? `without "${code}"`
    : `with "${otherSide}" in place of "${within}"`;
  return `Your choice is what would happen ${lacking} (${place}).`;
}

/** @param lines that decide the answer. @param decided functions that do, with their places. */
function pointerToCode(lines: readonly OwnLine[], decided: readonly string[]): string {
  const telling = mostTelling(lines);
  return telling === undefined ? `Look at ${decided[0] ?? 'what happens'}.` : dependsOn(telling);
}

/**
 * Ways to guess an answer from the choices alone, without the picture.
 *
 * Right answers tend to resemble all wrong ones, or to have the highest numbers. Half of the
 * questions that such a guess would win are dropped. The rest stay, or students would learn to
 * guess the reverse.
 * Read next: choices.ts; which-one.ts.
 */
import type {Chance} from '../../world/chance';

/** Rates each choice. A guesser takes the one with the highest rating. */
type Guess = (choices: readonly string[]) => readonly number[];

export const GUESSES: Readonly<Record<string, Guess>> = {
  'the most typical words': choices => {
    const words = choices.map(text => new Set(text.split(/[\s,]+/)));
    return words.map(own => sum(words.map(other =>
      [...own].filter(word => other.has(word)).length / new Set([...own, ...other]).size)));
  },
  'the highest numbers': choices => choices.map(text =>
    choices.filter(other => shapeOf(other) === shapeOf(text)).length < 2 ? 0
      : sum((text.match(/\b\d+/g) ?? []).map(Number))),
};

/** The probability that a question stays, for each guess that wins it. */
const KEPT = 0.5;

function isGuessed(guess: Guess, choices: readonly string[], right: number): boolean {
  const ratings = guess(choices);
  // Sums of fractions differ in their last digits by the order of their terms.
  return ratings.every((rating, n) => n === right || rating < ratings[right]! - 1e-9);
}

/** Draws whether a question with these choices is dropped. */
export function isTooEasyToGuess(
  choices: readonly string[], right: number, chance: Chance,
): boolean {
  return Object.values(GUESSES)
    .some(guess => isGuessed(guess, choices, right) && !chance.happens(KEPT));
}

/** The words of a choice, without numbers and lists of entries. */
export function shapeOf(choice: string): string {
  return choice.replace(/\[.*\]|\d+/g, '');
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, one) => total + one, 0);
}

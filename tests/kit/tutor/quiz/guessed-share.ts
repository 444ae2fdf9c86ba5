/** The share of questions that a guess wins. Among choices that it rates alike, it draws one. */
import type {GUESSES} from '../../../../harness/tutor/quiz/blind-guesses';
import type {Question} from '../../../../harness/tutor/quiz/question';

export function guessedShare(
  guess: (typeof GUESSES)[string], questions: readonly Question[],
): number {
  return questions.reduce((won, {choices, right}) => {
    const ratings = guess(choices.map(({text}) => text));
    const isBest = ratings.map(rating => rating > Math.max(...ratings) - 1e-9);
    return won + Number(isBest[right]) / isBest.filter(Boolean).length;
  }, 0) / questions.length;
}

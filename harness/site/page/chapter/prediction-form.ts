/**
 * Makes buttons of a prediction's choices, checks the answer, and explains a wrong one.
 *
 * Read next: ../../chapters/chapter-markup.ts, which has the elements.
 */
import {button} from '../elements';

/** @param onReveal is called once, when the answer comes into sight. */
export function startPrediction(prediction: HTMLElement, onReveal: () => void): void {
  const {answer} = prediction.dataset;
  const fold = prediction.querySelector('details')!;
  const buttonsByLetter = new Map<string, HTMLButtonElement>();
  let isRevealed = false;

  const reveal = (): void => {
    if (isRevealed) return;
    isRevealed = true;
    fold.open = true;
    // The outcome must be in sight while it plays.
    fold.querySelector('.reason')!.after(fold.querySelector('figure')!);
    for (const choice of buttonsByLetter.values()) choice.ariaDisabled = 'true';
    buttonsByLetter.get(answer!)!.classList.add('right');
    onReveal();
  };
  const choose = (letter: string): void => {
    if (isRevealed) return;
    const isRight = letter === answer;
    const result = prediction.querySelector('.result')!;
    result.textContent = isRight ? '✓ That is what happens.' : `✕ The answer is ${answer}.`;
    result.classList.add(isRight ? 'right' : 'wrong');
    prediction.classList.add('answered');
    if (!isRight) {
      buttonsByLetter.get(letter)!.classList.add('wrong');
      // The reader's own mistake is explained first.
      fold.querySelector('.reason')!.before(fold.querySelector(`[data-against="${letter}"]`)!);
    }
    reveal();
  };

  for (const item of prediction.querySelectorAll<HTMLElement>('[data-letter]')) {
    const letter = item.dataset['letter']!;
    const choice = button('', () => choose(letter));
    choice.append(...item.childNodes);
    item.append(choice);
    buttonsByLetter.set(letter, choice);
  }
  fold.querySelector('summary')!.addEventListener('click', event => {
    if (isRevealed) return;
    event.preventDefault();
    reveal();
  });
}

/**
 * Makes buttons of a prediction's choices, checks the answer, and explains a wrong one.
 *
 * Promises: an answer is still there when the reader comes back to the page in the same tab.
 * Read next: ../../chapters/chapter-markup.ts, which has the elements.
 */
import {button} from '../elements';
import {tryStorage} from '../versions/mirrored-storage';

/** This is called once, when the answer comes into sight. A remembered answer is not new. */
type RevealListener = (options: {readonly isNew: boolean}) => void;

export function startPrediction(prediction: HTMLElement, onReveal: RevealListener): void {
  const {answer, figure} = prediction.dataset;
  const key = `flotilla-prediction:${location.pathname}:${figure}`;
  const remembered = tryStorage(() => sessionStorage.getItem(key)) ?? '';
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
    onReveal({isNew: !buttonsByLetter.has(remembered)});
  };
  const choose = (letter: string): void => {
    if (isRevealed) return;
    tryStorage(() => sessionStorage.setItem(key, letter));
    showResult(prediction, letter);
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
  if (buttonsByLetter.has(remembered)) choose(remembered);
}

function showResult(prediction: HTMLElement, letter: string): void {
  const {answer} = prediction.dataset;
  const isRight = letter === answer;
  const find = (selector: string): Element => prediction.querySelector(selector)!;
  find('.result').textContent = isRight ? '✓ That is what happens.' : `✕ The answer is ${answer}.`;
  find('.result').classList.add(isRight ? 'right' : 'wrong');
  prediction.classList.add('answered');
  if (isRight) return;
  find(`[data-letter="${letter}"] button`).classList.add('wrong');
  // The reader's own mistake is explained first.
  find('.reason').before(find(`[data-against="${letter}"]`));
}

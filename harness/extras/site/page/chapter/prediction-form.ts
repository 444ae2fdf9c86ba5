/**
 * Makes buttons of a prediction's choices, checks the answer, and explains a wrong one.
 *
 * Promises: a choice is still there on the next visit, unless the reader clears it. It is found by
 * its words, because a course may put the choices in another order.
 * Read next: ../../chapters/chapter-markup.ts, which has the elements.
 */
import {button, makeTag} from '../../../../tutor/player/page/elements';
import type {StoredPredictions} from '../stored-predictions';

/** This is called once, when the answer comes into sight. A remembered answer is not new. */
type RevealListener = (options: {readonly isNew: boolean}) => void;

export function startPrediction(
  prediction: HTMLElement, stored: StoredPredictions, onReveal: RevealListener,
): void {
  const {answer, id = ''} = prediction.dataset;
  const items = [...prediction.querySelectorAll<HTMLElement>('[data-letter]')];
  const wordsByLetter = new Map(items.map(item => [item.dataset['letter']!, readWords(item)]));
  const remembered = findLetter(wordsByLetter, stored.choicesById[id]);
  const fold = prediction.querySelector('details')!;
  const buttonsByLetter = new Map<string, HTMLButtonElement>();
  let isRevealed = false;

  const reveal = (): void => {
    if (isRevealed) return;
    isRevealed = true;
    fold.open = true;
    // The reader is looking at the choices, so the outcome comes before its explanation.
    fold.querySelector('summary')!.after(fold.querySelector('figure')!);
    prediction.classList.add('revealed');
    for (const choice of buttonsByLetter.values()) choice.ariaDisabled = 'true';
    buttonsByLetter.get(answer!)!.classList.add('right');
    onReveal({isNew: !buttonsByLetter.has(remembered)});
  };
  const choose = (letter: string): void => {
    if (isRevealed) return;
    if (letter !== remembered) stored.choose(id, wordsByLetter.get(letter)!);
    showResult(prediction, letter);
    fold.append(drawRetry(prediction, () => stored.forget(id)));
    reveal();
  };

  for (const item of items) {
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

function readWords(item: HTMLElement): string {
  return item.querySelector('span')!.textContent.replace(/\s+/g, ' ');
}

/** A stored choice may also be a bare letter. Gives '' if the prediction has no such choice. */
function findLetter(
  wordsByLetter: ReadonlyMap<string, string>, choice: string | undefined,
): string {
  const choices = [...wordsByLetter];
  const found = choices.find(([, words]) => words === choice) ??
    choices.find(([letter]) => letter === choice);
  return found?.[0] ?? '';
}

function drawRetry(prediction: HTMLElement, forget: () => void): HTMLElement {
  const retry = (): void => {
    forget();
    // The reader's place is below the choices, where the text would give the answer away.
    history.replaceState(null, '', `#${prediction.id}`);
    history.scrollRestoration = 'manual';
    location.reload();
  };
  return makeTag('p', {className: 'retry'}, button('Clear my choice', retry, 'link'));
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

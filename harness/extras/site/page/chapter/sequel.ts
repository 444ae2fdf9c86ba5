/**
 * Holds back the text and figures after an open prediction, because they may give its answer away.
 *
 * Promises: they keep their room, so nothing moves when they appear. They appear for a reader who
 * skips, scrolls past the choices, finds a word in them, follows a link past them, or prints.
 * Read next: ../../chapters/chapter-markup.ts, which has the elements; ../../chapters/chapter.css.
 */
import {button, makeTag} from '../../../../tutor/player/page/elements';

/** Returns the function that shows the sequel. */
export function holdSequel(prediction: HTMLElement): () => void {
  const sequel = prediction.nextElementSibling as HTMLElement;
  const choices = prediction.querySelector('.choices')!;
  const holding = new AbortController();
  const {signal} = holding;
  const skip = (): void => {
    release();
    sequel.tabIndex = -1;
    sequel.focus({preventScroll: true});
  };
  const offer = makeTag('p', {className: 'skip'},
    'The text goes on when you choose. ', button('Skip this question', skip, 'link'));
  const release = (): void => {
    holding.abort();
    offer.classList.add('used');
    sequel.hidden = false;
    sequel.classList.remove('held');
  };
  const releaseIfScrolledPast = (): void => {
    if (choices.getBoundingClientRect().bottom < 0) release();
  };
  const releaseIfLinkedPast = (): void => {
    const target = document.getElementById(location.hash.slice(1));
    if (target === null) return;
    if (prediction.compareDocumentPosition(target) & Node.DOCUMENT_POSITION_FOLLOWING) release();
  };

  prediction.append(offer);
  sequel.style.containIntrinsicHeight = `${sequel.getBoundingClientRect().height}px`;
  sequel.classList.add('held');
  // Any other browser could not find hidden words, so there the style only blurs them.
  if ('onbeforematch' in document.body) sequel.setAttribute('hidden', 'until-found');
  sequel.addEventListener('beforematch', release, {signal});
  sequel.addEventListener('focusin', release, {signal});
  addEventListener('scroll', releaseIfScrolledPast, {signal});
  addEventListener('hashchange', releaseIfLinkedPast, {signal});
  releaseIfLinkedPast();
  releaseIfScrolledPast();
  return release;
}

/**
 * The search's script: it lists the hits while a visitor types, and moves among them by key.
 *
 * Read next: opener.ts, which has opened the dialog; ../../search/passage-index.ts.
 */
import {isForInputMethod} from '../../../../feedback/picture/input-method';
import {byId, makeTag} from '../../../../tutor/player/page/elements';
import type {Child} from '../../../../tutor/player/page/elements';
import type {TextPiece} from '../../search/excerpt';
import {PassageIndex} from '../../search/passage-index';
import type {Findings, Hit} from '../../search/passage-index';
import {siteTop} from '../hosting/site-scripts';
import {loadedPiece} from '../pieces';

const INVITATION = 'Search the book, the lectures and the labs. The key / opens this search.';
const ADVICE = 'Check the spelling, or try another word, such as “leader” or “commit”.';
const IN_FOLD = 'The words are in a prediction or a folded text there.';

const index = new PassageIndex(loadedPiece('passages'));
const dialog = byId<HTMLDialogElement>('search');
const field = byId<HTMLInputElement>('search-words');
const list = byId('search-hits');

function showFindings(): void {
  const findings = index.search(field.value);
  const isEmpty = field.value.trim() === '';
  byId('search-status').textContent = isEmpty ? INVITATION : summarise(findings);
  list.replaceChildren(...findings.hits.map(drawHit));
  list.scrollTop = 0;
}

function summarise({hits, missingWords, substitutions}: Findings): string {
  if (hits.length === 0) return `Nothing on this site matches “${field.value.trim()}”. ${ADVICE}`;
  const sentences: string[] = [];
  if (missingWords.length > 0) sentences.push(`No page has ${quoteWords(missingWords)}.`);
  const uses = substitutions.map(({typed, used}) => `${quoteWords(used)} for “${typed}”`);
  if (uses.length > 0) sentences.push(`Using ${uses.join(', and ')}.`);
  sentences.push(hits.length === 1 ? '1 result.' : `${hits.length} results, the best first.`);
  return sentences.join(' ');
}

function quoteWords(words: readonly string[]): string {
  return words.map(word => `“${word}”`).join(' or ');
}

function drawHit({address, place, title, excerpt, isInFold}: Hit): HTMLElement {
  const link = makeTag('a', {href: new URL(address, siteTop()).href},
    makeTag('small', {}, place),
    makeTag('strong', {}, ...title.map(drawPiece)),
    isInFold ? makeTag('em', {}, IN_FOLD) : makeTag('span', {}, ...excerpt.map(drawPiece)));
  // A hit on the open page loads no new page.
  link.onclick = ({ctrlKey, metaKey, shiftKey}) => {
    if (!ctrlKey && !metaKey && !shiftKey) dialog.close();
  };
  return makeTag('li', {}, link);
}

function drawPiece({text, isMarked}: TextPiece): Child {
  return isMarked ? makeTag('mark', {}, text) : text;
}

function onKeyDown(event: KeyboardEvent): void {
  if (isForInputMethod(event)) return;
  const stops = [field, ...list.querySelectorAll('a')];
  const position = stops.findIndex(stop => stop === event.target);
  if (event.key === 'ArrowDown') stops[position + 1]?.focus();
  else if (event.key === 'ArrowUp') stops[position - 1]?.focus();
  else if (event.key === 'Enter' && event.target === field) stops[1]?.click();
  else return;
  event.preventDefault();
}

field.oninput = showFindings;
dialog.addEventListener('keydown', onKeyDown);
showFindings();

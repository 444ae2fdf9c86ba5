/**
 * The parts that all cards share.
 *
 * Read next: failure-card.ts; status-cards.ts; card-pane.ts, which shows a card.
 */
import {button, makeTag, paragraph} from '../../../../tutor/player/page/elements';
import type {Child} from '../../../../tutor/player/page/elements';
import {quoteLines} from '../../../../feedback/failure/code-quote';
import type {CodeQuote} from '../../../../feedback/failure/code-quote';
import {legibleText} from '../../../../feedback/report/markup';
import type {CodePlace} from '../../../../feedback/failure/failure-card';
import type {SiteUnit} from '../../site-data';
import type {Actions} from '../linked-text';
import {prose, untranslated} from './prose';

const QUOTE_WIDTH = 120;

export interface Card {
  /** The card's tab gets this label. */
  readonly label: string;
  readonly tone: 'failed' | 'passed' | 'open';
  readonly heading: readonly Child[];
  readonly body: readonly Child[];
  readonly buttons: readonly HTMLElement[];
  /** These follow the buttons, and may need scrolling. */
  readonly details?: readonly Child[];
  /** These appear beside the card, or below it if it has a picture. */
  readonly evidence?: readonly Child[];
}

export interface CardActions extends Actions {
  readonly unit: SiteUnit;
  readonly progress: {readonly units: readonly SiteUnit[]};
  readonly work: {isAsGiven(name: string): boolean};
}

export function placeButton(
  {name, file, line}: CodePlace, actions: Pick<CardActions, 'goTo'>, look: 'primary' | 'link',
): HTMLElement {
  const made = button(look === 'primary' ? 'Go to ' : '', () => actions.goTo(file, line), look);
  made.append(untranslated(name));
  made.title = `${file}:${line}`;
  return made;
}

/** A function gets its file too if another one of `rivals` has the same name. */
export function placeLinks(
  places: readonly CodePlace[], actions: Pick<CardActions, 'goTo'>, rivals = places,
): readonly Child[] {
  const links: Child[] = [];
  for (const place of places) {
    const isAmbiguous = rivals.some(rival => rival !== place && rival.name === place.name);
    const name = isAmbiguous ? `${place.name} (${place.file.split('/').at(-1)})` : place.name;
    if (links.length > 0) links.push(', ');
    links.push(placeButton({...place, name}, actions, 'link'));
  }
  return links;
}

export function labLink({address, name}: SiteUnit): HTMLElement {
  return makeTag('a', {href: `#${address}`, className: 'button primary'}, `Go to ${name}`);
}

/** Shows a quote below its file's name. No quote gives no element. */
export function quotedCode(quote: CodeQuote | undefined): readonly HTMLElement[] {
  if (quote === undefined) return [];
  const rows = quoteLines(quote, {width: QUOTE_WIDTH, plain: false})
    .map(row => makeTag(row.startsWith('>') ? 'mark' : 'span', {}, legibleText(`${row}\n`)));
  const file = makeTag('span', {className: 'quiet'}, legibleText(`${quote.file}\n`));
  return [makeTag('pre', {className: 'quote', translate: false}, file, ...rows)];
}

/** Returns no paragraph if there is no text. */
export function labelledText(label: string, text: string | undefined): readonly HTMLElement[] {
  if (!text) return [];
  const made = paragraph(makeTag('b', {}, `${label}. `), ...prose(text));
  made.className = label.toLowerCase();
  return [made];
}

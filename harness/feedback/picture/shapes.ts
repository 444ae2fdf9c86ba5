/**
 * SVG elements and measures of text, which all views share.
 *
 * Promises: attributes and children are escaped, so text that a student's code wrote stays text.
 * Read next: report/markup.ts; view-style.ts, which has the classes.
 */
import {constant, html} from '../report/markup';
import type {Content, Markup} from '../report/markup';

/** A view is drawn for a size in pixels, so its text is equally large in every panel. */
export interface Size {
  readonly width: number;
  readonly height: number;
}

export interface Point {
  readonly x: number;
  readonly y: number;
}

type Attributes = Readonly<Record<string, string | number | undefined>>;

/** The width of an average character of the widest font, in em. */
const CHARACTER_EM = 0.61;
const SIZE_MIN = 9;
const TERM_COLOURS = 8;

export function element(name: string, attributes: object, ...children: Content[]): Markup {
  const written = Object.entries(attributes as Attributes).map(([key, value]) =>
    value === undefined ? ''
      : typeof value === 'number' ? constant(` ${key}="${tenths(value)}"`)
        : html` ${constant(key)}="${value}"`);
  return children.length === 0 ? html`<${constant(name)}${written}/>`
    : html`<${constant(name)}${written}>${children}</${constant(name)}>`;
}

/** @param label says in words what the view shows, for a screen reader. */
export function viewSvg(
  view: Size & {readonly isTouchable?: boolean}, label: string, ...children: Content[]
): Markup {
  const {width, height, isTouchable} = view;
  return element('svg', {
    viewBox: `0 0 ${tenths(width)} ${tenths(height)}`, width, height,
    role: isTouchable ? 'group' : 'img', 'aria-label': label === '' ? 'Nothing yet.' : label,
  }, children);
}

/** Draws one line of text whose middle is at `y`. To fit a `width` it shrinks, and then is cut. */
export function textLine(
  text: string,
  {x, y, size: wanted = 12, width = Infinity, look}: Point & {
    readonly size?: number; readonly width?: number; readonly look?: string;
  },
): Content {
  if (text === '') return '';
  const size = Math.min(wanted, Math.max(SIZE_MIN, width / textWidth(text, 1.01)));
  const fitted = fittedText(text, width, size);
  return fitted === '' ? ''
    : element('text', {x, y: y + size * 0.35, 'font-size': size, class: look}, fitted);
}

/** Wraps a text into as many lines as the height allows. Their middle is at `y`. */
export function textBlock(
  text: string, place: Point & Size & {readonly size: number; readonly look: string},
): Content {
  const {y, width, height, size} = place;
  const linesMax = Math.max(1, Math.floor(height / size));
  const lines: string[] = [];
  for (const word of text.split(' ')) {
    const longer = `${lines.at(-1)} ${word}`;
    const isFull = textWidth(longer, size) > width && lines.length < linesMax;
    if (lines.length === 0 || isFull) lines.push(word);
    else lines[lines.length - 1] = longer;
  }
  if (size > SIZE_MIN && textWidth(lines.at(-1)!, size) > width) {
    return textBlock(text, {...place, size: Math.max(SIZE_MIN, size - 1)});
  }
  return lines.map((line, n) =>
    textLine(line, {...place, y: y + 1.1 * size * (n - (lines.length - 1) / 2)}));
}

export function tooltip(text: string): Markup {
  return element('title', {}, text);
}

export function textWidth(text: string, size: number): number {
  return text.length * size * CHARACTER_EM;
}

export function fittedText(text: string, width: number, size: number): string {
  const room = Math.floor(width / (size * CHARACTER_EM));
  if (text.length <= room) return text;
  return room < 3 ? '' : `${text.slice(0, room - 1)}…`;
}

/** The class with the colours of a term. The number of the term is always written, too. */
export function termColour(term: number | undefined): string {
  return term === undefined || term < 1 ? 'no-term' : `term-${Math.floor(term) % TERM_COLOURS}`;
}

export function classNames(...names: readonly (string | false | undefined)[]): string {
  return names.filter(Boolean).join(' ');
}

/** '1,940 ms'. */
export function timeText(atMs: number): string {
  return `${groupedNumber(Math.floor(atMs))} ms`;
}

export function groupedNumber(count: number): string {
  return String(count).replace(/\B(?=(\d{3})+$)/g, ',');
}

export function clamp(value: number, min: number, max: number): number {
  return Math.max(min, Math.min(max, value));
}

export function tenths(value: number): number {
  return Math.round(value * 10) / 10;
}

/**
 * Shapes for the drawings that show a structure. They take the colours of the kit's views.
 *
 * Read next: figure.ts; pages/introduction.ts, which uses them all.
 */
import {element, tenths, termColour, textLine} from '../../feedback/picture/shapes';
import type {Point, Size} from '../../feedback/picture/shapes';
import {html} from '../../feedback/report/markup';
import type {Markup} from '../../feedback/report/markup';

const LINE_PX = 17;

export const SKETCH_STYLE = `
.sketch-box > rect { fill: var(--fill); stroke: var(--edge); stroke-width: 1.5; }
.sketch-frame { fill: none; stroke: var(--soft); stroke-dasharray: 3 4; }
.sketch-line { fill: none; stroke: var(--soft); stroke-width: 1.6; }
.sketch-tip { fill: var(--soft); }
`;

/** @param look such as 'soft', 'strong', 'note' or 'was' (red), and 'middle' to centre the text. */
export function label(text: string, {x, y}: Point, look = 'middle'): Markup {
  const lines = text.split('\n');
  const top = y - LINE_PX * (lines.length - 1) / 2;
  return html`${lines.map((line, n) => textLine(line, {x, y: top + n * LINE_PX, size: 14, look}))}`;
}

/** @param term chooses a colour. Without one the box is grey. */
export function box(text: string, place: Point & Size, term?: number): Markup {
  const centre = {x: place.x + place.width / 2, y: place.y + place.height / 2};
  return element('g', {class: `sketch-box ${termColour(term)}`},
    element('rect', {...place, rx: 8}), label(text, centre));
}

/** A frame groups shapes under a title. */
export function frame(title: string, place: Point & Size): Markup {
  const heading = label(title, {x: place.x + 10, y: place.y + 15}, 'strong');
  return html`${element('rect', {...place, rx: 12, class: 'sketch-frame'})}${heading}`;
}

export function line(...points: readonly (readonly [x: number, y: number])[]): Markup {
  return element('polyline', {class: 'sketch-line', points: points.join(' ')});
}

/** The arrow goes through the points, and has its tip at the last one. */
export function arrow(...points: readonly (readonly [x: number, y: number])[]): Markup {
  const [[fromX, fromY], [x, y]] = points.slice(-2) as [[number, number], [number, number]];
  const degrees = tenths(Math.atan2(y - fromY, x - fromX) * 180 / Math.PI);
  const transform = `translate(${x} ${y}) rotate(${degrees})`;
  const tip = element('path', {class: 'sketch-tip', d: 'M1 0l-9 -4.5v9z', transform});
  return html`${line(...points)}${tip}`;
}

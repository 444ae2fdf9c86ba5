/**
 * Draws the client of a run in which writes go straight to a leader, in a corner of the ring.
 *
 * Read next: ring.ts.
 */
import type {Content} from '../report/markup';
import {classNames, element, textLine, tooltip} from './shapes';
import type {Point} from './shapes';
import {drawArrowLine} from './steps';

const BOX = {x: 2, y: 4, width: 54, height: 28};

/** The client's latest write is with this server, or the server has just confirmed it. */
export interface Errand {
  readonly server: string;
  readonly text: string;
  readonly isConfirmed: boolean;
}

/** @param seat the place of the errand's server. */
export function drawClient(
  errand: Errand | undefined, seat: (Point & {readonly radius: number}) | undefined,
): Content {
  const centre = {x: BOX.x + BOX.width / 2, y: BOX.y + BOX.height / 2};
  const box = [
    element('rect', {...BOX, rx: 7}),
    textLine('client', {...centre, size: 13, look: 'name middle'}),
  ];
  if (errand === undefined || seat === undefined) return element('g', {class: 'client'}, box);
  const {server, text, isConfirmed} = errand;
  const start = {x: BOX.x + BOX.width, y: BOX.y + BOX.height + 2};
  const length = Math.hypot(seat.x - start.x, seat.y - start.y);
  const share = Math.max(0.1, 1 - (seat.radius + 9) / length);
  const end = {x: start.x + share * (seat.x - start.x), y: start.y + share * (seat.y - start.y)};
  const story =
    isConfirmed ? `${server} confirms ${text}` : `The client sends ${text} to ${server}`;
  return element('g', {class: classNames('client', isConfirmed && 'confirmed')},
    tooltip(story),
    box,
    isConfirmed ? drawArrowLine(end, start, 'request') : drawArrowLine(start, end, 'request'),
    textLine(isConfirmed ? `✓ ${text}` : text, {
      x: BOX.x + BOX.width + 6, y: centre.y, size: 14, width: 66, look: 'strong errand',
    }));
}

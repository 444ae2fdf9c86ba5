/**
 * Draws a partition as a wall between the rows of the grid.
 *
 * Promises: no link across the wall works, in either direction.
 * Does not: show a partition whose sides are not neighbouring rows. The ring shows every cut link.
 * Read next: grid.ts.
 */
import type {Content} from '../report/markup';
import {cutLinksAt} from './frame';
import {element, textLine} from './shapes';
import type {Cursor, Timeline} from './timeline';

export const WALL_HEIGHT = 24;

/** Returns the number of servers above the wall, or undefined if there is no wall. */
export function findPartitionWall(timeline: Timeline, cursor: Cursor): number | undefined {
  const servers = timeline.boxes.filter(box => !box.isClient).map(box => box.name);
  const cuts = new Set(cutLinksAt(timeline, cursor).map(link => link.join()));
  const areApart = (one: string, other: string): boolean =>
    cuts.has(`${one},${other}`) && cuts.has(`${other},${one}`);
  for (let count = 1; count < servers.length; count++) {
    const above = servers.slice(0, count);
    const below = servers.slice(count);
    if (above.every(one => below.every(other => areApart(one, other)))) return count;
  }
  return undefined;
}

export function drawPartitionWall(y: number, width: number): Content {
  const height = WALL_HEIGHT - 6;
  return element('g', {class: 'wall'},
    element('rect', {x: 1, y: y - 1, width: width - 2, height}),
    textLine('✕  partition: no message gets across  ✕', {
      x: width / 2, y: y - 1 + height / 2, width, look: 'strong middle',
    }));
}

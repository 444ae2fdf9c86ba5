/**
 * Takes the place of the grid in a protocol without logs: a row per server, a cell per field.
 *
 * The cells are those of the protocol's table of servers. A cell that has just changed is marked.
 * Read next: grid.ts; scenario/row-sampler.ts.
 */
import type {Content, Markup} from '../report/markup';
import {stateAt, stateBefore} from './frame';
import {drawBadge, drawClaim} from './grid';
import {
  clamp, classNames, element, textBlock, textLine, textWidth, tooltip, viewSvg,
} from './shapes';
import type {Point, Size} from './shapes';
import type {BoxState, Cursor, Timeline} from './timeline';

const LABEL_WIDTH = 116;
/** A narrower table leaves the roles to the ring. */
const NARROW_WIDTH = 480;
const NAME_WIDTH = 40;
const EMPTY: readonly string[] = ['', '-'];

export function drawStateTable(timeline: Timeline, cursor: Cursor, size: Size): Markup {
  const boxes = timeline.boxes.filter(({states}) =>
    states.some(({cells, look}) => cells !== undefined || look === 'played'));
  const rows = (boxes.length > 0 ? boxes : timeline.boxes).map(box => ({
    name: box.name, state: stateAt(box, cursor.event), before: stateBefore(box, cursor),
  }));
  const rowHeight = Math.min(62, (size.height - 6) / Math.max(1, rows.length));
  const height = rowHeight - clamp(rowHeight * 0.16, 3, 10);
  const left = size.width < NARROW_WIDTH ? NAME_WIDTH : LABEL_WIDTH;
  const said = rows.map(({name, state: {role, cells = {}}}) =>
    [name, role, ...Object.entries(cells).flat()].join(' '));
  return viewSvg(size, said.join('; '), rows.map(({name, state, before}, n) => {
    const y = 6 + n * rowHeight;
    const columns = Object.keys(state.cells ?? {}).length;
    const cellWidth = Math.min(260, (size.width - left) / columns);
    return element('g', {id: `row-${name}`, class: classNames('log', state.look)},
      textLine(name, {x: 2, y: y + height / 2, size: clamp(height * 0.5, 12, 17), look: 'name'}),
      textBlock(state.role === 'up' ? '' : state.role, {
        x: NAME_WIDTH, y: y + height / 2, width: left - NAME_WIDTH, height, size: 12, look: 'soft',
      }),
      state.look === 'played' ? drawClaim(state, {...size, x: left, y, height}) : '',
      Object.entries(state.cells ?? {}).map((cell, column) => drawField(cell, before, {
        x: left + column * cellWidth, y, width: cellWidth - 6, height,
      })));
  }));
}

function drawField(
  [name, value]: readonly [string, string], before: BoxState, place: Point & Size,
): Content {
  const {x, y, width, height} = place;
  const earlier = before.cells?.[name];
  const isNew = earlier !== undefined && earlier !== value;
  const isTall = height >= 32;
  const nameWidth = isTall ? 0 : Math.min(width / 2, textWidth(name, 10.5) + 8);
  const hasRoom = isTall && textWidth(`${name}, was ${earlier}`, 10) < width - 8;
  const was = isNew && hasRoom && !EMPTY.includes(earlier) ? ` (was ${earlier})` : '';
  return element('g', {
    class: classNames('field', EMPTY.includes(value) ? 'unset' : 'term-1', isNew && 'changed'),
  }, tooltip(`${name}: ${value}${isNew ? `, was ${earlier}` : ''}`),
  element('rect', {...place, rx: 6}),
  textLine(`${name}${was}`, {
    x: x + 6, y: y + (isTall ? 9.5 : height / 2), size: 10.5, width: isTall ? width - 8 : nameWidth,
    look: 'term',
  }),
  textBlock(value, {
    x: x + (width + nameWidth) / 2, y: y + height / 2 + (isTall ? 6 : 0),
    size: clamp(Math.min(height * 0.42, (width - nameWidth) / textWidth(value, 1.1)), 10.5, 17),
    width: width - nameWidth - 4, height: isTall ? height - 14 : height, look: 'middle',
  }),
  isNew ? drawBadge('↺', place) : '');
}

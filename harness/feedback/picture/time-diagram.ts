/**
 * A time diagram for the book: the lanes of steps.ts, with the words written on the arrows.
 *
 * Promises: it shows nothing that happens after the cursor. If the rows do not fit, it shows the
 * latest ones, and says so.
 * Read next: harness/tools/figures/diagram-rows.ts, which chooses the rows.
 */
import type {Content, Markup} from '../report/markup';
import {clamp, element, tenths, termColour, textLine, textWidth, viewSvg} from './shapes';
import type {Point, Size} from './shapes';
import {drawArrowLine} from './steps';
import type {Cursor} from './timeline';

const HEADER_HEIGHT = 34;
const ROW_HEIGHT = {min: 17, max: 23};
/** A slow message goes straight for this share of its way, and then slants down to its arrival. */
const STRAIGHT_SHARE = 0.7;

export interface TimeDiagram {
  readonly parties: readonly {readonly name: string; readonly role: string}[];
  readonly rows: readonly DiagramRow[];
}

export interface DiagramRow {
  readonly event: number;
  /** A slow message has two rows: 'sent' and 'arrival'. The last three kinds have no arrow. */
  readonly kind: 'message' | 'lost' | 'sent' | 'arrival' | 'state' | 'result' | 'fault';
  /** These are positions among the parties. They are equal in a row without an arrow. */
  readonly from: number;
  readonly to: number;
  readonly text: string;
  /** The row has the colour of this term. */
  readonly colour?: number | undefined;
  /** Both rows of a slow message have the same number here. */
  readonly flight?: number;
}

interface Layout {
  readonly rows: readonly DiagramRow[];
  readonly width: number;
  readonly fontSize: number;
  readonly laneX: (party: number) => number;
  readonly rowY: (row: DiagramRow) => number;
}

export function diagramUpTo({parties, rows}: TimeDiagram, {event}: Cursor): TimeDiagram {
  return {parties, rows: rows.filter(row => row.event <= event)};
}

export function diagramHeights({rows}: TimeDiagram): {readonly min: number; readonly max: number} {
  return {
    min: HEADER_HEIGHT + ROW_HEIGHT.min * rows.length,
    max: HEADER_HEIGHT + ROW_HEIGHT.max * rows.length,
  };
}

export function drawTimeDiagram(diagram: TimeDiagram, cursor: Cursor, size: Size): Markup {
  const {parties, rows} = diagramUpTo(diagram, cursor);
  const {width, height} = size;
  const room = height - HEADER_HEIGHT;
  const rowHeight = clamp(room / diagram.rows.length, ROW_HEIGHT.min, ROW_HEIGHT.max);
  const excess = Math.max(0, rows.length - Math.round(room / rowHeight));
  // The notice of hidden rows takes a row too.
  const shown = excess === 0 ? rows : rows.slice(excess + 1);
  const layout: Layout = {
    rows,
    width,
    fontSize: width > 500 && rowHeight >= 19 ? 13 : 11.5,
    laneX: party => (party + 0.5) * width / parties.length,
    rowY: row => HEADER_HEIGHT + (Math.max(0, rows.indexOf(row) - excess) + 0.5) * rowHeight,
  };
  const lanes = parties.map(({name, role}, party) => {
    const x = layout.laneX(party);
    return [
      textLine(name, {x, y: 9, size: 14, look: 'name middle'}),
      textLine(role, {x, y: 23, size: 11, look: 'soft middle'}),
      element('path', {class: 'band', d: `M${tenths(x)} ${HEADER_HEIGHT - 2}V${tenths(height)}`}),
    ];
  });
  const notice = textLine(excess === 0 ? '' : '⋯ earlier messages ⋯', {
    x: width / 2, y: HEADER_HEIGHT + rowHeight / 2, look: 'soft middle on-lane',
  });
  return viewSvg(size, rows.map(row => describeRow(row, diagram)).join('; '), lanes,
    shown.map(row => drawMessage(row, layout)), notice, shown.map(row => drawWords(row, layout)));
}

function describeRow({kind, from, to, text}: DiagramRow, {parties}: TimeDiagram): string {
  const {name} = parties[from]!;
  if (from === to) return `${name} ${text}`;
  return `${name} to ${parties[to]!.name}: ${text}${kind === 'message' ? '' : ` (${kind})`}`;
}

/** Finds the other row of a slow message. */
function findTwin(row: DiagramRow, rows: readonly DiagramRow[]): DiagramRow | undefined {
  return rows.find(other => other !== row && other.flight === row.flight);
}

function describeFate(row: DiagramRow, rows: readonly DiagramRow[]): string {
  if (row.kind === 'lost') return ' (lost)';
  return row.kind === 'sent' && findTwin(row, rows) === undefined ? ' (under way)' : '';
}

function drawMessage(row: DiagramRow, {rows, laneX, rowY}: Layout): Content {
  const {kind, from, to} = row;
  if (from === to) return '';
  const pointAt = (share: number, pointRow: DiagramRow): Point =>
    ({x: laneX(from) + share * (laneX(to) - laneX(from)), y: rowY(pointRow) + 6});
  const look = `arrow worded ${termColour(row.colour)}`;
  const start = pointAt(0, row);
  if (kind === 'message') {
    return element('g', {class: look}, drawArrowLine(start, pointAt(1, row), 'arrived'));
  }
  const twin = findTwin(row, rows);
  if (kind === 'arrival') {
    const bend = pointAt(STRAIGHT_SHARE, twin!);
    return element('g', {class: look}, drawArrowLine(bend, pointAt(1, row), 'arrived'));
  }
  if (twin !== undefined) {
    const {x, y} = pointAt(STRAIGHT_SHARE, row);
    return element('line', {class: look, x1: start.x, y1: y, x2: x, y2: y});
  }
  const fate = kind === 'lost' ? 'lost' : 'open';
  return element('g', {class: `${look} ${fate}`}, drawArrowLine(start, pointAt(0.88, row), fate));
}

function drawWords(row: DiagramRow, layout: Layout): Content {
  const {rows, width, fontSize: size, laneX, rowY} = layout;
  const {kind, from, to} = row;
  if (kind === 'arrival') return '';
  const text = row.text + describeFate(row, rows);
  const reach = textWidth(text, size) / 2 + 5;
  const share = kind === 'message' ? 0.5 : 0.4;
  const x = clamp(laneX(from) + share * (laneX(to) - laneX(from)), reach, width - reach);
  const y = rowY(row);
  if (from !== to) return textLine(text, {x, y: y - 3, size, look: 'middle on-lane'});
  const height = size + 3.5;
  return element('g', {class: `lane-mark lane-${kind} ${termColour(row.colour)}`},
    element('rect', {x: x - reach, y: y - height / 2, width: 2 * reach, height, rx: 7}),
    textLine(text, {x, y, size, look: 'middle'}));
}

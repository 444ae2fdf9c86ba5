/**
 * The grid of the paper: a row per server, a column per index, a colour per term.
 *
 * Paper: Figures 6, 7 and 8. An entry has a solid frame if its server knows that it is committed.
 * Promises: of long logs it shows the ends, what has just changed, and what the failure names.
 * Read next: grid-columns.ts; state-table.ts, which takes its place in protocols without logs.
 */
import type {Content, Markup} from '../report/markup';
import {CONFIRMED_ROW, confirmedRow, lostEntries} from './confirmed-row';
import {entriesByIndex, stateAt, stateBefore} from './frame';
import {chooseColumns, isReplaced} from './grid-columns';
import type {GridRow} from './grid-columns';
import {WALL_HEIGHT, drawPartitionWall} from './partition-wall';
import {
  clamp, classNames, element, tenths, termColour, textBlock, textLine, textWidth, tooltip, viewSvg,
} from './shapes';
import type {Point, Size} from './shapes';
import type {BoxState, Cursor, DrawnEntry, Timeline} from './timeline';

const HEADER_HEIGHT = 20;
const ROW_HEIGHT_MAX = 62;
const CELL_WIDTH = {min: 27, max: 104};
const TALL_CELL_HEIGHT = 25;
const BADGE = {r: 7, inset: 3, drop: 2, size: 11};
const SMALL_BADGE = {r: 5, inset: 0, drop: -1, size: 9};
const FIELD_SIZE = 11;
const NOTES_WIDTH = 225;
const NARROW_WIDTH = 560;
const VOTERS_HEADING = 'its voters';

export interface GridExtras {
  /** A last row shows these entries, which a leader has committed. */
  readonly confirmed?: readonly DrawnEntry[] | undefined;
  /** Cells are at least this wide, if their entries have commands. */
  readonly commandWidth?: number;
  /** Short logs get empty columns up to this number. */
  readonly columnsMin?: number | undefined;
  /** A partition separates so many rows from the others. */
  readonly rowsAboveWall?: number | undefined;
  /** A column at the right has these notes, by server. */
  readonly notes?: Readonly<Record<string, string>> | undefined;
}

export interface GridOptions extends Size, GridExtras {
  /** Says whether the failure speaks of an entry. */
  readonly isBlamed?: (entry: DrawnEntry) => boolean;
}

interface Layout {
  readonly columns: readonly number[];
  readonly left: number;
  readonly cellWidth: number;
  readonly rowHeight: number;
  readonly cellHeight: number;
  readonly width: number;
  readonly fields: readonly (readonly [name: string, x: number])[];
  /** In lab 13, a column between the labels and the logs has each server's voters. */
  readonly votersColumn: {readonly x: number; readonly width: number} | undefined;
  readonly isBlamed: (entry: DrawnEntry) => boolean;
}

export function drawGrid(timeline: Timeline, cursor: Cursor, size: Size & GridExtras): Markup {
  const blamed = timeline.operations.filter(({isBlamed}) => isBlamed);
  const commands = new Set(blamed.flatMap(({command}) => command?.id ?? []));
  const logs = gridRowsAt(timeline, cursor);
  const rows = size.confirmed === undefined ? logs : [...logs, confirmedRow(size.confirmed)];
  const disputed = disputedIndexes(rows);
  const lost = lostEntries(size.confirmed ?? [], logs);
  return drawGridRows(rows, {
    ...size,
    isBlamed: entry => commands.has(entry.command?.id ?? -1) || disputed.has(entry.index) ||
      lost.includes(entry) || blamed.some(({index, term}) =>
      index === entry.index && term === entry.term),
  });
}

/** Indexes at which two servers have committed different entries. */
function disputedIndexes(rows: readonly GridRow[]): ReadonlySet<number> {
  const firstByIndex = new Map<number, DrawnEntry>();
  const disputed = new Set<number>();
  for (const {log, state} of rows) {
    for (const entry of log.values()) {
      if (entry.index > state.commitIndex) continue;
      const first = firstByIndex.get(entry.index) ?? entry;
      firstByIndex.set(entry.index, first);
      // A trace that has lost its beginning knows no text of old entries.
      const isOtherText = first.text !== entry.text && first.text !== '' && entry.text !== '';
      if (first.term !== entry.term || isOtherText) disputed.add(entry.index);
    }
  }
  return disputed;
}

function gridRowsAt(timeline: Timeline, cursor: Cursor): readonly GridRow[] {
  return timeline.boxes.filter(({isClient}) => !isClient).map(box => {
    const [state, before] = [stateAt(box, cursor.event), stateBefore(box, cursor)];
    // A log that a server reads from its disk is no news.
    const isNews = !['absent', 'down', 'played'].includes(before.look) && state.look !== 'played';
    const earlier = isNews ? before : state;
    return {
      name: box.name, state, log: entriesByIndex(timeline, state),
      before: {log: entriesByIndex(timeline, earlier), commitIndex: earlier.commitIndex},
    };
  });
}

export function drawGridRows(rows: readonly GridRow[], options: GridOptions): Markup {
  const {notes, rowsAboveWall = Infinity} = options;
  const hasWall = rowsAboveWall < rows.length;
  const height = options.height - (hasWall ? WALL_HEIGHT : 0);
  const width = options.width - (notes === undefined ? 0 : NOTES_WIDTH);
  const layout = layOutGrid(rows, {...options, width, height});
  const {columns, left, cellWidth, rowHeight, fields, votersColumn} = layout;
  const leader = rows.filter(({state}) => state.progress !== undefined)
    .sort((a, b) => (b.state.term ?? 0) - (a.state.term ?? 0))[0];
  const isDense = textWidth(String(columns.at(-1)), 12) + 4 > cellWidth;
  const rowTop = (n: number): number =>
    HEADER_HEIGHT + n * rowHeight + (n >= rowsAboveWall ? WALL_HEIGHT : 0);
  return viewSvg(options, rows.map(rowInWords).join('; '),
    fields.map(([name, x]) => textLine(name, {x, y: 9, size: FIELD_SIZE, look: 'soft middle'})),
    votersColumn === undefined ? ''
      : textLine(VOTERS_HEADING, {x: votersColumn.x, y: 9, size: FIELD_SIZE, look: 'soft'}),
    columns.map((index, n) => textLine(isDense && n % 2 === 1 ? '' : String(index), {
      x: left + (n + 0.5) * cellWidth, y: 9, look: 'soft middle',
    })),
    columns.map((index, n) => index === (columns[n - 1] ?? 0) + 1 ? '' : element('path', {
      class: 'gap', d: `M${tenths(left + n * cellWidth)} 2v${tenths(rows.length * rowHeight + 14)}`,
    }, tooltip('Entries are left out here.'))),
    hasWall ? drawPartitionWall(rowTop(rowsAboveWall) - WALL_HEIGHT, options.width) : '',
    rows.map((row, n) => element('g', {
      id: `log-${row.name.replace('✓ ', '')}`, class: classNames('log', row.state.look),
      transform: `translate(0 ${tenths(rowTop(n))})`,
    }, drawLabel(row, layout), drawVoters(row, layout), drawCells(row, layout),
    drawSnapshot(row, layout),
    row === leader || showsClaim(row) ? ''
      : drawProgress(leader?.state.progress?.[row.name], layout),
    drawReplaced(row, layout), drawNote(notes?.[row.name], layout))));
}

function drawNote(note: string | undefined, {width, cellHeight, rowHeight}: Layout): Content {
  if (note === undefined) return '';
  const y = cellHeight / 2;
  return [
    textLine('←', {x: width + 2, y, size: 13, look: 'note'}),
    textBlock(note, {
      x: width + 19, y, width: NOTES_WIDTH - 12, height: rowHeight - 8, size: 13, look: 'note',
    }),
  ];
}

function layOutGrid(
  rows: readonly GridRow[], options: GridOptions,
): Layout {
  const {width, height, commandWidth = 0, columnsMin: countMin, isBlamed = () => false} = options;
  const rowHeight = Math.min(ROW_HEIGHT_MAX, (height - HEADER_HEIGHT) / Math.max(1, rows.length));
  const names = Object.keys(rows[0]?.fields ?? {});
  let left = width < NARROW_WIDTH || names.length > 0 ? 102 : rowHeight >= 30 ? 168 : 118;
  const fields = names.map(name => {
    const fieldWidth = textWidth(name, FIELD_SIZE) + 4;
    left += fieldWidth;
    return [name, left - fieldWidth / 2] as const;
  });
  const hasVoters = rows.some(({state}) => state.voters !== undefined);
  const votersColumn = hasVoters ? {x: left + 4, width: votersWidth(rows, width)} : undefined;
  left += votersColumn?.width ?? 0;
  const entries = rows.flatMap(({log}) => [...log.values()].slice(0, 30));
  const hasLabels = entries.some(({command}) => command !== undefined);
  const indexWidths = entries.map(({index}) => textWidth(String(index), 12) + 4);
  const hasCommands = entries.filter(entry => entryWords(entry) !== '').length > entries.length / 2;
  const narrowest =
    Math.max(hasLabels ? 62 : CELL_WIDTH.min, hasCommands ? commandWidth : 0, ...indexWidths);
  const room = Math.floor((width - left - 4) / narrowest);
  const columns = chooseColumns(rows, {room: clamp(room, 2, 24), isBlamed, countMin});
  return {
    columns, left, fields, votersColumn, rowHeight, width, isBlamed,
    cellWidth: Math.min(CELL_WIDTH.max, (width - left - 4) / columns.length),
    cellHeight: rowHeight - clamp(rowHeight * 0.26, 7, 14),
  };
}

/** The column has room for all servers, so that the logs do not move when the voters change. */
function votersWidth(rows: readonly GridRow[], viewWidth: number): number {
  const everybody = fitVoters(rows.map(({name}) => name).join(' '), viewWidth);
  return Math.max(textWidth(everybody, FIELD_SIZE), textWidth(VOTERS_HEADING, FIELD_SIZE)) + 8;
}

/** A narrow view writes 'S1 S2 S3' as an entry does: 'S123'. */
function fitVoters(voters: string, viewWidth: number): string {
  return viewWidth < NARROW_WIDTH ? voters.replaceAll(' S', '') : voters;
}

function drawVoters({state: {voters}}: GridRow, layout: Layout): Content {
  const {votersColumn, cellHeight, width} = layout;
  if (voters === undefined || votersColumn === undefined) return '';
  const place = {x: votersColumn.x, y: cellHeight / 2};
  return textLine(fitVoters(voters, width), {...place, size: FIELD_SIZE});
}

function rowInWords({name, state: {role, commitIndex, voters}, log}: GridRow): string {
  if (name === CONFIRMED_ROW) return `confirmed up to index ${commitIndex}`;
  const terms = [...log.values()].slice(0, 12).reverse().map(({term}) => term);
  return `${name}, ${role}: ${terms.length === 0 ? 'no entries' : `terms ${terms.join(' ')}`}` +
    `, known to be committed up to ${commitIndex}` +
    (voters === undefined ? '' : `, ${VOTERS_HEADING} are ${voters}`);
}

function drawLabel({name, state, fields = {}}: GridRow, layout: Layout): Content {
  const {role, term, remark, look} = state;
  const y = layout.cellHeight / 2;
  if (name === CONFIRMED_ROW) {
    return textLine(name, {x: 2, y, size: 13, width: layout.left, look: 'strong'});
  }
  const labelWidth = layout.left - (layout.votersColumn?.width ?? 0);
  const hasTwoLines = labelWidth >= 168 && layout.fields.length === 0;
  const termText = term === undefined ? '' : `term ${term}`;
  const more = look === 'played' ? termText && `claims ${termText}`
    : [termText, remark].filter(Boolean).join(' · ');
  return [
    textLine(name, {x: 2, y, size: clamp(layout.rowHeight * 0.45, 12, 17), look: 'name'}),
    textBlock(role, {
      x: 33, y: hasTwoLines ? y - 6.5 : y, width: Math.min(labelWidth, 168) - 35,
      height: hasTwoLines ? 0 : layout.rowHeight, size: 12,
      look: look === 'leading' ? 'strong' : 'soft',
    }),
    hasTwoLines ? textLine(more, {x: 33, y: y + 7.5, size: 10.5, width: 138, look: 'soft'}) : '',
    layout.fields.map(([field, x]) => textLine(fields[field] ?? '', {x, y, look: 'middle'})),
  ];
}

/** A server that the test plays may have no log, and then its row has its last message. */
function showsClaim({state, log}: GridRow): boolean {
  return state.look === 'played' && log.size === 0;
}

function drawCells(row: GridRow, layout: Layout): Content {
  const {columns, left, cellWidth, cellHeight: height, isBlamed} = layout;
  const isPlayed = row.state.look === 'played';
  const lastIndex = row.log.keys().next().value ?? 0;
  if (showsClaim(row)) return drawClaim(row.state, {x: left, y: 0, ...layout, height});
  return columns.map((index, n) => {
    const place = {x: left + n * cellWidth + 2.5, y: 0, width: cellWidth - 5, height};
    const entry = row.log.get(index);
    if (index <= row.state.snapshotIndex) return '';
    if (entry === undefined && isPlayed && index < lastIndex) {
      return element('g', {class: 'entry no-term'}, element('rect', {...place, rx: 6}),
        tooltip('The test does not say which entry this is.'),
        textLine('?', {x: place.x + place.width / 2, y: height / 2, look: 'soft middle'}));
    }
    if (entry === undefined) return element('rect', {...place, rx: 6, class: 'empty'});
    const isCommitted = index <= row.state.commitIndex;
    const news = isReplaced(row, index) ? 'replaced' : !row.before.log.has(index) ? 'new'
      : isCommitted && index > row.before.commitIndex ? 'just learned' : '';
    const words = [
      `${row.name}, index ${index}, term ${entry.term}: ${entry.text}`, entry.command?.label,
      isCommitted ? 'known to be committed' : 'not known to be committed', news,
    ];
    return element('g', {
      class: classNames('entry', termColour(entry.term), isCommitted && 'committed',
        (news === 'replaced' || isBlamed(entry)) && 'blamed'),
    }, tooltip(words.filter(Boolean).join(', ')), element('rect', {...place, rx: 6}),
    drawEntryText(entry, place),
    news === '' && !isBlamed(entry) ? '' : drawBadge(isBlamed(entry) ? '!' : news === 'new' ? '+'
      : news === 'replaced' ? '↺' : '✓', place));
  });
}

/** Draws the last message of a server that the test plays, from `x` to the view's width. */
export function drawClaim({remark}: BoxState, {x, y, width, height}: Point & Size): Content {
  return textBlock(remark, {
    x: x + 4, y: y + height / 2, width: width - x - 6, height, size: 13, look: 'claim',
  });
}

/** The kit names the entries of a prepared log after their places, which says nothing new. */
function entryWords({index, term, text, command}: DrawnEntry): string {
  return text === `${index}/${term}` ? '' : command?.label ?? text;
}

/** A cell with no room for its command, or with none to show, has its term in the middle. */
function drawEntryText(entry: DrawnEntry, place: Point & Size): Content {
  const {x, width, height} = place;
  // Servers that are seen from outside do not tell the terms of their entries.
  const [term, words] = [entry.term === 0 ? '' : entry.term, entryWords(entry)];
  const isTall = height >= TALL_CELL_HEIGHT;
  const termWidth = isTall ? 0 : textWidth(String(term), 11) + 8;
  const room = width - termWidth - 2;
  if (words === '' || room < textWidth(words.slice(0, 12), 9.2)) {
    return textLine(String(term) || words.slice(0, 2), {
      x: x + width / 2, y: height / 2, size: clamp(height * 0.48, 11, 18), look: 'term middle',
    });
  }
  const termSize = clamp(height * 0.3, 9.5, 12);
  return [
    textLine(String(term), {
      x: x + 4.5, y: isTall ? termSize * 0.6 + 2 : height / 2, size: termSize, look: 'term',
    }),
    textLine(words, {
      x: x + (width + termWidth) / 2, y: height / 2 + (isTall ? 3.5 : 0), width: room,
      size: clamp((room - 6) / textWidth(words, 1), 9.5, clamp(height * 0.44, 11, 19)),
      look: 'middle',
    }),
  ];
}

/** Marks a cell's top right corner. A low cell has text there, so its badge is smaller. */
export function drawBadge(sign: string, cell: Point & Size): Markup {
  const {r, inset, drop, size} = cell.height < TALL_CELL_HEIGHT ? SMALL_BADGE : BADGE;
  const x = cell.x + cell.width - inset;
  const y = cell.y + drop;
  return element('g', {class: 'badge'}, element('circle', {cx: x, cy: y, r}),
    textLine(sign, {x, y, size, look: 'middle'}));
}

function drawSnapshot({state: {snapshotIndex}}: GridRow, layout: Layout): Content {
  const {columns, left, cellWidth, cellHeight: height} = layout;
  const width = columns.filter(index => index <= snapshotIndex).length * cellWidth - 5;
  if (width <= 0) return '';
  const words = `snapshot up to ${snapshotIndex}`;
  return element('g', {class: 'snapshot'}, tooltip(words),
    element('rect', {x: left + 2.5, y: 0, width, height, rx: 6}),
    textLine(textWidth(words, 11) < width ? words : `≤ ${snapshotIndex}`, {
      x: left + 2.5 + width / 2, y: height / 2, size: 11, look: 'middle',
    }));
}

/** On a follower's row: a dot where the leader knows it to match, an arrow where it sends. */
function drawProgress(
  progress: readonly [next: number, match: number] | undefined,
  {columns, left, cellWidth, cellHeight}: Layout,
): Content {
  if (progress === undefined) return '';
  const [next, match] = progress;
  // A low cell has no room for the marks beside its text.
  const y = cellHeight + (cellHeight < 32 ? 3 : -1);
  const matched = match === 0 && columns[0] === 1 ? 0 : columns.indexOf(match) + 1 || undefined;
  const dotX = left + Math.max(0, (matched ?? 0) - 0.5) * cellWidth;
  const column = columns.indexOf(next);
  return element('g', {class: 'progress'}, tooltip(`nextIndex ${next}, matchIndex ${match}`),
    matched === undefined ? '' : element('circle', {cx: dotX, cy: y, r: 3.5}),
    column === -1 ? '' : element('path', {
      d: `M${tenths(left + (column + 0.5) * cellWidth)} ${tenths(y - 4)}l4.5 7h-9z`,
    }));
}

function drawReplaced(row: GridRow, layout: Layout): Content {
  const {columns, left, cellWidth, cellHeight, width} = layout;
  const gone = [...row.before.log.values()]
    .filter(({index}) => index > row.state.snapshotIndex && isReplaced(row, index)).reverse();
  const [first] = gone;
  if (first === undefined) return '';
  const x = left + (columns.findLastIndex(index => row.log.has(index)) + 1) * cellWidth + 8;
  const what = gone.length > 1 ? `${gone.length} entries are gone`
    : `was ${entryWords(first) === '' ? '' : `"${entryWords(first)}" `}from term ${first.term}`;
  const words = [`← ${what}`, `← ${gone.length} gone`, `−${gone.length}`]
    .find(one => textWidth(one, 13) <= width - x) ?? '';
  return textLine(words, {x, y: cellHeight / 2, size: 13, look: 'was'});
}

/**
 * The state that a question is about, as a sheet prints it: the grid of logs, and lines below it.
 *
 * Promises: the grid has every value of the table of servers. If it has no room for all entries, or
 * the exam was kept without a grid, the sheet prints the table as text.
 * Read next: sheet.ts; feedback/picture/grid.ts.
 */
import {drawGridRows} from '../../feedback/picture/grid';
import type {GridRow} from '../../feedback/picture/grid-columns';
import type {SeenServer} from '../../tutor/play/moment';
import {pictureOf} from '../../tutor/quiz/picture';
import type {Question} from '../../tutor/quiz/question';
import type {Markup} from '../../feedback/report/markup';
import {readDrawnLog} from '../../feedback/picture/entry-store';

const WIDTH = 740;
const ROW_HEIGHT = 30;
const HEADER_HEIGHT = 20;
/** The grid is drawn for this size of the sheet's font, and shrinks with it. */
const PIXELS_PER_EM = 15.5;
/** A longer log would lose columns. */
const ENTRIES_MAX = 11;

export interface PrintedState {
  readonly grid?: Markup;
  readonly heightEm: number;
  readonly text: string;
}

export function printedState(question: Question): PrintedState {
  const {servers = [], notes = []} = ('grid' in question ? question.grid : undefined) ?? {};
  if (servers.length === 0 || servers.some(({log}) => log.length > ENTRIES_MAX)) {
    return {heightEm: 0, text: pictureOf(question)};
  }
  const height = HEADER_HEIGHT + ROW_HEIGHT * servers.length;
  return {
    grid: drawGridRows(servers.map(gridRow), {width: WIDTH, height}),
    heightEm: Math.ceil(10 * height / PIXELS_PER_EM) / 10, text: notes.join('\n'),
  };
}

function gridRow({row, log: entries, isUp}: SeenServer): GridRow {
  const {id, role = '', currentTerm, votedFor, commitIndex = 0, lastApplied} = row;
  const log = new Map(entries.map(({term}, n) =>
    [n + 1, {index: n + 1, term, text: '', previous: -1}] as const).reverse());
  const fields = Object.entries({currentTerm, votedFor, commitIndex: row.commitIndex, lastApplied});
  return {
    name: id, log, before: {log, commitIndex},
    state: {
      event: 0, look: !isUp ? 'down' : role === 'leader' ? 'leading' : 'quiet', role, remark: '',
      lastEntry: -1, commitIndex, snapshotIndex: readDrawnLog(row.log ?? '').snapshotIndex,
    },
    fields: Object.fromEntries(fields.map(([name, value]) => [name, String(value ?? '-')])),
  };
}

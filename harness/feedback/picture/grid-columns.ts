/**
 * Chooses the indexes that the grid shows, when the logs are too long for it.
 *
 * Read next: grid.ts.
 */
import type {BoxState, DrawnEntry} from './timeline';

/** Short logs get empty columns up to this number, so that cells keep their size as logs grow. */
const COLUMNS_MIN = 6;

export interface GridRow {
  readonly name: string;
  readonly state: BoxState;
  /** Entries by index, the last one first. */
  readonly log: ReadonlyMap<number, DrawnEntry>;
  /** Changes are marked against this. */
  readonly before: {readonly log: ReadonlyMap<number, DrawnEntry>; readonly commitIndex: number};
  /** Further columns before the log, by their headings. */
  readonly fields?: Readonly<Record<string, string>>;
}

interface ColumnOptions {
  readonly room: number;
  readonly isBlamed: (entry: DrawnEntry) => boolean;
  /** A figure gives this. It needs only one empty column after the logs, for nextIndex. */
  readonly countMin?: number | undefined;
}

/** Whether an entry that was there a moment ago is gone, or is another one now. */
export function isReplaced({log, before}: GridRow, index: number): boolean {
  const earlier = before.log.get(index);
  return earlier !== undefined && log.get(index)?.term !== earlier.term;
}

export function chooseColumns(
  rows: readonly GridRow[],
  {room, isBlamed, countMin}: ColumnOptions,
): readonly number[] {
  const ends = rows.map(({log, state}) =>
    Math.max(state.snapshotIndex, log.keys().next().value ?? 0));
  const last = Math.max(0, ...ends);
  if (last < room) {
    const count = countMin === undefined ? Math.max(COLUMNS_MIN, last + 2)
      : Math.max(countMin, last + 1);
    return Array.from({length: Math.min(room, count)}, (_, n) => n + 1);
  }
  const all = rows.flatMap(row => [...row.log.values()].map(entry => ({row, entry})));
  const wanted = [
    ...all.filter(({entry}) => isBlamed(entry)).map(({entry}) => entry.index), last,
    ...all.filter(({row, entry}) => isReplaced(row, entry.index)).slice(-1)
      .map(({entry}) => entry.index),
    ...ends.filter(end => end > 0),
    ...rows.some(({state}) => state.progress !== undefined) ? [last + 1] : [],
    ...Array.from({length: room}, (_, n) => last - n),
  ];
  return [...new Set(wanted)].slice(0, room).sort((a, b) => a - b);
}

/**
 * The grid's row of confirmed writes. It keeps an entry that the servers have lost.
 *
 * Read next: grid.ts.
 */
import type {GridRow} from './grid-columns';
import type {BoxState, DrawnEntry} from './timeline';

export const CONFIRMED_ROW = '✓ confirmed';

/** @param entries oldest first. If two have one index, the row keeps the first. */
export function confirmedRow(entries: readonly DrawnEntry[]): GridRow {
  const lastFirst = entries.toReversed().sort((a, b) => b.index - a.index);
  const log = new Map(lastFirst.map(entry => [entry.index, entry]));
  const commitIndex = lastFirst[0]?.index ?? 0;
  const state: BoxState =
    {event: 0, look: 'quiet', role: '', remark: '', lastEntry: -1, commitIndex, snapshotIndex: 0};
  return {name: CONFIRMED_ROW, state, log, before: {log, commitIndex}};
}

/** Gives the entries that no log has at their index. A trace may lack the beginning of a log. */
export function lostEntries(
  confirmed: readonly DrawnEntry[], rows: readonly GridRow[],
): readonly DrawnEntry[] {
  const firstKnown = Math.max(0, ...rows.map(({log}) => Math.min(...log.keys()))
    .filter(Number.isFinite));
  const isHeld = ({index, text}: DrawnEntry): boolean =>
    index < firstKnown || rows.some(({log}) => log.get(index)?.text === text);
  return confirmed.filter(entry => !isHeld(entry));
}

/**
 * Of a part without an order, the order that got furthest: what an explanation begins with.
 *
 * A search that looks ahead turns back early, so it has not seen how far one could get. This one
 * looks ahead only as far as some order surely gets, and so it misses none that gets further.
 * Promises: within its bound, the order is the one that a search without looking ahead would name.
 * Beyond it there may be one that gets further.
 * Read next: evidence.ts.
 */
import type {Model} from './model';
import type {Part} from './history-part';
import type {Furthest} from './part-search';
import {PartSearch} from './part-search';

/** Some tenths of a second. */
const ENTRIES_AT_MOST = 200_000;
const STEPS_AT_ONCE = 10_000;

/** @param reached how many returns some order gets past */
export function findFurthest<Input, Output, State>(
  model: Model<Input, Output, State>, part: Part<Input, Output>, reached: number,
): Furthest<State> {
  const search = new PartSearch(model, part, reached);
  while (search.outcome === 'running' && search.memoEntries < ENTRIES_AT_MOST) {
    search.advance(STEPS_AT_ONCE);
  }
  return search.furthest();
}

/**
 * The kinds of trouble in a log's random history. A failing seed can be repeated without each.
 *
 * Read next: log-histories.ts.
 */
export const MEDDLING = 'changes from outside';
export const BAD_CALLS = 'bad calls';

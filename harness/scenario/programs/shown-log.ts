/**
 * The form in which a program may show a change of its log.
 *
 * Read next: wire.ts, which refuses other forms; protocols/own-raft/outside-watch.ts.
 */
import type {LogSuffix} from '../../raft/given/inspect';
import type {LogEntry} from '../../raft/messages';

/** The kit keeps a shown log as an array of this length at most. */
const LOG_INDEX_MAX = 100_000;

export function isLogChange(change: unknown): change is LogSuffix {
  const {from = 0, entries} = Object(change) as Partial<LogSuffix>;
  return Number.isInteger(from) && from >= 1 && Array.isArray(entries) && entries.every(hasTerm);
}

export function isShownLog(change: unknown): change is LogSuffix {
  return isLogChange(change) && change.from <= LOG_INDEX_MAX;
}

function hasTerm(entry: unknown): boolean {
  const {term = -1} = Object(entry) as Partial<LogEntry>;
  return Number.isSafeInteger(term) && term >= 0;
}

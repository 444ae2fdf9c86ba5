/**
 * Logs as the labs write them: '1 1 2' is two entries of term 1, and then one of term 2.
 *
 * Paper: Figure 7.
 * Given. You need not change this file.
 * Read next: server-options.ts.
 */
import type {Log} from '../../raft/log-interface';
import type {LogEntry} from '../../raft/messages';

const TERMS = /^\s*([1-9]\d*(\s+|$))*$/;

/**
 * Turns terms such as '1 1 2' into entries. Each command is its entry's 'index/term', as in the
 * labs' tests.
 *
 * @param from the index of the first entry.
 */
export function logEntries(terms: string, {from = 1} = {}): LogEntry[] {
  if (typeof terms !== 'string' || !TERMS.test(terms)) {
    throw new TypeError(
      `${JSON.stringify(terms)} is not a log. Write each entry's term, from 1 up: '1 1 2'.`);
  }
  const words = terms.match(/\d+/g) ?? [];
  return words.map((term, offset) => ({term: Number(term), command: `${from + offset}/${term}`}));
}

/** Writes the terms of a log, or of some entries, as in '1 1 2'. */
export function logTerms(log: Log | readonly LogEntry[]): string {
  const entries = 'entriesFrom' in log ? log.entriesFrom(log.lastIncludedIndex + 1) : log;
  // A log with a wrong offset has holes, and `join` would write nothing for them.
  return Array.from(entries.map(entry => entry.term), term => term ?? 'missing').join(' ');
}

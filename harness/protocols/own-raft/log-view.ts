/**
 * The log that a server has shown, as it was at one moment of a run.
 *
 * Promises: an entry that a snapshot covers is unknown, because the server may have dropped it.
 * Read next: handled-inputs.ts, which makes these; log-breaches.ts, which compares them.
 */
import {isShownLog} from '../../scenario/programs/shown-log';
import type {LogEntry} from '../../raft/messages';
import {fieldsOf} from '../../world/notation';

export class LogView {
  /** @param entries has the entry of index 1 first, and holes where none was shown. */
  constructor(
    private readonly entries: readonly (LogEntry | undefined)[] = [],
    readonly snapshotIndex = 0,
  ) {}

  get lastIndex(): number {
    return Math.max(this.entries.length, this.snapshotIndex);
  }

  entryAt(index: number): LogEntry | undefined {
    return index > this.snapshotIndex ? this.entries[index - 1] : undefined;
  }

  termAt(index: number): number | undefined {
    return this.entryAt(index)?.term;
  }

  /** Lists the indexes of the known entries, from `first` on. */
  listIndexes(first = 1): number[] {
    const indexes: number[] = [];
    for (let index = Math.max(first, this.snapshotIndex + 1); index <= this.lastIndex; index++) {
      if (this.entryAt(index) !== undefined) indexes.push(index);
    }
    return indexes;
  }

  /** Whether both logs have an entry at the index, and it is not the same one. */
  conflictsAt(index: number, other: LogView): boolean {
    const [own, theirs] = [this.entryAt(index), other.entryAt(index)];
    if (own === undefined || theirs === undefined) return false;
    const areBothShown = typeof own.command === 'string' && typeof theirs.command === 'string';
    return own.term !== theirs.term || areBothShown && own.command !== theirs.command;
  }

  /** Whether both logs have the same entry at the index. */
  agreesAt(index: number, other: LogView): boolean {
    const term = this.termAt(index);
    return term !== undefined && term === other.termAt(index) && !this.conflictsAt(index, other);
  }

  /** @param text the `log` of a `changed` effect. */
  withChange(text: string): LogView {
    const change = fieldsOf(text);
    if (!isShownLog(change)) return this;
    const kept = this.entries.slice(0, change.from - 1);
    kept.length = change.from - 1;
    return new LogView(kept.concat(change.entries), this.snapshotIndex);
  }

  withSnapshot(index: unknown): LogView {
    if (typeof index !== 'number' || index === this.snapshotIndex) return this;
    return new LogView(this.entries, index);
  }
}

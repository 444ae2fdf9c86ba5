/**
 * A disk in memory, which shows what a crash would leave.
 *
 * Paper: Figure 2, "Persistent state on all servers".
 * Given. You need not change this file.
 * Read next: ../../raft/disk-interface.ts, its contract.
 */
import {showArgument, toWire} from '../../host/json';
import type {ServerDisk} from '../../raft/disk-interface';
import type {Json} from '../../raft/messages';

export class TestDisk implements ServerDisk {
  readonly records: readonly Json[];
  /** These records survive a crash. */
  synced: readonly Json[];
  /** These were appended after the last sync, so a crash may lose them. */
  unsynced: readonly Json[] = [];

  constructor(records: readonly Json[]) {
    this.records = records.map(copyRecord);
    this.synced = records.map(copyRecord);
  }

  /** The size of all records as JSON text, synced or not. */
  get bytes(): number {
    const texts = [...this.synced, ...this.unsynced].map(record => JSON.stringify(record));
    return new TextEncoder().encode(texts.join('')).length;
  }

  append(record: Json): void {
    this.unsynced = [...this.unsynced, copyRecord(record)];
  }

  sync(): void {
    this.synced = [...this.synced, ...this.unsynced];
    this.unsynced = [];
  }

  rewrite(records: readonly Json[]): void {
    if (typeof records?.map !== 'function') {
      throw new TypeError(`disk.rewrite(${showArgument(records)}) needs an array of records`);
    }
    this.synced = records.map(copyRecord);
    this.unsynced = [];
  }
}

function copyRecord(record: Json): Json {
  return JSON.parse(toWire(record, 'record')) as Json;
}

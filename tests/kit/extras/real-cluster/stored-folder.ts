/**
 * A cluster's data folder as a long life leaves it: a snapshot, and many entries behind it.
 *
 * The records are those that the reference writes, in the words of persistence.ts.
 * Read next: returning.long.spec.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {
  folderOfServer, prepareDataFolder,
} from '../../../../harness/extras/real-cluster/storage/data-folder';
import {
  headerLine, recordLine,
} from '../../../../harness/extras/real-cluster/storage/record-format';

export interface Stored {
  readonly servers: readonly string[];
  /** How many keys, named big:0 and so on, and how long a value of theirs. */
  readonly snapshot: {readonly keys: number; readonly valueBytes: number};
  /** How many entries follow, each of which sets a key of its own: key:0 and so on. */
  readonly entries: number;
  /** How many of them stand in one record. */
  readonly entriesARecord?: number;
}

export function storeFolder(data: string, stored: Stored): void {
  const cluster = prepareDataFolder(data, stored.servers);
  const records = recordsOf(stored).map(record => recordLine(JSON.stringify(record)));
  for (const server of stored.servers) {
    const file = path.join(folderOfServer(data, server), 'records');
    fs.writeFileSync(file, Buffer.concat([headerLine({cluster, server}), ...records]));
  }
}

function recordsOf({snapshot, entries, entriesARecord = 1}: Stored): readonly object[] {
  const values = Array.from({length: snapshot.keys}, (_, n) =>
    [`big:${n}`, 'v'.repeat(snapshot.valueBytes)]);
  const lastIncludedIndex = 1 + snapshot.keys;
  const records: object[] = [
    {currentTerm: 1, votedFor: null},
    {snapshot: {lastIncludedIndex, lastIncludedTerm: 1, data: {values, sessions: []}}},
  ];
  for (let n = 0; n < entries; n += entriesARecord) {
    const length = Math.min(entriesARecord, entries - n);
    records.push({
      from: lastIncludedIndex + 1 + n, entries: Array.from({length}, (_, m) => setting(n + m)),
    });
  }
  return records;
}

function setting(n: number): object {
  const operation = {op: 'set', key: `key:${n}`, value: `${n}`};
  return {term: 1, command: {session: null, operation}};
}

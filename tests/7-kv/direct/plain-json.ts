/**
 * Finds the part of a record or a snapshot that JSON cannot carry.
 *
 * Paper: §7; Figure 2, "Persistent state on all servers".
 * Read next: saving-server.ts; kv-store.ts.
 */
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {NotJson, toWire} from '../../../harness/host/json';

function findFlaw(value: unknown): NotJson | undefined {
  try {
    toWire(value, 'value');
    return undefined;
  } catch (error) {
    if (error instanceof NotJson) return error;
    throw error;
  }
}

/** @param name is the subject of "is": 'the argument of disk.append'. */
export function expectPlainJson(run: CaseRun, value: unknown, name: string): void {
  const flaw = findFlaw(value);
  if (flaw === undefined) return;
  const path = flaw.path.replace(/^value\.?/, '');
  run.failInWords({
    name: path === '' ? name : `${path} in ${name}`, actual: flaw.found, expected: 'plain JSON',
    why: 'Records and snapshots are stored as JSON text. It holds only null, booleans, numbers, ' +
      'strings, arrays and plain objects. A Map or a Set would become {}.',
  });
}

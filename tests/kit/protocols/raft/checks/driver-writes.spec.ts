/**
 * A driver may combine writes, if the disk ends up with the records in the machine's order.
 *
 * Read next: tests/7-kv/d-driver-record.ts.
 */
import {expect} from 'chai';
import type {DriverEvent} from '../../../../../harness/guests/runtime/driver-guest';
import {DriverRecord} from '../../../../7-kv/d-driver-record';
import {append, rewrite, send, sync} from '../../../../7-kv/d-words';

const EFFECTS = [append('a'), rewrite('snapshot'), append('b'), append('c'), sync, send('done')];

const ROWS: readonly (readonly [records: readonly string[], brokenRule: string | undefined])[] = [
  [['snapshot', 'b', 'c'], undefined],
  [['snapshot', 'b'], 'driver-syncs-first'],
  [['snapshot', 'c'], 'driver-writes-in-order'],
  [['snapshot', 'c', 'b'], 'driver-writes-in-order'],
  [['a', 'snapshot', 'b', 'c'], 'driver-writes-in-order'],
  [['a'], 'driver-writes-in-order'],
];

describe('a driver that does one rewrite for several writes', () => {
  for (const [records, brokenRule] of ROWS) {
    it(`breaks ${brokenRule ?? 'no rule'} with ${records.join(', ')}`, () => {
      const events: DriverEvent[] = [
        {kind: 'start', atMs: 0},
        {kind: 'stepped', atMs: 0, name: 'boot', effects: EFFECTS},
        {kind: 'rewrite', atMs: 0, n: 1, records},
        {kind: 'rewritten', atMs: 10, n: 1},
        {kind: 'send', atMs: 10, to: 'S2', message: 'done'},
      ];
      expect(new DriverRecord(events, [], 1).firstFinding()?.rule.id).to.equal(brokenRule);
    });
  }
});

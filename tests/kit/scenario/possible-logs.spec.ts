/**
 * The check of invented logs tells those that a run of Raft can lead to from the others.
 *
 * Read next: team-tests.ts, which applies it to the tests of labs 3 to 7.
 */
import {expect} from 'chai';
import {entriesOf} from '../../../harness/protocols/raft/cluster/cluster-parts';
import {PossibleLogs} from './possible-logs';

/** Logs side by side, and why they cannot be; undefined if they can. */
const SIDE_BY_SIDE: readonly (readonly [logs: readonly string[], wrong: RegExp | undefined])[] = [
  [['1 1 1 4 4 5 5 6 6 6', '1 1 1 4 4 4 4', '1 1 1 2 2 2 3 3 3 3 3', '1 1 1 4'], undefined],
  [['1 2', '1 3', '1 1 4', '5'], undefined],
  [['1 2 1'], /the term falls from 2 to 1 at index 3/],
  [['1 2 3', '1 3'], /entries of term 3 begin with 2\/3 behind term 1 \(S2\), and with 3\/3/],
  [['1 3', '2 3'], /behind term 2 \(S2\), and with 2\/3 behind term 1/],
];

describe('the logs that a test shows', () => {
  for (const [logs, wrong] of SIDE_BY_SIDE) {
    it(`${logs.join(' | ')}: ${wrong === undefined ? 'can' : 'cannot'} stand side by side`, () => {
      const possible = new PossibleLogs();
      const found = logs.map((log, n) => possible.add({
        who: `S${n + 1}`, from: 1, previousTerm: 0, entries: entriesOf(log),
      })).find(one => one !== undefined);
      if (wrong === undefined) expect(found).to.equal(undefined);
      else expect(found).to.match(wrong);
    });
  }
});

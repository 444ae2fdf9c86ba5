/**
 * A direct test of a short repair in a long log. The student's own follower sends the refusals.
 *
 * Paper: §5.3.
 */
import type * as Replication from '#solution/replication';
import {anyValueThat, directTest} from '../../../harness/guests/direct/direct-test';

const ENTRIES_PER_TERM = 100;
const SHARED_COUNT = 997;
/** A leader that halves nextIndex, or skips a whole term of its own log, stays above this. */
const NEXT_INDEX_MIN = 400;
/** A leader that moves back by one entry needs this many. */
const REQUESTS_MAX = 4;

const NOT_TOO_FAR =
  anyValueThat(`at least ${NEXT_INDEX_MIN}`, index => Number(index) >= NEXT_INDEX_MIN);
const SHARED_TERMS = Array.from({length: SHARED_COUNT}, (_, position) =>
  1 + Math.floor(position / ENTRIES_PER_TERM)).join(' ');

export const tests = [
  directTest({
    step: 5, name: 'direct-short-repair', calls: 'replication.receiveAppendEntriesResults',
    alsoCalls: ['replication.handleAppendEntries'],
    title: 'receiveAppendEntriesResults does not send a whole log to repair its last entries',
  }, [
    {ending: '', inWords: 'and no others'},
    {ending: '11 11 11', inWords: 'and then three of term 11'},
  ], (run, {ending, inWords}) => {
    const {testServer} = require('../../../harness/guests/testing/test-server') as
      typeof import('../../../harness/guests/testing/test-server');
    const replication = run.load<typeof Replication>('replication');
    run.given('S1 leads term 13 with 1000 entries, the last three of term 12');
    run.given(`S2 has the first ${SHARED_COUNT} of them, ${inWords}`);
    const common = {currentTerm: 13, commitIndex: SHARED_COUNT};
    const leader = testServer({...common, role: 'leader', log: `${SHARED_TERMS} 12 12 12`});
    const follower = testServer({...common, self: 'S2', log: `${SHARED_TERMS} ${ending}`.trim()});
    run.named('server', leader);

    for (let round = 0; round < REQUESTS_MAX; round++) {
      const results = run.setUp('an answer from S2', () => {
        const request = run.call(replication, 'appendEntriesFor', leader, 'S2');
        return run.act('S2 gets the request: handleAppendEntries(…)', () =>
          replication.handleAppendEntries(follower, request));
      });
      if (results?.success !== false) return;
      run.call(replication, 'receiveAppendEntriesResults', leader, 'S2', results);
      run.expect('nextIndex.S2', leader.state.nextIndex['S2'], NOT_TOO_FAR,
        'A request carries every entry from nextIndex on. S2 lacks only three, so after a ' +
          'refusal move back by a little, and not to the start of the log.');
    }
  }),
];

/**
 * The advice that follows a contradiction: the rules and files to look at first.
 *
 * Read next: contradiction.ts, which picks one. The advice of labs 6 and 12 is with their servers.
 */
import {testCommandHere} from '../../../system/npm-test';
import type {TestRequest} from '../../../system/test-command';

export type FaultName = 'behind' | 'deposed' | 'alone' | 'all' | 'leader';

/** The answers may show a stale read or a repeated write. Otherwise the last fault decides. */
export type Advice = Readonly<Record<FaultName | 'staleRead' | 'repeatedWrite', string>>;

/** Ends a piece of advice. The command has its own line, so that it is not wrapped. */
export function adviseTests(request: TestRequest): string {
  return `These tests may show the mistake:\n  ${testCommandHere(request)}`;
}

/** Any fault that kills a server can expose a missing sync. */
const MISSING_SYNC = 'A killed server also loses all that it has not synced, so it must sync ' +
  'before it confirms an entry (persistence.ts, lab 7a).';

export const KV_ADVICE: Advice = {
  behind: 'A server had missed many writes and caught up before the leader fell. Compare its ' +
    'records with those of the others. AppendEntries and its results (lab 3) and ' +
    `InstallSnapshot (lab 7b) must leave no gap. ${MISSING_SYNC}`,
  deposed: 'A leader stood still until another one led, and clients that had stayed with it ' +
    'were answered when it went on. A leader must not answer a read before a majority has ' +
    'confirmed, after the question, that it still leads (reads.ts, lab 7c).',
  alone: 'The followers stood still and were then killed, and one of them led next. An entry is ' +
    'committed only when a majority has it (commit.ts, lab 4), and a client is answered only ' +
    `when its entry is applied (kv-server.ts, lab 7c). ${MISSING_SYNC}`,
  all: 'All servers had been killed at once, and only what was synced was still there. What ' +
    'a client is told must be on the disks of a majority before (persistence.ts, lab 7a; ' +
    'driver.ts, lab 7d), and a snapshot must hold the whole state and nothing later (lab 7c).',
  leader: 'The leader had been killed, and clients asked the next one again. It must know ' +
    'all committed entries (labs 4 and 5) and whom the store has answered already (lab 7c). ' +
    MISSING_SYNC,
  staleRead: 'Nothing was lost: later reads show it. So a server answered a read from the past. ' +
    'A leader may answer one only when it has applied an entry of its own term, and when a ' +
    'majority has confirmed, after the question, that it still leads (reads.ts, lab 7c).',
  repeatedWrite: 'The store has carried out something again. After a restart and a snapshot, ' +
    'too, it must know which questions of a client it has answered, and a snapshot must hold ' +
    'nothing of the entries that follow it (kv-store.ts, lab 7c; compaction.ts, lab 7b).',
};

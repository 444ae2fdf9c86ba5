/** Runs without a rule about applying, saving, snapshots or clients. */
import type {RunFigure} from '../../figure';
import {exchanges} from '../../story-lines';
import {ELECTED, edit} from './parts';

/** This scenario has two clients. */
const CAFE = `lab 7, new-life
  ${ELECTED}`;

/** This scenario's servers take a snapshot after every five entries. */
const SNAPSHOTS = `lab 7, a-follower-that-was-cut-off-for-long-is
  ${ELECTED}`;

const FOUR_COMMANDS = ['tea=3', 'pie=5', 'tea=4', 'jam=2']
  .map(command => `submit ${command} to S1`).join('\n');

const ANA_WRITES = `C1: set {"key":"tea","value":"3"}
  ${exchanges('S1', 'C1 S2 S3 C1')}`;

const ANA_READS_AT_S2 = `C1: get {"key":"tea"}
  lose C1 → S1 KvRequest
  C1's timer fires
  ${exchanges('S2', 'C1 S3 C1')}
  lose all messages`;

const S2_TAKES_OVER = `crash S1
  S2's timer fires
  S2 and S3 exchange messages`;

const WRITE_IS_MISSED = 'C1 set tea = "3" → null,C1 get tea → null';

export const storeFigures: readonly RunFigure[] = [{
  name: 'rule-apply-committed',
  story: `${CAFE}
    C1: set {"key":"tea","value":"3"}
    C1 and S1 exchange messages
    lose all messages
    # S1 applies Ana's tea=3 at once, and answers her. The copies are lost.
    ${S2_TAKES_OVER}
    # S1 crashes, and S2 wins term 2.
    ${ANA_READS_AT_S2}
    # Ana asks for the price of tea, and there is none.`,
  flaw: 'a server applies uncommitted entries',
  mistake: edit('commit.ts', 'index <= state.commitIndex ?', 'index <= state.log.lastIndex ?'),
  view: 'clients',
  notes: {S1: 'applied an uncommitted entry', S2: 'has no price for tea'},
  shows: run => run.operations.join() === WRITE_IS_MISSED,
}, {
  name: 'rule-apply-in-order',
  story: `${CAFE}
    ${ANA_WRITES}
    # S1 confirms Ana's tea=3. The followers do not know yet that it is committed.
    ${S2_TAKES_OVER}
    # S2 wins term 2, and commits two entries at once. It applies only the last, its no-op.
    ${ANA_READS_AT_S2}
    # Ana asks for the price of tea, and there is none.`,
  flaw: 'a server applies only the last committed entry',
  mistake: edit('commit.ts', 'const index = state.lastApplied + 1;',
    'const index = Math.max(state.lastApplied + 1, state.commitIndex);'),
  view: 'clients',
  notes: {S2: 'skipped index 2'},
  shows: run => run.operations.join() === WRITE_IS_MISSED && run.terms('S2') === '1 1 2',
}, {
  name: 'rule-save-term',
  story: `lab 7, 3 servers
    ${ELECTED}
    S2's timer fires
    S2 and S3 exchange messages
    lose all messages
    # S2 wins term 2, and commits its no-op together with S3. S1 hears nothing of it.
    crash S3
    start S3
    # S3 restarts, and has forgotten term 2.
    submit pie=5 to S1
    S1 and S3 exchange messages
    lose all messages
    # S3 obeys S1 again, and replaces the committed entry.`,
  flaw: 'a crash erases the term',
  mistake: edit('persistence.ts', 'state.currentTerm = record.currentTerm;', ''),
  view: 'logs',
  notes: {S1: 'committed pie=5', S2: 'committed its no-op', S3: 'is back in term 1'},
  shows: run => run.terms('S2') === '1 2' && run.holders('pie=5') === 'S1 S3' &&
    run.state('S1').commitIndex === 2 && run.state('S2').commitIndex === 2,
}, {
  name: 'rule-save-log',
  story: `lab 7, 3 servers
    ${ELECTED}
    submit pie=5 to S1
    S1 and S2 exchange messages
    lose all messages
    # S1 counts its own copy and that of S2, and confirms pie=5. Only S2 has saved it.
    crash S1
    start S1
    # S1 restarts without the entry.
    S3's timer fires
    ${exchanges('S3', 'S1 S2')}
    # S3 wins term 2 with the vote of S1, and repairs the log of S2.`,
  flaw: 'a server does not save new entries',
  mistake: edit('persistence.ts', 'this.appendChanges(changes);\n  }\n\n',
    'if (this.server.state.log.lastIndex === 1) this.appendChanges(changes);\n  }\n\n'),
  view: 'logs',
  hasConfirmed: true,
  notes: {S1: 'never saved pie=5', S3: 'won without pie=5'},
  shows: run => run.holders('pie=5') === '' && run.safety.hasLostWrite,
}, {
  name: 'rule-restart',
  story: `${CAFE}
    ${ANA_WRITES}
    # S1 confirms Ana's tea=3.
    crash S2
    start S2
    # S2 restarts with an empty store, but takes its whole log for applied.
    ${S2_TAKES_OVER}
    # S1 crashes, and S2 wins term 2.
    ${ANA_READS_AT_S2}
    # Ana asks for the price of tea, and there is none.`,
  flaw: 'a restarted server does not apply its log again',
  mistake: edit('persistence.ts', 'for (const entry of entries) state.log.append(entry);',
    'for (const entry of entries) state.lastApplied = state.log.append(entry);'),
  view: 'clients',
  notes: {S2: 'did not apply its log again'},
  shows: run => run.operations.join() === WRITE_IS_MISSED && run.terms('S2') === '1 1 2',
}, {
  name: 'rule-snapshot-applied',
  story: `${SNAPSHOTS}
    ${FOUR_COMMANDS}
    S1 → S2 AppendEntries
    S2 → S1 AppendEntriesResults
    submit pie=6 to S1
    S1 → S2 AppendEntries
    S2 → S1 AppendEntriesResults
    lose all messages
    # S1 has applied five entries. But its snapshot also swallows entry 6, the only copy of pie=6.`,
  flaw: 'a snapshot covers entries that are not applied',
  mistake: edit('compaction.ts', 'const lastIncludedTerm = state.log.termAt(index);', `
    state.lastApplied = index = state.log.lastIndex;
    const lastIncludedTerm = state.log.termAt(index);`),
  view: 'logs',
  notes: {S1: 'dropped pie=6 unapplied', S2: 'never got pie=6'},
  shows: run => run.state('S1').snapshotIndex === 6 && run.holders('pie=6') === '',
}, {
  name: 'rule-snapshot-saved',
  story: `${SNAPSHOTS}
    ${FOUR_COMMANDS}
    S1 and S2 exchange messages
    lose all messages
    # S1 confirms four commands. It drops them from its disk, but does not save its snapshot.
    crash S1
    start S1
    # S1 restarts with nothing.
    S3's timer fires
    ${exchanges('S3', 'S1 S2')}
    # S3 wins term 2 with the vote of S1. The four commands are gone.`,
  flaw: 'a server does not save its snapshot',
  mistake: edit('persistence.ts', 'if (snapshot !== null) records.push({snapshot});', ''),
  view: 'logs',
  notes: {S1: 'lost its snapshot', S3: 'won without the four commands'},
  shows: run => run.leaders === 'S3' && run.terms('S2') === '1 2' && run.safety.hasLostWrite,
}, {
  name: 'rule-snapshot-sent',
  story: `${SNAPSHOTS}
    crash S3
    ${FOUR_COMMANDS}
    S1 and S2 exchange messages
    lose all messages
    start S3
    # S3 is down while S1 commits four commands, and takes a snapshot.
    run for 1000 ms
    lose all messages
    # S1 sends only AppendEntries, which S3 must refuse. It never catches up.`,
  flaw: 'a leader never sends its snapshot',
  // The leader acts as if every follower needed only what its log still has.
  mistake: edit('compaction.ts', 'const {currentTerm, snapshot, nextIndex} = server.state;', `
    const {currentTerm, snapshot, nextIndex, log} = server.state;
    nextIndex[follower] = Math.max(nextIndex[follower] ?? 0, log.lastIncludedIndex + 1);`),
  view: 'logs',
  notes: {S1: 'has discarded entries 1 to 5', S3: 'needs entry 2'},
  shows: run => run.leaders === 'S1' && run.state('S1').snapshotIndex === 5 &&
    run.terms('S3') === '1',
}, {
  name: 'rule-retry',
  story: `${CAFE}
    crash S1
    C1: set {"key":"tea","value":"3"}
    lose all messages
    # S1 crashes, just before Ana sends it tea=3.
    run for 3000 ms
    lose all messages
    # The cluster has a new leader. Ana's till is still waiting for S1.`,
  flaw: 'a client does not ask again after silence',
  mistake: edit('kv-client.ts', 'this.wake(() => this.askNext(), this.side.requestTimeoutMs);', ''),
  view: 'clients',
  notes: {S1: 'will never answer Ana'},
  shows: run => run.leaders !== '' && run.operations.join() === 'C1 set tea = "3" → ?',
}, {
  name: 'rule-read-index',
  story: `${CAFE}
    ${ANA_WRITES}
    crash S1
    # S1 confirms Ana's tea=3, and crashes before it tells the others of the commit.
    S2's timer fires
    S2 → S3 RequestVote
    S3 → S2 RequestVoteResults
    lose all messages
    # S2 wins term 2. The copy of its no-op is lost.
    ${ANA_READS_AT_S2}
    # S3 answers a heartbeat, so S2 knows that it leads. It tells Ana that tea has no price.`,
  flaw: 'a new leader reads before it has committed an entry',
  mistake: edit('reads.ts', 'Math.max(state.commitIndex, this.firstIndexOfTerm)',
    'state.commitIndex'),
  view: 'clients',
  notes: {S2: 'has not applied index 2 yet'},
  shows: run => run.operations.join() === WRITE_IS_MISSED,
}];

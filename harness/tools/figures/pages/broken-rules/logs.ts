/** Runs without a rule about replication or commits. */
import type {RunFigure} from '../../figure';
import {APPOINTED, ELECTED, edit, sends} from './parts';

/** S1 is a follower with a leftover at index 2. S2 leads term 2, and has only tea=3. */
const LEFTOVER = `${APPOINTED}
  submit pie=5 to S1
  lose all messages
  crash and restart S1
  appoint S2 leader of term 2
  lose all messages
  # S1 takes pie=5, and restarts before any copy arrives. S2 leads term 2.`;

export const logFigures: readonly RunFigure[] = [{
  name: 'rule-append-only',
  story: `${APPOINTED}
    S1 sends AppendEntries
    S1 → S3 AppendEntries t1 prev 1/1 []
    submit pie=5 to S1
    S1 sends AppendEntries
    S1 → S2 AppendEntries t1 prev 1/1 [2/1]
    # S1 takes pie=5, and S2 stores it.
    S3 → S1 AppendEntriesResults t1 success 1
    lose all messages
    # S3 reports that it has only index 1. S1 gives up on pie=5, and removes it.
    submit pie=6 to S1
    ${sends('S1', 'S2 S3')}
    # S1 puts pie=6 at index 2. S2 sees the same index and term, and keeps what it has.`,
  flaw: 'a leader deletes entries from its own log',
  mistake: edit('replication.ts', 'if (results.success) {', `if (results.success) {
    state.log.entries.splice(Math.max(1, results.matchIndex));`),
  view: 'logs',
  notes: {S1: 'removed its own entry', S2: 'takes pie=5 for the same entry'},
  shows: run => run.log('S1') === 'tea=3 pie=6' && run.log('S2') === 'tea=3 pie=5' &&
    run.terms('S1') === run.terms('S2') && run.matchIndex('S1', 'S2') === 2,
}, {
  name: 'rule-fresh-start',
  story: `${APPOINTED}
    submit pie=5 to S1
    ${sends('S1', 'S2')}
    crash S1
    # S1 copies pie=5 to S2, and crashes. The copy for S3 is lost.
    appoint S2 leader of term 2
    lose all messages
    # S2 leads term 2. It sets matchIndex to 2 for both followers, without asking them.
    ${sends('S2', 'S3')}
    ${sends('S2', 'S3')}
    # S3 refuses every request. But S2 never sends an entry that it believes S3 to have.`,
  flaw: 'a new leader assumes that all logs match its own',
  mistake: edit('replication.ts', 'state.matchIndex[follower] = 0;',
    'state.matchIndex[follower] = state.log.lastIndex;'),
  view: 'logs',
  hasProgress: true,
  notes: {S2: 'believes that S3 has pie=5', S3: 'never gets pie=5'},
  shows: run => run.matchIndex('S2', 'S3') === 2 && run.log('S3') === 'tea=3',
}, {
  name: 'rule-conflict',
  story: `${LEFTOVER}
    submit pie=6 to S2
    ${sends('S2', 'S1')}
    # S2 sends pie=6. S1 keeps its own entry at index 2, and reports a success.`,
  flaw: 'a follower keeps a conflicting entry',
  mistake: edit('log.ts', 'this.entries[position]?.term === entries[offset]?.term',
    'position < this.entries.length'),
  view: 'logs',
  hasConfirmed: true,
  notes: {S1: 'kept its leftover', S2: 'committed the only copy of pie=6'},
  shows: run => run.holders('pie=6') === 'S2' && run.state('S2').commitIndex === 2,
}, {
  name: 'rule-success',
  story: `${LEFTOVER}
    S2 sends AppendEntries
    submit pie=6 to S2
    S2 → S1 AppendEntries t2 prev 1/1 []
    # S1 accepts a heartbeat, and reports the length of its log. Meanwhile S2 has taken pie=6.
    S1 → S2 AppendEntriesResults
    lose all messages
    # S2 takes the leftover of S1 for a copy of pie=6, and commits it.`,
  flaw: 'a follower reports its whole log as matching',
  mistake: edit('replication.ts', 'matchIndex: prevLogIndex + entries.length',
    'matchIndex: state.log.lastIndex'),
  view: 'logs',
  hasConfirmed: true,
  notes: {S1: 'reported index 2', S2: 'committed the only copy of pie=6'},
  shows: run => run.holders('pie=6') === 'S2' && run.state('S2').commitIndex === 2,
}, {
  name: 'rule-step-back',
  story: `${APPOINTED}
    submit pie=5 to S1
    ${sends('S1', 'S2')}
    crash S1
    appoint S2 leader of term 2
    submit jam=2 to S2
    # S3 misses pie=5. S1 crashes, and S2 takes jam=2 in term 2.
    ${sends('S2', 'S3')}
    ${sends('S2', 'S3')}
    # S3 refuses, and S2 sends the same request again. Nothing more is committed.`,
  flaw: 'a leader does not step back after a refusal',
  mistake: edit('replication.ts', 'state.nextIndex[from] = Math.max(last, matchIndex) + 1;', ''),
  view: 'logs',
  hasProgress: true,
  notes: {S2: 'always starts at index 3', S3: 'needs index 2'},
  shows: run => run.log('S3') === 'tea=3' && run.nextIndex('S2', 'S3') === 3 &&
    run.state('S2').commitIndex < 3,
}, {
  name: 'rule-leader-commit',
  story: `lab 6, 3 servers
    ${ELECTED}
    submit pie=5 to S1
    lose all messages
    # S1 takes pie=5. The copies are lost.
    S2's timer fires
    S2 and S3 exchange messages
    lose all messages
    # S2 wins term 2, and commits its no-op at index 2. The copy for S1 is lost.
    S2's timer fires
    S2 → S1 AppendEntries t2 prev 1/1 []
    lose all messages
    # S1 gets a heartbeat with leaderCommit 2, and applies its own pie=5.`,
  flaw: 'a follower commits entries that were not checked',
  mistake: edit('commit.ts', 'Math.min(leaderCommit, lastNewIndex)',
    'Math.min(leaderCommit, state.log.lastIndex)'),
  view: 'logs',
  notes: {S1: 'has applied pie=5', S2: 'has applied its no-op'},
  shows: run => run.holders('pie=5') === 'S1' && run.terms('S2') === '1 2' &&
    run.state('S1').commitIndex === 2 && run.state('S2').commitIndex === 2,
}];

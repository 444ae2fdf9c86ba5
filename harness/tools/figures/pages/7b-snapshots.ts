/** The figures of lab 7b's chapter. */
import type {Markup} from '../../../feedback/report/markup';
import type {Figure, RunFigure} from '../figure';
import {arrow, box, label} from '../sketch';
import {exchanges} from '../story-lines';

export const page = 'labs/7-kv/b-chapter.md';

/** This scenario's servers take a snapshot after every five entries. */
const OPENING = `lab 7, a-follower-that-was-cut-off-for-long-is
  # These servers take a snapshot after every five entries.
  S1's timer fires
  ${exchanges('S1', 'S2 S3')}
  crash S3
  # S1 wins term 1, and all three servers store its no-op. Then S3 crashes.
  submit tea=3 to S1
  submit pie=5 to S1
  submit tea=4 to S1
  submit jam=2 to S1
  S1 and S2 exchange messages
  S1's timer fires
  S1 and S2 exchange messages
  lose all messages
  start S3
  # S1 and S2 commit four commands, and each takes a snapshot up to index 5. S3 is back.`;

const SNAPSHOT_SENT = `${OPENING}
  ${"S1's timer fires\nS1 and S2 exchange messages\n".repeat(3)}
  # S3 needs the entries from index 2 on. S1 has discarded them, and sends its snapshot instead.
  S1 and S3 exchange messages
  # S3 installs the snapshot. It has caught up with one message.`;

const DISCARDS_WHOLE_LOG: NonNullable<RunFigure['mistake']> = {
  file: 'compaction.ts',
  edits: [
    {find: 'if (lastIncludedIndex > state.commitIndex) {', replace: '{'},
    {find: 'state.log.termAt(lastIncludedIndex) === lastIncludedTerm', replace: 'false'},
  ],
};

const SECOND_COPY = `S1 → S3 InstallSnapshot t1
  lose all messages
  # A second copy of the snapshot arrives. S3 installs it again, and discards its log.`;

const COMMANDS = ['no-op', 'tea=3', 'pie=5', 'tea=4', 'jam=2', 'pie=6'];

function entryShapes(command: string, index: number, y: number): Markup[] {
  const x = 20 + 72 * (index - 1);
  return [
    label(String(index), {x: x + 33, y: y - 12}, 'soft middle'),
    box(command, {x, y, width: 66, height: 34}, 1),
  ];
}

export const figures: readonly Figure[] = [{
  name: 'b-before-and-after',
  width: 470,
  height: 250,
  shapes: [
    ...COMMANDS.flatMap((command, n) => entryShapes(command, n + 1, 36)),
    arrow([197, 78], [197, 134]),
    label('a snapshot up to index 5', {x: 208, y: 104}, 'soft'),
    box('tea costs 4, pie costs 5, jam costs 2\nlastIncludedIndex 5, lastIncludedTerm 1',
      {x: 20, y: 142, width: 354, height: 58}),
    ...entryShapes('pie=6', 6, 154),
    label('The entry that stays is still number 6.', {x: 20, y: 224}, 'note'),
  ],
}, {
  name: 'b-empty-log',
  story: `${OPENING}
    crash S1
    S2's timer fires
    # S1 crashes. S2 asks for votes in term 2, and gives 0 as its last term.
    S2 and S3 exchange messages
    lose all messages
    # The log of S3 ends in term 1, so S3 refuses. S2 stays a candidate.`,
  flaw: 'a log without entries has the last term 0',
  mistake: 'b-last-term-0',
  at: 'S3 is back',
  view: 'logs',
  notes: {S1: 'leads term 1', S2: 'no entry is left', S3: 'has missed four commands'},
  shows: run => run.leaders === 'S1' && run.state('S2').snapshotIndex === 5 &&
    run.terms('S2') === '' && run.terms('S3') === '1',
  prediction: {
    choices: {
      A: run => run.leaders === 'S2' && run.state('S3').snapshotIndex === 5,
      B: run => run.state('S2').role === 'candidate' && run.state('S3').term === 2,
      C: run => run.leaders === 'S2' && run.state('S3').snapshotIndex === 0,
    },
    notes: {S2: 'has only its own vote', S3: 'refused S2'},
  },
}, {
  name: 'b-wrong-winner',
  story: `${OPENING}
    crash S1
    S3's timer fires
    # S1 crashes. S3 asks for votes in term 2.
    S3 → S2 RequestVote
    S2 → S3 RequestVoteResults
    lose all messages
    # S2 takes its last term for 0, and votes for S3. The new leader lacks four commands.`,
  flaw: 'a log without entries has the last term 0',
  mistake: 'b-last-term-0',
  view: 'logs',
  notes: {S2: 'voted for S3', S3: 'tea=3 belongs at index 2'},
  shows: run => run.leaders === 'S3' && run.terms('S3') === '1 2',
}, {
  name: 'b-caught-up',
  story: `${SNAPSHOT_SENT}
    submit pie=6 to S1
    S1 and S3 exchange messages
    lose all messages
    # S1 goes on with AppendEntries. S3 stores pie=6, and S1 commits it.`,
  view: 'logs',
  hasProgress: true,
  notes: {S1: 'has committed pie=6', S3: 'never saw entries 2 to 5'},
  shows: run => run.state('S3').snapshotIndex === 5 && run.holders('pie=6') === 'S1 S3' &&
    run.matchIndex('S1', 'S3') === 6 && run.state('S1').commitIndex === 6,
}, {
  name: 'b-late-copy',
  story: `${SNAPSHOT_SENT}
    submit pie=6 to S1
    ${exchanges('S1', 'S3 S2')}
    lose all messages
    # All three servers store pie=6, and S1 confirms it to Ben.
    ${SECOND_COPY}
    crash S1
    S3's timer fires
    S3 and S2 exchange messages
    lose all messages
    # S1 crashes, and S3 stands in term 2. S2 has the longer log, and refuses.
    S2's timer fires
    S2 and S3 exchange messages
    lose all messages
    # S2 wins term 3, and sends pie=6 to S3 again.`,
  flaw: 'every snapshot replaces the whole log',
  mistake: DISCARDS_WHOLE_LOG,
  at: 'confirms it to Ben',
  view: 'logs',
  notes: {S1: 'has confirmed pie=6 to Ben'},
  shows: run => run.holders('pie=6') === 'S1 S2 S3' && run.state('S1').commitIndex === 6,
  prediction: {
    choices: {
      A: run => run.holders('pie=6') === 'S1',
      B: run => run.holders('pie=6') === 'S1 S2 S3' && run.terms('S3').startsWith('1 2'),
      C: run => run.leaders === 'S2' && run.holders('pie=6') === 'S1 S2 S3' &&
        run.terms('S3') === '1 3',
    },
    notes: {S2: 'leads term 3', S3: 'got pie=6 back from S2'},
  },
}, {
  name: 'b-lost-entry',
  story: `${SNAPSHOT_SENT}
    submit pie=6 to S1
    S1 and S3 exchange messages
    lose all messages
    # S1 and S3 store pie=6. They are a majority, so S1 confirms it to Ben.
    ${SECOND_COPY}
    crash S1
    S2's timer fires
    S2 and S3 exchange messages
    lose all messages
    # S1 crashes. S2 wins term 2 with the vote of S3, and puts its no-op at index 6.`,
  flaw: 'every snapshot replaces the whole log',
  mistake: DISCARDS_WHOLE_LOG,
  view: 'logs',
  notes: {S1: 'the last copy of pie=6', S2: 'leads term 2', S3: 'voted for S2'},
  shows: run => run.leaders === 'S2' && run.holders('pie=6') === 'S1' && run.terms('S3') === '2',
}];

/** The figures of lab 7a's chapter. */
import type {Figure} from '../figure';
import {arrow, box, frame, label, line} from '../sketch';
import {exchanges} from '../story-lines';

export const page = 'labs/7-kv/a-chapter.md';

/** S1 leads term 1, and all three servers have tea=3. */
const OPENING = `lab 7, 3 servers
  # Three servers start with empty disks.
  S1's timer fires
  ${exchanges('S1', 'S2 S3')}
  submit tea=3 to S1
  ${exchanges('S1', 'S2 S3')}
  S1's timer fires
  ${exchanges('S1', 'S2 S3')}
  # S1 leads term 1. Every server has tea=3.`;

const ANSWER_FIRST = `${OPENING}
  submit pie=5 to S1
  lose S1 → S3 AppendEntries
  crash S2 after 2 more steps
  S1 → S2 AppendEntries
  # Ana sets pie=5. S2 answers that it has the entry, and crashes before its sync.
  S2 → S1 AppendEntriesResults
  start S2
  # S1 counts two copies, and confirms pie=5. S2 restarts from its disk.`;

const RECORD = {x: 22, width: 236, height: 32};
const SYNC = {width: 100, height: 28};

export const figures: readonly Figure[] = [{
  name: 'a-forgotten-vote',
  flaw: 'only log and term are saved',
  story: `lab 5, 3 servers
    the servers are the model without remember-vote
    # Three servers start. They save their terms and logs, but not their votes.
    S1 stands for election
    S2 stands for election
    S1 → S3 RequestVote t1
    S3 → S1 RequestVoteResults t1 granted
    lose S1 → S2 RequestVote
    lose S2 → S1 RequestVote
    lose S1 → S2 AppendEntries
    lose S1 → S3 AppendEntries
    # S1 and S2 both stand in term 1. S3 votes for S1, which wins. Its heartbeats are lost.
    crash S3
    start S3
    # S3 crashes and restarts. The request of S2 is still on its way.
    S2 → S3 RequestVote t1
    S3 → S2 RequestVoteResults t1 granted
    # S3 votes again, this time for S2. Term 1 has two leaders.`,
  at: 'still on its way',
  view: 'ring',
  notes: {S1: 'won term 1 with the vote of S3', S3: 'has just restarted, in term 1'},
  shows: run => run.leaders === 'S1' && run.state('S3').term === 1 &&
    run.state('S2').role === 'candidate' && run.messages.length === 1,
  prediction: {
    choices: {
      A: run => run.leaders === 'S1',
      B: run => run.leaders === 'S1 S2' && run.servers(state => state.term === 1) === 'S1 S2 S3',
      C: run => run.leaders === 'S2',
    },
    notes: {S3: 'has voted twice in term 1'},
  },
}, {
  name: 'a-answer-first',
  story: `${ANSWER_FIRST}
    crash S1
    start S1
    # S1 crashes, and restarts with pie=5 on its disk.
    S1's timer fires
    ${exchanges('S1', 'S2 S3')}
    # S1 stands first, wins term 2, and copies pie=5 to both followers.`,
  flaw: 'a server answers before it syncs',
  mistake: 'a-sends-first',
  at: 'counts two copies',
  view: 'logs',
  hasConfirmed: true,
  notes: {S1: 'counted itself and S2', S2: 'said yes, crashed and restarted'},
  shows: run => run.holders('pie=5') === 'S1' && run.state('S1').commitIndex === 3,
  prediction: {
    choices: {
      A: run => run.leaders === 'S1' && run.holders('pie=5') === 'S1 S2 S3',
      B: run => run.leaders === 'S1' && run.holders('pie=5') === 'S1 S3',
      C: run => run.leaders !== 'S1',
    },
    notes: {S1: 'leads term 2', S2: 'got pie=5 again'},
  },
}, {
  name: 'a-never-synced',
  story: `${ANSWER_FIRST}
    crash S1
    S3's timer fires
    S3 and S2 exchange messages
    # S1 crashes. S3 wins term 2 with the vote of S2.
    start S1
    S3 and S1 exchange messages
    # S1 is back, and S3 repairs its log. The confirmed pie=5 is gone.`,
  flaw: 'a server answers before it syncs',
  mistake: 'a-sends-first',
  view: 'logs',
  hasConfirmed: true,
  notes: {S1: 'the last copy was here', S2: 'voted for S3', S3: 'leads term 2'},
  shows: run => run.leaders === 'S3' && run.holders('pie=5') === '' && run.safety.hasLostWrite,
}, {
  name: 'a-power-cut',
  story: `${OPENING}
    submit pie=5 to S1
    S1 and S2 exchange messages
    lose all messages
    # S1 and S2 have synced pie=5, and S1 confirms it. The copy for S3 is lost.
    crash S1
    crash S2
    crash S3
    # The power fails.
    start S1
    start S2
    start S3
    # All three restart as followers. They have their logs, and commitIndex is 0.
    S2's timer fires
    ${exchanges('S2', 'S1 S3')}
    S2's timer fires
    ${exchanges('S2', 'S1 S3')}
    # S2 wins term 2. Its no-op commits everything before it, and the prices are back.`,
  at: 'restart as followers',
  view: 'logs',
  hasConfirmed: true,
  notes: {S1: 'commitIndex is 0', S2: 'commitIndex is 0', S3: 'never got pie=5'},
  shows: run => run.holders('pie=5') === 'S1 S2' && run.leaders === '' &&
    run.servers(state => state.commitIndex === 0) === 'S1 S2 S3',
  prediction: {
    choices: {
      A: run => run.holders('pie=5') === '',
      B: run => run.holders('pie=5') !== '' && run.state('S2').commitIndex < 3,
      C: run => run.holders('pie=5') === 'S1 S2 S3' &&
        run.servers(state => state.commitIndex === 4) === 'S1 S2 S3',
    },
    notes: {S2: 'leads term 2, and has committed its no-op', S3: 'got pie=5 from S2'},
  },
}, {
  name: 'a-records',
  width: 470,
  height: 300,
  shapes: [
    frame('The disk, oldest record first', {x: 10, y: 10, width: 260, height: 280}),
    box('term 1, voted for S1', {...RECORD, y: 44}),
    box('from 1: tea=3, pie=5, jam=2', {...RECORD, y: 84}, 1),
    box('term 2, no vote', {...RECORD, y: 124}),
    box('from 2: tea=4', {...RECORD, y: 164}, 2),
    line([14, 210], [266, 210]),
    label('the last sync', {x: 24, y: 224}, 'soft'),
    box('from 3: jam=3', {...RECORD, y: 244}, 2),
    label('The log so far', {x: 282, y: 25}, 'strong'),
    label('empty', {x: 282, y: 60}, 'soft'),
    label('tea=3, pie=5, jam=2', {x: 282, y: 100}, 'soft'),
    label('unchanged', {x: 282, y: 140}, 'soft'),
    label('tea=3, tea=4', {x: 282, y: 180}, 'note'),
    label('A crash may keep this\nrecord, or lose it.', {x: 282, y: 260}, 'was'),
  ],
}, {
  name: 'a-two-disks',
  width: 470,
  height: 280,
  shapes: [
    frame('Sync, then send', {x: 10, y: 10, width: 450, height: 124}),
    label('leader', {x: 22, y: 56}, 'soft'),
    label('follower', {x: 22, y: 106}, 'soft'),
    box('sync', {...SYNC, x: 96, y: 42}, 1),
    arrow([196, 56], [220, 104]),
    box('sync', {...SYNC, x: 222, y: 92}, 1),
    arrow([322, 106], [346, 58]),
    label('committed', {x: 352, y: 56}, 'note'),
    frame('Send, then sync', {x: 10, y: 146, width: 450, height: 124}),
    label('leader', {x: 22, y: 192}, 'soft'),
    label('follower', {x: 22, y: 242}, 'soft'),
    box('sync', {...SYNC, x: 104, y: 178}, 1),
    arrow([92, 192], [116, 240]),
    box('sync', {...SYNC, x: 118, y: 228}, 1),
    arrow([218, 242], [242, 194]),
    label('committed, one sync earlier', {x: 248, y: 192}, 'note'),
  ],
}];

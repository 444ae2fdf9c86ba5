/** The figures of lab 4's chapter. */
import type {Figure} from '../figure';
import {exchanges} from '../story-lines';

export const page = 'labs/4-commit/chapter.md';

/** S1 leads term 1, and all five servers have tea=3. */
const OPENING = `# Five servers start with empty logs.
  S1 stands for election
  ${exchanges('S1', 'S2 S3 S4 S5')}
  submit tea=3 to S1
  ${exchanges('S1', 'S2 S3 S4 S5')}
  S1 sends AppendEntries
  ${exchanges('S1', 'S2 S3 S4 S5')}
  # S1 leads term 1. Every server has tea=3.`;

/** S1 leads term 3, and has just given its old entry pie=5 to a third server. */
const OLD_ENTRY_ON_MAJORITY = `${OPENING}
  submit pie=5 to S1
  S1 and S2 exchange messages
  lose all messages
  crash S1
  # Ana sets pie=5. Only S2 gets a copy, and then S1 crashes.
  S5 stands for election
  ${exchanges('S5', 'S3 S4')}
  submit pie=6 to S5
  lose all messages
  # S5 wins term 2 with the votes of S3 and S4. Ben sets pie=6.
  crash S5
  start S1
  S1 stands for election
  lose all messages
  S1 stands for election
  S1 → S2 RequestVote t3
  S1 → S3 RequestVote t3
  S2 → S1 RequestVoteResults t3 granted
  S3 → S1 RequestVoteResults t3 granted
  # S5 crashes before it sends pie=6 to anyone. S1 is back, and wins term 3.
  ${exchanges('S1', 'S2 S3')}
  lose all messages
  # S1 copies its old entry pie=5 to S3. Three of five servers have it.`;

const S5_RETURNS = `crash S1
  start S5
  S5 stands for election
  lose all messages
  S5 stands for election
  # S1 crashes. S5 is back, and asks for votes in term 4.`;

export const figures: readonly Figure[] = [{
  name: 'answer-at-once',
  story: `lab 5, 5 servers
    the servers are the model without majority
    ${OPENING}
    submit pie=5 to S1
    # Ana sets pie=5. S1 adds it to its log, and confirms it at once.
    lose all messages
    crash S1
    # S1 crashes before any copy arrives.
    S2 stands for election
    ${exchanges('S2', 'S3 S4 S5')}
    submit jam=2 to S2
    ${exchanges('S2', 'S3 S4 S5')}
    # S2 wins term 2, and puts Ben's jam=2 at index 2.
    start S1
    S2 and S1 exchange messages
    # S1 comes back, and S2 repairs its log. No server has pie=5 now.`,
  view: 'logs',
  hasConfirmed: true,
  notes: {S1: 'the only copy of pie=5 was here', S2: 'it never heard of pie=5'},
  shows: run => run.holders('pie=5') === '' && run.safety.hasLostWrite,
}, {
  name: 'counting',
  story: `lab 5, 5 servers
    the servers are the model
    ${OPENING}
    submit pie=5 to S1
    submit jam=2 to S1
    lose all messages
    S1 sends AppendEntries
    S1 → S3 AppendEntries t1 prev 1/1 [2/1]
    lose S1 → S3 AppendEntries t1 prev 1/1 [2/1 3/1]
    lose S1 → S4 AppendEntries t1 prev 1/1 [2/1 3/1]
    lose S1 → S5 AppendEntries t1 prev 1/1 [2/1 3/1]
    S1 → S2 AppendEntries t1 prev 1/1 [2/1 3/1]
    # S1 has two new entries. S2 has stored both, and S3 only the first. S1 has no answers yet.
    S2 → S1 AppendEntriesResults t1 success 3
    # S2's answer arrives. S1 now knows of two copies of each entry, and commits nothing.
    S3 → S1 AppendEntriesResults t1 success 2
    # S3's answer arrives. S1 knows of three copies of pie=5, and commits index 2.`,
  at: 'no answers yet',
  view: 'logs',
  hasProgress: true,
  notes: {S1: 'commitIndex is 1', S2: 'its answer is on the way', S3: 'its answer is on the way'},
  shows: run => run.state('S1').commitIndex === 1 && run.holders('pie=5') === 'S1 S2 S3' &&
    run.holders('jam=2') === 'S1 S2' && run.matchIndex('S1', 'S2') === 1,
  prediction: {
    choices: {
      A: run => run.state('S1').commitIndex === 1,
      B: run => run.state('S1').commitIndex === 2,
      C: run => run.state('S1').commitIndex === 3,
    },
    notes: {S1: 'commitIndex is 2', S2: 'matchIndex is 3', S3: 'matchIndex is 2'},
  },
}, {
  name: 'old-entry',
  story: `lab 5, 5 servers
    the servers are the model without current-term
    ${OLD_ENTRY_ON_MAJORITY}
    ${S5_RETURNS}
    S5 → S2 RequestVote t4
    S5 → S3 RequestVote t4
    S5 → S4 RequestVote t4
    # S2, S3 and S4 all vote for S5, because its log ends in a later term than theirs.
    ${exchanges('S5', 'S2 S3 S4 S2')}
    start S1
    S5 and S1 exchange messages
    # S5 leads, and repairs every log. The confirmed pie=5 is gone.`,
  at: 'Three of five',
  view: 'logs',
  hasConfirmed: true,
  notes: {
    S1: 'leads term 3, and confirms pie=5', S3: 'the third copy', S5: 'one copy, from term 2',
  },
  shows: run => run.holders('pie=5') === 'S1 S2 S3' && run.terms('S5') === '1 2' &&
    run.state('S1').commitIndex === 2 && run.state('S1').term === 3,
  prediction: {
    choices: {
      A: run => run.leaders === '',
      B: run => run.leaders === 'S5' && run.holders('pie=5') !== '',
      C: run => run.leaders === 'S5' && run.holders('pie=5') === '',
    },
    notes: {S2: 'voted for S5', S3: 'voted for S5', S4: 'voted for S5', S5: 'leads term 4'},
  },
}, {
  name: 'own-term',
  story: `lab 5, 5 servers
    the servers are the model
    ${OLD_ENTRY_ON_MAJORITY}
    submit jam=2 to S1
    ${exchanges('S1', 'S2 S3')}
    lose all messages
    # S1 gets jam=2 in its own term 3. Once a majority has that, S1 commits both entries.
    ${S5_RETURNS}
    ${exchanges('S5', 'S2 S3 S4')}
    # S2 and S3 refuse, because their logs end in term 3. S5 has only two votes.`,
  view: 'logs',
  hasConfirmed: true,
  notes: {
    S2: 'refuses S5', S3: 'refuses S5', S4: 'votes for S5', S5: 'two votes are not enough',
  },
  shows: run => run.leaders === '' && run.state('S5').remark === '2 votes' &&
    run.state('S4').remark === 'voted for S5' && run.safety.confirmedWrites === 3,
}, {
  name: 'leftover',
  story: `lab 5, 5 servers
    the servers are the model
    ${OPENING}
    submit pie=5 to S1
    S1 and S5 exchange messages
    lose all messages
    crash S1
    # S1 gives pie=5 only to S5, and crashes.
    S2 stands for election
    ${exchanges('S2', 'S3 S4')}
    lose all messages
    submit tea=4 to S2
    ${exchanges('S2', 'S3 S4')}
    lose all messages
    # S2 wins term 2, and commits tea=4 at index 2. S5 has heard nothing of it.`,
  view: 'logs',
  notes: {S2: 'commitIndex is 2', S5: 'index 2 is another entry here'},
  shows: run => run.state('S2').commitIndex === 2 && run.log('S5') === 'tea=3 pie=5' &&
    run.state('S5').commitIndex === 1,
}];

/** The figures of lab 5's chapter. */
import type {Figure} from '../figure';
import {arrow, box, label} from '../sketch';
import {exchanges} from '../story-lines';

export const page = 'labs/5-election/chapter.md';

const ROLE = {x: 150, width: 130, height: 42};

/** S1 leads term 1. It has confirmed pie=5, which S3 lacks. */
const S3_IS_BEHIND = `# Three servers start with empty logs.
  S1 stands for election
  ${exchanges('S1', 'S2 S3')}
  submit tea=3 to S1
  ${exchanges('S1', 'S2 S3')}
  # S1 leads term 1. Every server has tea=3.
  submit pie=5 to S1
  S1 and S2 exchange messages
  lose all messages
  # Ana sets pie=5. S2 stores it, so S1 confirms it. The copy for S3 is lost.`;

export const figures: readonly Figure[] = [{
  name: 'two-winners',
  story: `lab 5, 3 servers
    the servers are the model without vote-once
    # Three servers start with empty logs. S1 and S3 cannot reach each other.
    S1 stands for election
    S3 stands for election
    lose S1 → S3 RequestVote t1
    lose S3 → S1 RequestVote t1
    # S1 and S3 both become candidates in term 1.
    ${exchanges('S2', 'S1 S3')}
    lose all messages
    # S2 votes for both, so both win.
    submit tea=3 to S1
    submit tea=4 to S3
    lose all messages
    # Ana gives tea=3 to S1, and Ben gives tea=4 to S3. Both entries have index 1 and term 1.`,
  view: 'logs',
  notes: {S1: 'leads term 1', S2: 'voted for both', S3: 'also leads term 1'},
  shows: run => run.leaders === 'S1 S3' && run.log('S1') === 'tea=3' &&
    run.log('S3') === 'tea=4' && run.terms('S1') === '1' && run.terms('S3') === '1',
}, {
  name: 'roles',
  width: 480,
  height: 380,
  shapes: [
    label('starts or restarts', {x: 215, y: 22}, 'soft middle'),
    arrow([215, 34], [215, 58]),
    box('follower', {...ROLE, y: 60}),
    box('candidate', {...ROLE, y: 190}, 2),
    box('leader', {...ROLE, y: 320}, 1),
    arrow([175, 102], [175, 188]),
    label('stands for\nelection', {x: 128, y: 140}),
    arrow([150, 202], [115, 202], [115, 222], [148, 222]),
    label('no winner:\nstands again', {x: 62, y: 212}),
    arrow([175, 232], [175, 318]),
    label('gets the votes\nof a majority', {x: 114, y: 276}),
    arrow([255, 190], [255, 104]),
    label('hears from this\nterm’s leader, or\nsees a later term', {x: 325, y: 146}),
    arrow([280, 341], [440, 341], [440, 81], [282, 81]),
    label('sees a later term', {x: 360, y: 326}),
  ],
}, {
  name: 'second-try',
  story: `lab 5, 5 servers
    the servers are the model
    # Five servers start with empty logs.
    S1 stands for election
    S1 → S2 RequestVote t1
    lose S1 → S3 RequestVote t1
    lose S1 → S4 RequestVote t1
    lose S1 → S5 RequestVote t1
    # S1 stands in term 1. Only S2 gets the request. It votes for S1, but its answer is slow.
    S1 stands for election
    lose S1 → S2 RequestVote t2
    lose S1 → S4 RequestVote t2
    lose S1 → S5 RequestVote t2
    S1 and S3 exchange messages
    # S1 stands again in term 2, and gets the vote of S3. S2's answer is still on the way.
    S2 → S1 RequestVoteResults t1 granted
    # S2's vote arrives. It is from term 1, so S1 does not count it.`,
  at: 'still on the way',
  view: 'ring',
  notes: {S1: 'has its own vote and that of S3', S2: 'its vote for S1 is on the way'},
  shows: run => run.state('S1').remark === '2 votes' && run.state('S1').term === 2 &&
    run.state('S2').term === 1 && run.messages.length === 1,
  prediction: {
    choices: {
      A: run => run.leaders === 'S1',
      B: run => run.state('S1').role === 'candidate' && run.state('S1').remark === '2 votes',
      C: run => run.state('S1').role === 'follower',
    },
    notes: {S1: 'still a candidate with two votes'},
  },
}, {
  name: 'wrong-winner',
  story: `lab 5, 3 servers
    the servers are the model without up-to-date
    ${S3_IS_BEHIND}
    crash S1
    S3 stands for election
    S3 and S2 exchange messages
    lose all messages
    # S1 crashes. S3 stands in term 2, and wins with the vote of S2.
    submit jam=2 to S3
    S3 and S2 exchange messages
    start S1
    S3 sends AppendEntries
    ${exchanges('S3', 'S1 S2')}
    # S3 puts Ben's jam=2 at index 2, and repairs the other logs. The confirmed pie=5 is gone.`,
  view: 'logs',
  hasConfirmed: true,
  notes: {S2: 'had pie=5, yet voted for S3', S3: 'won without pie=5'},
  shows: run => run.leaders === 'S3' && run.holders('pie=5') === '' &&
    run.holders('jam=2') === 'S1 S2 S3' && run.safety.hasLostWrite,
}, {
  name: 'long-or-late',
  story: `lab 5, 3 servers
    the servers are the model
    # Three servers start with empty logs.
    S1 stands for election
    ${exchanges('S1', 'S2 S3')}
    submit tea=3 to S1
    ${exchanges('S1', 'S2 S3')}
    submit pie=5 to S1
    submit jam=2 to S1
    submit tea=4 to S1
    lose all messages
    cut S1 and S2
    cut S1 and S3
    # S1 leads term 1. It is cut off, and takes three commands that nobody else gets.
    S2 stands for election
    S2 and S3 exchange messages
    submit pie=6 to S2
    S2 and S3 exchange messages
    lose all messages
    # S2 wins term 2, and commits Ben's pie=6 together with S3.
    crash S2
    heal S1 and S2
    heal S1 and S3
    crash and restart S1
    S1 stands for election
    lose all messages
    S1 stands for election
    lose S1 → S2 RequestVote t3
    # S2 crashes. S1 is back, and stands in term 3.
    S1 and S3 exchange messages
    # S3 refuses, because its log ends in a later term. S1 has only its own vote.`,
  at: 'stands in term 3',
  view: 'logs',
  notes: {S1: 'asks for votes in term 3', S3: 'has not voted in term 3'},
  shows: run => run.terms('S1') === '1 1 1 1' && run.terms('S3') === '1 2' &&
    run.state('S1').term === 3 && run.state('S3').term === 2,
  prediction: {
    choices: {
      A: run => run.leaders === 'S1',
      B: run => run.leaders === '' && run.state('S3').term === 2,
      C: run => run.leaders === '' && run.state('S3').term === 3,
    },
    notes: {S1: 'has only its own vote', S3: 'refused, and is in term 3'},
  },
}];

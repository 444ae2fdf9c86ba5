/** The figures of lab 6's chapter. */
import type {Figure} from '../figure';
import type {Moment} from '../moment';
import {exchanges} from '../story-lines';

export const page = 'labs/6-timing/chapter.md';

const FIRST_LEADER = `# Three servers start with empty logs.
  S1's timer fires
  ${exchanges('S1', 'S2 S3')}`;

/** This scenario has two clients. S1 leads term 1, and every server has applied tea=3. */
const CAFE = `lab 7, new-life
  ${FIRST_LEADER}
  C1: set {"key":"tea","value":"3"}
  ${exchanges('S1', 'C1 S2 S3 C1')}
  S1's timer fires
  ${exchanges('S1', 'S2 S3')}
  # S1 leads term 1. Ana has set tea=3.`;

const BEN_WRITES_AT_S2 = `S2's timer fires
  S2 and S3 exchange messages
  C2: set {"key":"tea","value":"4"}
  lose C2 → S1 KvRequest
  C2's timer fires
  ${exchanges('S2', 'C2 S3 C2')}`;

function isUnderWay(run: Moment, message: RegExp): boolean {
  return run.messages.some(text => message.test(text));
}

export const figures: readonly Figure[] = [{
  name: 'same-timeout',
  story: `lab 6, 3 servers
    ${FIRST_LEADER}
    run for 200 ms
    # S1 leads term 1. Each of its heartbeats restarts the timers of S2 and S3.
    crash S1
    run for 200 ms
    lose all messages
    # S1 crashes. The timers of S2 and S3 have the same time left.
    run for 400 ms
    # Both stand in term 2, and each refuses the other.
    run for 500 ms
    # Both timers run out together again. Term 3 has no winner either.
    run for 1500 ms
    lose all messages
    # Three terms later, there is still no leader.`,
  flaw: 'all servers have the same timeout',
  mistake: 'E27-fixed-timeout',
  at: 'same time left',
  view: 'ring',
  notes: {S2: 'waits 500 ms from the last heartbeat', S3: 'waits 500 ms from the same heartbeat'},
  shows: run => run.servers(state => state.role === 'follower') === 'S2 S3' && run.leaders === '',
  prediction: {
    choices: {
      A: run => run.leaders !== '' && run.state('S2').term === 2,
      B: run => run.leaders !== '' && run.state('S2').term === 3,
      C: run => run.servers(state => state.role === 'candidate' && state.term === 6) === 'S2 S3',
    },
    notes: {S2: 'its fifth election, and only its own vote', S3: 'the same, at the same moments'},
  },
}, {
  name: 'head-start',
  story: `lab 5, 3 servers
    the servers are the model
    draw timeouts from 500 ms up with seed 1
    # Three servers start. Each draws its timeouts from 500 to 1000 ms.
    S1 stands for election
    run for 200 ms
    # S1 leads term 1, and sends heartbeats.
    crash S1
    run for 100 ms
    # S1 crashes. The timers of S2 and S3 have different times left.
    run for 430 ms
    # The timer of S2 runs out first, and it asks for votes.
    run for 100 ms
    # S3 votes for it, and S2 leads term 2.`,
  at: 'runs out first',
  view: 'ring',
  notes: {S2: 'drew the shorter timeout, and stands', S3: 'has time left, so its vote is free'},
  shows: run => run.state('S2').role === 'candidate' && run.state('S3').term === 1 &&
    isUnderWay(run, /^S2 → S3 RequestVote term=2/),
}, {
  name: 'one-batch',
  story: `lab 6, 3 servers
    ${FIRST_LEADER}
    submit tea=3 to S1
    submit pie=5 to S1
    submit jam=2 to S1
    # S1 leads, and gets three commands. It sends the first at once, and holds back the others.
    S1 → S2 AppendEntries
    S2 → S1 AppendEntriesResults
    # S2 answers, and S1 sends it the other two together. S3 is still busy.
    ${exchanges('S1', 'S2 S3')}
    # S3 catches up in the same way. Each entry went to each follower once.`,
  // The chapter has not yet introduced the no-op.
  flaw: null,
  mistake: {file: 'reads.ts', edits: [{find: 'this.server.append(null);', replace: '0;'}]},
  at: 'still busy',
  view: 'both',
  hasProgress: true,
  notes: {S2: 'answered, and gets the other two', S3: 'busy with tea=3'},
  shows: run => run.log('S1') === 'tea=3 pie=5 jam=2' && run.log('S2') === 'tea=3' &&
    run.messages.length === 2 &&
    isUnderWay(run, /^S1 → S3 .*\[1\/1\]/) && isUnderWay(run, /^S1 → S2 .*\[2\/1 3\/1\]/),
}, {
  name: 'new-leader',
  story: `lab 5, 3 servers
    the servers are the model
    # Three servers start with empty logs.
    S1 stands for election
    ${exchanges('S1', 'S2 S3')}
    submit tea=3 to S1
    ${exchanges('S1', 'S2 S3')}
    submit tea=4 to S1
    ${exchanges('S1', 'S2 S3')}
    crash S1
    # S1 confirms tea=3 and tea=4. It crashes before it tells the others of the second commit.
    S2 stands for election
    S2 → S3 RequestVote t2
    S3 → S2 RequestVoteResults t2 granted
    # S2 wins term 2. Its commitIndex is 1, so its store says that tea costs 3.
    S2 and S3 exchange messages
    S2 sends AppendEntries
    S2 and S3 exchange messages
    # S3 answers every heartbeat. But index 2 is from term 1, so S2 may not commit it by counting.`,
  at: 'wins term 2',
  view: 'logs',
  hasConfirmed: true,
  notes: {S1: 'confirmed tea=4, and crashed', S2: 'leads term 2; its store says 3'},
  shows: run => run.leaders === 'S2' && run.state('S2').commitIndex === 1 &&
    run.holders('tea=4') === 'S1 S2 S3' && run.safety.confirmedWrites === 2,
  prediction: {
    choices: {
      A: run => run.state('S2').commitIndex === 1 && run.holders('tea=4') === 'S1 S2 S3' &&
        run.matchIndex('S2', 'S3') === 2,
      B: run => run.state('S2').commitIndex === 2,
      C: run => run.log('S2') === 'tea=3',
    },
    notes: {S2: 'commitIndex is still 1', S3: 'has reported index 2'},
  },
}, {
  name: 'old-leader',
  story: `${CAFE}
    cut S1 and S2
    cut S1 and S3
    # S1 is cut off from the other servers, but the tills can still reach it.
    ${BEN_WRITES_AT_S2}
    # S2 wins term 2, and confirms tea=4 to Ben.
    C1: get {"key":"tea"}
    C1 and S1 exchange messages
    # Ana asks S1, which believes that it leads. It answers 3.`,
  flaw: 'a leader answers reads without asking anybody',
  mistake: 'K6-believes-itself',
  view: 'clients',
  notes: {S1: 'cut off, and tells Ana 3', S2: 'has confirmed tea=4 to Ben'},
  shows: run => run.leaders === 'S1 S2' &&
    run.operations.slice(1).join() === 'C2 set tea = "4" → null,C1 get tea → "3"',
}, {
  name: 'late-answer',
  story: `${CAFE}
    S1's timer fires
    S1 and S2 exchange messages
    S1 → S3 AppendEntries
    cut S1 and S2
    # S3 answers a heartbeat of S1. The answer is delayed, and nothing else gets through.
    ${BEN_WRITES_AT_S2}
    # S2 wins term 2 with the vote of S3, and confirms tea=4 to Ben.
    C1: get {"key":"tea"}
    C1 → S1 KvRequest
    lose S1 → S3 AppendEntries
    # Ana asks S1 for the price of tea. S1 sends heartbeats, which are lost.
    S3 → S1 AppendEntriesResults
    C1 and S1 exchange messages
    # The old answer arrives. S1 counts S3 and itself, and tells Ana that tea costs 3.`,
  flaw: 'a read only waits to hear from a majority',
  // Every round has the same number, so an answer counts whenever it arrives.
  mistake: {
    file: 'reads.ts',
    edits: [
      {find: 'private round = 0;', replace: 'private round = 1;'},
      {find: 'this.round++;', replace: 'this.answered.clear();'},
    ],
  },
  at: 'which are lost',
  view: 'ring',
  notes: {S1: 'holds Ana\'s read, and waits for answers', S3: 'its old answer is still on the way'},
  shows: run => run.leaders === 'S1 S2' && run.state('S3').term === 2 &&
    run.operations.at(-1) === 'C1 get tea → ?' && isUnderWay(run, /^S3 → S1 .*success, term=1/),
  prediction: {
    choices: {
      A: run => run.state('S1').role === 'follower',
      B: run => run.operations.at(-1) === 'C1 get tea → "3"',
      C: run => run.leaders === 'S1 S2' && run.operations.at(-1) === 'C1 get tea → ?',
    },
    notes: {S1: 'has told Ana that tea costs 3', S2: 'had confirmed tea=4 before she asked'},
  },
}];

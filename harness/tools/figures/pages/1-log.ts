/** The figures of lab 1's chapter. */
import type {Figure} from '../figure';
import {exchanges} from '../story-lines';

export const page = 'labs/1-log/chapter.md';

/** S3 leads term 3, and each of its followers has another log. */
const THREE_LEADERS = `# Five servers start with empty logs.
  S1 stands for election
  ${exchanges('S1', 'S2 S3 S4 S5')}
  submit tea=3 to S1
  ${exchanges('S1', 'S2 S3 S4 S5')}
  # S1 leads term 1, and copies tea=3 to every server.
  submit pie=5 to S1
  submit jam=2 to S1
  submit bun=1 to S1
  lose all messages
  crash S1
  # S1 takes three more commands, and crashes before any copy arrives.
  S2 stands for election
  ${exchanges('S2', 'S3 S4 S5')}
  submit pie=6 to S2
  ${exchanges('S2', 'S3 S4')}
  lose all messages
  # S2 leads term 2. It copies pie=6 to S3 and S4, but the message to S5 is lost.
  submit jam=3 to S2
  lose all messages
  crash S2
  # S2 takes jam=3, and crashes before any copy arrives.
  S3 stands for election
  S3 → S4 RequestVote t3
  S3 → S5 RequestVote t3
  S4 → S3 RequestVoteResults t3 granted
  S5 → S3 RequestVoteResults t3 granted
  lose all messages
  start S1
  start S2
  # S3 leads term 3. S1 and S2 restart, with the logs that they had.`;

const NEW_ENTRY = `submit tea=4 to S3
  # S3 puts tea=4 at index 3, and sends it to its followers.`;

const CHECKS = `S3 → S2 AppendEntries t3 prev 2/2 [3/3]
  S3 → S4 AppendEntries t3 prev 2/2 [3/3]
  S3 → S1 AppendEntries t3 prev 2/2 [3/3]
  S3 → S5 AppendEntries t3 prev 2/2 [3/3]
  # S2 and S4 have the entry 2/2, and accept. S1 and S5 do not have it, and refuse.`;

/** S2 has three entries, and a request with only the second one is still on its way to it. */
const OVERTAKEN = `# Three servers start with empty logs.
  appoint S1 leader of term 1
  submit tea=3 to S1
  S1 sends AppendEntries
  ${exchanges('S1', 'S2 S3')}
  # S1 leads term 1. Every server has tea=3.
  submit pie=5 to S1
  S1 sends AppendEntries
  # S1 sends pie=5, to go after 1/1. This request is slow.
  submit jam=2 to S1
  S1 sends AppendEntries
  S1 → S2 AppendEntries t1 prev 1/1 [2/1 3/1]
  S2 → S1 AppendEntriesResults t1 success 3
  # S1 sends pie=5 and jam=2 together. S2 stores both, and S1 gets its answer.
  S1 → S2 AppendEntries t1 prev 1/1 [2/1]`;

export const figures: readonly Figure[] = [{
  name: 'five-logs',
  story: `lab 5, 5 servers
    the servers are the model
    ${THREE_LEADERS}`,
  view: 'logs',
  notes: {
    S1: 'differs from index 2 on',
    S2: 'one entry too many',
    S3: 'leads term 3',
    S4: 'the same as the leader',
    S5: 'one entry too few',
  },
  shows: run => run.leaders === 'S3' && run.state('S3').term === 3 &&
    ['S1', 'S2', 'S3', 'S4', 'S5'].map(server => run.terms(server)).join(', ') ===
      '1 1 1 1, 1 2 2, 1 2, 1 2, 1',
}, {
  name: 'index-alone',
  story: `lab 5, 5 servers
    the servers are the model without previous-entry
    ${THREE_LEADERS}
    ${NEW_ENTRY}
    S3 → S1 AppendEntries t3 prev 2/2 [3/3]
    lose all messages
    # S1 puts tea=4 at index 3 too. Nobody notices that index 2 differs.`,
  view: 'logs',
  notes: {S1: 'pie costs 5', S3: 'pie costs 6'},
  shows: run => run.log('S1') === 'tea=3 pie=5 tea=4' && run.log('S3') === 'tea=3 pie=6 tea=4',
}, {
  name: 'entry-before',
  story: `lab 5, 5 servers
    the servers are the model
    ${THREE_LEADERS}
    ${NEW_ENTRY}
    ${CHECKS}`,
  at: 'sends it to its followers',
  view: 'logs',
  notes: {S3: 'tea=4 goes after 2/2'},
  shows: run => run.holders('tea=4') === 'S3' && run.terms('S3') === '1 2 3' &&
    run.messages.length === 4,
  prediction: {
    choices: {
      A: run => run.holders('tea=4') === 'S3 S4',
      B: run => run.holders('tea=4') === 'S2 S3 S4',
      C: run => run.holders('tea=4') === 'S1 S2 S3 S4',
    },
    notes: {
      S1: 'refuses: it has 2/1', S2: 'accepts', S4: 'accepts', S5: 'refuses: it has no index 2',
    },
  },
}, {
  name: 'step-back',
  story: `lab 5, 5 servers
    the servers are the model
    ${THREE_LEADERS}
    ${NEW_ENTRY}
    ${CHECKS}
    S3 and S5 exchange messages
    # S3 tries again with S5, one entry earlier. S5 has 1/1, and takes both entries after it.
    S1 → S3 AppendEntriesResults
    # S3 gets S1's refusal, and sends it the same two entries.
    S3 → S1 AppendEntries t3 prev 1/1 [2/2 3/3]
    # S1 finds a conflict at index 2. It replaces everything from there on.`,
  at: 'the same two entries',
  view: 'logs',
  notes: {S1: 'two entries are on their way here', S3: 'sends 2/2 and 3/3, to go after 1/1'},
  shows: run => run.terms('S1') === '1 1 1 1' && run.holders('tea=4') === 'S2 S3 S4 S5',
  prediction: {
    choices: {
      A: run => run.log('S1') === 'tea=3 pie=5 jam=2 bun=1',
      B: run => run.log('S1') === 'tea=3 pie=6 tea=4 bun=1',
      C: run => run.log('S1') === 'tea=3 pie=6 tea=4',
    },
    notes: {S1: 'bun=1 is gone too'},
  },
}, {
  name: 'slow-request',
  story: `lab 3, 3 servers
    ${OVERTAKEN}
    # The slow request arrives. S2 cuts its log after index 1, adds pie=5, and has lost jam=2.`,
  flaw: 'a follower always cuts its log before it appends',
  mistake: {
    file: 'log.ts',
    edits: [{find: 'if (added.length === 0) return true;', replace: ''}],
  },
  at: 'stores both',
  view: 'logs',
  notes: {S1: 'knows that S2 has all three', S2: 'the first request is still on its way'},
  shows: run => run.log('S2') === 'tea=3 pie=5 jam=2' && run.matchIndex('S1', 'S2') === 3,
  prediction: {
    choices: {
      A: run => run.log('S2') === 'tea=3 pie=5' && run.matchIndex('S1', 'S2') === 3,
      B: run => run.log('S2') === 'tea=3 pie=5 jam=2',
      C: run => run.log('S2') === 'tea=3 pie=5 jam=2 pie=5',
    },
    notes: {S1: 'still believes that S2 has all three', S2: 'jam=2 is gone'},
  },
}, {
  name: 'no-conflict',
  story: `lab 5, 3 servers
    the servers are the model
    ${OVERTAKEN}
    # The slow request arrives. S2 already has 2/1, so it accepts and changes nothing.`,
  view: 'logs',
  notes: {S2: 'accepts the slow request, and keeps jam=2'},
  shows: run => run.log('S2') === 'tea=3 pie=5 jam=2' &&
    run.messages.some(message => /^S2 → S1 .*success.*2$/.test(message)),
}];

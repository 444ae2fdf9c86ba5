/** The figures of lab 3's chapter. */
import type {Figure} from '../figure';
import {exchanges} from '../story-lines';

export const page = 'labs/3-replication/chapter.md';

const MODEL = `lab 5, 3 servers
  the servers are the model`;

const OPENING = `# Three servers start with empty logs.
  appoint S1 leader of term 1
  ${exchanges('S1', 'S2 S3')}
  submit tea=3 to S1
  S1 sends AppendEntries
  ${exchanges('S1', 'S2 S3')}
  # S1 leads term 1. Every server has tea=3.`;

/** S1 still leads term 1, and S2 leads term 2. They have different entries at index 2. */
const TWO_LEADERS = `${OPENING}
  cut S1 and S2
  cut S1 and S3
  submit pie=5 to S1
  lose all messages
  # Ana gives pie=5 to S1. But S1 is cut off, and its messages are lost.
  appoint S2 leader of term 2
  S2 and S3 exchange messages
  submit pie=6 to S2
  S2 sends AppendEntries
  S2 and S3 exchange messages
  lose all messages
  # S2 takes over in term 2, and copies Ben's pie=6 to S3. S1 knows nothing of this.`;

/** @param commands have spaces between them. No follower gets them. */
function unsent(leader: string, commands: string): string {
  const lines = commands.split(' ').map(command => `submit ${command} to ${leader}`);
  return [...lines, 'lose all messages'].join('\n');
}

export const figures: readonly Figure[] = [{
  name: 'sent-once',
  story: `lab 3, 3 servers
    ${OPENING}
    submit pie=5 to S1
    S1 sends AppendEntries
    S1 and S2 exchange messages
    lose all messages
    # Ana sets pie=5. The copy for S3 is lost.
    submit jam=2 to S1
    S1 sends AppendEntries
    ${exchanges('S1', 'S2 S3')}
    # S1 sends only the new jam=2. S3 refuses it, because it has no entry at index 2.
    submit tea=4 to S1
    S1 sends AppendEntries
    ${exchanges('S1', 'S2 S3')}
    # S3 refuses tea=4 as well. It will never catch up.`,
  flaw: 'a leader sends only its newest entry',
  mistake: {
    file: 'replication.ts',
    edits: [{
      find: 'nextIndex[follower] ?? log.lastIndex + 1;', replace: 'Math.max(1, log.lastIndex);',
    }],
  },
  view: 'logs',
  notes: {S1: 'sends each entry once', S3: 'stuck since it missed pie=5'},
  shows: run => run.log('S2') === 'tea=3 pie=5 jam=2 tea=4' && run.log('S3') === 'tea=3',
}, {
  name: 'old-leader',
  story: `lab 3, 3 servers
    ${TWO_LEADERS}
    heal S1 and S3
    S1 sends AppendEntries
    S1 → S3 AppendEntries t1 prev 1/1 [2/1]
    lose all messages
    # S1 gets through to S3 again. S3 obeys it, and replaces pie=6 with pie=5.`,
  flaw: 'a follower obeys a leader of an earlier term',
  mistake: {
    file: 'replication.ts',
    edits: [{find: 'if (term < state.currentTerm) return', replace: 'if (term < 0) return'}],
  },
  view: 'logs',
  notes: {
    S1: 'still leads term 1', S2: 'believes that S3 has pie=6', S3: 'obeyed S1, and lost pie=6',
  },
  shows: run => run.leaders === 'S1 S2' && run.log('S3') === 'tea=3 pie=5' &&
    run.matchIndex('S2', 'S3') === 2,
}, {
  name: 'term-rules',
  story: `${MODEL}
    ${TWO_LEADERS}
    heal S1 and S3
    S1 sends AppendEntries
    # S1 can reach S3 again, and sends it pie=5.
    S1 → S3 AppendEntries t1 prev 1/1 [2/1]
    # S3 refuses the request of term 1. Its results carry term 2.
    S3 → S1 AppendEntriesResults
    # S1 sees the later term, and steps down. Its log stays as it is.`,
  at: 'sends it pie=5',
  view: 'both',
  notes: {S1: 'is sending pie=5 to S3', S2: 'leads term 2', S3: 'currentTerm is 2'},
  shows: run => run.leaders === 'S1 S2' && run.state('S3').term === 2 &&
    run.log('S3') === 'tea=3 pie=6' && run.messages.length === 1,
  prediction: {
    choices: {
      A: run => run.leaders === 'S1 S2',
      B: run => run.leaders === 'S2' && run.holders('pie=5') === '',
      C: run => run.leaders === 'S2' && run.state('S1').term === 2 && run.holders('pie=5') === 'S1',
    },
    notes: {S1: 'a follower in term 2', S3: 'refused, and kept pie=6'},
  },
}, {
  name: 'repair',
  story: `${MODEL}
    ${TWO_LEADERS}
    ${unsent('S1', 'jam=2 tea=4')}
    ${unsent('S2', 'jam=3')}
    # Both leaders take more commands, and all copies are lost.
    heal S1 and S2
    heal S1 and S3
    crash and restart S1
    crash and restart S2
    appoint S2 leader of term 3
    # Both restart, and S2 leads term 3. It guesses that nextIndex is 4 for both followers.
    S2 → S1 AppendEntries t3 prev 3/2 []
    S1 → S2 AppendEntriesResults t3 refused 3
    # S1 has no entry 3/2, and refuses. S2 moves nextIndex back to 3.
    S2 → S1 AppendEntries t3 prev 2/2 [3/2]
    S1 → S2 AppendEntriesResults t3 refused 2
    # S1 has no entry 2/2 either. S2 moves nextIndex back to 2.
    S2 → S1 AppendEntries t3 prev 1/1 [2/2 3/2]
    S1 → S2 AppendEntriesResults t3 success 3
    # S1 has 1/1, and replaces everything after it. S2 raises matchIndex to 3.
    S2 and S3 exchange messages
    # S3 refuses once, and then gets jam=3. All three logs are equal.`,
  at: 'It guesses',
  view: 'logs',
  hasProgress: true,
  notes: {S1: 'three wrong entries', S2: 'the new leader, in term 3', S3: 'one entry is missing'},
  shows: run => run.terms('S1') === '1 1 1 1' && run.terms('S2') === '1 2 2' &&
    run.terms('S3') === '1 2' && run.nextIndex('S2', 'S1') === 4 &&
    run.nextIndex('S2', 'S3') === 4 && run.matchIndex('S2', 'S1') === 0 &&
    run.matchIndex('S2', 'S3') === 0 && run.leaders === 'S2',
}, {
  name: 'longer-log',
  story: `${MODEL}
    ${OPENING}
    ${unsent('S1', 'pie=5 jam=2')}
    crash and restart S1
    # S1 takes two more commands, and crashes before any copy arrives. It restarts as a follower.
    appoint S2 leader of term 2
    S2 and S3 exchange messages
    # S2 leads term 2. Its heartbeat is on the way to S1.
    S2 → S1 AppendEntries t2 prev 1/1 []
    # S1 has the entry 1/1, and accepts. Nothing conflicts, so it removes nothing.
    S1 → S2 AppendEntriesResults t2 success 1
    # S2 learns that the logs match up to index 1.`,
  at: 'on the way',
  view: 'logs',
  hasProgress: true,
  notes: {S1: 'two leftovers of term 1', S2: 'leads term 2'},
  shows: run => run.log('S1') === 'tea=3 pie=5 jam=2' && run.log('S2') === 'tea=3' &&
    run.leaders === 'S2',
  prediction: {
    choices: {
      A: run => run.terms('S1') === '1 1 1' && run.matchIndex('S2', 'S1') === 1,
      B: run => run.terms('S1') === '1 1 1' && run.matchIndex('S2', 'S1') === 3,
      C: run => run.terms('S1') === '1' && run.matchIndex('S2', 'S1') === 1,
    },
    notes: {S1: 'matchIndex is 1'},
  },
}, {
  name: 'whole-terms',
  story: `lab 3, 5 servers
    # Five servers start with empty logs.
    appoint S2 leader of term 1
    submit tea=3 to S2
    S2 sends AppendEntries
    ${exchanges('S2', 'S1 S3 S4 S5')}
    submit pie=5 to S2
    S2 sends AppendEntries
    ${exchanges('S2', 'S1 S3 S5')}
    ${unsent('S2', 'jam=2 tea=4 pie=6')}
    # S2 leads term 1. S4 gets one of its five entries, and the others get two.
    appoint S3 leader of term 2
    ${unsent('S3', 'jam=3 tea=5 pie=7')}
    # S3 leads term 2. Nobody gets its three entries.
    appoint S1 leader of term 3
    ${unsent('S1', 'jam=4 tea=2 pie=4')}
    S1 sends AppendEntries
    S1 and S5 exchange messages
    lose all messages
    # S1 leads term 3. Only S5 gets its three entries.
    crash and restart S1
    appoint S1 leader of term 4
    # S1 restarts, and leads term 4. It asks every follower about the entry 5/3.
    ${['S2', 'S3', 'S4', 'S5'].map(follower => `S1 → ${follower} AppendEntries t4 prev 5/3 []
    ${follower} → S1 AppendEntriesResults`).join('\n')}
    # One refusal each is enough to find where the logs of S2, S3 and S4 part from the leader's.
    ${exchanges('S1', 'S2 S3 S4')}
    # The second request repairs all three.`,
  at: 'One refusal each',
  view: 'logs',
  hasProgress: true,
  notes: {S2: 'nextIndex is 3', S3: 'nextIndex is 3', S4: 'nextIndex is 2'},
  shows: run => run.terms('S1') === '1 1 3 3 3' && run.terms('S2') === '1 1 1 1 1' &&
    run.terms('S3') === '1 1 2 2 2' && run.terms('S4') === '1' &&
    ['S2', 'S3', 'S4'].map(follower => run.nextIndex('S1', follower)).join(' ') === '3 3 2',
}];

/** Mistakes in handleRequestVote of election.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(5, 'election.ts', {
  'adopts-term-with-vote': {
    mistake: 'Enters a later term only if it also grants the vote.',
    harms: 'progress',
    edits: [
      ['  observeTerm(server, term);\n', ''],
      ['  const isFree = state.votedFor === null || state.votedFor === candidateId;',
       '  const isFree = term > state.currentTerm || state.votedFor === null || state.votedFor ' +
        '=== candidateId;'],
      ['  const voteGranted = term === state.currentTerm && isFree && isUpToDate;', `
  const voteGranted = term >= state.currentTerm && isFree && isUpToDate;
  if (voteGranted) observeTerm(server, term);`],
    ],
    caughtBy: ['up-to-date-8', 'timer-11'],
    says: /has currentTerm|timer — it must not/,
  },
  'follows-every-candidate': {
    mistake: 'Becomes a follower of whoever asks for its vote, in whatever term.',
    harms: 'progress',
    edits: [
      ['  observeTerm(server, term);', '  becomeFollower(server, term);'],
      ['import {observeTerm} from', 'import {becomeFollower, observeTerm} from'],
    ],
    caughtBy: ['late-request', 'rival-1', 'rival-5'],
    says: /must be (a )?(leader|candidate)/,
  },
  'only-later-terms': {
    mistake: 'Votes only in a term that it has not heard of before.',
    harms: 'progress',
    edits: [
      ['  observeTerm(server, term);', `
  const isLater = term > state.currentTerm;
  observeTerm(server, term);`],
      ['  const voteGranted = term === state.currentTerm && isFree && isUpToDate;',
       '  const voteGranted = isLater && isFree && isUpToDate;'],
    ],
    caughtBy: ['one-vote-1'],
    says: /must grant it/,
  },
  'term-after-decision': {
    mistake: 'Looks at its vote first and enters the later term afterwards.',
    harms: 'progress',
    edits: [
      ['  observeTerm(server, term);\n', ''],
      ['  const voteGranted = term === state.currentTerm && isFree && isUpToDate;', `
  const voteGranted = term >= state.currentTerm && isFree && isUpToDate;
  observeTerm(server, term);`],
    ],
    caughtBy: ['one-vote-3', 'timer-7'],
    says: /must grant it|timer — it must not/,
  },
  'E10-term-only': {
    mistake: 'Compares the last terms only.',
    harms: 'data',
    edits: [
      [`
  const isUpToDate = lastLogTerm > state.log.lastTerm
    || (lastLogTerm === state.log.lastTerm && lastLogIndex >= state.log.lastIndex);`,
       '  const isUpToDate = lastLogIndex >= 0 && lastLogTerm >= state.log.lastTerm;'],
    ],
    caughtBy: ['up-to-date-9', 'figure-7-5', 'random-three'],
    says: /must refuse|Leader Completeness is broken/,
  },
  'E11-term-and-length': {
    mistake: 'Asks for a last term and a length that are both at least its own.',
    harms: 'progress',
    edits: [
      [`
  const isUpToDate = lastLogTerm > state.log.lastTerm
    || (lastLogTerm === state.log.lastTerm && lastLogIndex >= state.log.lastIndex);`,
       `
  const isUpToDate = lastLogTerm >= state.log.lastTerm && lastLogIndex >= state.log.lastIndex;`],
    ],
    caughtBy: ['up-to-date-6', 'figure-7-4', 'every-leader'],
    says: /must grant it|did not become leader/,
  },
  'E8-any-log': {
    mistake: 'Votes for any log, however old.',
    harms: 'data',
    edits: [
      [`
  const isUpToDate = lastLogTerm > state.log.lastTerm
    || (lastLogTerm === state.log.lastTerm && lastLogIndex >= state.log.lastIndex);`,
       '  const isUpToDate = lastLogTerm >= 0 && lastLogIndex >= 0;'],
    ],
    caughtBy: ['complete', 'up-to-date-9', 'random-five'],
    says: /Leader Completeness is broken|must refuse/,
  },
  'length-under-a-leader': {
    mistake: 'Compares the lengths of the logs only while it knows who leads.',
    harms: 'data',
    edits: [['(lastLogTerm === state.log.lastTerm &&', `
((lastLogTerm === state.log.lastTerm || state.leaderId !== null) &&`]],
    caughtBy: ['every-leader'],
    says: /whose log ends with 2\/1, though its own log ends with 1\/2/,
  },
  'E9-length-only': {
    mistake: 'Compares the lengths of the logs only.',
    harms: 'data',
    edits: [
      [`
  const isUpToDate = lastLogTerm > state.log.lastTerm
    || (lastLogTerm === state.log.lastTerm && lastLogIndex >= state.log.lastIndex);`,
       '  const isUpToDate = lastLogTerm >= 0 && lastLogIndex >= state.log.lastIndex;'],
    ],
    caughtBy: ['up-to-date-10', 'figure-7-4'],
    says: /must refuse|must grant it/,
  },
  'up-to-date-reversed': {
    mistake: 'Votes for logs that are older than its own.',
    harms: 'data',
    edits: [
      [`
  const isUpToDate = lastLogTerm > state.log.lastTerm
    || (lastLogTerm === state.log.lastTerm && lastLogIndex >= state.log.lastIndex);`, `
  const isUpToDate = lastLogTerm < state.log.lastTerm
    || (lastLogTerm === state.log.lastTerm && lastLogIndex <= state.log.lastIndex);`],
    ],
    caughtBy: ['up-to-date-3', 'up-to-date-8'],
    says: /must grant it|must refuse/,
  },
  'candidate-term-is-log-term': {
    mistake: 'Takes the term of the request for the term of the candidate\'s last entry.',
    harms: 'data',
    edits: [['lastLogTerm > state.log.lastTerm', 'term > state.log.lastTerm']],
    caughtBy: ['up-to-date-8', 'old-log'],
    says: /must refuse|Leader Completeness is broken/,
  },
  'compares-terms-not-entries': {
    mistake: 'Compares the last term of the candidate with its own currentTerm.',
    harms: 'progress',
    edits: [
      ['lastLogTerm > state.log.lastTerm', 'lastLogTerm > state.currentTerm'],
      ['(lastLogTerm === state.log.lastTerm &&', '(lastLogTerm === state.currentTerm &&'],
    ],
    caughtBy: ['up-to-date-1', 'up-to-date-7'],
    says: /must grant it/,
  },
  'E12-strictly-longer': {
    mistake: 'Refuses a candidate whose log equals its own.',
    harms: 'progress',
    edits: [['lastLogIndex >= state.log.lastIndex', 'lastLogIndex > state.log.lastIndex']],
    caughtBy: ['up-to-date-2', 'timer-1'],
    says: /must grant it|did not reset its election timer/,
  },
  'compares-commit-index': {
    mistake: 'Asks only that the candidate has what is committed here.',
    harms: 'data',
    edits: [['lastLogIndex >= state.log.lastIndex', 'lastLogIndex >= state.commitIndex']],
    caughtBy: ['up-to-date-9', 'timer-8'],
    says: /must refuse|timer — it must not/,
  },
  'E1-votes-twice': {
    mistake: 'Grants a second vote in the same term: it never looks at votedFor.',
    harms: 'data',
    edits: [
      ['  const isFree = state.votedFor === null || state.votedFor === candidateId;',
       '  const isFree = true;'],
    ],
    caughtBy: ['one-vote-5', 'one-vote-6', 'split-vote', 'every-election'],
    says: /One vote per term is broken/,
  },
  'frees-vote-when-asked': {
    mistake: 'Forgets whom it voted for whenever a better log asks.',
    harms: 'data',
    edits: [
      ['  const isFree = state.votedFor === null || state.votedFor === candidateId;',
       '  const isFree = state.votedFor === null || lastLogIndex > state.log.lastIndex || ' +
        'state.votedFor === candidateId;'],
    ],
    caughtBy: ['rival-2', 'figure-8-d'],
    says: /One vote per term is broken/,
  },
  'refuses-repeats': {
    mistake: 'Refuses the candidate it has voted for, when its request comes again.',
    harms: 'nothing',
    edits: [
      ['  const isFree = state.votedFor === null || state.votedFor === candidateId;',
       '  const isFree = state.votedFor === null;'],
    ],
    caughtBy: ['one-vote-2'],
    says: /must grant it/,
  },
  'E18-votes-for-earlier-terms': {
    mistake: 'Votes for a candidate of an earlier term.',
    harms: 'data',
    edits: [
      ['  const voteGranted = term === state.currentTerm && isFree && isUpToDate;',
       '  const voteGranted = isFree && isUpToDate;'],
    ],
    caughtBy: ['one-vote-7', 'one-vote-8', 'every-election'],
    says: /must refuse|but accepted RequestVote from term 1/,
  },
  'repeats-a-true-vote': {
    mistake: 'Answers a request of an earlier term with its true vote of the current term.',
    harms: 'nothing',
    edits: [[
      '  return {term: state.currentTerm, voteGranted};',
      '  return {term: state.currentTerm, voteGranted: state.votedFor === candidateId};',
    ]],
    caughtBy: ['one-vote-8'],
    says: /repeated a later vote for S2 in term 2 — it must refuse/,
  },
  'E30-timer-on-every-request': {
    mistake: 'Restarts its election timer on every RequestVote.',
    harms: 'progress',
    edits: [
      [`
  if (voteGranted) {
    state.votedFor = candidateId;
    server.resetElectionTimer();
  }`, `
  server.resetElectionTimer();
  if (voteGranted) state.votedFor = candidateId;`],
    ],
    caughtBy: ['timer-9', 'timer-7', 'timer-8', 'timer-10'],
    says: /reset its election timer — it must not/,
    golden: true,
  },
  'no-timer-on-grant': {
    mistake: 'Does not restart its election timer when it grants a vote.',
    harms: 'progress',
    edits: [
      [`
  if (voteGranted) {
    state.votedFor = candidateId;
    server.resetElectionTimer();
  }`, '  if (voteGranted) state.votedFor = candidateId;'],
    ],
    caughtBy: ['timer-1', 'timer-2'],
    says: /did not reset its election timer — it must/,
  },
  'remembers-refused': {
    mistake: 'Remembers the candidate that asked, also when it refuses.',
    harms: 'data',
    edits: [
      [`
  if (voteGranted) {
    state.votedFor = candidateId;
    server.resetElectionTimer();
  }`, `
  state.votedFor = candidateId;
  if (voteGranted) server.resetElectionTimer();`],
    ],
    caughtBy: ['up-to-date-8', 'one-vote-5'],
    says: /has votedFor|One vote per term is broken/,
  },
  'forgets-its-vote': {
    mistake: 'Grants a vote and does not remember it.',
    harms: 'data',
    edits: [['    state.votedFor = candidateId;\n', '']],
    caughtBy: ['up-to-date-1'],
    says: /votedFor must be/,
  },
  'takes-candidate-for-leader': {
    mistake: 'Takes the candidate it votes for as its leader.',
    harms: 'nothing',
    edits: [
      ['    state.votedFor = candidateId;', `
    state.votedFor = candidateId;
    state.leaderId = candidateId;`],
    ],
    caughtBy: ['up-to-date-1'],
    says: /has leaderId/,
  },
  'answers-with-request-term': {
    mistake: 'Answers with the term of the request, so that a stale candidate never learns.',
    harms: 'progress',
    edits: [['  return {term: state.currentTerm, voteGranted};', '  return {term, voteGranted};']],
    caughtBy: ['one-vote-7'],
    says: /carries the sender's currentTerm/,
  },
  'grants-in-silence': {
    mistake: 'Answers nothing when it grants.',
    harms: 'progress',
    edits: [
      ['  return {term: state.currentTerm, voteGranted};',
       '  return voteGranted ? undefined : {term: state.currentTerm, voteGranted};'],
    ],
    caughtBy: ['up-to-date-1', 'winner'],
    says: /must grant it|a majority could vote/,
  },
  'compares-one-number': {
    mistake: 'Makes one number of term and index, so that a long log beats a later term.',
    harms: 'data',
    edits: [
      [`
  const isUpToDate = lastLogTerm > state.log.lastTerm
    || (lastLogTerm === state.log.lastTerm && lastLogIndex >= state.log.lastIndex);`, `
  const isUpToDate = lastLogTerm * 1_000_000 + lastLogIndex >=
    state.log.lastTerm * 1_000_000 + state.log.lastIndex;`],
    ],
    caughtBy: ['up-to-date-12'],
    says: /must refuse, because S2's log ends in an earlier term/,
    golden: true,
  },
  'compares-terms-as-text': {
    mistake: 'Compares terms as text, in which 9 is more than 10.',
    harms: 'data',
    edits: [
      ['  const isUpToDate = lastLogTerm > state.log.lastTerm\n',
       '  const isUpToDate = `${lastLogTerm}` > `${state.log.lastTerm}`\n'],
    ],
    caughtBy: ['up-to-date-13', 'up-to-date-15'],
    says: /S2's log ends in (an earlier|a later) term/,
    hint: /compare them as text/,
  },
  'compares-arrays': {
    mistake: 'Compares [term, index] with >=, which turns both arrays into text.',
    harms: 'data',
    edits: [[`lastLogTerm > state.log.lastTerm
    || (lastLogTerm === state.log.lastTerm && lastLogIndex >= state.log.lastIndex);`,
    '[lastLogTerm, lastLogIndex] >= [state.log.lastTerm, state.log.lastIndex];']],
    caughtBy: ['up-to-date-13', 'up-to-date-14', 'up-to-date-15', 'figure-7-1'],
    says: /^S1 (voted for|refused) S2/,
    hint: /compare them as text.*arrays/,
    golden: true,
  },
  'compares-lengths-as-text': {
    mistake: 'Compares the lengths of logs as text.',
    harms: 'data',
    edits: [
      ['lastLogIndex >= state.log.lastIndex)', '`${lastLogIndex}` >= `${state.log.lastIndex}`)'],
    ],
    caughtBy: ['up-to-date-14'],
    says: /must grant its vote, .* S2's log is at least as up to date/,
    hint: /compare them as text/,
  },
  'trusts-its-old-choice': {
    mistake: 'does not compare logs with a candidate that had its vote in the term before',
    harms: 'data',
    edits: [['  observeTerm(server, term);\n  const isUpToDate =', `
  const isKnown = state.votedFor === candidateId;
  observeTerm(server, term);
  const isUpToDate = isKnown ||`]],
    caughtBy: ['up-to-date-9', 'up-to-date-10'],
    says: /S1 voted for S2 in term 10\d — it must refuse/,
    golden: true,
  },
  'distrusts-far-terms': {
    mistake: 'Ignores a candidate that is more than a hundred terms ahead.',
    harms: 'progress',
    edits: [['observeTerm(server, term);',
      'if (term > state.currentTerm + 100) return undefined;\n  observeTerm(server, term);']],
    caughtBy: ['one-vote-11'],
    says: /5000/,
  },
});

/** Mistakes in terms.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(3, 'terms.ts', {
  // observeTerm
  'E26-later-term-not-entered': {
    mistake: 'does not enter a later term',
    harms: 'data',
    edits: [
      ['if (term > server.state.currentTerm) becomeFollower(server, term);', 'void server, term;'],
    ],
    caughtBy: ['receiver-7'],
    says: /S\d+ heard of the later term \d+ from S\d+ but is still a follower of term \d+/,
  },
  'goes-back': {
    mistake: 'enters any other term, earlier ones too',
    harms: 'data',
    edits: [
      ['if (term > server.state.currentTerm) becomeFollower(server, term);',
       'if (term !== server.state.currentTerm) becomeFollower(server, term);'],
      ['  if (term > state.currentTerm) {', '  if (term !== state.currentTerm) {'],
    ],
    caughtBy: ['terms-15'],
    says: /The rule that currentTerm never decreases is broken/,
  },
  'leader-stays': {
    mistake: 'enters a later term, but stays what it is',
    harms: 'data',
    edits: [
      ['if (term > server.state.currentTerm) becomeFollower(server, term);',
       'if (term > server.state.currentTerm) server.state.currentTerm = term;'],
    ],
    caughtBy: ['old-leader'],
    says: /S\d+ heard of the later term \d+ from S\d+ but is still a leader of term \d+/,
  },
  'steps-down-for-its-own-results': {
    mistake: 'becomes a follower whenever it hears of its own term',
    harms: 'progress',
    edits: [
      ['if (term > server.state.currentTerm) becomeFollower(server, term);',
       'if (term >= server.state.currentTerm) becomeFollower(server, term);'],
    ],
    caughtBy: ['backup-4'],
    says: /logs of S\d+ and S\d+ differ from index/,
  },
  'terms-as-text': {
    mistake: 'compares terms as text, so that term 9 is later than term 10',
    harms: 'data',
    edits: [
      ['if (term > server.state.currentTerm) becomeFollower(server, term);',
       'if (String(term) > String(server.state.currentTerm)) becomeFollower(server, term);'],
    ],
    caughtBy: ['many-leaders-of-seven', 'many-digits', 'varied'],
    says: /S\d+ heard of the later term 10+ from S\d+ but is still a|cut its log from/,
  },

  // becomeFollower
  'follower-already': {
    mistake: 'does nothing if it is a follower already',
    harms: 'data',
    edits: [
      ['  const {state} = server;', `
  const {state} = server;
  if (state.role === 'follower') return;`],
    ],
    caughtBy: ['many-leaders'],
    says: /S\d+ heard of the later term \d+ from S\d+ but is still a follower of term \d+/,
  },
  'counts-terms-up': {
    mistake: 'enters the next term instead of the one it heard of',
    harms: 'data',
    edits: [['state.currentTerm = term;', 'state.currentTerm++;']],
    caughtBy: ['hint-given-3'],
    says: /S\d+ heard of the later term \d+ from S\d+ but is still a follower of term \d+/,
  },
  'E20-keeps-votedFor': {
    mistake: 'keeps its vote in a later term',
    harms: 'progress',
    edits: [['    state.votedFor = null;\n', '']],
    caughtBy: ['terms-1'],
    says: /has votedFor S\d+, but it must be null/,
  },
  'keeps-leader-id': {
    mistake: 'takes the leader of an earlier term for that of a later one',
    harms: 'nothing',
    edits: [['    state.leaderId = null;\n', '']],
    caughtBy: ['terms-13'],
    says: /has leaderId S\d+, but it must be null/,
  },
  'forgets-vote-in-same-term': {
    mistake: 'forgets its vote when it gives up a candidacy',
    harms: 'data',
    edits: [
      ['  state.role = \'follower\';', `
  state.role = 'follower';
  state.votedFor = null;`],
    ],
    caughtBy: ['terms-8', 'terms-9'],
    says: /has votedFor null, but it must be S\d+/,
    golden: true,
  },
  'keeps-its-role': {
    mistake: 'enters the term, but never becomes a follower',
    harms: 'data',
    edits: [['  state.role = \'follower\';\n', '']],
    caughtBy: ['left-behind'],
    says: /S\d+ heard of the later term \d+ from S\d+ but is still a leader of term \d+/,
  },
  'keeps-votes': {
    mistake: 'keeps the votes of an election that is over',
    harms: 'nothing',
    edits: [['  state.votesGranted = new Set();\n', '']],
    caughtBy: ['terms-10'],
    says: /still has votesGranted S\d+ as a follower/,
  },
  'keeps-next-index': {
    mistake: 'keeps nextIndex when it steps down',
    harms: 'nothing',
    edits: [['  state.nextIndex = {};\n', '']],
    caughtBy: ['terms-12'],
    says: /still has nextIndex/,
  },
  'keeps-match-index': {
    mistake: 'keeps matchIndex when it steps down',
    harms: 'nothing',
    edits: [['  state.matchIndex = {};\n', '']],
    caughtBy: ['terms-12'],
    says: /still has matchIndex/,
  },
});

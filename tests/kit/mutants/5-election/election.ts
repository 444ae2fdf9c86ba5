/** Mistakes in election.ts, except those in functions with a file of their own. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(5, 'election.ts', {
  // becomeCandidate
  'E14-counter-of-the-file': {
    mistake: 'Counts votes in a variable of the file, which no election sets back.',
    harms: 'data',
    edits: [
      ['export function becomeCandidate(', `
let votes = 1;

export function becomeCandidate(`],
      ['  state.votesGranted.add(from);', `
  state.votesGranted.add(from);
  votes++;`],
      ['  if (state.votesGranted.size > server.servers.length / 2) becomeLeader(server);',
       '  if (votes > server.servers.length / 2) becomeLeader(server);'],
    ],
    caughtBy: ['count-15', 'fresh-votes'],
    says: /must be a candidate|more than half of/,
  },
  'counts-messages': {
    mistake: 'Counts messages, not voters: a vote that arrives twice counts twice.',
    harms: 'data',
    edits: [
      ['export function becomeCandidate(', `
let votes = 1;

export function becomeCandidate(`],
      ['  state.votesGranted = new Set([self]);', `
  state.votesGranted = new Set([self]);
  votes = 1;`],
      ['  state.votesGranted.add(from);', `
  state.votesGranted.add(from);
  votes++;`],
      ['  if (state.votesGranted.size > server.servers.length / 2) becomeLeader(server);',
       '  if (votes > server.servers.length / 2) becomeLeader(server);'],
    ],
    caughtBy: ['count-15', 'random-five'],
    says: /must be a candidate|more than half of/,
  },
  'majority-of-answers': {
    mistake: 'Leads once most of those that answered voted for it.',
    harms: 'data',
    edits: [
      ['export function becomeCandidate(', `
let refusals = 0;

export function becomeCandidate(`],
      ['  state.votesGranted = new Set([self]);', `
  state.votesGranted = new Set([self]);
  refusals = 0;`],
      ['  if (!results.voteGranted) return;', `
  if (!results.voteGranted) {
    refusals++;
    return;
  }`],
      ['  if (state.votesGranted.size > server.servers.length / 2) becomeLeader(server);',
       '  if (state.votesGranted.size > refusals + 1 || server.servers.length === 1) ' +
        'becomeLeader(server);'],
    ],
    caughtBy: ['count-13', 'random-five'],
    says: /must be a candidate|more than half of/,
  },
  'vote-lost-in-a-crash': {
    mistake: 'Keeps in the state only that it voted for itself; other votes live in a variable.',
    harms: 'data',
    edits: [
      ['export function becomeCandidate(', `
const votes = new Map<number, ServerId>();

export function becomeCandidate(`],
      ['  const isFree = state.votedFor === null || state.votedFor === candidateId;', `
  const given = votes.get(term) ?? (state.votedFor === server.self ? server.self : null);
  const isFree = given === null || given === candidateId;`],
      ['    state.votedFor = candidateId;', `
    votes.set(term, candidateId);
    state.votedFor = candidateId;`],
    ],
    caughtBy: ['vote-and-crash'],
    says: /One vote per term is broken/,
  },
  'E22-same-term-again': {
    mistake: 'Stands again in the same term when its election was not won.',
    harms: 'progress',
    edits: [['  state.currentTerm++;', '  if (state.role !== \'candidate\') state.currentTerm++;']],
    caughtBy: ['candidate-6', 'split-vote'],
    says: /has currentTerm|a majority could vote/,
  },
  'no-new-term': {
    mistake: 'Stands without entering a new term.',
    harms: 'data',
    edits: [['  state.currentTerm++;\n', '']],
    caughtBy: ['candidate-1', 'candidate-4'],
    says: /has currentTerm|One vote per term is broken|term that it was already in/,
  },
  'two-terms-at-once': {
    mistake: 'Enters two terms at once when it stands.',
    harms: 'nothing',
    edits: [['  state.currentTerm++;', '  state.currentTerm += 2;']],
    caughtBy: ['candidate-1', 'figure-8-d'],
    says: /has currentTerm/,
  },
  'keeps-old-votedfor': {
    mistake: 'Stands and leaves votedFor as the last term had it.',
    harms: 'data',
    edits: [['  state.votedFor = self;', '  state.votedFor ??= self;']],
    caughtBy: ['candidate-4'],
    says: /votedFor must be/,
  },
  'no-vote-for-itself': {
    mistake: 'Stands without voting for itself, and may vote for a rival.',
    harms: 'data',
    edits: [['  state.votedFor = self;', '  state.votedFor = null;']],
    caughtBy: ['candidate-1'],
    says: /votedFor must be/,
  },
  'stays-follower': {
    mistake: 'Stands without becoming a candidate.',
    harms: 'progress',
    edits: [['  state.role = \'candidate\';\n', '']],
    caughtBy: ['candidate-1', 'count-2'],
    says: /must be (a )?(candidate|leader)/,
  },
  'keeps-leader-id': {
    mistake: 'Stands and still names the leader of the last term.',
    harms: 'nothing',
    edits: [['  state.leaderId = null;\n', '']],
    caughtBy: ['candidate-5'],
    says: /has leaderId/,
  },
  'votes-of-letters': {
    mistake: 'Makes a set of the letters of its name.',
    harms: 'data',
    edits: [['  state.votesGranted = new Set([self]);', '  state.votesGranted = new Set(self);']],
    caughtBy: ['candidate-1'],
    says: /becomeCandidate .* left state.votesGranted = Set \{"S", "1"\}/,
  },
  'E14-votes-not-fresh': {
    mistake: 'Keeps the votes of its last election when it stands again.',
    harms: 'data',
    edits: [['  state.votesGranted = new Set([self]);', '  state.votesGranted.add(self);']],
    caughtBy: ['fresh-votes', 'candidate-6', 'random-five', 'every-election'],
    says: /more than half of|has votesGranted/,
    golden: true,
  },
  'own-vote-not-counted': {
    mistake: 'Votes for itself and does not count that vote.',
    harms: 'progress',
    edits: [['  state.votesGranted = new Set([self]);', '  state.votesGranted = new Set();']],
    caughtBy: ['candidate-1', 'count-3'],
    says: /has votesGranted|must be a leader/,
  },
  'no-timer-on-standing': {
    mistake: 'Does not restart its election timer when it stands.',
    harms: 'progress',
    edits: [
      [`
  server.resetElectionTimer();
  if (servers.length`, '  if (servers.length'],
    ],
    caughtBy: ['candidate-1'],
    says: /did not reset its election timer — it must/,
  },
  'alone-never-leads': {
    mistake: 'Waits for votes also when there is nobody to vote.',
    harms: 'progress',
    edits: [
      ['  if (servers.length === 1) becomeLeader(server);\n', ''],
      ['  const {state, self, servers} = server;', '  const {state, self} = server;'],
    ],
    caughtBy: ['count-1', 'alone'],
    says: /must be a leader|a majority could vote/,
  },

  // requestVoteFor
  'asks-only-a-majority': {
    mistake: 'Asks only as many servers as a majority needs.',
    harms: 'progress',
    edits: [
      ['  if (role !== \'candidate\' || votesGranted.has(voter)) return undefined;', `
  if (role !== 'candidate' || votesGranted.has(voter)) return undefined;
  if (server.servers.indexOf(voter) > server.servers.length / 2) return undefined;`],
    ],
    caughtBy: ['candidate-1', 'winner'],
    says: /has asked for the votes of|has votedFor/,
  },
  'asks-once': {
    mistake: 'Asks nobody a second time in a term, though requests get lost.',
    harms: 'nothing',
    edits: [
      ['  if (role !== \'candidate\' || votesGranted.has(voter)) return undefined;', `
  if (role !== 'candidate' || votesGranted.has(voter)) return undefined;
  const asked = termsAsked.get(server) ?? new Map<ServerId, number>();
  termsAsked.set(server, asked);
  if (asked.get(voter) === currentTerm) return undefined;
  asked.set(voter, currentTerm);`],
      ['import {observeTerm} from \'#solution/terms\';', `
import {observeTerm} from '#solution/terms';

const termsAsked = new WeakMap<RaftServer, Map<ServerId, number>>();`],
    ],
    caughtBy: ['ask-again-1'],
    says: /^S1 did not ask S2 again — that server has not voted for it in this term/,
  },
  'asks-for-next-term': {
    mistake: 'Asks for votes in the term after its own.',
    harms: 'progress',
    edits: [['    term: currentTerm,', '    term: currentTerm + 1,']],
    caughtBy: ['candidate-1'],
    says: /carries the sender's currentTerm/,
  },
  'names-commit-index': {
    mistake: 'Names its commitIndex as the end of its log.',
    harms: 'progress',
    edits: [['    lastLogIndex: log.lastIndex,', '    lastLogIndex: server.state.commitIndex,']],
    caughtBy: ['candidate-2'],
    says: /names the candidate.s last entry/,
  },
  'names-next-index': {
    mistake: 'Names the index after its last entry.',
    harms: 'data',
    edits: [['    lastLogIndex: log.lastIndex,', '    lastLogIndex: log.lastIndex + 1,']],
    caughtBy: ['candidate-1'],
    says: /names the candidate.s last entry/,
  },
  'names-current-term-as-log-term': {
    mistake: 'Names its currentTerm as the term of its last entry.',
    harms: 'data',
    edits: [['    lastLogTerm: log.lastTerm,', '    lastLogTerm: currentTerm,']],
    caughtBy: ['candidate-1'],
    says: /names the candidate.s last entry/,
  },

  // receiveRequestVoteResults
  'any-refusal-unseats': {
    mistake: 'Becomes a follower at any refusal, also as a leader.',
    harms: 'progress',
    edits: [
      ['  observeTerm(server, results.term);',
       '  observeTerm(server, results.term);\n  if (!results.voteGranted && results.term === ' +
        'state.currentTerm) becomeFollower(server, results.term);'],
      ['import {observeTerm} from', 'import {becomeFollower, observeTerm} from'],
    ],
    caughtBy: ['count-16', 'count-10'],
    says: /must be (a )?(candidate|leader)/,
  },
  'ignores-later-refusal': {
    mistake: 'Does not enter the later term that a refusal tells it of.',
    harms: 'progress',
    edits: [['  observeTerm(server, results.term);\n', '']],
    caughtBy: ['count-20'],
    says: /must be (a )?follower/,
  },
  'timer-on-results': {
    mistake: 'Restarts its election timer on every results of a RequestVote.',
    harms: 'progress',
    edits: [
      ['  observeTerm(server, results.term);', `
  observeTerm(server, results.term);
  server.resetElectionTimer();`],
    ],
    caughtBy: ['timer-12'],
    says: /reset its election timer — it must not/,
  },
  'counts-as-follower': {
    mistake: 'Counts votes in every role: a candidate that has crashed still wins.',
    harms: 'data',
    edits: [
      ['  if (state.role !== \'candidate\' || results.term !== state.currentTerm) return;',
       '  if (state.role === \'leader\' || results.term !== state.currentTerm) return;'],
    ],
    caughtBy: ['candidate-crash'],
    says: /must be (a )?follower/,
  },
  'counts-old-votes': {
    mistake: 'Counts votes that were given in an earlier election.',
    harms: 'data',
    edits: [
      ['  if (state.role !== \'candidate\' || results.term !== state.currentTerm) return;',
       '  if (state.role !== \'candidate\') return;'],
    ],
    caughtBy: ['old-votes', 'count-18', 'random-three', 'every-election'],
    says: /Election Safety is broken|must be a candidate|more than half of/,
  },
  'leads-twice': {
    mistake: 'Becomes leader anew with every vote that comes after its victory.',
    harms: 'nothing',
    edits: [
      ['  if (state.role !== \'candidate\' || results.term !== state.currentTerm) return;',
       '  if (state.role === \'follower\' || results.term !== state.currentTerm) return;'],
      ['  if (state.votesGranted.size > server.servers.length / 2) becomeLeader(server);',
       '  if (state.role === \'leader\' || state.votesGranted.size > server.servers.length / 2) ' +
        'becomeLeader(server);'],
    ],
    caughtBy: ['late-vote'],
    says: /lowered matchIndex/,
  },
  'E15-refusals-are-votes': {
    mistake: 'Counts every answer as a vote.',
    harms: 'data',
    edits: [['  if (!results.voteGranted) return;\n', '']],
    caughtBy: ['split-vote', 'count-16', 'random-three'],
    says: /more than half of|must be a candidate/,
  },
  'gives-up-on-refusal': {
    mistake: 'Gives up its election at the first refusal.',
    harms: 'nothing',
    edits: [
      ['  if (!results.voteGranted) return;', `
  if (!results.voteGranted) {
    becomeFollower(server, results.term);
    return;
  }`],
      ['import {observeTerm} from', 'import {becomeFollower, observeTerm} from'],
    ],
    caughtBy: ['count-7', 'count-16'],
    says: /must be (a )?(leader|candidate)/,
  },
  'E16-half-rounded-down': {
    mistake: 'Leads with half the votes, rounded down.',
    harms: 'data',
    edits: [
      ['  if (state.votesGranted.size > server.servers.length / 2) becomeLeader(server);',
       `
  if (state.votesGranted.size >= Math.floor(server.servers.length / 2)) becomeLeader(server);`],
    ],
    caughtBy: ['count-13', 'three-of-five'],
    says: /must be a candidate|more than half of/,
  },
  'E17-needs-all': {
    mistake: 'Leads only with the votes of all servers.',
    harms: 'progress',
    edits: [
      ['  if (state.votesGranted.size > server.servers.length / 2) becomeLeader(server);',
       '  if (state.votesGranted.size === server.servers.length) becomeLeader(server);'],
    ],
    caughtBy: ['count-3', 'three-of-five', 'complete'],
    says: /must be a leader|a majority could vote/,
  },
  'majority-and-one': {
    mistake: 'Leads only with one vote more than a majority.',
    harms: 'progress',
    edits: [
      ['  if (state.votesGranted.size > server.servers.length / 2) becomeLeader(server);',
       '  if (state.votesGranted.size > server.servers.length / 2 + 1) becomeLeader(server);'],
    ],
    caughtBy: ['count-2', 'loser'],
    says: /must be a leader|a majority could vote/,
  },
  'E16-half-is-enough': {
    mistake: 'Leads with the votes of half the servers.',
    harms: 'data',
    edits: [['state.votesGranted.size > server', 'state.votesGranted.size >= server']],
    caughtBy: ['split-vote', 'count-12', 'count-14', 'halves'],
    says: /more than half of|must be a candidate/,
    golden: true,
  },

});

/** Mistakes in members/pre-vote.ts. None of them can lose data. */
import {mutantsOf} from '../mutants-of';

const GRANTS = 'nextTerm > currentTerm && isUpToDate && !hasLeader';
const ANSWERS = '    return {term: currentTerm, nextTerm, voteGranted};';
const HANDLES = '  handlePreVote(request: PreVoteArguments): PreVoteResults {\n';
const HEARS = 'Date.now() - this.leaderHeardAtMs < settings.electionTimeoutMs';
const BEGINS = '    this.supporters = new Set([self]);\n';
const IS_ENOUGH = '!isQuorum(server, supporters)';

export const mutants = mutantsOf(13, 'members/pre-vote.ts', {
  'V-no-trial': {
    mistake: 'stands for election without waiting for any answer',
    harms: 'progress',
    edits: [[BEGINS, '    if (currentTerm >= 0) return this.server.standForElection();\n']],
    caughtBy: ['returning-server', 'half-broken-switch'],
    says: /changed currentTerm from \d to \d/,
  },
  'V-only-compares-logs': {
    mistake: 'says yes although it hears a leader, so that the trial only compares logs',
    harms: 'progress',
    edits: [['role === \'leader\' || hearsLeader', 'role === \'leader\'']],
    caughtBy: ['half-broken-switch', 'misses-leader', 'slow-switch'],
    says: /changed currentTerm|answered a PreVote with yes/,
    golden: true,
  },
  'V-leader-says-yes': {
    mistake: 'says yes as the leader, which never hears a heartbeat',
    harms: 'progress',
    edits: [['role === \'leader\' || hearsLeader', 'hearsLeader']],
    caughtBy: ['returning-server'],
    says: /changed currentTerm from \d to \d/,
  },
  'V-trusts-leader-id': {
    mistake: 'says no while leaderId names a server, however long that one has been silent',
    harms: 'progress',
    edits: [[HEARS, 'this.server.state.leaderId !== null']],
    caughtBy: ['trial-succeeds', 'misses-leader'],
    says: /No leader among|answered a PreVote with no/,
  },
  'V-forgets-leader-soon': {
    mistake: 'misses its leader after two heartbeat intervals',
    harms: 'progress',
    edits: [['< settings.electionTimeoutMs', '< 2 * settings.heartbeatIntervalMs']],
    caughtBy: ['misses-leader'],
    says: /answered a PreVote with yes — it must be no/,
  },
  'V-remembers-leader-long': {
    mistake: 'says no for two election timeouts after a heartbeat',
    harms: 'nothing',
    edits: [['< settings.electionTimeoutMs', '< 2 * settings.electionTimeoutMs']],
    caughtBy: ['misses-leader'],
    says: /answered a PreVote with no — it must be yes/,
  },
  'V-ignores-logs': {
    mistake: 'says yes to any log',
    harms: 'progress',
    edits: [[' && isUpToDate', '']],
    caughtBy: ['shorter-log', 'older-log'],
    says: /changed currentTerm from \d to \d/,
  },
  'V-longer-log-wins': {
    mistake: 'compares only the lengths of the logs',
    harms: 'progress',
    edits: [[' && isUpToDate', ' && lastLogIndex >= log.lastIndex']],
    caughtBy: ['older-log'],
    says: /changed currentTerm from \d to \d/,
  },
  'V-needs-a-better-log': {
    mistake: 'says no to a log that equals its own',
    harms: 'progress',
    edits: [['lastLogIndex >= log.lastIndex', 'lastLogIndex > log.lastIndex']],
    caughtBy: ['trial-succeeds'],
    says: /No leader among/,
  },
  'V-any-term': {
    mistake: 'says yes to a term that it has already reached',
    harms: 'nothing',
    edits: [['nextTerm > currentTerm', 'nextTerm >= currentTerm']],
    caughtBy: ['no-promise'],
    says: /answered a PreVote with yes — it must be no/,
  },
  'V-enters-next-term': {
    mistake: 'gives nextTerm to observeTerm, as if a trial were an election',
    harms: 'progress',
    edits: [[ANSWERS, `    observeTerm(this.server, nextTerm);\n${ANSWERS}`]],
    caughtBy: ['half-broken-switch'],
    says: /changed currentTerm from \d to \d/,
  },
  'V-enters-senders-term': {
    mistake: 'enters the term that the sender of a trial is in',
    harms: 'progress',
    edits: [[HANDLES, `${HANDLES}    observeTerm(this.server, request.nextTerm - 1);\n`]],
    caughtBy: ['trial-from-later-term'],
    says: /changed currentTerm from \d to 39/,
  },
  'V-yes-resets-timer': {
    mistake: 'resets its election timer with each yes, as for a real vote',
    harms: 'progress',
    edits: [[ANSWERS, `    if (voteGranted) this.server.resetElectionTimer();\n${ANSWERS}`]],
    caughtBy: ['no-promise'],
    says: /No trial of S1/,
  },
  'V-needs-a-free-vote': {
    mistake: 'says no if it has voted in its current term',
    harms: 'progress',
    edits: [[GRANTS, `${GRANTS} && this.server.state.votedFor === null`]],
    caughtBy: ['trial-succeeds'],
    says: /No leader among/,
  },
  'V-only-voters-answer': {
    mistake: 'says no while it takes itself for a non-voter (as in etcd, pull 10998)',
    harms: 'progress',
    edits: [[GRANTS, `${GRANTS} && this.server.configuration.voters.includes(this.server.self)`]],
    caughtBy: ['no-promise'],
    says: /answered a PreVote with no — it must be yes/,
  },
  'V-answers-with-next-term': {
    mistake: 'puts nextTerm into its answer as its own term',
    harms: 'progress',
    edits: [['{term: currentTerm, nextTerm,', '{term: nextTerm, nextTerm,']],
    caughtBy: ['half-broken-switch'],
    says: /No leader among/,
  },
  'V-asks-about-this-term': {
    mistake: 'asks about currentTerm, and not about the next term',
    harms: 'progress',
    edits: [['nextTerm: currentTerm + 1', 'nextTerm: currentTerm']],
    caughtBy: ['trial-succeeds'],
    says: /No leader among/,
  },
  'V-without-own-yes': {
    mistake: 'does not support its own trial',
    harms: 'progress',
    edits: [['new Set([self])', 'new Set()']],
    caughtBy: ['trial-succeeds'],
    says: /No leader among/,
  },
  'V-keeps-supporters': {
    mistake: 'keeps the supporters of its last trial',
    harms: 'progress',
    edits: [['this.supporters = new Set([self])', 'this.supporters ??= new Set([self])']],
    caughtBy: ['false-yes'],
    says: /changed currentTerm from \d to \d/,
  },
  'V-trial-outlives-heartbeat': {
    mistake: 'goes on with its trial when it hears the leader again',
    harms: 'progress',
    edits: [['Date.now();\n    this.supporters = undefined;', 'Date.now();']],
    caughtBy: ['late-yes'],
    says: /changed currentTerm from \d to \d/,
  },
  'V-counts-old-yes': {
    mistake: 'counts a yes to an earlier term',
    harms: 'progress',
    edits: [[' || results.nextTerm !== server.state.currentTerm + 1', '']],
    caughtBy: ['false-yes'],
    says: /changed currentTerm from \d to \d/,
  },
  'V-trial-outlives-term': {
    mistake: 'goes on with its trial after a refusal has raised its term',
    harms: 'progress',
    edits: [
      [BEGINS, `${BEGINS}    this.nextTerm = currentTerm + 1;\n`],
      ['!== server.state.currentTerm + 1', '!== this.nextTerm'],
    ],
    caughtBy: ['yes-after-later-term'],
    says: /^S1 .*changed currentTerm from 9 to 10/,
  },
  'V-counts-a-no': {
    mistake: 'counts every answer as a yes',
    harms: 'progress',
    edits: [['    if (!results.voteGranted) return;\n', '']],
    caughtBy: ['half-broken-switch', 'links-three'],
    says: /changed currentTerm|has role follower — it must be leader/,
  },
  'V-majority-of-machines': {
    mistake: 'needs a yes from more than half of all machines',
    harms: 'progress',
    edits: [[IS_ENOUGH, '2 * supporters.size <= server.servers.length']],
    caughtBy: ['trial-succeeds'],
    says: /No leader among/,
  },
  'V-stays-in-old-term': {
    mistake: 'does not learn a later term from a refusal',
    harms: 'progress',
    edits: [['    observeTerm(server, results.term);\n', '']],
    caughtBy: ['old-term'],
    says: /No leader among/,
  },
  'V-wants-the-same-term': {
    mistake: 'counts a yes only from a server in its own term',
    harms: 'progress',
    edits: [['results.nextTerm !== server.state.currentTerm + 1',
      'results.term !== server.state.currentTerm']],
    caughtBy: ['newer-term'],
    says: /No leader among/,
  },
});

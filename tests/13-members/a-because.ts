/**
 * Why the expectations of lab 13a's stories must hold, and which functions decide them.
 *
 * Source: Ongaro's dissertation, §4.1, §4.2.3, §6.2 and §9.6.
 * Read next: a-01-quorum.spec.ts.
 */
import type {Because} from '../../harness/scenario';

const IS_QUORUM = 'members/quorum.isQuorum';
const COUNTS_VOTES = 'members/quorum.receiveRequestVoteResults';
const COMMITS = 'members/quorum.advanceCommitIndex';
const LEADER_HEARD = 'members/pre-vote.leaderHeard';
const BEGINS_TRIAL = 'members/pre-vote.beginTrial';
const ANSWERS_TRIAL = 'members/pre-vote.handlePreVote';
const COUNTS_ANSWERS = 'members/pre-vote.receivePreVoteResults';
const BEGAN = 'members/check-quorum.leadershipBegan';
const ANSWERED = 'members/check-quorum.followerAnswered';
const ENDED = 'members/check-quorum.leadershipEnded';

export const VOTERS_ELECT: Because = {
  source: 'dissertation §4.1', functions: [COUNTS_VOTES, IS_QUORUM],
  text: 'A candidate wins when more than half of the voters have voted for it in its term, and ' +
    'only then. Other machines neither count nor raise the number that it needs.',
};

export const VOTERS_COMMIT: Because = {
  source: 'dissertation §4.1', functions: [COMMITS, IS_QUORUM],
  text: 'An entry of the leader\'s term is committed when more than half of the voters store it, ' +
    'and only then. The leader\'s own log is one of the copies.',
};

export const ONLY_CANDIDATES: Because = {
  source: 'Raft paper §5.2', functions: [COUNTS_VOTES],
  text: 'Only a candidate counts votes. A server that has restarted may already have led this ' +
    'term, and have lost entries that it had sent.',
};

export const OWN_TERM: Because = {
  source: 'Raft paper §5.4.2', functions: [COMMITS],
  text: 'An entry of an earlier term can be on a quorum and still be overwritten. A leader ' +
    'counts copies only for entries of its own term.',
};

export const LATER_TERM: Because = {
  source: 'Raft paper §5.1', functions: [COUNTS_VOTES],
  text: 'A server that hears of a later term becomes a follower in it. A refused vote carries a ' +
    'term like any other message.',
};

export const TRIAL_SUCCEEDS: Because = {
  source: 'dissertation §9.6', functions: [COUNTS_ANSWERS, ANSWERS_TRIAL, BEGINS_TRIAL],
  text: 'Voters that have heard no leader for electionTimeoutMs say yes to a server whose log is ' +
    'up to date. That server stands as soon as it and those voters are a quorum.',
};

export const HAS_LEADER: Because = {
  source: 'dissertation §4.2.3', functions: [ANSWERS_TRIAL, LEADER_HEARD, COUNTS_ANSWERS],
  text: 'A leader says no to every trial, and so does a server that has heard a leader within ' +
    'electionTimeoutMs. So one server that misses heartbeats cannot start a new term.',
};

export const MISSES_LEADER: Because = {
  source: 'dissertation §4.2.3', functions: [ANSWERS_TRIAL, LEADER_HEARD],
  text: 'A leader that has been silent for electionTimeoutMs may be gone. Every further no keeps ' +
    'the cluster without a leader for longer.',
};

export const NO_QUORUM: Because = {
  source: 'dissertation §9.6', functions: [COUNTS_ANSWERS, BEGINS_TRIAL],
  text: 'A server starts a new term only after a quorum has said yes in its running trial. Each ' +
    'voter counts once, and only with a yes to the term that this server would start.',
};

export const TRIAL_IS_OVER: Because = {
  source: 'dissertation §9.6', functions: [LEADER_HEARD, COUNTS_ANSWERS],
  text: 'A trial is over when the leader is heard again. A yes that arrives afterwards is out of ' +
    'date, and an election would depose a leader that works.',
};

export const OUTLASTS_A_NO: Because = {
  source: 'dissertation §9.6', functions: [COUNTS_ANSWERS],
  text: 'One voter may refuse because it has a better log or still hears a leader. The others ' +
    'can be a quorum without it, so a refusal ends a trial only if it brings a later term.',
};

export const TERM_ENDS_TRIAL: Because = {
  source: 'dissertation §9.6', functions: [COUNTS_ANSWERS],
  text: 'A later term ends a trial, even if a refusal brings it. The yes was about an earlier ' +
    'nextTerm, and nobody has agreed to the term that this server would start now.',
};

export const NEEDS_A_TRIAL: Because = {
  source: 'dissertation §9.6', functions: [COUNTS_ANSWERS],
  text: 'A yes counts only in a running trial, and a server that has just started has none. The ' +
    'answers to a trial from before its crash are out of date.',
};

export const RAISES_NO_TERM: Because = {
  source: 'dissertation §9.6', functions: [ANSWERS_TRIAL],
  text: 'An answer to a trial changes nothing, whatever term its sender is in. Otherwise a ' +
    'server that cannot win would depose a working leader just by asking.',
};

export const CANNOT_WIN: Because = {
  source: 'dissertation §9.6', functions: [ANSWERS_TRIAL, BEGINS_TRIAL],
  text: 'A voter says yes only if it could really vote: nextTerm is later than its own term, and ' +
    'the sender\'s log is at least as up to date as its own.',
};

export const NO_PROMISE: Because = {
  source: 'dissertation §9.6', functions: [ANSWERS_TRIAL],
  text: 'An answer to a trial is no promise, because the sender may never stand. It changes ' +
    'neither the term, nor the vote, nor the election timer, and the next sender gets a yes too.',
};

export const ANYBODY_ANSWERS: Because = {
  source: 'dissertation §4.1', functions: [ANSWERS_TRIAL],
  text: 'A server may be a voter without knowing it yet. So it answers like a voter, and the ' +
    'sender decides whose answer counts.',
};

export const LEARNS_TERM: Because = {
  source: 'dissertation §9.6', functions: [COUNTS_ANSWERS, ANSWERS_TRIAL],
  text: 'The server with the best log may be in an old term, so the others refuse its nextTerm. ' +
    'Their answers carry their currentTerm, and it must enter that term before it tries again.',
};

export const COMES_BACK: Because = {
  source: 'dissertation §9.6', functions: [COUNTS_ANSWERS, ANSWERS_TRIAL],
  text: 'A server in a later term refuses the leader\'s entries, so the leader steps down. The ' +
    'voters then elect a leader in a still later term, which that server can follow.',
};

export const STEPS_DOWN: Because = {
  source: 'dissertation §6.2', functions: [BEGAN, ANSWERED],
  text: 'A leader that no quorum of voters answers commits nothing, but its heartbeats make the ' +
    'followers refuse every trial. So it steps down after at most two election timeouts.',
};

export const KEEPS_LEADING: Because = {
  source: 'dissertation §6.2', functions: [BEGAN, ANSWERED],
  text: 'A leader steps down only after a whole election timeout in which it and the followers ' +
    'that answered were no quorum. Every needless election stops the cluster for a while.',
};

export const FRESH_START: Because = {
  source: 'dissertation §6.2', functions: [ENDED, BEGAN],
  text: 'A new leader gets a whole election timeout to hear from a quorum. No timer and no time ' +
    'of an earlier term may cut that short.',
};

export const STAYS_AVAILABLE: Because = {
  source: 'dissertation §6.2, §9.6', functions: [BEGAN, ANSWERS_TRIAL, COUNTS_ANSWERS],
  text: 'While a quorum of the voters reach each other, the cluster finds a leader that lasts, ' +
    'whatever the other links do. A deaf leader steps down, and no trial deposes a working one.',
};

export const UNDISTURBED: Because = {
  source: 'dissertation §6.2, §9.6', functions: [ANSWERS_TRIAL, COUNTS_ANSWERS, BEGAN],
  text: 'This leader and a quorum of the voters reach each other. So it has no reason to step ' +
    'down, and that quorum says no to every trial, whatever the other links do.',
};

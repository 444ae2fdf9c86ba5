/**
 * Why the expectations of this lab's stories must hold.
 *
 * Paper: §5.1, §5.2, §5.3.
 * Read next: 04-elections.spec.ts.
 */
import type {Because} from '../../harness/scenario';

export const STANDS: Because = {
  source: '§5.2, Figure 2 "Candidates"',
  text: 'To begin an election a server increments currentTerm, votes for itself, resets its ' +
    'election timer, and asks every other server for its vote. If nobody wins, it does all of ' +
    'this again in the next term, where the old votes no longer count.',
  functions: ['election.becomeCandidate'],
};

export const GRANTS: Because = {
  source: '§5.2, §5.4.1',
  text: 'A server that has not voted in a term grants its vote to the first candidate whose log ' +
    'is at least as up to date as its own. The rest of this test needs that vote.',
  functions: ['election.handleRequestVote', 'election.requestVoteFor'],
};

export const REPLICATED: Because = {
  source: '§5.3',
  text: 'A follower stores the entries that its leader sends. The rest of this test needs this ' +
    'entry on a majority.',
  functions: ['replication.handleAppendEntries', 'replication.appendEntriesFor'],
};

export const FOLLOWS: Because = {
  source: '§5.2',
  text: 'A new leader sends AppendEntries to all other servers at once, so that none of them ' +
    'stands for election. They follow it, and can name it to clients.',
};

export const ONE_VOTE: Because = {
  source: '§5.2',
  text: 'A vote is for the whole term. If votedFor changes or is cleared within a term, a second ' +
    'candidate may get the same vote, and two may lead.',
};

export const FRESH: Because = {
  source: '§5.3, Figure 2 "State", leaders',
  text: 'A new leader sets nextIndex and matchIndex to their initial values, and forgets its ' +
    'votes. What it knew as an earlier leader may be wrong, because followers may have removed ' +
    'entries since.',
  functions: ['election.becomeLeader'],
};

export const WON_ALREADY: Because = {
  source: '§5.2',
  text: 'Only a candidate counts votes. A leader has already won. One more vote must not reset ' +
    'what it has learned about its followers.',
};

export const TWO_OF_FIVE: Because = {
  source: '§5.2',
  text: 'In its second election S1 has two votes of five, its own and that of S3. S2 voted for ' +
    'it in the term before, and is free to vote for S4 in this one.',
};

export const NO_LEADER_YET: Because = {
  source: '§5.1',
  text: 'A later term begins without a leader. Naming the previous term\'s leader would send ' +
    'clients to a server that no longer leads.',
};

export const SAME_TERM_LEADER: Because = {
  source: '§5.2, Figure 4',
  text: 'There is one leader in a term. A candidate that hears from it has lost, and follows.',
};

export const STALE: Because = {
  source: '§5.1',
  text: 'A message of an earlier term is out of date and changes nothing. A message of a later ' +
    'term makes any server a follower, even a leader.',
};

export const ACROSS_CRASHES: Because = {
  source: '§5.2, Figure 2 "State"',
  text: 'currentTerm and votedFor are persistent: a server that forgot its vote in a crash would ' +
    'vote again in the same term, and two candidates could each have a majority.',
};

export const COMPLETE: Because = {
  source: '§5.4, Figure 3 "Leader Completeness"',
  text: 'A committed entry is in the log of every later leader. A majority stores it and a ' +
    'majority votes, so at least one voter stores it. That voter votes only for a candidate that ' +
    'has it too.',
};

export const OWN_TERM_ONLY: Because = {
  source: '§5.4.2, Figure 8',
  text: 'An entry of an earlier term may be on a majority and still be overwritten, by a leader ' +
    'whose last entry is of a later term. Only an entry of its own term tells a leader that ' +
    'it is safe.',
};

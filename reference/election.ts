/**
 * How a leader is chosen: who runs, who votes for whom, and when the votes are enough.
 *
 * Paper: §5.2, §5.4.1; Figure 2, "RequestVote RPC" and "Rules for Servers".
 * Promises: at most one leader in each term (Election Safety), and that leader's log holds every
 * entry committed before (Leader Completeness).
 * Does not: decide when an election starts. Until lab 6 the tests say when; your part is to call
 * resetElectionTimer where the rules ask for it, and nowhere else.
 * Read next: timing.ts, lab 6, which adds the clock.
 */
import type {RaftServer, RequestVoteArguments, RequestVoteResults, ServerId} from '#raft';
import {initializeLeader} from '#solution/replication';
import {observeTerm} from '#solution/terms';

/**
 * Starts an election: this server campaigns in a new term (§5.2; Figure 2, "Candidates").
 *
 * The server moves to the next term, even if it is already a candidate after a split vote. In the
 * new term it knows no leader, and has only its own vote. Votes from the previous election no
 * longer count. It resets its election timer, so that it tries again if this election fails.
 *
 * In a cluster of one, its own vote is a majority: it becomes the leader before this returns.
 * Otherwise server.ts calls requestVoteFor for every other server next.
 */
export function becomeCandidate(server: RaftServer): void {
  const {state, self, servers} = server;
  state.currentTerm++;
  state.votedFor = self;
  state.role = 'candidate';
  state.leaderId = null;
  state.votesGranted = new Set([self]);
  server.resetElectionTimer();
  if (servers.length === 1) becomeLeader(server);
}

/**
 * The RequestVote to send to `voter` (§5.2, §5.4.1; Figure 2, "RequestVote RPC", arguments).
 *
 * Every voter gets the same request. It asks for a vote in currentTerm, and describes the
 * candidate's last entry with lastLogIndex and lastLogTerm. You may return undefined if there is
 * nothing to ask: this server is not a candidate, or has this voter's vote already.
 */
export function requestVoteFor(
  server: RaftServer, voter: ServerId,
): RequestVoteArguments | undefined {
  const {currentTerm, log, role, votesGranted} = server.state;
  if (role !== 'candidate' || votesGranted.has(voter)) return undefined;
  return {
    term: currentTerm,
    candidateId: server.self,
    lastLogIndex: log.lastIndex,
    lastLogTerm: log.lastTerm,
  };
}

/**
 * Decides whether a candidate gets this server's vote (§5.2, §5.4.1; Figure 2, "RequestVote RPC").
 *
 * A vote is granted only if all of this holds:
 * - After observeTerm, the request's term equals currentTerm. An earlier term is stale.
 * - This server has not voted in currentTerm, or has voted for this same candidate. A candidate may
 *   ask again if the results were lost.
 * - The candidate's log is at least as up to date as this one (§5.4.1). The log whose last entry
 *   has the later term is more up to date. If those terms are equal, the longer log is.
 *
 * Granting a vote resets the election timer, so that the candidate has time to win. Refusing does
 * not. Danger: S3 lacks committed entries and keeps starting elections; S1 and S2 refuse, but
 * restart their timers each time; so the two servers that could win never start an election.
 *
 * A vote does not make a leader: the candidate may lose, so leaderId waits for its AppendEntries.
 *
 * Results carry currentTerm, so that a candidate that is behind learns of it. A stale request may
 * also be ignored: return undefined. The candidate then has to learn the term from someone else.
 */
export function handleRequestVote(
  server: RaftServer, request: RequestVoteArguments,
): RequestVoteResults | undefined {
  const {state} = server;
  const {term, candidateId, lastLogIndex, lastLogTerm} = request;
  observeTerm(server, term);
  const isUpToDate = lastLogTerm > state.log.lastTerm
    || (lastLogTerm === state.log.lastTerm && lastLogIndex >= state.log.lastIndex);
  const isFree = state.votedFor === null || state.votedFor === candidateId;
  const voteGranted = term === state.currentTerm && isFree && isUpToDate;
  if (voteGranted) {
    state.votedFor = candidateId;
    server.resetElectionTimer();
  }
  return {term: state.currentTerm, voteGranted};
}

/**
 * A candidate receives the results of a RequestVote, perhaps late or twice (§5.2; Figure 2).
 *
 * A vote counts for the election it was given in: this server must still be a candidate, and the
 * results must carry currentTerm. Count voters, not messages: the same vote may arrive twice.
 * With the votes of a majority of all servers, its own included, it becomes the leader.
 *
 * A refusal in the same term is no reason to give up: others may still vote for this server.
 */
export function receiveRequestVoteResults(
  server: RaftServer, from: ServerId, results: RequestVoteResults,
): void {
  const {state} = server;
  observeTerm(server, results.term);
  if (state.role !== 'candidate' || results.term !== state.currentTerm) return;
  if (!results.voteGranted) return;
  state.votesGranted.add(from);
  if (state.votesGranted.size > server.servers.length / 2) becomeLeader(server);
}

/**
 * Makes this server the leader of currentTerm (§5.2; Figure 2, "Leaders").
 *
 * The server takes the role of leader, sets leaderId to itself, and clears votesGranted. It then
 * calls your initializeLeader from lab 3 to set up nextIndex and matchIndex. Its log stays as it
 * is: a leader never removes an entry of its own (Leader Append-Only). server.ts then sends
 * AppendEntries to every other server, so that nobody else starts an election.
 *
 * In the tests of labs 3 and 4 a placeholder does this when the harness appoints a leader.
 */
export function becomeLeader(server: RaftServer): void {
  const {state} = server;
  state.role = 'leader';
  state.leaderId = server.self;
  state.votesGranted = new Set();
  initializeLeader(server);
}

/**
 * A trial before each election: a server stands only if a quorum says that it would vote for it.
 *
 * Source: Ongaro's dissertation, §4.2.3 and §9.6.
 * Promises: a server that cannot win raises nobody's term, so it cannot depose a working leader.
 * Read next: check-quorum.ts.
 */
import type {MemberServer, PreVoteArguments, PreVoteResults, ServerId} from '#raft';
import {isQuorum} from '#solution/members/quorum';
import {observeTerm} from '#solution/terms';

/* One object lives as long as its server. Date.now() is the server's own clock, as in lab 6. */
export class PreVote {
  private leaderHeardAtMs = -Infinity;
  /** This is undefined while no trial is running. */
  private supporters: Set<ServerId> | undefined;

  constructor(protected readonly server: MemberServer) {}

  /**
   * This server has just handled AppendEntries or InstallSnapshot from the leader of currentTerm.
   * A trial that is running is over, and answers that are still on their way start no election.
   */
  leaderHeard(): void {
    this.leaderHeardAtMs = Date.now();
    this.supporters = undefined;
  }

  /**
   * The election timer has run out, and this server is a follower. Ask every other voter, with
   * server.sendPreVote, whether it would vote for this server in the next term.
   *
   * Only this server supports a new trial at first. A trial changes nothing in server.state. The
   * given half has reset the election timer, so a trial that fails is followed by another one.
   */
  beginTrial(): void {
    const {self, configuration, state: {currentTerm, log}} = this.server;
    this.supporters = new Set([self]);
    for (const voter of configuration.voters) {
      if (voter === self) continue;
      this.server.sendPreVote(voter, {
        nextTerm: currentTerm + 1, lastLogIndex: log.lastIndex, lastLogTerm: log.lastTerm,
      });
    }
  }

  /**
   * Says whether this server would vote for the sender. It would if all of this holds:
   * - nextTerm is later than currentTerm.
   * - The sender's log is at least as up to date as this one, as in lab 5. That means a later last
   *   term, or the same last term and at least as many entries.
   * - This server does not lead, and has not heard a leader for electionTimeoutMs.
   *
   * An answer is no promise. It changes neither server.state nor the election timer, and several
   * servers may get a yes. Answer in the same way even if this server takes itself for a non-voter.
   * Danger: S3 cannot hear the leader S1, but has the same log as S2. If S2 only compares logs, S3
   * stands for election and deposes a leader that works.
   */
  handlePreVote(request: PreVoteArguments): PreVoteResults {
    const {settings, state: {role, currentTerm, log}} = this.server;
    const {nextTerm, lastLogIndex, lastLogTerm} = request;
    const isUpToDate = lastLogTerm > log.lastTerm
      || (lastLogTerm === log.lastTerm && lastLogIndex >= log.lastIndex);
    const hearsLeader = Date.now() - this.leaderHeardAtMs < settings.electionTimeoutMs;
    const hasLeader = role === 'leader' || hearsLeader;
    const voteGranted = nextTerm > currentTerm && isUpToDate && !hasLeader;
    return {term: currentTerm, nextTerm, voteGranted};
  }

  /**
   * Counts an answer. When a quorum has said yes in the running trial, the trial is over, and this
   * server calls server.standForElection(). Answers may come late, twice, or from an earlier term.
   *
   * results.term is a real term, so give it to observeTerm. Danger: S2 has the best log but an old
   * term. Everybody refuses its nextTerm, and it never learns why.
   */
  receivePreVoteResults(from: ServerId, results: PreVoteResults): void {
    const {server, supporters} = this;
    observeTerm(server, results.term);
    if (supporters === undefined || results.nextTerm !== server.state.currentTerm + 1) return;
    if (!results.voteGranted) return;
    supporters.add(from);
    if (!isQuorum(server, supporters)) return;
    this.supporters = undefined;
    server.standForElection();
  }
}

/**
 * A trial before each election: a server stands only if a quorum says that it would vote for it.
 *
 * Source: Ongaro's dissertation, §4.2.3 and §9.6.
 * Promises: a server that cannot win raises nobody's term, so it cannot depose a working leader.
 * Read next: check-quorum.ts.
 */
import {todo} from '#raft';
import type {MemberServer, PreVoteArguments, PreVoteResults, ServerId} from '#raft';
import {isQuorum} from '#solution/members/quorum';
import {observeTerm} from '#solution/terms';

/* One object lives as long as its server. Date.now() is the server's own clock, as in lab 6. */
export class PreVote {
  constructor(protected readonly server: MemberServer) {}

  /**
   * This server has just handled AppendEntries or InstallSnapshot from the leader of currentTerm.
   * A trial that is running is over, and answers that are still on their way start no election.
   */
  leaderHeard(): void {
    // TODO(lab 13): what must handlePreVote know later, and what becomes of a trial (§4.2.3)?
    return todo(13, 'leaderHeard');
  }

  /**
   * The election timer has run out, and this server is a follower. Ask every other voter, with
   * server.sendPreVote, whether it would vote for this server in the next term.
   *
   * Only this server supports a new trial at first. A trial changes nothing in server.state. The
   * given half has reset the election timer, so a trial that fails is followed by another one.
   */
  beginTrial(): void {
    // TODO(lab 13): who is asked, about which term, and who has said yes so far (§9.6)?
    return todo(13, 'beginTrial');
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
    // TODO(lab 13): would this server vote, and does it miss a leader at all (§4.2.3, §9.6)?
    return todo(13, 'handlePreVote', request);
  }

  /**
   * Counts an answer. When a quorum has said yes in the running trial, the trial is over, and this
   * server calls server.standForElection(). Answers may come late, twice, or from an earlier term.
   *
   * results.term is a real term, so give it to observeTerm. Danger: S2 has the best log but an old
   * term. Everybody refuses its nextTerm, and it never learns why.
   */
  receivePreVoteResults(from: ServerId, results: PreVoteResults): void {
    // TODO(lab 13): does this answer belong to the running trial, and is it enough (§9.6)?
    return todo(13, 'receivePreVoteResults', from, results);
  }
}

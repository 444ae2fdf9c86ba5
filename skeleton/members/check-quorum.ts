/**
 * A leader that no longer hears from a quorum steps down, so that the others can elect a new one.
 *
 * Source: Ongaro's dissertation, §6.2.
 * Promises: a leader that hears from a quorum in every election timeout stays.
 * Read next: transfer.ts, lab 13b.
 */
import {todo} from '#raft';
import type {MemberServer, ServerId} from '#raft';
import {isQuorum} from '#solution/members/quorum';

/*
 * PreVote needs this. A leader that can send but not hear commits nothing. Its heartbeats still
 * arrive, so its followers refuse every trial, and nobody ever replaces it.
 */
export class CheckQuorum {
  constructor(protected readonly server: MemberServer) {}

  /**
   * This server has just become the leader. From now on, it calls server.stepDown() if it and the
   * followers that have answered lately are no quorum. It must wait for at least one
   * electionTimeoutMs without such a quorum, and for at most two.
   */
  leadershipBegan(): void {
    // TODO(lab 13): when does the leader look at who has answered (§6.2)?
    return todo(13, 'CheckQuorum.leadershipBegan');
  }

  /** A follower has answered in this term. A refusal shows just as well that it can be heard. */
  followerAnswered(from: ServerId): void {
    // TODO(lab 13): what does the next check need to know (§6.2)?
    return todo(13, 'CheckQuorum.followerAnswered', from);
  }

  /** This server no longer leads. Nothing of this term may make it step down in a later one. */
  leadershipEnded(): void {
    // TODO(lab 13): what is still running (§6.2)?
    return todo(13, 'CheckQuorum.leadershipEnded');
  }
}

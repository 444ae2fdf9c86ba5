/** It notes when each follower last answered, and steps down as early as the lab allows. */
import type {MemberServer, ServerId} from '#raft';
import {isQuorum} from '#solution/members/quorum';

const POLL_MS = 10;

export class CheckQuorum {
  private answeredAtMs = new Map<ServerId, number>();
  private poll: ReturnType<typeof setInterval> | undefined;

  constructor(protected readonly server: MemberServer) {}

  leadershipBegan(): void {
    const {server} = this;
    this.answeredAtMs = new Map(server.others.map(id => [id, Date.now()]));
    this.poll = setInterval(() => {
      const sinceMs = Date.now() - server.settings.electionTimeoutMs;
      const recent = server.others.filter(id => this.answeredAtMs.get(id)! > sinceMs);
      if (!isQuorum(server, [...recent, server.self])) server.stepDown();
    }, POLL_MS);
  }

  followerAnswered(from: ServerId): void {
    this.answeredAtMs.set(from, Date.now());
  }

  leadershipEnded(): void {
    clearInterval(this.poll);
  }
}

/** It steps down as late as the lab allows. It never stops a timer, but checks its term. */
import type {MemberServer, ServerId} from '#raft';
import {isQuorum} from '#solution/members/quorum';

export class CheckQuorum {
  private readonly answeredAtMs = new Map<ServerId, number>();

  constructor(protected readonly server: MemberServer) {}

  leadershipBegan(): void {
    this.answeredAtMs.clear();
    this.checkAt(Date.now() + this.patienceMs, this.server.state.currentTerm);
  }

  followerAnswered(from: ServerId): void {
    this.answeredAtMs.set(from, Date.now());
  }

  leadershipEnded(): void {
    // The next check sees that its term is over.
  }

  private get patienceMs(): number {
    return 2 * this.server.settings.electionTimeoutMs;
  }

  private checkAt(atMs: number, term: number): void {
    setTimeout(() => {
      const {role, currentTerm} = this.server.state;
      if (role !== 'leader' || currentTerm !== term) return;
      const deadlineMs = this.findLastQuorumMs() + this.patienceMs;
      if (deadlineMs > Date.now()) this.checkAt(deadlineMs, term);
      else this.server.stepDown();
    }, atMs - Date.now());
  }

  private findLastQuorumMs(): number {
    const heard = [this.server.self];
    for (const [follower, atMs] of [...this.answeredAtMs].sort((a, b) => b[1] - a[1])) {
      heard.push(follower);
      if (isQuorum(this.server, heard)) return atMs;
    }
    return -Infinity;
  }
}

/** It notes only the answers of voters, but counts a new voter as heard in its first check. */
import type {MemberServer, ServerId} from '#raft';
import {isQuorum} from '#solution/members/quorum';

export class CheckQuorum {
  private readonly answered = new Set<ServerId>();
  private checkedVoters: readonly ServerId[] = [];
  private timer: ReturnType<typeof setInterval> | undefined;

  constructor(protected readonly server: MemberServer) {}

  leadershipBegan(): void {
    this.beginPeriod();
    this.timer = setInterval(() => this.check(), this.server.settings.electionTimeoutMs);
  }

  followerAnswered(from: ServerId): void {
    if (this.server.configuration.voters.includes(from)) this.answered.add(from);
  }

  leadershipEnded(): void {
    clearInterval(this.timer);
  }

  private check(): void {
    const {server, answered, checkedVoters} = this;
    const newcomers = server.configuration.voters.filter(id => !checkedVoters.includes(id));
    if (!isQuorum(server, [server.self, ...answered, ...newcomers])) server.stepDown();
    this.beginPeriod();
  }

  private beginPeriod(): void {
    this.answered.clear();
    this.checkedVoters = this.server.configuration.voters;
  }
}

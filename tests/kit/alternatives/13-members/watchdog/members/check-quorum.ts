/** Each quorum of answers restarts a watchdog of one and a half timeouts. Only voters are noted. */
import type {MemberServer, ServerId} from '#raft';
import {isQuorum} from '#solution/members/quorum';

export class CheckQuorum {
  private readonly answered = new Set<ServerId>();
  private watchdog: ReturnType<typeof setTimeout> | undefined;

  constructor(protected readonly server: MemberServer) {}

  leadershipBegan(): void {
    this.restart();
  }

  followerAnswered(from: ServerId): void {
    const {server, answered} = this;
    if (!server.configuration.voters.includes(from)) return;
    answered.add(from);
    if (isQuorum(server, [server.self, ...answered])) this.restart();
  }

  leadershipEnded(): void {
    clearTimeout(this.watchdog);
  }

  private restart(): void {
    const {server} = this;
    this.answered.clear();
    clearTimeout(this.watchdog);
    this.watchdog = setTimeout(() => server.stepDown(), 1.5 * server.settings.electionTimeoutMs);
  }
}

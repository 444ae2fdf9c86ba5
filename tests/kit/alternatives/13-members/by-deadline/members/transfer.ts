/** A transfer without a timer: it is a record with a term and a deadline. TimeoutNow goes once. */
import type {MemberServer, ServerId, TimeoutNowArguments} from '#raft';

interface Attempt {
  readonly target: ServerId;
  readonly term: number;
  readonly deadlineMs: number;
  hasSent: boolean;
}

export class Transfer {
  private attempt: Attempt | undefined;

  constructor(protected readonly server: MemberServer) {}

  transferTo(target: ServerId): boolean {
    const {others, configuration, settings, state} = this.server;
    if (!others.includes(target) || !configuration.voters.includes(target)) return false;
    const deadlineMs = Date.now() + settings.electionTimeoutMs;
    this.attempt = {target, term: state.currentTerm, deadlineMs, hasSent: false};
    this.followerAnswered(target);
    return true;
  }

  isTransferring(): boolean {
    const {attempt} = this;
    return attempt?.term === this.server.state.currentTerm && Date.now() <= attempt.deadlineMs;
  }

  followerAnswered(_from: ServerId): void {
    const {attempt, server} = this;
    if (attempt === undefined || attempt.hasSent || !this.isTransferring()) return;
    if ((server.state.matchIndex[attempt.target] ?? 0) < server.state.log.lastIndex) return;
    attempt.hasSent = true;
    server.sendTimeoutNow(attempt.target);
  }

  leadershipEnded(): void {
    // The attempt's term is over by the time that this server leads again.
  }

  handleTimeoutNow({term}: TimeoutNowArguments): void {
    if (term >= this.server.state.currentTerm) this.server.standForElection();
  }
}

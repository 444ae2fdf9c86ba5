/**
 * A leader hands over to a voter of its choice, and nobody waits for an election timeout.
 *
 * Source: Ongaro's dissertation, §3.10.
 * Promises: the target stands only when it has the leader's whole log, so it can win.
 * Read next: configuration.ts.
 */
import type {MemberServer, ServerId, TimeoutNowArguments} from '#raft';

export class Transfer {
  private target: ServerId | undefined;
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(protected readonly server: MemberServer) {}

  /**
   * Begins a transfer, and returns true. This server leads, and no transfer is running. Return
   * false and do nothing if `target` is this server, or is not a voter.
   *
   * As soon as the target stores the leader's whole log, call server.sendTimeoutNow(target). That
   * may be right now, though you may also wait for the target's next answer.
   * Give up if this server still leads after electionTimeoutMs.
   * Danger: S3 is told to stand while it lacks the last entry. Its term deposes the leader, but
   * nobody votes for it.
   */
  transferTo(target: ServerId): boolean {
    const {self, configuration, settings} = this.server;
    if (target === self || !configuration.voters.includes(target)) return false;
    this.target = target;
    this.timer = setTimeout(() => this.end(), settings.electionTimeoutMs);
    this.sendIfCaughtUp(target);
    return true;
  }

  /**
   * Says whether a transfer is running, before or after TimeoutNow was sent. While one is, the
   * given half refuses commands and changes, so that the target can catch up.
   */
  isTransferring(): boolean {
    return this.target !== undefined;
  }

  /**
   * A follower has answered in this term, and matchIndex is up to date. TimeoutNow may get lost,
   * so you may send it again on each answer of the target.
   */
  followerAnswered(from: ServerId): void {
    if (from === this.target) this.sendIfCaughtUp(from);
  }

  /** This server no longer leads, so its transfer is over. It may lead again soon. */
  leadershipEnded(): void {
    this.end();
  }

  /**
   * The leader of request.term hands over to this server. If that is currentTerm, call
   * server.standForElection(). Skip the trial: the others still hear the leader, and would refuse.
   * A message of an earlier term is late or a duplicate, and does nothing.
   */
  handleTimeoutNow(request: TimeoutNowArguments): void {
    if (request.term === this.server.state.currentTerm) this.server.standForElection();
  }

  private sendIfCaughtUp(target: ServerId): void {
    const {matchIndex, log} = this.server.state;
    if (matchIndex[target] === log.lastIndex) this.server.sendTimeoutNow(target);
  }

  private end(): void {
    clearTimeout(this.timer);
    this.target = undefined;
  }
}

/**
 * Keeps one queue of reads, and counts its rounds from 0 in each term.
 *
 * As in LogCabin, a read waits until the round that a majority has answered reaches its own. As in
 * Dragonboat, the term of the entry at commitIndex shows whether the leader is ready, and a cluster
 * of one needs no round. A leader whose whole log is committed is ready without a new entry.
 */
import type {ServerId, TimedServer} from '#raft';

interface Read {
  readonly round: number;
  /** commitIndex when the read arrived, or when the leader became ready. */
  index: number | undefined;
  readonly resolve: (isAllowed: boolean) => void;
}

export class Reads {
  private round = 0;
  private readonly roundByFollower = new Map<ServerId, number>();
  private queue: Read[] = [];
  private knewEverything = false;

  constructor(private readonly server: TimedServer) {}

  leadershipBegan(): void {
    const {commitIndex, log} = this.server.state;
    this.knewEverything = commitIndex === log.lastIndex;
    if (!this.knewEverything) this.server.append(null);
  }

  leadershipEnded(): void {
    this.round = 0;
    this.roundByFollower.clear();
    for (const {resolve} of this.queue.splice(0)) resolve(false);
  }

  read(): Promise<boolean> {
    const {state, servers} = this.server;
    if (state.role !== 'leader') return Promise.resolve(false);
    return new Promise(resolve => {
      const round = servers.length === 1 ? 0 : this.round + 1;
      this.queue.push({round, index: this.readyIndex(), resolve});
      if (this.confirmedRound() === this.round) this.advance();
    });
  }

  currentRound(): number {
    return this.round;
  }

  roundAnswered(from: ServerId, round: number): void {
    if (round <= (this.roundByFollower.get(from) ?? 0)) return;
    this.roundByFollower.set(from, round);
    this.advance();
  }

  entriesApplied(): void {
    this.advance();
  }

  private readyIndex(): number | undefined {
    const {commitIndex, currentTerm, log} = this.server.state;
    const isReady = this.knewEverything || log.termAt(commitIndex) === currentTerm;
    return isReady ? commitIndex : undefined;
  }

  private confirmedRound(): number {
    const rounds = [this.round, ...this.roundByFollower.values()].sort((a, b) => b - a);
    return rounds[Math.floor(this.server.servers.length / 2)] ?? 0;
  }

  private advance(): void {
    const {self, servers, state} = this.server;
    const confirmed = this.confirmedRound();
    const readyIndex = this.readyIndex();
    const waiting: Read[] = [];
    for (const read of this.queue) {
      read.index ??= readyIndex;
      const isApplied = read.index !== undefined && read.index <= state.lastApplied;
      if (isApplied && read.round <= confirmed) read.resolve(true);
      else waiting.push(read);
    }
    this.queue = waiting;
    const needsRound = (waiting.at(-1)?.round ?? 0) > this.round;
    if (!needsRound || confirmed < this.round) return;
    this.round++;
    for (const follower of servers) {
      if (follower !== self) this.server.sendHeartbeat(follower);
    }
  }
}

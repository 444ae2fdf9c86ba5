/**
 * Reads that see every write before them, and add nothing to the log.
 *
 * Paper: §8, the last two paragraphs.
 * Promises: a read that is allowed sees all that was committed, anywhere, before it was asked for
 * (linearizability). Many reads that wait at the same time cost one round of messages.
 * Does not: read anything. The caller reads the state machine itself.
 * Read next: persistence.ts, lab 7a.
 */
import type {ReadRules, ServerId, TimedServer} from '#raft';

/** A read that waits. */
interface Read {
  /** It may see the state machine once this entry has been applied. */
  readonly index: number;
  readonly allow: (allowed: boolean) => void;
}

/*
 * Why a leader must not simply answer from its own state: S1 leads term 1 and is cut off; S2 is
 * elected in term 2 and commits a write; a client that can still reach S1 reads there. S1 believes
 * that it leads, and returns stale data. After a read arrives, the leader must confirm that a
 * majority still follows it. Each AppendEntries carries a round number, and the kit copies it into
 * the results. If a majority answers a round that began after the read arrived, nobody had replaced
 * this leader when the read arrived.
 */
export class Reads implements ReadRules {
  private round = 0;
  /** By follower, the latest round it has answered in this term. */
  private readonly answered = new Map<ServerId, number>();
  /** Reads that wait for the next round, for the answers to this one, and to be applied. */
  private queued: Read[] = [];
  private confirming: Read[] = [];
  private confirmed: Read[] = [];
  private firstIndexOfTerm = 0;

  constructor(protected readonly server: TimedServer) {}

  /**
   * This server has just become the leader. The leader has every committed entry, but does not know
   * which ones they are until an entry of its own term is committed (§5.4.2). So it appends one
   * that does nothing, at once: server.append(null). Without it, reads in a term in which nobody
   * writes would wait forever (§8).
   */
  leadershipBegan(): void {
    this.answered.clear();
    this.firstIndexOfTerm = this.server.append(null);
  }

  /** This server no longer leads. Waiting reads are refused, so clients can try elsewhere. */
  leadershipEnded(): void {
    const waiting = [...this.queued, ...this.confirming, ...this.confirmed];
    this.queued = [];
    this.confirming = [];
    this.confirmed = [];
    for (const {allow} of waiting) allow(false);
  }

  /**
   * A client wants to read. The promise resolves to false if this server does not lead, or no
   * longer leads before the read is safe. A leader that is not sure yet waits, however long. The
   * promise resolves to true when both of these have happened:
   * - An entry of this leader's term is applied, and with it everything that earlier leaders
   *   committed.
   * - Since the read arrived, a majority has confirmed this leader. The leader counts itself.
   * The given half makes the read wait until the state machine has caught up with commitIndex.
   * Danger: S1 has confirmed that it leads, and a read comes; S1 relies on that confirmation;
   * between the two S2 was elected and committed a write. Only a round that began after the read
   * arrived counts.
   */
  read(): Promise<boolean> {
    const {state} = this.server;
    if (state.role !== 'leader') return Promise.resolve(false);
    const index = Math.max(state.commitIndex, this.firstIndexOfTerm);
    return new Promise(allow => {
      this.queued.push({index, allow});
      if (this.confirming.length === 0) this.beginRound();
    });
  }

  /**
   * The round number for an AppendEntries that is sent now. The given half asks for each one,
   * heartbeats too, and puts no round on a message while this is 0. It never decreases in a term.
   */
  currentRound(): number {
    return this.round;
  }

  /**
   * A follower has answered an AppendEntries of this round, in currentTerm: when it did, this
   * server was the leader it followed, whether or not the entries matched. Answers may arrive late,
   * twice, or in another order.
   */
  roundAnswered(from: ServerId, round: number): void {
    this.answered.set(from, Math.max(round, this.answered.get(from) ?? 0));
    this.concludeRound();
  }

  /** The state machine was given all entries up to lastApplied: reads may have waited for that. */
  entriesApplied(): void {
    const {lastApplied} = this.server.state;
    const allowed = this.confirmed.filter(({index}) => index <= lastApplied);
    if (allowed.length === 0) return;
    this.confirmed = this.confirmed.filter(({index}) => index > lastApplied);
    for (const {allow} of allowed) allow(true);
  }

  /** All reads that have gathered share one round. Timing's heartbeats repeat what gets lost. */
  private beginRound(): void {
    this.confirming = this.queued;
    this.queued = [];
    this.round++;
    const {self, servers} = this.server;
    for (const follower of servers) {
      if (follower !== self) this.server.sendHeartbeat(follower);
    }
    this.concludeRound();
  }

  private concludeRound(): void {
    if (this.confirming.length === 0) return;
    let followers = 0;
    for (const round of this.answered.values()) if (round >= this.round) followers++;
    if (2 * (followers + 1) <= this.server.servers.length) return;
    for (const read of this.confirming) this.confirmed.push(read);
    this.confirming = [];
    this.entriesApplied();
    if (this.queued.length > 0) this.beginRound();
  }
}

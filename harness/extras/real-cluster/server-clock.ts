/**
 * The clock of a real server: ms since 1970 that never go back, whatever is done to the wall clock.
 *
 * It stands still while the server boots. With many records that takes longer than an election
 * timeout. A server that stood for election as soon as it is back would depose a leader that it had
 * no time to hear. On a busy machine a process may be held up as long, while the heartbeats of its
 * leader wait unread in its socket (§5.2): one hold-up counts as LEAP_MS at most. And a leader with
 * a large state is silent while it takes a snapshot: the clock of a follower goes as slowly as the
 * follower's own last snapshot suggests. Raft's safety needs no clock, so one that is slow costs
 * nothing but time.
 * Read next: server-process.ts.
 */
const TICK_MS = 20;
const LEAP_MS = 50;
/** A snapshot that takes no longer than this disturbs nobody. */
const SHORT_SNAPSHOT_MS = 100;
/** The next snapshot is of twice the state (kv-server.ts), and the leader may be busier. */
const NEXT_SNAPSHOT = 3;
const PATIENCE_MS_MOST = 5_000;

export class ServerClock {
  private stoodStillMs = 0;
  /** While it stands still: what it shows. */
  private stoppedAtMs: number | undefined;

  constructor(private readonly realMs = new AwakeTime().start().now) {}

  readonly now = (): number => this.stoppedAtMs ?? this.realMs() - this.stoodStillMs;

  async standStillDuring<Result>(work: () => Promise<Result>): Promise<Result> {
    const stoppedAtMs = this.stoppedAtMs = this.now();
    try {
      return await work();
    } finally {
      this.stoodStillMs = this.realMs() - stoppedAtMs;
      this.stoppedAtMs = undefined;
    }
  }
}

/** Goes as time does, but for what the process has missed. */
export class AwakeTime {
  private countedMs: number;
  private tickedAtMs: number;
  private rate = 1;

  /**
   * @param realMs goes on while the process does not.
   * @param pace how much slower this is: 1 is as fast, 0.5 half as fast.
   */
  constructor(private readonly realMs = monotonic, private readonly pace = () => 1) {
    this.countedMs = this.tickedAtMs = realMs();
  }

  start(): this {
    setInterval(() => this.tick(), TICK_MS).unref();
    return this;
  }

  readonly now = (): number => Math.floor(this.exactly());

  tick(): void {
    this.countedMs = this.exactly();
    this.tickedAtMs = this.realMs();
    this.rate = this.pace();
  }

  private exactly(): number {
    return this.countedMs + this.rate * Math.min(LEAP_MS, this.realMs() - this.tickedAtMs);
  }
}

/** So slow that an election timeout lasts as much longer as the leader's next snapshot may take. */
export function followersPace(
  {snapshotMs, electionTimeoutMs}: {
    readonly snapshotMs: number; readonly electionTimeoutMs: number;
  },
): number {
  if (snapshotMs <= SHORT_SNAPSHOT_MS) return 1;
  const patienceMs = Math.min(PATIENCE_MS_MOST, NEXT_SNAPSHOT * snapshotMs);
  return electionTimeoutMs / (electionTimeoutMs + patienceMs);
}

function monotonic(): number {
  return Math.floor(performance.timeOrigin + performance.now());
}

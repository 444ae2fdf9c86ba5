/**
 * A lock for many clients, kept in a register that all of them can read and write.
 *
 * Promises: at no time do two clients hold it. A client that crashes while it holds the lock keeps
 * the others waiting for a while, and not forever.
 * Read next: labs/11-shards/README.md.
 */
import type {Json} from '#raft';

/** The value of a register, and how long it has been there. */
export interface Stored<Value extends Json> {
  readonly value: Value;
  /** Each write that succeeds makes it one higher. */
  readonly version: number;
  /** How long the value has been there, in ms, by the register's own clock. */
  readonly ageMs: number;
}

/** A place for one value, on a server that never crashes. */
export interface Register<Value extends Json> {
  /** Resolves when the server has answered, however often it had to be asked. */
  read(): Promise<Stored<Value>>;
  /**
   * Writes a value if the register is still at `version`. Resolves to true if it was written, and
   * to false if the register had another version when it was asked.
   *
   * Danger: C1 writes its name, and the answer is lost. So the register is asked once more, and has
   * another version: that of C1's own name. C1 is told false.
   */
  write(value: Value, version: number): Promise<boolean>;
}

/** The client that your functions run for. */
export interface LockClient {
  /** The name of this life of the client. No other client has it, and no other life. */
  readonly id: string;
  /** The id of the client that has the lock, or null. */
  readonly holder: Register<string | null>;
  /** This client's clock. It runs as fast as that of the register, but may show another time. */
  readonly nowMs: number;
  wait(durationMs: number): Promise<void>;
}

/** A client's id in the register expires this long after it was written. */
export const LEASE_MS = 1_000;

/**
 * Waits for the lock. Resolves to the time, by this client's clock, until which it holds the lock.
 * If that time is over when the answer comes, the client goes on trying.
 *
 * Others take the lock when the register says that its lease is over. From then on this client must
 * not count on it any more, and neither clock can be asked for the time of the other.
 *
 * Danger: the answer to a write takes 300 ms. Since when has the id been in the register?
 */
export async function acquire(client: LockClient): Promise<number> {
  const {holder} = client;
  for (;;) {
    const {value, version, ageMs} = await holder.read();
    if (value !== null && ageMs < LEASE_MS) {
      await client.wait(Math.min(LEASE_MS - ageMs, LEASE_MS / 10));
      continue;
    }
    // The id is written after this instant, however long the answer takes.
    const untilMs = client.nowMs + LEASE_MS;
    const isWritten = await holder.write(client.id, version) ||
      (await holder.read()).value === client.id;
    if (isWritten && client.nowMs < untilMs) return untilMs;
  }
}

/**
 * Gives the lock back, so that nobody has to wait for the end of the lease.
 *
 * Danger: the lease is over, and C2 has the lock. Whose lock does C1 release?
 */
export async function release(client: LockClient): Promise<void> {
  const {value, version} = await client.holder.read();
  if (value === client.id) await client.holder.write(null, version);
}

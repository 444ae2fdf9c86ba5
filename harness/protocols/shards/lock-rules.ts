/**
 * The rule of a lock: no two clients have it at the same time.
 *
 * A client has it from when `acquire` resolves until it gives the lock back, crashes, or the time
 * comes that `acquire` resolved to. No client erases the id of another one whose lease still runs.
 * Read next: locks.ts, whose clients these are.
 */
import type {BoxId} from '../../host/box';
import type {Json} from '../../host/json';
import {LabFailure} from '../../world/lab-failure';

export interface Holding {
  readonly client: BoxId;
  readonly sinceMs: number;
  untilMs: number;
  /** When the register last took this client's id before. Undefined if it never has. */
  readonly writtenAtMs: number | undefined;
}

/** This constant repeats the one in skeleton/shards/lock.ts. */
export const LEASE_MS = 1_000;

/** A write that the register has taken. */
export interface LockWrite {
  readonly client: BoxId;
  readonly value: Json;
  /** The function that the client was running when it sent the write. */
  readonly during: 'acquire' | 'release';
}

export class LockRules {
  /** All that had the lock so far, the latest last. */
  readonly holdings: Holding[] = [];

  /** The write whose value is in the register. */
  private last: LockWrite & {readonly atMs: number} | undefined;
  private readonly writtenAtMsByClient = new Map<BoxId, number>();

  /** @param now virtual time in ms. */
  constructor(private readonly now: () => number) {}

  acquired(client: BoxId, leftMs: number): void {
    const sinceMs = this.now();
    const other = this.holder;
    const writtenAtMs = this.writtenAtMsByClient.get(client);
    const own = {client, sinceMs, untilMs: sinceMs + leftMs, writtenAtMs};
    this.holdings.push(own);
    if (other === undefined) return;
    const {last} = this;
    const isWritten = last?.client === client && last.value !== null;
    const unwritten = isWritten ? [other].find(one => one.writtenAtMs === undefined) : own;
    const isTooLong = sinceMs >= (other.writtenAtMs ?? Infinity) + LEASE_MS;
    throw new LabFailure({
      kind: 'safety', rule: 'one-holder-at-a-time',
      form: unwritten === undefined ? isTooLong ? 'too long' : 'taken' : 'not written',
      claim: `${client} has the lock, and so does ${other.client} — only one client may hold it ` +
        'at a time.',
      facts: [
        ...other.writtenAtMs === undefined ? [] : [{
          who: other.client, atMs: other.writtenAtMs,
          what: `wrote its id, with a lease until t=${other.writtenAtMs + LEASE_MS}ms`,
        }],
        ...[other, own].map(one =>
          ({who: one.client, what: `has it until t=${one.untilMs}ms`, atMs: one.sinceMs})),
      ],
      why: {
        source: 'the lock',
        text: unwritten === undefined
          ? 'The lease begins when the id is written, and the answer comes later. Others take ' +
            'the lock as soon as the register says that the lease is over.'
          : `The id of ${unwritten.client} is not in the register. acquire resolves only when it ` +
            'is, however many tries that takes.',
      },
      functions: ['shards/lock.acquire'],
    });
  }

  /** Fails at the write that erases the id of another client, so that the last steps show it. */
  wrote(write: LockWrite): void {
    const {last} = this;
    const {client, value, during} = write;
    const atMs = this.now();
    this.last = {...write, atMs};
    if (value !== null) this.writtenAtMsByClient.set(client, atMs);
    if (last === undefined || last.value === null || last.client === client) return;
    if (atMs - last.atMs >= LEASE_MS || value !== null && during === 'acquire') return;
    throw new LabFailure({
      kind: 'safety', rule: 'gives-back-its-own', isOfLastInput: true,
      claim: `${client} erases the id of ${last.client}, whose lease has not expired — a client ` +
        'may release only its own lock.',
      facts: [
        {who: last.client, what: 'wrote its id into the register', atMs: last.atMs},
        {who: client, what: `wrote ${JSON.stringify(value)} over it, in ${during}`, atMs},
      ],
      why: {
        source: 'the lock',
        text: `A third client can take the lock now, while ${last.client} still counts on it. ` +
          'The register may change between any read and the next write.',
      },
      functions: [`shards/lock.${during}`],
    });
  }

  /** A client has the lock no more: it has crashed, for example. */
  lost(client: BoxId): void {
    for (const one of this.holdings) {
      if (one.client === client) one.untilMs = Math.min(one.untilMs, this.now());
    }
  }

  /** The client whose id is in the register, until that lease is over. */
  get leaseHolder(): BoxId | undefined {
    const {last} = this;
    if (last === undefined || last.value === null) return undefined;
    return this.now() < last.atMs + LEASE_MS ? last.client : undefined;
  }

  has(client: BoxId): boolean {
    return this.holdings.some(one => one.client === client && one.untilMs > this.now());
  }

  /** The client that has the lock now. */
  get holder(): Holding | undefined {
    return this.holdings.find(({untilMs}) => untilMs > this.now());
  }
}

/**
 * Measures how long a leader keeps a write in its log before it first sends it.
 *
 * Read next: commentator.ts.
 */
import type {DrawnEntry, DrawnFlight} from '../../../feedback/picture/timeline';
import {writtenEntry} from './sentences';
import type {ServerChange} from './server-change';

const TIMER_FIRES = 'its timer fires';

export interface WriteWait {
  /** The leader has sent the write at this time. */
  readonly atMs: number;
  readonly write: string;
  readonly waitedMs: number;
  /** True if the write has waited until one of the leader's timers fired. */
  readonly isForTimer: boolean;
}

interface UnsentWrite {
  readonly entry: DrawnEntry;
  readonly atMs: number;
}

export class WriteTimer {
  /** Each leader's oldest unsent write is the one that waits longest. */
  private readonly writesByLeader = new Map<string, UnsentWrite>();

  /** Returns a wait if this change ends one. @param sent the messages that the change has sent. */
  follow(change: ServerChange, sent: readonly DrawnFlight[]): WriteWait | undefined {
    const {writesByLeader} = this;
    const {timeline, event, server, after} = change;
    const {atMs, cause} = timeline.events[event]!;
    if (after.look !== 'leading') writesByLeader.delete(server);
    const entry = writtenEntry(change);
    if (entry !== undefined && !writesByLeader.has(server)) {
      writesByLeader.set(server, {entry, atMs});
    }
    const unsent = writesByLeader.get(server);
    if (unsent === undefined) return undefined;
    if (!sent.some(flight => carriesIndex(flight, unsent.entry.index))) return undefined;
    writesByLeader.delete(server);
    const waitedMs = atMs - unsent.atMs;
    const isForTimer = cause === TIMER_FIRES && waitedMs > 0;
    return {atMs, write: unsent.entry.text, waitedMs, isForTimer};
  }
}

/** The sign of a message with entries is their number. */
function carriesIndex({meaning, text, sign}: DrawnFlight, index: number): boolean {
  if (!meaning.startsWith('entries')) return false;
  const prevLogIndex = Number(/prev=(\d+)/.exec(text)?.[1]);
  return prevLogIndex + Number(sign) >= index;
}

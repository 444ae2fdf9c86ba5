/**
 * Takes the entries out of a long AppendEntries that was just sent, or whose follower is silent.
 *
 * Until lab 6's step 4, a leader sends a follower all that it lacks with each heartbeat. That is up
 * to 20 MB a second, even for a follower that is down, and one that is back must read every copy.
 * Promises: the request itself always leaves, so no heartbeat is lost.
 * Read next: timing-guest.ts.
 */
import type {LogEntry, RaftMessage, ServerId} from '../../../raft/messages';

/** Repeats of a shorter request cost little. */
const LONG_CHARACTERS = 50_000;
/** This is below rpcTimeoutMs, so a leader that waits before it repeats is never held back. */
const REPEAT_AFTER_MS = 500;
/** A follower that runs answers each heartbeat. */
const SILENT_AFTER_MS = 1_000;

interface LongRequest {
  readonly term: number;
  readonly prevLogIndex: number;
  readonly leftAtMs: number;
}

export class RepeatFilter {
  private readonly lastByFollower = new Map<ServerId, LongRequest>();
  private readonly heardAtMsByServer = new Map<ServerId, number>();

  heard(from: ServerId, nowMs: number): void {
    this.heardAtMsByServer.set(from, nowMs);
  }

  /** Returns the message to send in place of this one. */
  pass(to: ServerId, message: RaftMessage, nowMs: number): RaftMessage {
    if (message.type !== 'AppendEntries' || !isLong(message.entries)) return message;
    const {term, prevLogIndex} = message;
    const last = this.lastByFollower.get(to);
    const isSame = last?.term === term && last.prevLogIndex === prevLogIndex;
    const isRepeat = isSame && nowMs - last.leftAtMs < REPEAT_AFTER_MS;
    const isSilent = nowMs - (this.heardAtMsByServer.get(to) ?? -Infinity) > SILENT_AFTER_MS;
    if (isRepeat || isSilent) return {...message, entries: []};
    this.lastByFollower.set(to, {term, prevLogIndex, leftAtMs: nowMs});
    return message;
  }
}

/** The map's commands are strings. */
function isLong(entries: readonly LogEntry[]): boolean {
  let characters = 0;
  for (const {command} of entries) {
    if (typeof command === 'string') characters += command.length;
  }
  return characters >= LONG_CHARACTERS;
}

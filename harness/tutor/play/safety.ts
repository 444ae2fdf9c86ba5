/**
 * Says whether every confirmed write of a run is safe, now or at an earlier time.
 *
 * Read next: protocols/raft/stories/damage-watch.ts, which defines "confirmed" and "lost".
 */
import {lastReached} from '../../feedback/picture/timeline';
import type {Played} from './live-run';

/** The findings of the checks at one time. */
export interface Safety {
  readonly confirmedWrites: number;
  /** The claim of the first check that has failed. */
  readonly brokenRule?: string;
  /** The damage that has come of it: sentences without full stops. */
  readonly harm: readonly string[];
  readonly hasLostWrite: boolean;
}

export function safetyOf(played: Played, atMs: number = played.moment.atMs): Safety {
  const {confirmedAtMs = [], harm = [], lostAtMs = Infinity} = played.damage ?? {};
  const safety = {
    confirmedWrites: lastReached(confirmedAtMs, timeMs => timeMs <= atMs) + 1,
    harm: harm.filter(finding => finding.atMs <= atMs).map(finding => finding.text),
    hasLostWrite: lostAtMs <= atMs,
  };
  const failure = played.firstFailure;
  if (failure === undefined) return safety;
  // A thrown error or a flood of messages ends the run, but it endangers no write.
  if (failure.parts.cause === 'fault' || failure.parts.kind === 'cost') return safety;
  return failure.atMs > atMs ? safety : {...safety, brokenRule: failure.parts.claim};
}

/**
 * The timing that a server of lab 12 may choose in place of the test's.
 *
 * Promises: it reaches the world as the field `chosenTiming` of the state after each boot.
 * Read next: protocols/own-raft/outside-cluster.ts, which follows it.
 */
import type {Fields} from '../../world/notation';

export interface Timing {
  readonly heartbeatIntervalMs: number;
  readonly electionTimeoutMs: number;
  readonly electionTimeoutMaxMs: number;
}

const SHORTEST_MS = 10;
const LONGEST_MS = 10_000;

export const TIMING_FIELDS = ['heartbeatIntervalMs', 'electionTimeoutMs', 'electionTimeoutMaxMs'];
export const TIMING_RULE =
  `a timing has whole numbers with ${SHORTEST_MS} ≤ ${TIMING_FIELDS.join(' < ')} ≤ ${LONGEST_MS}`;

/** Returns undefined if the value breaks TIMING_RULE. */
export function readTiming(value: unknown): Timing | undefined {
  const {
    heartbeatIntervalMs, electionTimeoutMs, electionTimeoutMaxMs = 2 * Number(electionTimeoutMs),
  } = (value ?? {}) as Fields;
  const timing = {heartbeatIntervalMs, electionTimeoutMs, electionTimeoutMaxMs} as Timing;
  let leastMs = SHORTEST_MS;
  for (const durationMs of Object.values(timing) as number[]) {
    if (!Number.isInteger(durationMs)) return undefined;
    if (durationMs < leastMs || durationMs > LONGEST_MS) return undefined;
    leastMs = durationMs + 1;
  }
  return timing;
}

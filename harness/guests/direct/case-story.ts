/**
 * The data that a box reports about a case of a direct test: its state, its calls and its mismatch.
 *
 * Read next: case-run.ts, which writes it; scenario/errors/direct-failures.ts, which puts it into
 * words.
 */

/** Something that the test did to the student's code. */
export interface CaseStep {
  /** A call with its arguments, or a sentence. */
  readonly text: string;
  /** The student's function or method that it called: 'appendEntries'. */
  readonly name?: string | undefined;
  /** The events that followed it: a wait in ms, or a change in the surroundings. */
  readonly after: readonly (number | string)[];
}

/** Values by the name that a student knows: {T: '1200 ms'}, {rpcTimeoutMs: 800}. */
export type NotedSettings = Readonly<Record<string, string | number | null>>;

/** A case so far. */
export interface CaseStory {
  readonly state: readonly string[];
  /** The last step is the one under test. */
  readonly steps: readonly CaseStep[];
  /** True while the last step's own action runs. */
  readonly isInStep?: boolean;
  /** A call that reads the effect of the last step, and has not returned. */
  readonly reading?: CaseStep | undefined;
  /** The situation that the case is still setting up. */
  readonly situation?: string | undefined;
  /** The settings that the last step's waits and limits come from. */
  readonly settings?: NotedSettings;
  /** The cause of any error that the student's code throws now. */
  readonly causeOfThrow?: CauseOfThrow | undefined;
}

/** An earlier mistake that makes correct code run at the wrong time. */
export interface CauseOfThrow {
  /** One or two sentences that the test knows to be true if anything throws. */
  readonly text: string;
  readonly hint: string;
  /** The function that has that mistake: 'timing.leadershipEnded'. */
  readonly culprit: string;
}

export interface Mismatch {
  /** The subject of "is" and "must be": 'votedFor', 'the number of heartbeats'. */
  readonly name: string;
  readonly expected: string;
  readonly actual: string;
  /** One or two sentences on the harm of missing this very expectation. */
  readonly why?: string | undefined;
  /** The first difference inside an array. A long array is hard to compare by eye. */
  readonly detail?: Mismatch | undefined;
}

/** A count at which a test has stopped a flood or a loop. */
export interface Overrun {
  /** The subject of "is" and "must be": 'the number of calls of disk.append'. */
  readonly name: string;
  readonly count: number;
  /** The test's bound: 'at most 18'. */
  readonly expected: string;
  readonly why: string;
  /** True if the calls were spread over time, so that the function on the stack is in no loop. */
  readonly isFlood?: boolean;
  /** The function to blame for a flood, if the test knows it: 'timing.resultsReceived'. */
  readonly culprit?: string | undefined;
  /** True if the loop is in the outermost function, and the others on the stack only serve it. */
  readonly isInOutermost?: boolean;
}

/** Reasons by the name of an expectation: 'votedFor', 'result.term', 'the election timer'. */
export type Reasons = Readonly<Record<string, string>>;

/** The reason for 'result' also covers 'result.term', unless that has its own. */
export function findReason(reasons: Reasons, name: string): string | undefined {
  if (Object.hasOwn(reasons, name)) return reasons[name];
  const end = Math.max(name.lastIndexOf('.'), name.lastIndexOf('['));
  return end > 0 ? findReason(reasons, name.slice(0, end)) : undefined;
}

/**
 * The types that the runner shares with a direct test's box.
 *
 * Promises: they name nothing of the given server, because a copy with only lab 12 gets this file.
 * Read next: direct-test.ts; direct-guest.ts.
 */
import type {FailedAssertion} from '../assertions';
import type {CaseStory, Mismatch, Overrun, Reasons} from './case-story';

export type DirectRequest = {
  /** The path within tests/, without '.ts'. */
  readonly file: string;
  readonly name: string;
  readonly firstCase: number;
  /** True to run only that case, and to report its state and calls. */
  readonly tellsStory: boolean;
};

/** The box reports these as changes of its state, so that they outlive a fault. */
export interface DirectNews {
  readonly passedCase?: number;
  readonly story?: CaseStory;
  /** The fault that follows this is the test's own doing. */
  readonly overrun?: Overrun;
}

export interface DirectAnswer {
  readonly mismatch?: Mismatch;
  readonly assertion?: FailedAssertion & {readonly place: string; readonly why: string | undefined};
}

export interface DirectHead {
  /** The step of the lab's page that states the rule. */
  readonly step: number;
  /** The id for --id and replay tokens. It never changes. */
  readonly name: string;
  /** The rule, as a sentence that begins with the function's name. */
  readonly title: string;
  /** The file and the function to fix if the test fails: 'terms.becomeFollower'. */
  readonly calls: string;
  /** Other functions that the test needs, if a mistake in them would look the same. */
  readonly alsoCalls?: readonly string[];
  /**
   * Reasons by the name of an expectation. A plain string is shown as the test's purpose, or as
   * the reason if all cases of a `serverTest` expect one and the same thing.
   */
  readonly why?: string | Reasons;
  /** True if the test passes as soon as one function is written, however roughly. */
  readonly isFirst?: boolean;
  /** True if a case has a log that begins after a snapshot; see `ScenarioOptions`. */
  readonly needsSnapshots?: boolean;
  /** The virtual time that a case may take. The default is two minutes. */
  readonly caseMsMax?: number;
  /** A long test names its size: '12000 clients'. It is skipped after an endless loop. */
  readonly work?: string;
}

/** The runner counts a test's cases, and only the box runs them. */
export interface ListedTest extends DirectHead {
  readonly cases: readonly unknown[];
}

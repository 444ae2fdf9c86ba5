/**
 * The columns of the rule table: a rule's title, its harm, and the advice for a student.
 *
 * Promises: only `harm` can change a verdict. An edit of any other column regrades nobody.
 * Read next: table.ts; feedback/diagnosis/explain.ts, which reads the advice.
 */
import type {CodeName, FailureParts, Protection} from '../../world/lab-failure';

/**
 * The things that feedback/diagnosis/causes/index.ts can follow through the trace of a Raft
 * cluster.
 */
export type CauseName =
  'entry' | 'outcome' | 'ownEntry' | 'read' | 'request' | 'restart' | 'restoredVote' | 'timer' |
  'traffic';

/**
 * The facts about a failed run that a case can ask for. feedback/diagnosis/situations.ts defines
 * them.
 */
export type Situation =
  | 'behindSnapshot' | 'callback' | 'compaction' | 'install' | 'installResults' | 'logsDiffer'
  | 'noLeader' | 'notJson' | 'onlySnapshot' | 'requestInSnapshot' | 'restart'
  | 'restartAfterCompaction' | 'restarted' | 'snapshot' | 'take' | 'timers';

/** A check that knows more than its rule may state `why`, `hint` and `functions` itself. */
export interface Advice extends Pick<FailureParts, 'why' | 'hint'> {
  /** The functions whose task the rule is, the most likely first. */
  readonly functions?: readonly CodeName[];
  /** The first of these that finds something becomes the failure's "Cause". */
  readonly causes?: readonly CauseName[];
}

/** A case applies if all its conditions hold. Each column comes from the first case that has it. */
export interface RuleCase extends Advice {
  readonly form?: RegExp;
  readonly found?: RegExp;
  readonly field?: string;
  readonly lab?: number;
  readonly situation?: Situation;
  /** A case with a harm is chosen by `form` and `found` alone. */
  readonly harm?: Protection;
  /** The condition for that harm, as docs/rules.md prints it. */
  readonly when?: string;
}

export interface RuleRow extends Advice {
  /**
   * The headline of the mistake in reports. It says what the faulty code does, in the present tense
   * and in at most 70 characters. It must be true of every way to break the rule, so it gives the
   * symptom and guesses no cause. Students read it too, so it reveals neither the fix nor a hidden
   * test. If a row has no title, reports name the mistake after the test that failed.
   */
  readonly title?: string;
  /**
   * True if the rule covers several mistakes. Reports then add the first word of a failure's form,
   * such as a field's name, to the mistake's title and id.
   */
  readonly isBroad?: boolean;
  /**
   * The harm that breaking this rule does by itself. Other rules report what may follow.
   * - data: a write is lost, doubled or changed, an answer is stale or wrong, or there are two
   *   leaders or two holders of a lock. The policy may cap the lab's points.
   * - progress: the system stops, or it runs out of time or memory one day.
   * - nothing: the mistake costs a round or a few bytes, or affects only bookkeeping.
   */
  readonly harm: Protection;
  /** True if the rule breaks only once data is gone, an answer is wrong, or servers disagree. */
  readonly isDamage?: boolean;
  /**
   * The help that a failure of this rule gives. feedback/report/order-of-problems.ts sorts by it.
   * - limit: only the news that some count is too high, which may have many causes.
   * - line: the line of the student's code that broke the rule.
   */
  readonly reports?: 'limit' | 'line';
  readonly cases?: readonly RuleCase[];
}

export type RuleRows = Readonly<Record<string, RuleRow>>;

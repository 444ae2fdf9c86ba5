/**
 * A row in the table of kinds. The terminal, the class page and the manual all print it.
 *
 * Read next: kinds.ts.
 */

/**
 * An item may change students whom it does not name, as an unknown sender may be any missing one.
 * So a kind withholds only its 'students' if a test shows that its remedy moves nobody else.
 */
export type Withholds = 'nothing' | 'students' | 'labs';

export interface KindRow {
  /** A few words in lower case, without a count. {topic} stands for the item's topic. */
  readonly headline: string;
  readonly withholds: Withholds;
  /** It fixes the cause or finds out more, and is never `course confirm`. It may have {lab}. */
  readonly next: string;
  /** The cause, and why it matters, in whole sentences. */
  readonly explanation: string;
  /** Each is one way to settle the item, and the likeliest comes first. They may have {lab}. */
  readonly choices: readonly string[];
  /** These replace `choices` where the kit has fetched from Moodle, so staff have no download. */
  readonly fetchChoices?: readonly string[];
  /** It completes "If …, run: course confirm CODE", for an item that has a code. */
  readonly confirmIf?: string;
  /** The manual tells this case of one named student or file, with real numbers. */
  readonly example: string;
}

/** The next command of a kind that staff must read about before they choose. */
export const EXPLAIN = 'course status {kind}';

/**
 * The worker's answers for the Console tab.
 *
 * Read next: ../messages.ts; ../../page/console/console-panel.ts.
 */

export interface PrintedLine {
  readonly server: string;
  /** A search of schedules has no time. */
  readonly atMs: number | null;
  readonly text: string;
}

/** The lines that a student's code printed in one test of a lab. */
export interface TestPrints {
  readonly title: string;
  readonly hasFailed: boolean;
  /** True if no other test ran, so that more lines are sent. */
  readonly isAlone: boolean;
  readonly first: readonly PrintedLine[];
  readonly omittedCount: number;
  readonly last: readonly PrintedLine[];
}

export interface OwnTestResult {
  readonly title: string;
  readonly state: 'passed' | 'failed' | 'skipped';
}

export type ConsoleAnswer =
  | {readonly kind: 'prints'; readonly prints: TestPrints}
  | {readonly kind: 'own test'; readonly test: OwnTestResult}
  /** An error that a file threw, with the student's lines of its stack. */
  | {readonly kind: 'thrown'; readonly text: string};

/**
 * The events of a class's grading, for the terminal and the page that show its progress.
 *
 * Read next: grading/grade-class.ts; reports/running-page.ts.
 */
import type {Grade, SandboxReport} from '../../grade/model/grade';

/** Told what happens, as it happens. */
export interface RunWatcher {
  /** The grader begins to check itself. */
  onControl?(): void;
  /** Once, before anything is graded. */
  onStart?(start: RunStart): void;
  /** @param hasRivals is true if the student's other submissions may change this grade. */
  onGraded?(grade: Grade, hasRivals?: boolean): void;
  /** It was graded before, and has not changed. */
  onKnown?(name: string): void;
  /** The run was told to stop; what is done is in the journal. */
  onStopped?(): void;
}

export interface RunStart {
  /** How many submissions are looked at. */
  readonly count: number;
  readonly jobs: number;
  readonly sandbox: SandboxReport;
  /** The names of the submissions whose language the sandbox cannot confine. */
  readonly programs?: readonly string[];
  /** Numbers of lines of the journal that cannot be read. */
  readonly damaged: readonly number[];
  /** Whether the run before had a policy of the course's own, and this one has none. */
  readonly isPolicyGone: boolean;
}

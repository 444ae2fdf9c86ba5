/**
 * The questions about one submission's code, which exams ask and reports show.
 *
 * Read next: exams/ask-submission.ts.
 */
import type {Question} from '../../tutor/quiz/question';

export interface AskedAbout {
  readonly submission: string;
  readonly questions: readonly Question[];
  /** Why there are none, or fewer than wanted: 'becomeCandidate() is not written yet'. */
  readonly why?: string;
}

/**
 * The texts, pictures and advice that the engine adds to verdicts.
 *
 * Promises: their code is reached only through the part's declaration, so a change to it regrades
 * nobody. If it throws or does not load, the verdict stays.
 * Read next: ../cards/full-feedback.ts, which implements it.
 */
import {loadService} from '../../parts/all-parts';
import type {ScenarioResult} from '../../scenario/outcome';
import type {GradedTexts} from '../../runner/submission/checksum';
import {cut, escapeControls} from '../../world/text-layout';
import type {SubmissionFound} from '../model/found';
import type {ScenarioGrade} from '../model/grade';
import type {Pictured} from '../cards/graded-cards';
import type {functionToFixOn} from './suspected-function';

const ERROR_LENGTH_MAX = 1_000;

export interface FailureFeedback {
  text(result: ScenarioResult): string;
  card(result: ScenarioResult): ScenarioGrade['card'];
  /** @param texts the files that intake took. Nothing else is quoted. */
  withQuotedCode(found: SubmissionFound, texts: GradedTexts): SubmissionFound;
  /** Returns null if the run has nothing to draw. */
  picture(result: ScenarioResult): Pictured | null;
  readonly functionToFix: typeof functionToFixOn;
}

function loadFeedback(): FailureFeedback {
  return loadService('gradebook') as FailureFeedback;
}

export const safeFeedback: FailureFeedback = {
  text(result) {
    try {
      return loadFeedback().text(result);
    } catch (error) {
      const reason = cut(escapeControls(String(error)), ERROR_LENGTH_MAX);
      return `The steps of this run cannot be shown: ${reason}`;
    }
  },

  card(result) {
    try {
      return loadFeedback().card(result);
    } catch {
      return undefined;
    }
  },

  withQuotedCode(found, texts) {
    try {
      return loadFeedback().withQuotedCode(found, texts);
    } catch {
      return found;
    }
  },

  picture(result) {
    try {
      return loadFeedback().picture(result);
    } catch {
      return null;
    }
  },

  async functionToFix(stage, findings, options) {
    try {
      return await loadFeedback().functionToFix(stage, findings, options);
    } catch {
      return undefined;
    }
  },
};

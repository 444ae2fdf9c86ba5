/**
 * Writes, draws and explains failures for the engine. Nothing here decides a verdict.
 *
 * Read next: ../grader/engine/failure-feedback.ts, which declares the interface.
 */
import type {FailureFeedback} from '../grader/engine/failure-feedback';
import {functionToFixOn} from '../grader/engine/suspected-function';
import {gradedCard, gradedPictures} from './graded-cards';
import {gradedFailureText, withQuotedCode} from './graded-quotes';

export const failureFeedback: FailureFeedback = {
  text: gradedFailureText,
  card: gradedCard,
  withQuotedCode,
  picture: gradedPictures,
  functionToFix: functionToFixOn,
};

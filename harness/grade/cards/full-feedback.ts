/**
 * Writes, draws and explains failures for the engine. Nothing here decides a verdict.
 *
 * Read next: engine/failure-feedback.ts, which declares the interface.
 */
import {gradedCard, gradedPictures} from './graded-cards';
import {gradedFailureText, withQuotedCode} from './graded-quotes';
import type {FailureFeedback} from '../engine/failure-feedback';
import {functionToFixOn} from '../engine/suspected-function';

export const failureFeedback: FailureFeedback = {
  text: gradedFailureText,
  card: gradedCard,
  withQuotedCode,
  picture: gradedPictures,
  functionToFix: functionToFixOn,
};

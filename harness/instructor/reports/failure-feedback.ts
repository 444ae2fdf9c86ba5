/**
 * Writes, draws and explains failures for the engine. Nothing here decides a verdict.
 *
 * Read next: ../grader/engine/failure-feedback.ts, which declares the interface.
 */
import {failurePicture} from '../../report/failure-picture';
import type {FailureFeedback} from '../grader/engine/failure-feedback';
import {functionToFixOn} from '../grader/engine/suspected-function';
import {gradedFailureText, withQuotedCode} from './graded-quotes';

export const failureFeedback: FailureFeedback = {
  text: gradedFailureText,
  withQuotedCode,
  picture: failurePicture,
  functionToFix: functionToFixOn,
};

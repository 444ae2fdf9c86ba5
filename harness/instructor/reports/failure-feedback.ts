/**
 * Writes, draws and explains failures for the engine. Nothing here decides a verdict.
 *
 * Read next: ../grader/engine/failure-feedback.ts, which declares the interface.
 */
import {failurePicture} from '../../report/failure-picture';
import {PLAIN} from '../../report/look';
import {renderFailure} from '../../report/render-failure';
import type {FailureFeedback} from '../grader/engine/failure-feedback';
import {functionToFixOn} from '../grader/engine/suspected-function';

export const failureFeedback: FailureFeedback = {
  text: result => renderFailure(result, PLAIN).join('\n'),
  picture: failurePicture,
  functionToFix: functionToFixOn,
};

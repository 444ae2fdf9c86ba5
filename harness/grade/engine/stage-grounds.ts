/**
 * Makes the hosts on which a stage's boxes and a submission's own tests run.
 *
 * Read next: run-tasks.ts, which uses them.
 */
import {ProcessHost} from '../../host/process/process-host';
import type {ProcessHostOptions} from '../../host/process/process-host';
import {ServedTests} from '../../scenario/served-tests';
import type {AskingHost} from '../../scenario/served-tests';
import type {ServedStudentTests} from '../../scenario/student-tests';
import type {Policy} from '../model/policy';
import type {Stage} from '../sandbox/stage';
import {LimitWatch} from './limit-watch';
import type {Grounds} from './run-tasks';
import {testsSeed} from './tasks';

export interface GroundsOptions {
  readonly policy: Policy;
  /** Looks for no advice or pasted code, and confirms in one process. Only the control may. */
  readonly isKitCode?: boolean;
  /** Changes how the submission's own tests are run. Only the control may. */
  readonly wrapServedTests?: (served: ServedStudentTests) => ServedStudentTests;
  /** Wall-clock ms for one answer of a sandbox, if not the backstop. The kit's tests set it. */
  readonly deadlineMs?: number;
}

export function makeGrounds(
  stage: Stage, options: GroundsOptions,
): Omit<Grounds, 'subject' | 'mayTell' | 'budget'> {
  const {deadlineMs, policy, isKitCode = false, wrapServedTests} = options;
  const asWell = deadlineMs === undefined ? {} : {deadlineMs};
  const limits = {boxes: new LimitWatch(), tests: new LimitWatch()};
  const newHost = (asked?: ProcessHostOptions): AskingHost => stage.newHost({...asWell, ...asked});
  const served = new ServedTests({
    newTestsHost: asked => {
      const host = newHost(asked);
      // A run that ends early without a guard is run again.
      return asked.isUnguarded === true ? host : limits.tests.over(host);
    },
    newServingHost: asked => new ProcessHost(asked),
    orderSeed: testsSeed(policy),
  });
  return {
    limits, isKitCode, newHost: asked => limits.boxes.over(newHost(asked)),
    servedTests: wrapServedTests?.(served) ?? served,
  };
}

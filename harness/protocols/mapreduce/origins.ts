/**
 * Finds the step of a job that the coordinator left out, or took too early.
 *
 * Promises: decides no verdict. A cause says only what the coordinator had received and sent.
 * Read next: job-ledger.ts.
 */
import {COORDINATOR} from '../../guests/mapreduce/messages';
import {userOf} from '../../world/lab-failure';
import type {CodeName, FailureParts, Origin} from '../../world/lab-failure';
import {nameOf} from './job-ledger';
import type {JobLedger, LedgerTask} from './job-ledger';

const TASK_DONE = 'mapreduce/coordinator.taskDone';
const FINISHING = userOf('mapreduce/coordinator', 'finish');

export function originInJob(
  {rule, functions = []}: FailureParts, ledger: JobLedger, isFinished: boolean,
): Origin | undefined {
  const isWaiting = rule === 'gets-there-in-time' || rule === 'nobody-is-idle';
  if (!isWaiting && rule !== 'result-of-one-program') return undefined;
  return isFinished ? finishedEarly(ledger) : notFinished(ledger) ?? notReducing(ledger, functions);
}

function finishedEarly(ledger: JobLedger): Origin | undefined {
  const missing = ledger.tasks.find(task => task.result === undefined && !ledger.isEmpty(task));
  return missing === undefined ? undefined : {
    text: `${COORDINATOR} finished the job before it had the result of ${nameOf(missing)}.`,
    hint: 'When does your code call coordinator.finish()? Does it tell the end of the map tasks ' +
      'from the end of the reduce tasks, and count each result once?',
    functions: [FINISHING, TASK_DONE],
  };
}

/** A coordinator may ignore a late result, and wait for the worker that has the task now. */
function notFinished(ledger: JobLedger): Origin | undefined {
  const atMs = doneAtMs(ledger.tasks);
  const mayWait = ledger.tasks.some(task => ledger.healthyWorkersOf(task).length > 0);
  return atMs === undefined || mayWait ? undefined : {
    text: `${COORDINATOR} has had the results of all tasks since t=${atMs}ms, and has not ` +
      'finished the job.',
    hint: 'Does taskDone keep the output of each reduce task, even an empty one? Does it then ' +
      'check whether that was the last one, and finish the job?',
    functions: [TASK_DONE, FINISHING],
  };
}

function notReducing(ledger: JobLedger, suspects: readonly CodeName[]): Origin | undefined {
  const atMs = doneAtMs(ledger.of('map'));
  const hasBegun = ledger.of('reduce').some(({assignments}) => assignments.length > 0);
  const isOwed = ledger.freeWorker !== undefined && ledger.waitingTask !== undefined;
  if (atMs === undefined || hasBegun || !isOwed) return undefined;
  return {
    text: `${COORDINATOR} has had the results of all map tasks since t=${atMs}ms, and has given ` +
      'out no reduce task.',
    hint: 'Does taskDone keep the partitions of each map task? After the last one, do the reduce ' +
      'tasks become ready, and do the free workers get them?',
    functions: [...new Set([TASK_DONE, ...suspects])],
  };
}

/** The time at which the last of these tasks got its first result. Undefined if one has none. */
function doneAtMs(tasks: readonly LedgerTask[]): number | undefined {
  const times = tasks.flatMap(({results}) => results[0]?.atMs ?? []);
  return times.length === tasks.length && times.length > 0 ? Math.max(...times) : undefined;
}

/**
 * Runs the control in a class's workers, before the run records anything.
 *
 * Promises: a run that starts no student's code has no control.
 * Read next: grade/control.ts; grade-class.ts.
 */
import {Refused, takenOrRefused} from '../../grade/intake/submission';
import {CannotWrite} from '../journal/journal';
import {runDigestOf} from '../../grade/model/policy';
import {sandboxKey} from '../../grade/model/sandbox-identity';
import {ControlFailed, CONTROLS} from '../../grade/control-result';
import {keyOf} from './known';
import {
  ProcessShortage, makeCgroupCheck, watchForShortage,
} from '../../grade/sandbox/process-shortage';
import type {ControlAnswer, WorkerOrders, WorkerTask} from './worker-messages';
import type {WorkerPool} from './worker-pool';

/** One command may grade several times: earlier attempts, the download, and outdated hand-ins. */
const controlledLabs = new Set<string>();

interface ComingRun {
  /** Undefined if the run is sure to start a student's code. */
  readonly tasks: readonly WorkerTask[] | undefined;
  readonly onStart?: () => void;
}

/** @throws ControlFailed, CannotWrite */
export async function controlClass(
  pool: WorkerPool, orders: WorkerOrders, {tasks, onStart}: ComingRun,
): Promise<void> {
  const {expected} = orders.sandbox;
  const labKeys = orders.labs.map(lab => `lab ${lab} on tier ${expected && sandboxKey(expected)}`);
  if (labKeys.every(key => controlledLabs.has(key))) return;
  if (tasks !== undefined && !await startsCode(tasks, orders)) return;
  onStart?.();
  for (const answer of await runControls(pool, orders)) {
    if (answer.kind === 'no processes') throw new ProcessShortage(answer.why);
    if (answer.kind === 'no room') {
      throw new CannotWrite('cannot unpack submissions', new Error(answer.why));
    }
    const problem = answer.kind === 'failed' ? answer.why : answer.problem;
    if (problem !== undefined) throw new ControlFailed(problem);
  }
  for (const key of labKeys) controlledLabs.add(key);
}

/** A worker that was refused its own threads cannot report that, so the run watches too. */
function runControls(pool: WorkerPool, orders: WorkerOrders): Promise<readonly ControlAnswer[]> {
  const controls = CONTROLS.map(control => ({kind: 'control' as const, control}));
  const check = makeCgroupCheck();
  return new Promise((resolve, reject) => {
    const stopWatching = watchForShortage(check, reject);
    pool.control(controls, orders).finally(stopWatching).then(answers => {
      const shortage = check();
      if (shortage === undefined) resolve(answers);
      else reject(shortage);
    }, reject);
  });
}

async function startsCode(
  tasks: readonly WorkerTask[], {kitDigest, policy, sandbox}: WorkerOrders,
): Promise<boolean> {
  const by = {kitDigest, runDigest: runDigestOf(policy), ...sandbox.expected};
  for (const {submission, keysDone, tier} of tasks) {
    const taken = await takenOrRefused(submission);
    if (taken instanceof Refused) continue;
    if (!keysDone.includes(keyOf(taken.digest, {...by, tier}))) return true;
  }
  return false;
}

/**
 * One of the processes that grade: takes a submission, sends back what was found in it.
 *
 * It is trusted: it holds the tests, the rules and the score, and starts the processes that run
 * student code. Promises: when the run that started it is gone, however it went, so is it, with
 * everything it started and wrote.
 * Read next: grade/engine/grade-submission.ts; worker-pool.ts, the other side.
 */
import fs from 'node:fs';
import path from 'node:path';
import {inlineLittle} from '../../host/inline-little';
import {definedFields} from '../../host/json';
import {saveCodeCache} from '../../host/register.js';
import {allLabs} from '../../scenario/labs';
import {registry} from '../../scenario/registry';
import {endOwnGroup} from '../../system/processes/process-group';
import {removeFolder} from '../../system/remove-folder.js';
import {Refused, takenOrRefused} from '../../grade/intake/submission';
import {labFilesOf} from '../../grade/model/lab-files';
import {runDigestOf} from '../../grade/model/policy';
import {findWithControl, runControl} from '../../grade/control';
import {ControlFailed} from '../../grade/control-result';
import {KeptSandbox} from '../../grade/sandbox/kept-sandbox';
import {stayOnOneCore} from '../../grade/sandbox/one-core';
import {asShortage, isLastingShortage} from '../../grade/sandbox/process-shortage';
import {ProgramForbidden} from '../../grade/sandbox/program-stage';
import {findSandbox} from '../../grade/sandbox/sandbox';
import type {Sandbox} from '../../grade/sandbox/sandbox';
import {PutOff} from '../../grade/verdicts/known-verdicts';
import {adoptDigests} from '../../grade/verdicts/shared-digests';
import {digestOfBytes, keyOf} from './known';
import {timed} from './timed';
import type {
  ControlAnswer, ControlTask, WorkerAnswer, WorkerStart, WorkerTask,
} from './worker-messages';

/** Errors that say the machine is full, not that a submission is bad. */
const NO_ROOM = new Set(['ENOSPC', 'EDQUOT', 'EROFS', 'EMFILE']);

/** The folder of all that it writes, which goes with it; and the numbers of labs to load first. */
const [, , WORK_FOLDER = '', ...LABS_TO_COME] = process.argv;

const ignore = (): void => undefined;

interface Started extends WorkerStart {
  readonly sandbox: KeptSandbox;
}

function serve(): void {
  inlineLittle();
  let started: Started | undefined;
  process.on('message', (message: WorkerStart | WorkerTask | ControlTask) => {
    if (message.kind === 'start') {
      adoptDigests(message.orders.digests ?? {});
      let known = message.tierTried;
      started = {...message, sandbox: new KeptSandbox(() => {
        const found = findFor(message, known);
        // The next one is looked for because something went wrong.
        known = undefined;
        return found;
      })};
    } else if (started !== undefined) {
      void answer(started, message).then(said => process.send?.(said));
    }
  });
  process.on('disconnect', () => {
    const givenUp = started?.sandbox.close() ?? Promise.resolve();
    void givenUp.finally(end);
  });
  // The run decides when to stop; a terminal's Ctrl-C reaches everybody.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, ignore);
  // Left alone, Node would answer this one by opening its inspector to anybody on the machine.
  process.on('SIGUSR1', ignore);
}

/** Tests take a while to load; until the first submission comes there is nothing else to do. */
function loadTests(): void {
  for (const lab of allLabs().filter(({number}) => LABS_TO_COME.includes(String(number)))) {
    registry.scenariosOf(lab);
    registry.hiddenScenariosOf(lab);
  }
}

async function findFor(
  {orders, slot}: WorkerStart, known: WorkerStart['tierTried'],
): Promise<Sandbox> {
  const {atMost, usesDeno, expected} = orders.sandbox;
  const sandbox = await findSandbox({slot, ...definedFields({atMost, usesDeno, expected, known})});
  stayOnOneCore(sandbox.placeNumber);
  return sandbox;
}

async function answer(
  started: Started, task: WorkerTask | ControlTask,
): Promise<WorkerAnswer | ControlAnswer> {
  try {
    return await (task.kind === 'control' ? control(started, task) : grade(started, task));
  } catch (error) {
    const shortage = asShortage(error);
    if (shortage !== undefined) {
      const isLasting =
        await isLastingShortage(() => control(started, {kind: 'control', control: 'reference'}));
      if (isLasting) return {kind: 'no processes', why: shortage.reason};
      return {kind: 'failed', why: shortage.message};
    }
    if (error instanceof ProgramForbidden) {
      return {kind: 'failed', why: error.message, code: error.slipCode};
    }
    if (error instanceof ControlFailed) return {kind: 'failed', why: error.message};
    const {code, stack, message} = error as NodeJS.ErrnoException;
    const kind = NO_ROOM.has(code ?? '') ? 'no room' : 'failed';
    return {kind, why: kind === 'failed' ? stack ?? message : message};
  }
}

async function control(
  {orders, sandbox: kept}: Started, task: ControlTask,
): Promise<ControlAnswer> {
  const labs = allLabs().filter(({number}) => orders.labs.includes(number));
  const options = {...orders, labs, workFolder: WORK_FOLDER};
  const problem = await kept.use(sandbox => runControl(sandbox, task.control, options));
  return {kind: 'controlled', problem};
}

async function grade(
  {orders, sandbox: kept}: Started, task: WorkerTask,
): Promise<WorkerAnswer> {
  const {submission, labs: asked, keysDone, tier} = task;
  const {mayPutOff = false, foundBefore = {}, sharedLabs = []} = task;
  const taken = await takenOrRefused(submission);
  const by = {kitDigest: orders.kitDigest, runDigest: runDigestOf(orders.policy)};
  const isRefused = taken instanceof Refused;
  const bytes = isRefused ? {digest: '', refused: taken.message} : {digest: taken.digest};
  if (keysDone.includes(keyOf(digestOfBytes(bytes), {...by, ...orders.sandbox.expected, tier}))) {
    return {kind: 'known', ...bytes, labFiles: isRefused ? {} : labFilesOf(taken)};
  }
  const labs = allLabs().filter(({number}) => (asked ?? orders.labs).includes(number));
  const {verdicts} = orders;
  const options = {
    ...orders, labs, workFolder: WORK_FOLDER,
    ...verdicts === undefined ? {} : {verdicts: {...verdicts, mayPutOff, foundBefore, sharedLabs}},
  };
  const found = await kept.use(sandbox =>
    timed(() => findWithControl(sandbox, submission, options)).catch(putOff));
  if (found instanceof PutOff) return {kind: 'put off', found: found.found};
  if (found.slips.length > 0 || found.labs.some(lab => lab.slips !== undefined)) await kept.close();
  const key = keyOf(digestOfBytes(found), {...by, ...found.sandbox});
  return {kind: 'graded', found, key};
}

/** Nothing went wrong, so the sandbox is kept. */
function putOff(error: unknown): PutOff {
  if (error instanceof PutOff) return error;
  throw error;
}

/** Ends itself, and what it started. */
function end(): never {
  removeFolder(WORK_FOLDER);
  try {
    fs.rmdirSync(path.dirname(WORK_FOLDER));
  } catch {
    // The last worker to go removes the folder of them all.
  }
  saveCodeCache();
  endOwnGroup();
}

serve();
loadTests();

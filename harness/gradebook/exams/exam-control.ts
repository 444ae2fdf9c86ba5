/**
 * Runs the grader's control before an exam is made.
 *
 * In a broken sandbox no code would run, and each student's sheet would say that theirs does not.
 * Read next: ../../grade/control.ts.
 */
import {findLab} from '../../scenario/labs';
import {removeFolder} from '../../system/remove-folder.js';
import {makeTemporaryFolder} from '../../system/temporary-folder';
import {expectControls} from '../../grade/control';
import type {SandboxOptions} from '../../grade/engine/grade-submission';
import {openSandbox} from '../grading/sandbox-tier';

/** @throws ControlFailed, NotSecure */
export async function controlExam(options: SandboxOptions): Promise<void> {
  const sandbox = await openSandbox(options);
  const workFolder = makeTemporaryFolder('flotilla-exam-');
  try {
    // Questions run Raft's servers, and this is the first lab that has them.
    await expectControls(sandbox, {labs: [findLab('replication')], workFolder, sandbox: options});
  } finally {
    await sandbox.close();
    removeFolder(workFolder);
  }
}

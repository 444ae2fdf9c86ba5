/**
 * Starts the host in which a subject's servers run at home.
 *
 * Read next: host/in-process-host.ts; programs/home-program.ts.
 */
import type {Host} from '../host/box';
import {InProcessHost} from '../host/in-process-host';
import type {Watchdog} from '../host/watchdog';
import type {Subject} from '../scenario/subject';

/** @throws WrongUse if the subject's program does not start. */
export async function hostFor(
  {program}: Subject, watchdog: Watchdog | undefined,
): Promise<Host> {
  const inProcess = new InProcessHost({watchdog});
  if (program === undefined) return inProcess;
  const {startProgramHost} =
    require('../programs/home-program') as typeof import('../programs/home-program');
  return startProgramHost(program, inProcess);
}

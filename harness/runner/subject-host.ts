/**
 * Starts the host in which a subject's servers run at home, and sets an alarm for slow tests.
 *
 * Read next: host/in-process-host.ts; scenario/programs/home-program.ts; slow-test-alarm.ts.
 */
import type {Host} from '../host/box';
import {InProcessHost} from '../host/in-process-host';
import type {Watchdog} from '../host/limits/watchdog';
import {registry} from '../scenario/registry';
import type {TestWatch} from '../scenario/registry';
import type {Subject} from '../scenario/subject';

/** Finding the line takes most of the fifth second. */
const ALARM_MS = 4_200;

/** @throws WrongUse if the subject's program does not start. */
export async function hostFor(
  {program}: Subject, watchdog: Watchdog | undefined,
): Promise<Host> {
  const inProcess = new InProcessHost({watchdog});
  if (program === undefined) return inProcess;
  const {startProgramHost} =
    require('../scenario/programs/home-program') as
      typeof import('../scenario/programs/home-program');
  return startProgramHost(program, inProcess);
}

/** A quick test costs one message to the watchdog's thread. No notice follows its test. */
export function noticeSlowTests(watchdog: Watchdog | undefined): void {
  registry.testWatch = watchdog && watchWithAlarm(watchdog);
}

function watchWithAlarm(watchdog: Watchdog): TestWatch {
  const modules = [require.resolve('../host/register.js'), require.resolve('./slow-test-alarm')];
  return {
    show(test) {
      if (process.env['FLOTILLA_SLOW_NOTICE'] === 'off') return;
      // A program uses its CPU time in other processes.
      watchdog.setAlarm({afterMs: ALARM_MS, usesRealTime: test.isProgram, modules, data: test});
    },
    end: () => watchdog.clearAlarm(),
  };
}

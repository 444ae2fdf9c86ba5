/**
 * A student's code as a quiz runs it on this machine: here, and once more in another process.
 *
 * Read next: own-code.ts; make-questions.ts.
 */
import {InProcessHost} from '../../host/in-process-host';
import {ProcessHost} from '../../host/process/process-host';
import {Reach} from '../../host/reach';
import {Watchdog} from '../../host/limits/watchdog';
import type {Subject} from '../../scenario/subject';
import {keepFiles} from './kept-files';
import type {Runs} from './make-questions';
import {ownCode} from './own-code';

export interface OpenCode extends Runs {
  close(): Promise<void>;
}

export function openCode(subject: Subject, lab: number): OpenCode {
  const {own, switched} = ownCode(subject, lab, keepFiles);
  const watchdog = Watchdog.start();
  const here = new InProcessHost({watchdog, reach: new Reach()});
  const there = new ProcessHost({isWatched: true});
  return {
    own, code: {subject: switched, host: here}, again: {subject: switched, host: there},
    close: async () => {
      await Promise.all([here.close(), there.close()]);
      await watchdog?.stop();
    },
  };
}
